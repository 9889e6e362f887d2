package io.runink.support;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Replaces files atomically, by renaming {@code NAME.writing} to {@code NAME}. The temporary name
 * is fixed so that crashes leave at most one such file; callers must serialize writes to a file.
 */
public final class AtomicFiles {

    private AtomicFiles() {}

    /** Replaces a file durably: its content and its directory are synced. */
    public static void write(Path file, byte[] bytes, FileAttribute<?>... attributes)
            throws IOException {
        Path temporary = temporary(file);
        stage(temporary, bytes, attributes);
        rename(temporary, file);
        try (FileChannel directory = FileChannel.open(file.resolveSibling("."))) {
            directory.force(true);
        }
    }

    /** Replaces a file durably with one that only its owner can ever access. */
    public static void writePrivate(Path file, byte[] bytes) throws IOException {
        write(
                file,
                bytes,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Replaces a file without waiting for the disk. A power failure can leave it incomplete. */
    public static void writeUnsynced(Path file, byte[] bytes) throws IOException {
        rename(Files.write(temporary(file), bytes), file);
    }

    /** Writes the temporary file of {@link #replace}. */
    public interface Content {
        void writeTo(Path temporary) throws IOException;
    }

    /** Replaces a file through a temporary one of the caller's choice, which never remains. */
    public static void replace(Path file, Path temporary, Content content) throws IOException {
        try {
            content.writeTo(temporary);
            rename(temporary, file);
        } catch (IOException | RuntimeException e) {
            // If this fails too, the first failure is the one to report.
            boolean _ = temporary.toFile().delete();
            throw e;
        }
    }

    /** Renames a complete file over another one. */
    public static void rename(Path staged, Path file) throws IOException {
        Files.move(
                staged, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Writes and syncs a temporary file that the caller renames later. */
    public static void stage(Path temporary, byte[] bytes, FileAttribute<?>... attributes)
            throws IOException {
        // A file that a crash left behind would keep its permissions.
        Files.deleteIfExists(temporary);
        try (FileChannel channel =
                FileChannel.open(temporary, Set.of(CREATE_NEW, WRITE), attributes)) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
    }

    private static Path temporary(Path file) {
        return file.resolveSibling(file.getFileName() + ".writing");
    }
}
