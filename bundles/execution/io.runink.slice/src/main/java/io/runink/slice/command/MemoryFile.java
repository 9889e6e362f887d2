package io.runink.slice.command;

import io.runink.spi.spill.SpillFile;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;

/** A fixed-capacity file in memory, for data that is small enough not to need a disk. */
final class MemoryFile implements SpillFile {

    private final ArrowBuf memory;
    private long length;

    MemoryFile(BufferAllocator allocator, long capacity) {
        this.memory = allocator.buffer(capacity);
    }

    @Override
    public void append(byte[] bytes, int offset, int more) {
        memory.setBytes(length, bytes, offset, more);
        length += more;
    }

    @Override
    public void read(long position, byte[] into, int offset, int wanted) {
        memory.getBytes(position, into, offset, wanted);
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void close() {
        memory.close();
    }
}
