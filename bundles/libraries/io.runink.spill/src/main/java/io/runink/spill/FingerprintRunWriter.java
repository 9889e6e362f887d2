package io.runink.spill;

import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillFile;
import java.util.List;

/** Writes runs of fingerprints. */
final class FingerprintRunWriter {

    private static final int KEY_BYTES = FingerprintTable.KEY_BYTES;
    private static final int KEYS_PER_BLOCK = FingerprintRun.BLOCK_BYTES / KEY_BYTES;

    private final SpillFile file;
    private final int blockBytes;
    private final RowBytes block = new RowBytes();
    private final long[] firsts;
    private long written;

    /**
     * Creates a writer for one run.
     *
     * @param keys the number of keys to be written
     */
    private FingerprintRunWriter(long keys, Spill spill, int blockBytes) {
        this.file = spill.create();
        this.firsts = new long[Math.toIntExact(Math.ceilDiv(keys, KEYS_PER_BLOCK))];
        this.blockBytes = blockBytes;
    }

    /** Writes a table's keys as a run. Afterward, the table can only be closed. */
    static FingerprintRun of(FingerprintTable keys, Spill spill, int blockBytes) {
        FingerprintRunWriter writer = new FingerprintRunWriter(keys.size(), spill, blockBytes);
        keys.sort();
        for (long i = 0; i < keys.size(); i++) {
            writer.write(keys.high(i), keys.low(i));
        }
        return writer.end(0);
    }

    /** Merges disjoint runs into one, and closes them. */
    static FingerprintRun of(List<FingerprintRun> runs, Spill spill, int blockBytes, int level) {
        long keys = runs.stream().mapToLong(FingerprintRun::count).sum();
        FingerprintRunWriter writer = new FingerprintRunWriter(keys, spill, blockBytes);
        Reader[] readers =
                runs.stream().map(it -> new Reader(it, blockBytes)).toArray(Reader[]::new);
        while (true) {
            Reader least = null;
            for (Reader reader : readers) {
                if (reader.here && (least == null || reader.compare(least) < 0)) {
                    least = reader;
                }
            }
            if (least == null) {
                break;
            }
            writer.write(least.high, least.low);
            least.step();
        }
        runs.forEach(FingerprintRun::close);
        return writer.end(level);
    }

    /** Adds all keys of a run to a filter. */
    static void addAll(FingerprintRun run, BloomFilter filter, int blockBytes) {
        for (Reader reader = new Reader(run, blockBytes); reader.here; reader.step()) {
            filter.add(reader.high, reader.low);
        }
    }

    private void write(long high, long low) {
        if (written % KEYS_PER_BLOCK == 0) {
            firsts[(int) (written / KEYS_PER_BLOCK)] = high;
        }
        written++;
        block.putLong(high);
        block.putLong(low);
        if (block.length() >= blockBytes) {
            flush();
        }
    }

    private void flush() {
        file.append(block.array(), 0, block.length());
        block.clear();
    }

    private FingerprintRun end(int level) {
        flush();
        return new FingerprintRun(file, firsts, level);
    }

    /** Iterates over the keys of a run. */
    private static final class Reader {

        private final FingerprintRun run;
        private final byte[] block;
        private long position;
        private int at;
        private int end;
        private long high;
        private long low;
        private boolean here;

        Reader(FingerprintRun run, int blockBytes) {
            this.run = run;
            this.block = new byte[blockBytes];
            step();
        }

        void step() {
            if (at == end) {
                end = (int) Math.min(block.length, run.file().length() - position);
                at = 0;
                run.file().read(position, block, 0, end);
                position += end;
            }
            here = end > 0;
            if (here) {
                high = RowBytes.getLong(block, at);
                low = RowBytes.getLong(block, at + 8);
                at += KEY_BYTES;
            }
        }

        int compare(Reader other) {
            return FingerprintTable.compare(high, low, other.high, other.low);
        }
    }
}
