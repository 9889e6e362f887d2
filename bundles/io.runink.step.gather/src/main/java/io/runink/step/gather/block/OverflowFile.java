package io.runink.step.gather.block;

import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillFile;
import io.runink.spill.OffHeapArray;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file whose first bytes stay in off-heap memory. Only the rest needs scratch space. */
final class OverflowFile implements SpillFile {

    /** Two huge pages. */
    static final int CHUNK_BYTES = 4 << 20;

    private final long retained;
    private final Spill spill;
    private final List<OffHeapArray> chunks = new ArrayList<>();
    private @Nullable SpillFile disk;
    private long length;

    OverflowFile(long memoryBytes, Spill spill) {
        this.retained = memoryBytes / CHUNK_BYTES * CHUNK_BYTES;
        this.spill = spill;
    }

    @Override
    public void append(byte[] bytes, int offset, int count) {
        int done = 0;
        while (done < count && length < retained) {
            if (length % CHUNK_BYTES == 0) {
                chunks.add(new OffHeapArray(CHUNK_BYTES));
            }
            ByteBuffer chunk = at(length);
            int part = Math.min(count - done, chunk.remaining());
            chunk.put(bytes, offset + done, part);
            done += part;
            length += part;
        }
        if (done < count) {
            disk().append(bytes, offset + done, count - done);
            length += count - done;
        }
    }

    @Override
    public void read(long position, byte[] into, int offset, int count) {
        int done = 0;
        while (done < count && position + done < retained) {
            ByteBuffer chunk = at(position + done);
            int part = Math.min(count - done, chunk.remaining());
            chunk.get(into, offset + done, part);
            done += part;
        }
        if (done < count) {
            disk().read(position + done - retained, into, offset + done, count - done);
        }
    }

    private ByteBuffer at(long position) {
        return chunks.get((int) (position / CHUNK_BYTES))
                .buffer()
                .position((int) (position % CHUNK_BYTES));
    }

    private SpillFile disk() {
        if (disk == null) {
            disk = spill.create();
        }
        return disk;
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
