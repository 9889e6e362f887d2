package io.runink.slice.part;

import io.runink.api.slice.KeyChunk;
import io.runink.spi.contract.KeyedCheck;
import io.runink.spi.engine.RecordFile;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a part. They are gathered in {@link KeyBlock}s, by their hash, which an engine brings
 * together in the order of the parts. A record for each key would have it encode and sort them all.
 */
public final class PartKeys implements AutoCloseable {

    /**
     * Each task that answers has something to say to nearly each part, if many keys come again. The
     * node keeps where all that is, so it must not grow with the square of the parts.
     */
    private static final int BUCKETS_MAX = 64;

    private final int buckets;
    private final Path path;
    private final Map<Integer, KeyedCheck> checks = new HashMap<>();

    /** For each bucket that of keys which their rows do not hold, then that of the others. */
    private final KeyBlock[] blocks;

    private @Nullable RecordFile file;
    private long digest;

    /**
     * Those of a part.
     *
     * @param parts how many there are
     * @param path of the file that they are gathered in, made if there is any key to gather
     */
    public PartKeys(int part, int parts, Path path) {
        this.buckets = buckets(parts);
        this.path = path;
        this.blocks = new KeyBlock[2 * buckets];
        Arrays.setAll(blocks, it -> new KeyBlock(part, it % 2 == 1));
    }

    /** How many tasks bring the keys of so many parts together. */
    public static int buckets(int parts) {
        return Math.min(parts, BUCKETS_MAX);
    }

    void bind(int rule, KeyedCheck check) {
        try {
            if (file == null) {
                file = new RecordFile(Files.newOutputStream(path));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        checks.put(rule, check);
        check.gather((key, length, holds) -> add(rule, key, length, holds));
    }

    /** The nodes of a part may work in several threads. */
    private synchronized void add(int rule, byte[] key, int length, boolean holds) {
        int hash = rule;
        for (int i = 0; i < length; i++) {
            hash = 31 * hash + key[i];
        }
        hash *= 0x9E3779B9;
        // A sum, since several threads may change the order of batches but not what is in them.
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

    /** Tells the checks what rows of earlier parts hold; before any row comes. */
    public void answer(List<KeyChunk> chunks) throws IOException {
        for (KeyChunk chunk : chunks) {
            byte[] bytes = new byte[chunk.length()];
            try (RandomAccessFile from = new RandomAccessFile(chunk.file(), "r")) {
                from.seek(chunk.offset());
                from.readFully(bytes);
            }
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

    /** The file; empty if no check gathers keys. */
    public String file() {
        return file == null ? "" : path.toString();
    }

    /** What was gathered, in one number that does not depend on the order. */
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
