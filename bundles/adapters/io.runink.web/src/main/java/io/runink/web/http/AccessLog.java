package io.runink.web.http;

import io.runink.api.access.Principal;
import io.runink.json.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one line of JSON per request. It contains no input of the caller: no path, query or token.
 */
public final class AccessLog implements AutoCloseable {

    /** The file is rotated at this size; one older file is retained. */
    static final long BYTES_MAX = 16L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(AccessLog.class);

    private record Line(
            Instant ts,
            String id,
            String who,
            String method,
            String route,
            int status,
            long millis) {}

    private final Path file;
    private final UnaryOperator<String> names;
    private final long bytesMax;
    private @Nullable FileChannel channel;

    /**
     * Creates the log.
     *
     * @param folder the directory of {@code access.jsonl}
     * @param names maps a user name to its pseudonym
     */
    public AccessLog(Path folder, UnaryOperator<String> names) {
        this(folder, names, BYTES_MAX);
    }

    AccessLog(Path folder, UnaryOperator<String> names, long bytesMax) {
        this.file = folder.resolve("access.jsonl");
        this.names = names;
        this.bytesMax = bytesMax;
    }

    /** Logs a completed request. A failure to write does not affect the request. */
    void append(AccessEntry entry, String method, int status, long millis) {
        Line line =
                new Line(
                        Instant.now(),
                        entry.id(),
                        who(entry.who()),
                        method,
                        entry.route(),
                        status,
                        millis);
        byte[] json = Json.bytes(line);
        try {
            write(ByteBuffer.allocate(json.length + 1).put(json).put((byte) '\n').flip());
        } catch (IOException e) {
            LOG.warn("'{}' cannot be written: {}", file, e.getMessage());
        }
    }

    private String who(@Nullable Principal caller) {
        if (caller == null) {
            return "";
        }
        return caller.kind() == Principal.Kind.OWNER ? "owner" : names.apply(caller.name());
    }

    private synchronized void write(ByteBuffer line) throws IOException {
        // An interrupt of any thread that writes closes the channel, and so does a failed rotation.
        FileChannel open = channel != null && channel.isOpen() ? channel : null;
        if (open != null && open.size() + line.remaining() > bytesMax) {
            open.close();
            Files.move(
                    file,
                    file.resolveSibling("access.1.jsonl"),
                    StandardCopyOption.REPLACE_EXISTING);
            open = null;
        }
        if (open == null) {
            Files.createDirectories(file.resolveSibling(""));
            open =
                    FileChannel.open(
                            file,
                            Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rw-------")));
            channel = open;
        }
        while (line.hasRemaining()) {
            open.write(line);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (channel != null) {
            channel.close();
            channel = null;
        }
    }
}
