package io.runink.step.gather.block;

import io.runink.spill.RowBytes;
import io.runink.spill.RowCodec;
import java.util.ArrayList;
import java.util.List;

/** Locates the parts of a block that {@link BlockWriter} has written to an array. */
final class ParsedBlock {

    /** The numbers of a lane. */
    record Numbers(Lane lane, long least, int width, int at) {
        long distance(byte[] bytes, int row) {
            return RowBytes.getLong(bytes, at + row * width) & Lane.mask(width);
        }
    }

    /** The bytes of a column of strings. Its lengths are also among the block's numbers. */
    record Strings(int at, int total, int longest, Numbers starts, Numbers lengths) {}

    final int rows;
    final List<Numbers> numbers = new ArrayList<>();
    final List<Strings> strings = new ArrayList<>();
    final byte[] bytes;
    private int position;

    ParsedBlock(Blocks owner, byte[] bytes, int offset) {
        this.bytes = bytes;
        position = offset;
        rows = readInt();
        numbers.add(read(owner.emittedBytes));
        numbers.add(read(owner.otherBytes));
        for (int index : owner.layout.stored()) {
            BlockColumn column = owner.columns[index];
            numbers.add(read(column.nulls()));
            if (column.width() == RowCodec.VARIABLE) {
                int total = readInt();
                int longest = readInt();
                int at = position;
                position += total;
                strings.add(
                        new Strings(at, total, longest, read(column.low()), read(column.high())));
                numbers.add(strings.getLast().lengths);
            } else {
                numbers.add(read(column.low()));
            }
            if (column.width() == BlockLayout.WIDE) {
                numbers.add(read(column.high()));
            }
        }
    }

    private int readInt() {
        position += Integer.BYTES;
        return RowBytes.getInt(bytes, position - Integer.BYTES);
    }

    private Numbers read(Lane lane) {
        int at = position + Long.BYTES + 1;
        Numbers read = new Numbers(lane, RowBytes.getLong(bytes, position), bytes[at - 1], at);
        position = at + rows * read.width;
        return read;
    }
}
