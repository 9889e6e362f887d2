package io.runink.posix;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;

/**
 * Transfers files that root creates in another user's directory to that user, who would otherwise
 * be locked out. Does nothing unless the process runs as root.
 *
 * <p>A directory's owner can change it at any time, and could trick root into giving away another
 * user's file (a symlink or hard-link race). Names are therefore resolved relative to open
 * directory descriptors, symbolic links are not followed, and files with several hard links are
 * skipped.
 */
public final class Ownership {

    private static final int ROOT = 0;

    private Ownership() {}

    /**
     * An open directory.
     *
     * @param descriptor the directory's descriptor
     * @param uid the user who should own its entries
     * @param gid the group that should own its entries
     */
    private record Held(int descriptor, int uid, int gid) implements AutoCloseable {

        static Held open(Path folder) throws IOException {
            int descriptor = Posix.open(folder, OpenMode.READ);
            try {
                Map<String, Object> found = Files.readAttributes(path(descriptor), "unix:uid,gid");
                return new Held(descriptor, number(found, "uid"), number(found, "gid"));
            } catch (IOException e) {
                Posix.close(descriptor);
                throw e;
            }
        }

        private static Path path(int descriptor) {
            return Path.of("/proc/self/fd", Integer.toString(descriptor));
        }

        Path path() {
            return path(descriptor);
        }

        boolean isRoots() {
            return uid == ROOT;
        }

        /** Changes an entry's owner if it belongs to root; returns whether it is a directory. */
        boolean give(Path name) throws IOException {
            Path file = path().resolve(name);
            Map<String, Object> found =
                    Files.readAttributes(
                            file, "unix:uid,nlink,isDirectory", LinkOption.NOFOLLOW_LINKS);
            boolean isFolder = Boolean.TRUE.equals(found.get("isDirectory"));
            if (number(found, "uid") == ROOT && (isFolder || number(found, "nlink") == 1)) {
                try {
                    Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
                    Files.setAttribute(file, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
                } catch (NoSuchFileException e) {
                    throw e;
                } catch (IOException e) {
                    throw refused(name, uid, e);
                }
            }
            return isFolder;
        }

        @Override
        public void close() {
            Posix.close(descriptor);
        }
    }

    private static int number(Map<String, Object> attributes, String name) {
        return ((Number) Objects.requireNonNull(attributes.get(name))).intValue();
    }

    private static FileSystemException refused(Path file, int uid, IOException cause) {
        FileSystemException refused =
                new FileSystemException(
                        file.toString(),
                        null,
                        "root cannot transfer it to the owner of its directory, uid "
                                + uid
                                + ": run as that user, or 'chown' the directory to root");
        refused.initCause(cause);
        return refused;
    }

    /**
     * Returns whether this process runs as root. Reads {@code /proc}, because linking the first
     * system call takes a cold JVM tens of milliseconds and most commands need none.
     */
    public static boolean isRoot() {
        if (!"Linux".equals(System.getProperty("os.name"))) {
            // The portable client also writes files, and the transfer needs /proc.
            return false;
        }
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(ROOT);
        } catch (IOException e) {
            return Posix.uid() == ROOT;
        }
    }

    /**
     * Throws if the process runs as root in another user's directory and cannot transfer files to
     * that user. Changes nothing.
     */
    public static void check(Path folder) throws IOException {
        if (!isRoot()) {
            return;
        }
        try (Held held = Held.open(folder)) {
            if (!held.isRoots()) {
                try {
                    // Setting the current owner again tests the same permission.
                    Files.setAttribute(held.path(), "unix:uid", held.uid());
                } catch (IOException e) {
                    throw refused(folder, held.uid(), e);
                }
            }
        }
    }

    /** Transfers a newly created file or directory to the owner of its parent directory. */
    public static void inherit(Path made) throws IOException {
        Path folder = made.toAbsolutePath().getParent();
        Path name = made.getFileName();
        if (!isRoot() || folder == null || name == null) {
            return;
        }
        try (Held held = Held.open(folder)) {
            if (!held.isRoots()) {
                held.give(name);
            }
        }
    }

    /** Transfers everything that root owns below a directory to the directory's owner. */
    public static void inheritAll(Path folder) throws IOException {
        if (!isRoot()) {
            return;
        }
        try (Held held = Held.open(folder)) {
            if (!held.isRoots()) {
                giveAll(held);
            }
        }
    }

    private static void giveAll(Held folder) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder.path())) {
            for (Path entry : entries) {
                try {
                    if (folder.give(entry.getFileName())) {
                        int below = Posix.open(entry, OpenMode.READ_NO_LINK);
                        try (Held held = new Held(below, folder.uid(), folder.gid())) {
                            giveAll(held);
                        }
                    }
                } catch (NoSuchFileException e) {
                    // The entry was deleted concurrently.
                }
            }
        }
    }

    /** Creates a directory and its missing ancestors, each owned by the owner of its parent. */
    public static void createDirectories(Path folder) throws IOException {
        Deque<Path> missing = new ArrayDeque<>();
        for (Path at = folder.toAbsolutePath(); at != null && Files.notExists(at); ) {
            missing.push(at);
            at = at.getParent();
        }
        for (Path each : missing) {
            try {
                Files.createDirectory(each);
            } catch (FileAlreadyExistsException e) {
                if (!Files.isDirectory(each)) {
                    throw e;
                }
            }
            inherit(each);
        }
        if (!Files.isDirectory(folder)) {
            throw new FileAlreadyExistsException(folder.toString());
        }
    }
}
