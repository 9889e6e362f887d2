package io.runink.agent.output;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.posix.Ownership;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Moves the files that an engine's tasks wrote for a local directory next to their targets. */
public final class TaskFiles {

    /** Tasks choose the names, so the form must exclude every file that is not theirs. */
    private static final Pattern ENTRY =
            Pattern.compile("(output-\\d+-\\d{25}) (\\d+) ([0-9a-f]{64})");

    private TaskFiles() {}

    /**
     * Stages the files durably, and removes their list.
     *
     * @param directory the run's directory in the engine's staging directory
     * @param list the sink's staged file, with a name, a size and a digest on each line
     * @param target the output path, whose name is numbered for each file
     */
    public static List<RunRecord.Publication> stage(
            Path directory, Path list, Path target, String access) {
        List<RunRecord.Publication> files = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(list)) {
                Matcher entry = ENTRY.matcher(line);
                if (!entry.matches()) {
                    throw new IOException(
                            "a task referred to a file that does not belong to this run");
                }
                int number = files.size() + 1;
                Path staged = list.resolveSibling(list.getFileName() + "." + number);
                move(directory.resolve("files").resolve(entry.group(1)), staged, list);
                if (!Long.toString(Files.size(staged)).equals(entry.group(2))) {
                    throw new IOException("'" + entry.group(1) + "' is incomplete");
                }
                String name =
                        target.toString()
                                .replaceFirst(
                                        "\\.\\w+$", String.format(Locale.ROOT, "-%04d$0", number));
                files.add(
                        new RunRecord.Publication(staged.toString(), name, entry.group(3), access));
            }
            Files.delete(list);
            return files;
        } catch (IOException e) {
            throw new RuninkException(
                    AgentError.OUTPUT.problem(
                            "the files of output '%s' cannot be moved from '%s': %s"
                                    .formatted(target, directory, e),
                            "check the permissions and free space of both directories"),
                    e);
        }
    }

    /** Gives a file the mode and owner of another. A change of owner requires a copy. */
    private static void move(Path file, Path staged, Path model) throws IOException {
        requireRegular(file);
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(model);
        if (owner(file).equals(owner(model))) {
            Files.getFileAttributeView(
                            file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setPermissions(mode);
            Files.move(file, staged);
            requireRegular(staged);
        } else {
            try (InputStream input = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
                    FileChannel copy =
                            FileChannel.open(
                                    staged,
                                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                                    PosixFilePermissions.asFileAttribute(mode))) {
                input.transferTo(Channels.newOutputStream(copy));
            }
            if (!owner(staged).equals(owner(model))) {
                Ownership.inherit(staged);
            }
        }
        try (FileChannel channel = FileChannel.open(staged, LinkOption.NOFOLLOW_LINKS)) {
            channel.force(true);
        }
    }

    private static void requireRegular(Path file) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("'" + file.getFileName() + "' is not a regular file");
        }
    }

    private static Map<String, Object> owner(Path file) throws IOException {
        return Files.readAttributes(file, "unix:uid,gid", LinkOption.NOFOLLOW_LINKS);
    }
}
