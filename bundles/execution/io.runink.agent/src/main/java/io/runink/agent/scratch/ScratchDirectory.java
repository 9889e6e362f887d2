package io.runink.agent.scratch;

import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.posix.Posix;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scratch directory of one process. The process controls its contents and the agent may be
 * root, so entries are accessed relative to open directories, and links are never followed.
 *
 * @param path the directory on the host
 */
public record ScratchDirectory(Path path) {

    private static final Logger LOG = LoggerFactory.getLogger(ScratchDirectory.class);

    private static final Set<PosixFilePermission> OWNER =
            PosixFilePermissions.fromString("rwx------");

    /** Limits the directories that are open at once. DuckDB needs one level. */
    private static final int DEPTH_MAX = 64;

    /** Each entry counts as at least one disk block, so empty files also use up the limit. */
    private static final long ENTRY_BYTES = 4096;

    /** A killed process may still create files for a moment. */
    private static final int REMOVAL_ATTEMPTS = 3;

    private static Path parent(Path home) {
        return home.resolve("run").resolve("spill");
    }

    /** Creates an empty directory that only its owner can access. */
    public static ScratchDirectory create(Path home) {
        return createIn(parent(home));
    }

    /** Creates the temporary directory of a slice that shares the host's file system. */
    public static ScratchDirectory temporary(Path home) {
        return createIn(temporaryParent(home));
    }

    private static Path temporaryParent(Path home) {
        return home.resolve("run").resolve("tmp");
    }

    private static ScratchDirectory createIn(Path parent) {
        try {
            Files.createDirectories(parent, PosixFilePermissions.asFileAttribute(OWNER));
            return new ScratchDirectory(
                    Files.createDirectory(
                            parent.resolve(UUID.randomUUID().toString()).toAbsolutePath(),
                            PosixFilePermissions.asFileAttribute(OWNER)));
        } catch (IOException e) {
            throw new RuninkException(
                    AgentError.SCRATCH.problem(
                            "a scratch directory cannot be created in '" + parent + "'",
                            "check the directory's permissions and free space"),
                    e);
        }
    }

    /** Removes the directories that a killed kernel left. No slice may be running. */
    public static void sweep(Path home) {
        for (Path parent : List.of(parent(home), temporaryParent(home))) {
            if (Files.notExists(parent)) {
                continue;
            }
            try (DirectoryStream<Path> left = Files.newDirectoryStream(parent)) {
                left.forEach(it -> new ScratchDirectory(it).remove());
            } catch (IOException | DirectoryIteratorException e) {
                notRemoved(parent, e);
            }
        }
    }

    /** Returns whether the contents exceed a size. Contents that cannot be measured do. */
    public boolean exceeds(long bytes) {
        try (SecureDirectoryStream<Path> parent = openParent()) {
            return remaining(parent, path.getFileName(), bytes, 0) < 0;
        } catch (AccessDeniedException e) {
            return true;
        } catch (IOException | DirectoryIteratorException e) {
            // An entry was replaced during the measurement, which is repeated shortly.
            return false;
        }
    }

    /** Subtracts the size of a directory's contents from a limit, until that is negative. */
    private static long remaining(
            SecureDirectoryStream<Path> parent, Path name, long bytes, int depth)
            throws IOException {
        if (depth > DEPTH_MAX) {
            return -1;
        }
        long left = bytes;
        try (SecureDirectoryStream<Path> directory =
                parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : directory) {
                try {
                    BasicFileAttributes found = attributes(directory, entry.getFileName());
                    left -= Math.max(ENTRY_BYTES, found.size());
                    if (left >= 0 && found.isDirectory()) {
                        left = remaining(directory, entry.getFileName(), left, depth + 1);
                    }
                } catch (NoSuchFileException e) {
                    // The process removed the entry after it was listed.
                    continue;
                }
                if (left < 0) {
                    break;
                }
            }
        }
        return left;
    }

    /** Removes the directory and its contents. A failure is logged, and the next start retries. */
    public void remove() {
        Deque<Path> pending = new ArrayDeque<>(List.of(path));
        while (!pending.isEmpty()) {
            remove(pending.pop(), pending);
        }
    }

    private void remove(Path tree, Deque<Path> pending) {
        for (int attempt = 1; attempt <= REMOVAL_ATTEMPTS; attempt++) {
            if (Files.notExists(tree, LinkOption.NOFOLLOW_LINKS)) {
                return;
            }
            try (SecureDirectoryStream<Path> parent = openParent()) {
                delete(parent, tree, 0, pending);
            } catch (IOException | DirectoryIteratorException e) {
                if (attempt == REMOVAL_ATTEMPTS) {
                    notRemoved(tree, e);
                }
            }
        }
    }

    private void delete(
            SecureDirectoryStream<Path> parent, Path entry, int depth, Deque<Path> pending)
            throws IOException {
        Path name = entry.getFileName();
        if (!attributes(parent, name).isDirectory()) {
            parent.deleteFile(name);
            return;
        }
        // An ordinary user shares its ID with the process, which may have removed permissions.
        // Root needs none, and must change nothing by path.
        if (Posix.uid() != 0) {
            Files.setPosixFilePermissions(entry, OWNER);
        }
        if (depth > DEPTH_MAX) {
            // Move the rest of a deep tree beside this directory, and remove it from there.
            Path moved = path.resolveSibling(UUID.randomUUID().toString());
            try (SecureDirectoryStream<Path> top = openParent()) {
                parent.move(name, top, moved.getFileName());
            }
            pending.add(moved);
            return;
        }
        try (SecureDirectoryStream<Path> directory =
                parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : directory) {
                delete(directory, child, depth + 1, pending);
            }
        }
        parent.deleteDirectory(name);
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private SecureDirectoryStream<Path> openParent() throws IOException {
        DirectoryStream<Path> parent =
                Files.newDirectoryStream(Objects.requireNonNull(path.getParent()));
        if (parent instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }
        parent.close();
        throw new IOException("this platform cannot open files relative to a directory");
    }

    private static BasicFileAttributes attributes(SecureDirectoryStream<Path> parent, Path name)
            throws IOException {
        return parent.getFileAttributeView(
                        name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
    }

    /** The exception's message is omitted, because the process chooses the names of its files. */
    private static void notRemoved(Path directory, Exception cause) {
        LOG.warn(
                "'{}' may contain unmasked rows and cannot be removed ({})",
                directory,
                cause.getClass().getSimpleName());
    }
}
