package io.runink.servicekit.file;

import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.posix.Ownership;
import io.runink.service.ServiceError;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a file atomically. The bytes are written to a temporary file in the same directory,
 * which {@link #commit} renames. Closing without a commit deletes the temporary file.
 */
public final class AtomicFile implements AutoCloseable {

    private final Path target;
    private final String named;
    private @Nullable Path staged;

    /**
     * Stages the bytes.
     *
     * @param target the final path
     * @param named the name as the user specified it
     * @throws RuninkException if they cannot be written
     */
    public AtomicFile(Path target, String named, byte[] bytes) {
        this.target = target;
        this.named = named;
        try {
            if (Files.isDirectory(target)) {
                throw new FileSystemException(named, null, "it is a directory");
            }
            Path folder = target.getParent();
            if (folder != null) {
                Ownership.createDirectories(folder);
            }
            staged = target.resolveSibling("." + target.getFileName() + "." + suffix() + ".part");
            AtomicFiles.stage(staged, bytes);
            Ownership.inherit(staged);
        } catch (IOException e) {
            close();
            throw unwritable(named, e);
        }
    }

    private static String suffix() {
        return Long.toHexString(ProcessHandle.current().pid())
                + Long.toHexString(Thread.currentThread().threadId());
    }

    /** Stages and commits a file in one step. */
    public static void write(Path target, String named, byte[] bytes) {
        try (AtomicFile file = new AtomicFile(target, named, bytes)) {
            file.commit();
        }
    }

    /** Stages and commits a text file in one step. */
    public static void write(Path target, String named, String text) {
        write(target, named, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Renames the staged file to its target. */
    public void commit() {
        Path part = staged;
        if (part == null) {
            throw new IllegalStateException("'" + named + "' is already committed or closed");
        }
        try {
            AtomicFiles.rename(part, target);
            staged = null;
        } catch (IOException e) {
            throw unwritable(named, e);
        }
    }

    @Override
    public void close() {
        Path part = staged;
        staged = null;
        if (part == null) {
            return;
        }
        try {
            Files.deleteIfExists(part);
        } catch (IOException e) {
            throw unwritable(named, e);
        }
    }

    /** Returns the error for a file that cannot be written. */
    public static RuninkException unwritable(String named, IOException cause) {
        return new RuninkException(
                ServiceError.UNWRITABLE.at(
                        Location.of(named),
                        "cannot write '" + named + "': " + reason(cause),
                        "check that the directory is writable and the disk has free space"),
                cause);
    }

    /** Returns the error for a file that cannot be read. */
    public static RuninkException unreadable(String named, IOException cause) {
        return new RuninkException(
                ServiceError.UNREADABLE.at(
                        Location.of(named),
                        "cannot read '" + named + "': " + reason(cause),
                        "check the path; it is relative to the current directory"),
                cause);
    }

    private static String reason(IOException cause) {
        if (cause instanceof java.nio.file.NoSuchFileException) {
            return "no such file";
        }
        if (cause instanceof java.nio.file.AccessDeniedException) {
            return "permission denied";
        }
        if (cause instanceof FileSystemException system && system.getReason() != null) {
            return system.getReason();
        }
        return String.valueOf(cause.getMessage());
    }
}
