package io.runink.support.home;

import io.runink.api.task.TaskPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The parts of a run's task, stored with its lineage. Each line is a part as JSON, and replaces any
 * earlier line with the same ID.
 */
public record PartFile(Path path) {

    /** A subdirectory, so that listing the parts does not list the lineage of every run. */
    public static final String DIRECTORY = "parts/";

    public static final String ENDING = ".parts";

    /** Returns the file of a run in the lineage directory. */
    public static PartFile of(Path lineage, String run) {
        return new PartFile(lineage.resolve(DIRECTORY + run + ENDING));
    }

    /** Creates the directory, and returns the path. */
    public Path writable() throws IOException {
        Files.createDirectories(path.resolveSibling(""));
        return path;
    }

    /**
     * Returns the parts in the order of their first reports; none if the file does not exist.
     *
     * @param parser throws {@link IllegalArgumentException} for an invalid line
     */
    public List<TaskPart> read(BiFunction<byte[], Class<TaskPart>, TaskPart> parser)
            throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(path);
        } catch (NoSuchFileException e) {
            return List.of();
        }
        Map<String, TaskPart> parts = new LinkedHashMap<>();
        // A last line without a line feed is still being written, or was interrupted by a crash.
        for (int start = 0, end = 0; end < bytes.length; end++) {
            if (bytes[end] == '\n') {
                try {
                    TaskPart part =
                            parser.apply(Arrays.copyOfRange(bytes, start, end), TaskPart.class);
                    parts.put(part.id(), part);
                } catch (IllegalArgumentException e) {
                    throw new IOException("a line is damaged", e);
                }
                start = end + 1;
            }
        }
        return parts.values().stream()
                .filter(it -> it.status() != TaskPart.Status.REMOVED)
                .toList();
    }
}
