package io.runink.barn.replica;

import io.runink.posix.Ownership;
import io.runink.support.Sha256;
import io.runink.support.home.FileKind;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds verified file contents until the Barn lists them. They are then renamed into place, so a
 * node stores each file once.
 */
final class Blobs {

    /** A blob that the Barn has not listed after this time probably never will be. */
    private static final Duration ABANDONED = Duration.ofMinutes(10);

    private static final int BUFFER = 1 << 20;

    private final Path home;
    private final Path folder;

    /** The latest epoch that was swept. */
    private volatile long epoch;

    Blobs(Path home) {
        this.home = home;
        this.folder = home.resolve("replica").resolve("blobs");
    }

    Path of(String path, FileVersion version) {
        return folder.resolve(version.blob(path));
    }

    private Path partial(String path, FileVersion version) {
        return folder.resolve(of(path, version).getFileName() + ".part");
    }

    Path temporary() throws IOException {
        return temporary(epoch);
    }

    private Path temporary(long during) throws IOException {
        Ownership.createDirectories(folder);
        return Files.createTempFile(folder, during + "-", ".tmp");
    }

    /** Copies a file of the home to a blob, because it may change while it is being sent. */
    FileVersion stage(String path, long during) throws IOException {
        Path file = home.resolve(path);
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            long modified = Files.getLastModifiedTime(file).toMillis();
            Path copy = temporary(during);
            try (var out = Files.newOutputStream(copy)) {
                in.transferTo(out);
                var version = new FileVersion(Sha256.hex(copy), Files.size(copy), modified, during);
                // Not synced: the original is this node's copy.
                Files.move(copy, of(path, version), StandardCopyOption.ATOMIC_MOVE);
                return version;
            } finally {
                Files.deleteIfExists(copy);
            }
        }
    }

    /** Returns whether the blob exists, or the file in the home is long enough to contain it. */
    boolean mayHave(String path, FileVersion version) {
        return Files.exists(of(path, version))
                || home.resolve(path).toFile().length() >= version.bytes();
    }

    /** Writes a version from this node's files, and throws unless they contain it. */
    void copy(String path, FileVersion version, OutputStream out) throws IOException {
        MessageDigest digest = Sha256.create();
        for (long offset = 0; offset < version.bytes(); ) {
            byte[] chunk =
                    read(path, version, offset, (int) Math.min(BUFFER, version.bytes() - offset));
            if (chunk.length == 0) {
                throw new EOFException("'" + path + "' was replaced");
            }
            digest.update(chunk);
            out.write(chunk);
            offset += chunk.length;
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(version.sha256())) {
            throw new IOException("'" + path + "' was replaced");
        }
    }

    /** Stores a chunk from another node. After the last one, the blob is verified and durable. */
    void receive(String path, FileVersion version, long offset, byte[] chunk) throws IOException {
        if (version.epoch() < epoch) {
            throw new IOException("the publication of '" + path + "' is outdated");
        }
        Ownership.createDirectories(folder);
        Path partial = partial(path, version);
        try (FileChannel out =
                FileChannel.open(partial, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            out.position(offset);
            for (ByteBuffer rest = ByteBuffer.wrap(chunk); rest.hasRemaining(); ) {
                out.write(rest);
            }
        }
        if (offset + chunk.length >= version.bytes()) {
            accept(partial, path, version);
        }
    }

    /** Makes a received file a blob if it has the digest; deletes it otherwise. */
    void accept(Path received, String path, FileVersion version) throws IOException {
        if (!Sha256.hex(received).equals(version.sha256())) {
            Files.delete(received);
            throw new IOException("the copy of '" + path + "' does not match its digest");
        }
        move(received, of(path, version));
    }

    /** Reads a chunk from the blob, or from the home if the blob was installed. */
    byte[] read(String path, FileVersion version, long offset, int length) throws IOException {
        try {
            return read(of(path, version), offset, length);
        } catch (NoSuchFileException e) {
            return read(home.resolve(path), offset, length);
        }
    }

    private static byte[] read(Path file, long offset, int length) throws IOException {
        try (FileChannel in =
                FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            ByteBuffer chunk = ByteBuffer.allocate(length);
            return Arrays.copyOf(chunk.array(), Math.max(0, in.read(chunk, offset)));
        }
    }

    /** Replaces the file in the home with the blob. */
    void install(String path, FileVersion version) throws IOException {
        Path blob = of(path, version);
        Files.setLastModifiedTime(blob, FileTime.fromMillis(version.modified()));
        // The home is private, but sandboxes that run as another user read code from it.
        boolean code = FileKind.DAGS.contains(path) || FileKind.SHARED.contains(path);
        Files.setPosixFilePermissions(
                blob, PosixFilePermissions.fromString(code ? "rw-r--r--" : "rw-------"));
        move(blob, home.resolve(path));
    }

    void discard(String path, FileVersion version) throws IOException {
        Files.deleteIfExists(of(path, version));
        Files.deleteIfExists(partial(path, version));
    }

    /** Makes the original of a staged blob durable, so that it counts as a copy. */
    void syncOriginal(String path) throws IOException {
        if (!Segment.isPath(path)) {
            sync(home.resolve(path));
            sync(home.resolve(path).resolveSibling(""));
        }
    }

    /** Returns whether a blob exists and is intact. A crash can damage one that was staged. */
    boolean has(String path, FileVersion version) throws IOException {
        try {
            if (Sha256.hex(of(path, version)).equals(version.sha256())) {
                return true;
            }
            Files.delete(of(path, version));
            return false;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /**
     * Deletes the blobs of earlier epochs.
     *
     * @param needed the names of the listed blobs that are not installed yet
     * @return whether an abandoned blob remains, which only a new epoch removes
     */
    boolean sweep(long current, Supplier<Set<String>> needed, Instant now) throws IOException {
        epoch = current;
        Ownership.createDirectories(folder);
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.toList();
        }
        Set<String> retained = files.isEmpty() ? Set.of() : needed.get();
        boolean abandoned = false;
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            if (retained.contains(name)) {
                continue;
            }
            if (FileVersion.precedes(name, current)) {
                Files.deleteIfExists(file);
            } else {
                long modified = file.toFile().lastModified();
                abandoned |= modified > 0 && modified < now.minus(ABANDONED).toEpochMilli();
            }
        }
        return abandoned;
    }

    static void move(Path from, Path to) throws IOException {
        Path directory = to.resolveSibling("");
        Ownership.createDirectories(directory);
        try {
            rename(from, to);
        } catch (AtomicMoveNotSupportedException e) {
            // The directory is on another disk, as logs may be.
            Path copy = directory.resolve("." + to.getFileName() + ".tmp");
            try {
                Files.copy(
                        from,
                        copy,
                        StandardCopyOption.COPY_ATTRIBUTES,
                        StandardCopyOption.REPLACE_EXISTING);
                rename(copy, to);
            } finally {
                Files.deleteIfExists(copy);
            }
            Files.delete(from);
        }
        Ownership.inherit(to);
        sync(directory);
    }

    private static void rename(Path from, Path to) throws IOException {
        sync(from);
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
