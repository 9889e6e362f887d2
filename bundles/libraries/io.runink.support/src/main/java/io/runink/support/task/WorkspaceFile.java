package io.runink.support.task;

import io.runink.api.scenario.PathSyntax;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** A workspace file that a scenario refers to. The DAG captures the file as of compile time. */
public sealed interface WorkspaceFile {

    /** Maximum file size in bytes. These files are handwritten and are not data. */
    int SIZE_MAX = 1024 * 1024;

    /** The file content. */
    record Content(byte[] bytes) implements WorkspaceFile {}

    /**
     * The reason that the file cannot be used.
     *
     * @param what a phrase to append to the file name
     */
    record Refused(String what, String remedy) implements WorkspaceFile {}

    /** Reads a file without following links that lead outside the workspace. */
    static WorkspaceFile load(Path workspace, String name, int sizeMax) {
        String remedy = "use a relative path inside the workspace";
        try {
            Path path = Path.of(name);
            if (path.isAbsolute() || !path.equals(path.normalize()) || path.startsWith("..")) {
                return new Refused("is not a path inside the workspace", remedy);
            }
            Refused confidential =
                    new Refused(
                            "is a herd's secret or a file of the home",
                            "list a secret in secrets=[…], and move any other file elsewhere");
            if (confidential(path)) {
                return confidential;
            }
            if (missing(workspace, path)) {
                return new Refused("does not exist", "create it, or correct the path");
            }
            Path file = workspace.resolve(path);
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    || !file.toRealPath().startsWith(workspace.toRealPath())) {
                return new Refused("is not a file in the workspace", remedy);
            }
            if (confidential(workspace.toRealPath().relativize(file.toRealPath()))) {
                return confidential;
            }
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = in.readNBytes(sizeMax + 1);
                return bytes.length > sizeMax
                        ? new Refused("is larger than " + sizeMax + " bytes", "reduce its size")
                        : new Content(bytes);
            }
        } catch (InvalidPathException e) {
            return new Refused("is not a valid path", remedy);
        } catch (IOException e) {
            return new Refused("cannot be read", "check its permissions");
        }
    }

    /** The content reaches the DAG, other nodes and programs, regardless of the herd. */
    private static boolean confidential(Path path) {
        return (path.startsWith("secrets") && path.getNameCount() > 2)
                || ("/" + PathSyntax.format(path)).contains("/.runink/");
    }

    /** Stops at a link, so that the result reveals nothing about files outside the workspace. */
    private static boolean missing(Path workspace, Path path) {
        Path at = workspace;
        for (Path name : path) {
            at = at.resolve(name);
            if (Files.isSymbolicLink(at)) {
                return false;
            }
        }
        return Files.notExists(at);
    }
}
