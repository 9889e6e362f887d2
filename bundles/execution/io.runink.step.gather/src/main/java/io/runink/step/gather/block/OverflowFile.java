package io.runink.step.gather.block;

import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillFile;
import io.runink.spill.OffHeapArray;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file that stays in off-heap memory up to a limit, and then moves to scratch space. */
final class OverflowFile implements SpillFile {

    /** Two huge pages. */
    static final int CHUNK_BYTES = 4 << 20;

    private static final int PIECE_BYTES = CHUNK_BYTES / 64;

    private final long retained;
    private final Spill spill;
    private final List<OffHeapArray> chunks = new ArrayList<>();
    private @Nullable SpillFile disk;
    private long length;

    OverflowFile(long memoryBytes, Spill spill) {
        this.retained = memoryBytes / CHUNK_BYTES * CHUNK_BYTES;
        this.spill = spill;
    }

    /** Returns whether it has released its memory. */
    boolean spilled() {
        return disk != null;
    }

    @Override
    public void append(byte[] bytes, int offset, int count) {
        if (disk == null && length + count > retained) {
            moveToDisk();
        }
        if (disk != null) {
            disk.append(bytes, offset, count);
            length += count;
            return;
        }
        int done = 0;
        while (done < count) {
            if (length % CHUNK_BYTES == 0) {
                chunks.add(new OffHeapArray(CHUNK_BYTES));
            }
            ByteBuffer chunk = at(length);
            int part = Math.min(count - done, chunk.remaining());
            chunk.put(bytes, offset + done, part);
            done += part;
            length += part;
        }
    }

    private void moveToDisk() {
        SpillFile file = spill.create();
        disk = file;
        byte[] piece = new byte[PIECE_BYTES];
        for (long position = 0; position < length; position += PIECE_BYTES) {
            int count = (int) Math.min(PIECE_BYTES, length - position);
            at(position).get(piece, 0, count);
            file.append(piece, 0, count);
        }
        chunks.forEach(OffHeapArray::close);
    }

    @Override
    public void read(long position, byte[] into, int offset, int count) {
        if (disk != null) {
            disk.read(position, into, offset, count);
            return;
        }
        int done = 0;
        while (done < count) {
            ByteBuffer chunk = at(position + done);
            int part = Math.min(count - done, chunk.remaining());
            chunk.get(into, offset + done, part);
            done += part;
        }
    }

    private ByteBuffer at(long position) {
        return chunks.get((int) (position / CHUNK_BYTES))
                .buffer()
                .position((int) (position % CHUNK_BYTES));
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void close() {
        chunks.forEach(OffHeapArray::close);
        if (disk != null) {
            disk.close();
        }
    }
}
