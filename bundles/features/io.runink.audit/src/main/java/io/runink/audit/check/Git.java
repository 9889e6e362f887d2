package io.runink.audit.check;

import io.runink.servicekit.file.TemporaryFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs read-only Git commands in a workspace. Paths are relative to that directory. */
record Git(Path root) {

    /** Reading local objects takes well under a second. A partial clone may have to fetch them. */
    private static final long SECONDS_MAX = 120;

    /**
     * Returns the standard output of a command.
     *
     * @throws IOException with Git's message if it fails
     */
    byte[] run(String input, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        try (TemporaryFolder folder = TemporaryFolder.make()) {
            Path out = folder.path().resolve("out");
            Path err = folder.path().resolve("err");
            Process git =
                    new ProcessBuilder(command)
                            .directory(root.toFile())
                            .redirectInput(
                                    Files.writeString(folder.path().resolve("in"), input).toFile())
                            .redirectOutput(out.toFile())
                            .redirectError(err.toFile())
                            .start();
            try {
                if (!git.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                    throw new IOException("git did not finish within " + SECONDS_MAX + " s");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("git was interrupted", e);
            } finally {
                git.destroyForcibly();
            }
            if (git.exitValue() != 0) {
                throw new IOException(text(Files.readAllBytes(err)).lines().findFirst().orElse(""));
            }
            return Files.readAllBytes(out);
        }
    }

    /** Returns the entries that a command with {@code -z} prints. */
    List<String> list(String... arguments) throws IOException {
        return Stream.of(text(run("", arguments)).split("\0", -1))
                .filter(it -> !it.isEmpty())
                .toList();
    }

    /** Returns the files in a directory that Git ignores; none outside a repository. */
    List<String> ignored(String directory) {
        try {
            return list("ls-files", "-z", "-o", "-i", "--exclude-standard", "--", directory);
        } catch (IOException _) {
            return List.of();
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
