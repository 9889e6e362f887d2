package io.runink.spill;

import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillFile;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file of rows, from which any range can be read back. A small file needs no scratch
 * space.
 */
public final class RowFile implements AutoCloseable {

    private static final int BLOCK_BYTES = 64 << 10;
    private static final int MEMORY_BYTES = 256 << 10;

    private final SpillFile file;
    private final RunWriter writer;

    /** Creates an empty file. */
    public RowFile(Spill spill) {
        file = new LazyFile(spill);
        writer = new RunWriter(file, BLOCK_BYTES);
    }

    /** Returns the position of the next row. */
    public long position() {
        return writer.position();
    }

    /** Appends a row from an array range, with an empty key. */
    public void add(byte[] bytes, int offset, int length) {
        add(bytes, offset, 0, length);
    }

    /** Appends a key and the row that follows it in an array. */
    public void add(byte[] bytes, int key, int keyLength, int rowLength) {
        writer.write(bytes, key, keyLength, key + keyLength, rowLength);
    }

    /** Returns the rows between two row boundaries. Each row directly follows its key. */
    public RowCursor read(long from, long to) {
        writer.end();
        return new RunReader(file, new ExternalSort.Run(from, to), BLOCK_BYTES);
    }

    @Override
    public void close() {
        file.close();
    }

    /** A file that stays in memory until it exceeds {@link #MEMORY_BYTES}. */
    private static final class LazyFile implements SpillFile {

        private final Spill spill;
        private RowBytes memory = new RowBytes();
        private @Nullable SpillFile disk;

        LazyFile(Spill spill) {
            this.spill = spill;
        }

        @Override
        public void append(byte[] bytes, int offset, int length) {
            if (disk == null && length <= MEMORY_BYTES - memory.length()) {
                memory.put(bytes, offset, length);
                return;
            }
            if (disk == null) {
                disk = spill.create();
                disk.append(memory.array(), 0, memory.length());
                memory = new RowBytes();
            }
            disk.append(bytes, offset, length);
        }

        @Override
        public void read(long position, byte[] into, int offset, int length) {
            if (disk == null) {
                System.arraycopy(memory.array(), (int) position, into, offset, length);
            } else {
                disk.read(position, into, offset, length);
            }
        }

        @Override
        public long length() {
            return disk == null ? memory.length() : disk.length();
        }

        @Override
        public void close() {
            if (disk != null) {
                disk.close();
                disk = null;
            }
        }
    }
}
