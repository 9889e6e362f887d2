package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file with consecutive lines of one step: {@code logs/runs/RUN/KEY.FIRST.log}. A line has a
 * time, the step and the text, separated by tabs. Line numbers are not in the content, where an
 * erasure could overwrite them as a person's number.
 *
 * @param node the writer, which precedes {@code .log} in the name if files are replicated;
 *     otherwise empty
 * @param key identifies the step, whose name may not be a valid file name
 * @param first the number of lines that precede the file
 */
record Segment(Path directory, String node, String key, long first) {

    private static final Pattern NAME =
            Pattern.compile("([0-9a-f]{8})\\.([0-9]{1,18})\\.?([a-z0-9-]*)\\.log");

    static Path directory(Path home, String run) {
        return FileKind.LOGS.in(home).resolve("runs").resolve(run);
    }

    static String key(String step) {
        return UUID.nameUUIDFromBytes(step.getBytes(UTF_8)).toString().substring(0, 8);
    }

    /** Returns the segments of a run, each step's in order. */
    static List<Segment> in(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(it -> NAME.matcher(String.valueOf(it.getFileName())))
                    .filter(Matcher::matches)
                    .map(it ->
                            new Segment(
                                    directory,
                                    it.group(3),
                                    it.group(1),
                                    Long.parseLong(it.group(2))))
                    .sorted(Comparator.comparingLong(Segment::first))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    Path file() {
        return directory.resolve(key + "." + first + (node.isEmpty() ? "" : "." + node) + ".log");
    }

    /** Returns the complete lines, with their line feeds; nothing if the file has been deleted. */
    byte[] content() throws IOException {
        try {
            byte[] bytes = Files.readAllBytes(file());
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            return Arrays.copyOf(bytes, end);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    List<String> lines() throws IOException {
        return new String(content(), UTF_8).lines().toList();
    }
}
