package io.runink.slice.part;

import io.runink.api.slice.KeyChunk;
import io.runink.slice.staging.Staging;
import io.runink.spi.contract.KeyedCheck;
import io.runink.spi.engine.RecordFile;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the keys of a part in {@link KeyBlock}s, bucketed by hash, which the engine routes in
 * part order. With one record per key, the engine would have to encode and sort every key.
 */
public final class PartKeys implements AutoCloseable {

    /**
     * With many duplicate keys, every bucket has results for almost every part. The node tracks
     * their locations, so the number must not grow with the square of the number of parts.
     */
    private static final int BUCKETS_MAX = 64;

    private final int buckets;
    private final Staging staging;
    private final Path path;
    private final boolean stored;
    private final Map<Integer, KeyedCheck> checks = new HashMap<>();

    /** Two blocks per bucket: first for keys that their rows do not hold, then for held keys. */
    private final KeyBlock[] blocks;

    private @Nullable RecordFile file;
    private long digest;

    /**
     * Creates the key collector of a part.
     *
     * @param parts the total number of parts
     * @param path the file for the keys, created only if a check collects keys
     * @param stored false if only the digest of the keys is needed
     */
    public PartKeys(int part, int parts, Staging staging, Path path, boolean stored) {
        this.staging = staging;
        this.stored = stored;
        this.buckets = buckets(parts);
        this.path = path;
        this.blocks = new KeyBlock[2 * buckets];
        Arrays.setAll(blocks, it -> new KeyBlock(part, it % 2 == 1));
    }

    /** Returns the number of tasks that compare the keys of the given number of parts. */
    public static int buckets(int parts) {
        return Math.min(parts, BUCKETS_MAX);
    }

    void bind(int rule, KeyedCheck check) {
        try {
            if (file == null) {
                file =
                        new RecordFile(
                                stored ? staging.create(path) : OutputStream.nullOutputStream());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        checks.put(rule, check);
        check.gather((key, length, holds) -> add(rule, key, length, holds));
    }

    /** Synchronized because the nodes of a part may run on different threads. */
    private synchronized void add(int rule, byte[] key, int length, boolean holds) {
        int hash = rule;
        for (int i = 0; i < length; i++) {
            hash = 31 * hash + key[i];
        }
        hash *= 0x9E3779B9;
        // Use a sum: threads may change the order of batches, but not their content.
        digest += (hash * 31L + length) * (holds ? 3 : 1);
        int block = 2 * ((hash >>> 1) % buckets) + (holds ? 1 : 0);
        blocks[block].add(rule, key, length);
        if (blocks[block].full()) {
            try {
                flush(block);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void flush(int block) throws IOException {
        blocks[block].moveTo(Objects.requireNonNull(file, "no check was bound"), block / 2);
    }

    /** Passes the keys that earlier parts hold to the checks. Call before the first row. */
    public void answer(List<KeyChunk> chunks) throws IOException {
        for (KeyChunk chunk : chunks) {
            byte[] bytes = staging.read(Path.of(chunk.file()), chunk.offset(), chunk.length());
            DataInputStream keys = new DataInputStream(new ByteArrayInputStream(bytes));
            while (keys.available() > 0) {
                KeyedCheck check = checks.get(keys.readInt());
                byte[] key = keys.readNBytes(keys.readInt());
                if (check != null) {
                    check.answer(key);
                }
            }
        }
    }

    /** Returns the path of the key file, or an empty string if no check collects keys. */
    public String file() {
        return file == null || !stored ? "" : path.toString();
    }

    /** Returns an order-independent digest of the collected keys. */
    public long digest() {
        return digest;
    }

    @Override
    public void close() throws IOException {
        try (RecordFile _ = file) {
            for (int block = 0; file != null && block < blocks.length; block++) {
                flush(block);
            }
        }
    }
}
