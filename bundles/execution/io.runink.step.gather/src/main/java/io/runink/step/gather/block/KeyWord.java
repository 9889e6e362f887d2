package io.runink.step.gather.block;

import io.runink.spill.KeyEncoder;
import io.runink.spill.KeyPart;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.vector.types.pojo.ArrowType;

/**
 * A part of a key as signed words, in the order that {@link KeyEncoder} defines. A key column has
 * one part for nulls, and one or two for its values. Only a string has several words.
 *
 * @param lengths used only for a string
 * @param inverted all ones to reverse the order, or else zero
 */
record KeyWord(Kind kind, Lane lane, Lane lengths, long inverted) {

    /** A word of a string has seven bytes, and then their number, or 8 if more follow. */
    static final int STRING_BYTES = 7;

    enum Kind {
        NULLS,
        INTEGER,
        FLOAT,
        DOUBLE,
        STRING
    }

    /** Returns the parts of a key, most significant first. */
    static KeyWord[] of(Blocks blocks, List<KeyPart> key) {
        List<KeyWord> words = new ArrayList<>();
        for (KeyPart part : key) {
            BlockColumn column = blocks.columns[part.column()];
            long inverted = part.descending() ? -1 : 0;
            words.add(
                    new KeyWord(
                            Kind.NULLS, column.nulls(), column.high(), part.nullsFirst() ? -1 : 0));
            if (column.width() == BlockLayout.WIDE) {
                words.add(new KeyWord(Kind.INTEGER, column.high(), column.high(), inverted));
            }
            Kind kind =
                    switch (blocks.layout.schema().getFields().get(part.column()).getType()) {
                        case ArrowType.FloatingPoint _ ->
                                column.width() == Float.BYTES ? Kind.FLOAT : Kind.DOUBLE;
                        case ArrowType.Utf8 _, ArrowType.Binary _ -> Kind.STRING;
                        default -> Kind.INTEGER;
                    };
            words.add(new KeyWord(kind, column.low(), column.high(), inverted));
        }
        return words.toArray(KeyWord[]::new);
    }

    /** Compares the keys of two rows, which have the same types. */
    static int compare(KeyWord[] key, int row, KeyWord[] otherKey, int otherRow) {
        for (int i = 0; i < key.length; i++) {
            boolean more = !key[i].zero() || !otherKey[i].zero();
            for (int offset = 0; more; offset += STRING_BYTES) {
                long word = key[i].get(row, offset);
                long other = otherKey[i].get(otherRow, offset);
                if (word != other) {
                    return word < other ? -1 : 1;
                }
                more = key[i].continues(word);
            }
        }
        return 0;
    }

    /** Returns the word of a row, which for a string starts at the given byte. */
    long get(int row, int offset) {
        long value = lane.get(row);
        long word =
                switch (kind) {
                    case STRING ->
                            string(row, (int) value + offset, (int) lengths.get(row) - offset)
                                    ^ Long.MIN_VALUE;
                    case FLOAT ->
                            KeyEncoder.ordered(Float.intBitsToFloat((int) value)) ^ Long.MIN_VALUE;
                    case DOUBLE ->
                            KeyEncoder.ordered(Double.longBitsToDouble(value)) ^ Long.MIN_VALUE;
                    default -> value;
                };
        return word ^ inverted;
    }

    private long string(int row, int start, int length) {
        int rest = Math.min(length, Long.BYTES);
        long mask = ~(-1L >>> (Byte.SIZE * Math.min(rest, STRING_BYTES)));
        return (Long.reverseBytes(lane.page(row).getLong(start)) & mask) | rest;
    }

    /** Returns whether another word follows this one. */
    boolean continues(long word) {
        return kind == Kind.STRING && ((word ^ inverted) & 0xFF) > STRING_BYTES;
    }

    /** Returns whether all values are zero or empty. Different strings can have the same offset. */
    boolean zero() {
        return (kind == Kind.STRING ? lengths : lane).zero();
    }
}
