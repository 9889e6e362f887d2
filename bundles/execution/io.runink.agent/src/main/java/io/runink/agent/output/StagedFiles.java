package io.runink.agent.output;

import io.runink.agent.error.AgentError;
import io.runink.api.barn.Barn;
import io.runink.api.dag.DatasetUri;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.posix.Ownership;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files that a run writes before it commits. A staged file is in the directory of its target,
 * so an atomic rename publishes it. Its name starts with a dot and contains the run ID, so that
 * recovery can find it after a crash.
 */
public final class StagedFiles {

    private StagedFiles() {}

    /**
     * Returns the ID used in the names of staged files: the run ID, plus the fencing token if
     * another node may restart the run while the previous attempt is still writing.
     */
    public static String attempt(Assignment assignment) {
        return assignment.agent().equals(Barn.ALONE)
                ? assignment.run()
                : assignment.run() + "." + assignment.token();
    }

    /** Removes an assignment's staged files, including those of versions that omitted the token. */
    public static void discard(Assignment assignment) {
        Collection<String> uris = assignment.uris().values();
        discard(staged(uris, attempt(assignment)));
        discard(staged(uris, assignment.run()));
    }

    /** Returns the files that other attempts of the same run staged. */
    public static List<Path> ofOthers(Assignment assignment) {
        List<Path> found = new ArrayList<>();
        for (String uri : assignment.uris().values()) {
            Path target = DatasetUri.file(uri).map(DatasetUri::path).orElse(null);
            Path folder = target == null ? null : target.getParent();
            if (target == null || folder == null || !Files.isDirectory(folder)) {
                continue;
            }
            String all = "." + target.getFileName() + "." + assignment.run() + ".";
            String own = String.valueOf(staged(target, attempt(assignment)).getFileName());
            try (DirectoryStream<Path> files =
                    Files.newDirectoryStream(
                            folder,
                            it -> {
                                String name = String.valueOf(it.getFileName());
                                return name.startsWith(all)
                                        && name.contains(".staged")
                                        && !name.startsWith(own);
                            })) {
                files.forEach(found::add);
            } catch (IOException e) {
                // Harmless, like a file that cannot be removed: staged files are hidden.
            }
        }
        return found;
    }

    /** Returns the path that an output has until its run commits. */
    public static Path staged(Path target, String run) {
        return target.resolveSibling("." + target.getFileName() + "." + run + ".staged");
    }

    /**
     * Creates the directory of a target.
     *
     * @param access the permissions of its files, whose readers may also enter the directory; empty
     *     to use the process's umask
     * @return the created directories, innermost first, for removal if the run fails
     */
    public static Deque<Path> folder(Path target, String access) {
        Deque<Path> made = new ArrayDeque<>();
        Path folder = target.toAbsolutePath().getParent();
        Deque<Path> missing = new ArrayDeque<>();
        while (folder != null && Files.notExists(folder)) {
            missing.push(folder);
            folder = folder.getParent();
        }
        try {
            for (Path each : missing) {
                Files.createDirectory(each);
                made.push(each);
                if (!access.isEmpty()) {
                    // In 'ls' notation, r-- becomes r-x, regardless of the umask.
                    String entered = access.replaceAll("(r.)-", "$1x");
                    allow(each, entered);
                }
                Ownership.inherit(each);
            }
            return made;
        } catch (IOException e) {
            remove(made);
            throw new RuninkException(
                    AgentError.OUTPUT.problem(
                            "the directory of output '" + target + "' cannot be created",
                            "check the path and its permissions"),
                    e);
        }
    }

    /** Sets a mode without following links, since a root agent may write to a user's directory. */
    private static void allow(Path made, String access) throws IOException {
        Files.getFileAttributeView(made, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .setPermissions(PosixFilePermissions.fromString(access));
    }

    /** Removes directories that were created for a run, unless they contain files. */
    public static void remove(Iterable<Path> folders) {
        for (Path folder : folders) {
            try {
                Files.deleteIfExists(folder);
            } catch (IOException e) {
                return;
            }
        }
    }

    /** Returns the paths at which a run stages its output for the given datasets. */
    public static List<Path> staged(Collection<String> uris, String run) {
        return uris.stream()
                .flatMap(uri -> DatasetUri.file(uri).stream())
                .filter(it -> !it.discards())
                .map(it -> staged(it.path(), run))
                .flatMap(it -> Stream.concat(Stream.of(it), UnpackedFiles.beside(it).stream()))
                .toList();
    }

    /**
     * Removes staged files. Idempotent.
     *
     * @return the files that could not be removed; they are invisible to readers of the targets
     */
    public static List<Path> discard(List<Path> staged) {
        List<Path> left = new ArrayList<>();
        for (Path file : staged) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                left.add(file);
            }
        }
        return left;
    }

    /**
     * Returns the committed files that are lost: neither staged nor published with the content that
     * the run wrote.
     *
     * @throws IOException if that cannot be determined now
     */
    public static List<RunRecord.Publication> lost(List<RunRecord.Publication> committed)
            throws IOException {
        List<RunRecord.Publication> lost = new ArrayList<>();
        for (RunRecord.Publication it : committed) {
            Path staged = Path.of(it.staged());
            boolean published = Files.notExists(staged, LinkOption.NOFOLLOW_LINKS);
            Path file = published ? Path.of(it.target()) : staged;
            // Another node may be publishing the file; a missing digest then is not a loss.
            if ((published && Files.notExists(file, LinkOption.NOFOLLOW_LINKS))
                    || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                    || !Sha256.hex(file, LinkOption.NOFOLLOW_LINKS).equals(it.sha256())) {
                lost.add(it);
            }
        }
        return lost;
    }

    /** Returns the files of a held run that have changed since they were staged. */
    public static List<Path> changed(List<RunRecord.Publication> publications) {
        return publications.stream()
                .filter(it ->
                        !sha256(Path.of(it.staged()), LinkOption.NOFOLLOW_LINKS)
                                .equals(it.sha256()))
                .map(it -> Path.of(it.staged()))
                .toList();
    }

    /** Returns the hex SHA-256 of a file; empty if it cannot be read. */
    public static String sha256(Path file, OpenOption... options) {
        try {
            return Sha256.hex(file, options);
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Makes committed outputs visible. Idempotent: published files are skipped.
     *
     * @throws IOException if a rename failed; the caller should retry later
     */
    public static void publish(List<RunRecord.Publication> publications) throws IOException {
        Set<Path> folders = new TreeSet<>();
        for (RunRecord.Publication publication : publications) {
            Path staged = Path.of(publication.staged());
            Path target = Path.of(publication.target());
            try {
                if (!Objects.equals(staged.getParent(), target.getParent())) {
                    // Partition directories depend on the rows; others were created earlier.
                    for (Path made : folder(target, publication.access())) {
                        folders.add(made.toAbsolutePath().getParent());
                    }
                }
                if (!publication.access().isEmpty()
                        && Files.getAttribute(staged, "unix:nlink", LinkOption.NOFOLLOW_LINKS)
                                .equals(1)) {
                    allow(staged, publication.access());
                }
                Files.move(
                        staged,
                        target,
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
            } catch (NoSuchFileException e) {
                if (Files.notExists(target)) {
                    throw e;
                }
            }
            folders.add(target.toAbsolutePath().getParent());
        }
        for (Path folder : folders) {
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }
}
