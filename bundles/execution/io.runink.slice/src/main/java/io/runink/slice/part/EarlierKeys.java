package io.runink.slice.part;

import io.runink.api.slice.KeyAnswers;
import io.runink.api.slice.KeyChunk;
import io.runink.slice.host.GrantedSpill;
import io.runink.slice.staging.Staging;
import io.runink.spill.RowBytes;
import io.runink.spill.SpilledKeySet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the keys of later parts that a row of an earlier part already holds, using the same key set
 * as {@code unique} on a node. The results are written to one file, in chunks per part.
 */
public final class EarlierKeys {

    private static final int CHUNK_BYTES = 64 * 1024;

    /** Enough for two million keys; more spill to the local disk of the engine's machine. */
    private static final long MEMORY_BYTES = 32 << 20;

    private final SpilledKeySet held;
    private final Path file;
    private final OutputStream output;
    private final List<KeyChunk> chunks = new ArrayList<>();
    private final SortedMap<Integer, Long> digests = new TreeMap<>();
    private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();
    private final RowBytes key = new RowBytes();

    /** The offsets of the keys that are looked up as one batch. */
    private final int[] noted = new int[SpilledKeySet.NOTED_MAX];

    private int part;
    private long written;

    private EarlierKeys(SpilledKeySet held, Path file, OutputStream output) {
        this.held = held;
        this.file = file;
        this.output = output;
    }

    /**
     * Reads the keys that the engine routed to this task.
     *
     * @param records the {@link KeyBlock}s in order, so that a part's own rows never count as
     *     earlier
     */
    public static KeyAnswers of(Iterator<byte[][]> records, Staging staging, Path file)
            throws IOException {
        FileGrant scratch = FileGrant.scratchSpace();
        try (OutputStream output = staging.create(file);
                SpilledKeySet held =
                        new SpilledKeySet(
                                MEMORY_BYTES,
                                new GrantedSpill(scratch.scratch(), Long.MAX_VALUE))) {
            EarlierKeys earlier = new EarlierKeys(held, file, output);
            while (records.hasNext()) {
                byte[][] record = records.next();
                earlier.read(KeyBlock.part(record[0]), KeyBlock.holds(record[0]), record[1]);
            }
            earlier.flush();
            return new KeyAnswers(earlier.chunks, earlier.digests);
        } finally {
            scratch.close();
        }
    }

    private void read(int of, boolean holds, byte[] keys) throws IOException {
        if (of != part || chunk.size() >= CHUNK_BYTES) {
            flush();
            part = of;
        }
        int at = 0;
        while (at < keys.length) {
            for (int count = 0; at < keys.length && !held.full(); count++) {
                int end = KeyBlock.end(keys, at);
                key.clear();
                key.put(keys, at, end - at);
                held.note(key, holds);
                noted[count] = at;
                at = end;
            }
            held.settle(number -> answer(keys, noted[number]));
        }
    }

    private void answer(byte[] keys, int from) {
        byte[] found = Arrays.copyOfRange(keys, from, KeyBlock.end(keys, from));
        chunk.writeBytes(found);
        // The constant ensures that the digest differs from that of a part without matches.
        digests.merge(part, (1L << 32) + Arrays.hashCode(found), Long::sum);
    }

    private void flush() throws IOException {
        if (chunk.size() > 0) {
            chunks.add(new KeyChunk(part, file.toString(), written, chunk.size()));
            written += chunk.size();
            chunk.writeTo(output);
            chunk.reset();
        }
    }
}
