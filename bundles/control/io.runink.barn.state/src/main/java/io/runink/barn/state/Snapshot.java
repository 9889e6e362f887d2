package io.runink.barn.state;

import io.runink.barn.state.decision.BarnError;
import io.runink.json.Json;
import io.runink.support.AtomicFiles;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A snapshot of the state. The file contains the hexadecimal SHA-256 of the body, a line feed, and
 * the body as JSON.
 *
 * @param v the {@link FormatVersion}
 * @param term the term of the last entry covered
 * @param index the index of the last entry covered
 * @param state the state
 */
public record Snapshot(int v, long term, long index, State state) {

    private static final int HEADER = 65;

    /** The fields that are common to all versions. */
    private record Envelope(int v) {}

    public static Snapshot of(long term, long index, State state) {
        return new Snapshot(FormatVersion.of(state), term, index, state);
    }

    public byte[] bytes() {
        byte[] body = Json.bytes(this);
        return ByteBuffer.allocate(HEADER + body.length)
                .put(Sha256.hex(body).getBytes(StandardCharsets.US_ASCII))
                .put((byte) '\n')
                .put(body)
                .array();
    }

    /**
     * Parses the output of {@link #bytes}.
     *
     * @param place the snapshot's location, for error messages
     * @throws io.runink.api.error.RuninkException if the checksum does not match
     */
    public static Snapshot parse(byte[] bytes, String place) {
        if (bytes.length <= HEADER
                || !digestOfBody(bytes)
                        .equals(new String(bytes, 0, HEADER - 1, StandardCharsets.US_ASCII))) {
            throw damaged(place);
        }
        byte[] body = Arrays.copyOfRange(bytes, HEADER, bytes.length);
        try {
            Snapshot snapshot = Json.read(body, Snapshot.class);
            if (snapshot.v() <= FormatVersion.NEWEST) {
                return snapshot;
            }
        } catch (IllegalArgumentException e) {
            if (Json.read(body, Envelope.class).v() <= FormatVersion.NEWEST) {
                throw e;
            }
        }
        throw BarnError.NEWER_FORMAT.exception(
                "the Barn's snapshot has version '%d', expected at most '%d'"
                        .formatted(Json.read(body, Envelope.class).v(), FormatVersion.NEWEST),
                "start the version of Runink that wrote this home, or a newer one");
    }

    /**
     * Writes the snapshot atomically and durably, and verifies it by reading it back, because the
     * log entries that it covers may be purged afterward.
     */
    public void write(Path file) throws IOException {
        byte[] bytes = bytes();
        AtomicFiles.write(file, bytes);
        if (!Arrays.equals(Files.readAllBytes(file), bytes)) {
            throw new IOException("snapshot " + file + " does not match the data that was written");
        }
    }

    private static String digestOfBody(byte[] bytes) {
        MessageDigest digest = Sha256.create();
        digest.update(bytes, HEADER, bytes.length - HEADER);
        return HexFormat.of().formatHex(digest.digest());
    }

    public static Snapshot read(Path file) throws IOException {
        return parse(Files.readAllBytes(file), file.toString());
    }

    private static io.runink.api.error.RuninkException damaged(String place) {
        return BarnError.DAMAGED.exception(
                "snapshot '" + place + "' does not match its SHA-256",
                "nothing was changed; run 'runi barn rebuild' to copy the state from other nodes,"
                        + " or 'runi barn restore FILE' to restore a backup");
    }
}
