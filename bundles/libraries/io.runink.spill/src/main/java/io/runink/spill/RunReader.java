package io.runink.spill;

import io.runink.spi.spill.SpillFile;
import java.util.Arrays;

/** Reads the records of a run one block at a time. The block grows to fit a larger record. */
final class RunReader implements RowCursor {

    private final SpillFile file;
    private final long to;
    private byte[] block;
    private long position;

    /** The offsets of the current record, the next record, and the end of the buffered data. */
    private int at;

    private int next;
    private int end;
    private int keyLength;
    private int rowLength;

    RunReader(SpillFile file, ExternalSort.Run run, int blockBytes) {
        this.file = file;
        this.position = run.from();
        this.to = run.to();
        this.block = new byte[(int) Math.min(blockBytes, Math.max(16, to - position))];
    }

    @Override
    public boolean next() {
        at = next;
        if (at == end && position == to) {
            return false;
        }
        require(RowBuffer.HEADER_BYTES);
        keyLength = RowBytes.getInt(block, at);
        rowLength = RowBytes.getInt(block, at + 4);
        int length = RowBuffer.HEADER_BYTES + keyLength + rowLength;
        require(length);
        next = at + length;
        return true;
    }

    /** Ensures that the block contains the given number of bytes of the current record. */
    private void require(int bytes) {
        if (end - at >= bytes) {
            return;
        }
        byte[] into = bytes > block.length ? new byte[bytes] : block;
        System.arraycopy(block, at, into, 0, end - at);
        end -= at;
        at = 0;
        block = into;
        int more = (int) Math.min(block.length - end, to - position);
        file.read(position, block, end, more);
        position += more;
        end += more;
    }

    /** Returns eight bytes of the current key as a big-endian word, padded with zeros. */
    long keyWord(int offset) {
        int length = Math.min(8, keyLength - offset);
        int from = key() + offset;
        if (length > 0 && from <= block.length - 8) {
            return RowBytes.getBigEndian(block, from) & (-1L << (64 - 8 * length));
        }
        long word = 0;
        for (int i = 0; i < length; i++) {
            word |= (block[from + i] & 0xFFL) << (56 - 8 * i);
        }
        return word;
    }

    /** Compares the current keys of two readers as unsigned bytes. */
    int compare(RunReader other) {
        return Arrays.compareUnsigned(
                block,
                key(),
                key() + keyLength,
                other.block,
                other.key(),
                other.key() + other.keyLength);
    }

    @Override
    public byte[] bytes() {
        return block;
    }

    @Override
    public int key() {
        return at + RowBuffer.HEADER_BYTES;
    }

    @Override
    public int keyLength() {
        return keyLength;
    }

    @Override
    public int row() {
        return key() + keyLength;
    }

    @Override
    public int rowLength() {
        return rowLength;
    }

    @Override
    public void close() {
        block = new byte[0];
        position = to;
        next = 0;
        end = 0;
    }
}
