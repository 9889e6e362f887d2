package io.runink.cli.command;

import io.runink.api.command.FileAccess;
import io.runink.service.InputFile;
import io.runink.service.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Resolves the paths that the caller of a command specifies. This is the only place that does, and
 * it rejects every path of a remote caller without accessing the file system. A new command is
 * therefore safe as long as it obtains its files here.
 */
public final class Folders {

    /** The name of a home that is searched upward from the current directory. */
    static final String HOME = ".runink";

    private final Workspace location;
    private final FileAccess files;

    /**
     * Creates the resolver for a local caller.
     *
     * @param directory the caller's current directory
     * @param workspace the base of paths inside scenarios
     */
    public Folders(Path directory, Path workspace) {
        this(new Workspace(workspace, directory, true), FileAccess.LOCAL);
    }

    private Folders(Workspace location, FileAccess files) {
        this.location = location;
        this.files = files;
    }

    /**
     * Determines the workspace. If the home is named {@code .runink} and is in the current
     * directory or an ancestor, its parent is the workspace. Otherwise the current directory is the
     * workspace.
     */
    public static Folders of(Path directory, Path home) {
        return of(directory, home, FileAccess.LOCAL);
    }

    /** Determines the workspace for any caller. A remote caller has no current directory. */
    public static Folders of(Path directory, Path home, FileAccess files) {
        Path workspace = holds(home, directory) ? parent(home) : directory;
        return new Folders(
                new Workspace(workspace, files.local() ? directory : null, files.local()), files);
    }

    /** See {@link Session#at}. */
    Folders at(Path folder) {
        return new Folders(location.at(folder), files);
    }

    /** Returns whether a home is found by searching upward from a directory. */
    static boolean holds(Path home, Path directory) {
        Path absolute = home.toAbsolutePath().normalize();
        Path name = absolute.getFileName();
        return name != null
                && name.toString().equals(HOME)
                && directory.toAbsolutePath().normalize().startsWith(parent(absolute));
    }

    private static Path parent(Path home) {
        Path parent = home.toAbsolutePath().normalize().getParent();
        return parent == null ? home : parent;
    }

    /** The base of paths inside scenarios. Never resolve an argument against it. */
    public Path workspace() {
        return location.root();
    }

    public Workspace location() {
        return location;
    }

    /**
     * The base of dataset URIs and paths in arguments.
     *
     * @throws io.runink.api.error.RuninkException if the caller is remote
     */
    public Path directory() {
        return location.directory();
    }

    /**
     * Returns the file that an option specifies.
     *
     * @throws io.runink.api.error.RuninkException if the caller is remote and did not upload it
     */
    public Path file(String option) {
        Supplier<Path> upload = files.uploads().get(option);
        if (upload != null) {
            return upload.get();
        }
        location.requireLocal("a file");
        return directory().resolve(option).normalize();
    }

    /**
     * Returns the existing file that an argument specifies, for arguments that can also be an ID.
     * For a remote caller, only uploaded files exist.
     */
    public Optional<Path> existingFile(String argument) {
        return files.local() || files.uploads().containsKey(argument)
                ? Optional.of(file(argument)).filter(Files::isRegularFile)
                : Optional.empty();
    }

    /** Returns the file that an option specifies, to be resolved when a service first reads it. */
    public InputFile input(String option) {
        return new InputFile(option, () -> file(option), files.local());
    }

    /** Returns a plugin name unchanged, or the absolute path of a jar. */
    public String plugin(String nameOrFile) {
        boolean jar = nameOrFile.contains("/") || nameOrFile.endsWith(".jar");
        return jar ? file(nameOrFile).toString() : nameOrFile;
    }

    /**
     * Returns an option's path for stages that resolve paths against the workspace. The user's
     * spelling is preserved if it refers to the same file, so that messages quote it.
     */
    public String fromWorkspace(String option) {
        return location.relative(input(option));
    }

    /** See {@link Workspace#shown}. */
    public String shown(Path file) {
        return location.shown(file);
    }
}
