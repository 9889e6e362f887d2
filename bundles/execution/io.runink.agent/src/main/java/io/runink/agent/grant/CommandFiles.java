package io.runink.agent.grant;

import io.runink.agent.error.AgentError;
import io.runink.agent.output.StagedFiles;
import io.runink.api.dag.Program;
import io.runink.api.error.RuninkException;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.support.home.DagFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Opens the files that a command may read. They must be in the workspace but outside the home, have
 * no link in their path, match the digest recorded at compilation, and be small, since each run
 * gets a copy. If a node's workspace lacks them, it uses copies fetched from the submitting node,
 * which are stored in its home by digest.
 */
final class CommandFiles {

    /** The limit on the total size of a command's files, which are copied into its memory. */
    static final long BYTES_MAX = Program.BYTES_MAX;

    /** Matches the home of any node, since several nodes may share the workspace. */
    private static final String HOME = "/.runink/";

    private final Path workspace;
    private final Path home;
    private final String step;
    private final Map<String, String> compiled;

    private CommandFiles(Path workspace, Path home, String step, Map<String, String> compiled) {
        this.workspace = workspace;
        this.home = home;
        this.step = step;
        this.compiled = compiled;
    }

    /**
     * Opens all files of a command.
     *
     * @param step the command's step, for messages
     * @param compiled the hex SHA-256 of each file at compilation, by name
     * @return the descriptors, which the caller must close
     * @throws RuninkException if a file is unusable; no descriptor remains open
     */
    static List<LaunchSpec.Copy> open(
            Path workspace,
            Path home,
            String step,
            List<String> names,
            Map<String, String> compiled) {
        if (names.isEmpty()) {
            return List.of();
        }
        List<LaunchSpec.Copy> copies = new ArrayList<>();
        try {
            Path real = Files.exists(workspace) ? workspace.toRealPath() : workspace;
            CommandFiles files = new CommandFiles(real, home.toRealPath(), step, compiled);
            long left = BYTES_MAX;
            for (String name : names) {
                LaunchSpec.Copy copy = files.open(name);
                copies.add(copy);
                Path opened = opened(copy.descriptor());
                left -= Files.size(opened);
                if (left < 0) {
                    throw files.refusal(
                            name, "brings the total size of the step's files above 32 MiB");
                }
                files.unchanged(name, opened);
            }
            return List.copyOf(copies);
        } catch (IOException e) {
            copies.forEach(copy -> Posix.close(copy.descriptor()));
            throw AgentError.COMMAND_FILE.exception(
                    "the workspace '" + workspace + "' cannot be accessed", "check that it exists");
        } catch (RuninkException e) {
            copies.forEach(copy -> Posix.close(copy.descriptor()));
            throw e;
        }
    }

    private LaunchSpec.Copy open(String name) throws IOException {
        Path relative = Path.of(name).normalize();
        Path file = workspace.resolve(relative);
        if (relative.isAbsolute() || relative.startsWith("..") || file.equals(workspace)) {
            throw refusal(name, "is outside the workspace");
        }
        if (file.startsWith(home) || ("/" + relative).contains(HOME)) {
            throw refusal(name, "is in the home, which contains the data of all herds");
        }
        if (relative.startsWith("secrets") && relative.getNameCount() > 2) {
            throw refusal(name, "is a herd's secret, which must be listed in 'secrets'");
        }
        String sha256 = compiled.getOrDefault(name, "");
        Path copy = new DagFiles(home).commandFile(sha256);
        if (Files.exists(copy) && !same(file, copy)) {
            return new LaunchSpec.Copy(
                    Posix.open(copy, OpenMode.READ_NO_LINK), relative.toString());
        }
        int descriptor;
        try {
            descriptor = Posix.open(file, OpenMode.READ_NO_LINK);
        } catch (RuninkException e) {
            throw refusal(name, "cannot be opened");
        }
        // Check the open descriptor: a directory in the path may have become a link meanwhile.
        Path opened = opened(descriptor);
        if (!Files.isRegularFile(opened) || !Files.readSymbolicLink(opened).equals(file)) {
            Posix.close(descriptor);
            throw refusal(name, "is not a regular file, or its path contains a link");
        }
        return new LaunchSpec.Copy(descriptor, relative.toString());
    }

    /** Returns whether the workspace file matches the compiled one; it may be outdated here. */
    private static boolean same(Path file, Path copy) throws IOException {
        return Files.isRegularFile(file)
                && Files.isReadable(file)
                && Files.mismatch(file, copy) < 0;
    }

    private void unchanged(String name, Path opened) {
        if (!StagedFiles.sha256(opened).equals(compiled.get(name))) {
            throw AgentError.COMMAND_FILE.exception(
                    "file '"
                            + name
                            + "' of step '"
                            + step
                            + "' has changed since the scenario was compiled",
                    "compile the scenario again, or restore the file");
        }
    }

    private static Path opened(int descriptor) {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    private RuninkException refusal(String name, String why) {
        return AgentError.COMMAND_FILE.exception(
                "file '" + name + "' of step '" + step + "' " + why,
                "in the step's 'run' and 'files', specify files in the workspace by their"
                        + " relative paths");
    }
}
