package io.runink.slice.shuffle;

import io.runink.api.origin.RowPosition;
import io.runink.spill.KeyEncoder;
import io.runink.spill.KeyPart;
import io.runink.spill.RowBytes;
import java.util.Arrays;
import java.util.List;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;

/** Assigns rows to the parts of the next stage. */
interface RowSplit {

    /** Sets the batch for subsequent calls. */
    void bind(List<FieldVector> columns);

    /**
     * Returns the part for a row.
     *
     * @param place the row's position in its input
     */
    int part(int row, long place);

    /**
     * Partitions by hash, so that rows with equal keys go to the same part.
     *
     * @param whole whether a key that contains a null matches nothing; such rows may be numerous
     *     and are spread over all parts
     */
    static RowSplit byHash(List<KeyPart> key, boolean whole, int parts) {
        KeyEncoder encoder = new KeyEncoder(key);
        RowBytes bytes = new RowBytes();
        return new RowSplit() {
            @Override
            public void bind(List<FieldVector> columns) {
                encoder.bind(columns);
            }

            @Override
            public int part(int row, long place) {
                bytes.clear();
                boolean complete = encoder.write(row, bytes);
                long hash = complete || !whole ? hash(bytes) : mixed(place);
                return (int) Math.unsignedMultiplyHigh(hash, parts);
            }
        };
    }

    private static long hash(RowBytes key) {
        byte[] bytes = key.array();
        long hash = key.length();
        for (int i = 0; i < key.length(); i++) {
            hash = 31 * hash + bytes[i];
        }
        return mixed(hash);
    }

    /** Mixes the bits of a number, with the constants of SplitMix64. */
    private static long mixed(long number) {
        long hash = (number ^ number >>> 30) * 0xBF58476D1CE4E5B9L;
        hash = (hash ^ hash >>> 27) * 0x94D049BB133111EBL;
        return hash ^ hash >>> 31;
    }

    /**
     * Partitions by key range.
     *
     * @param bounds the first key of each part after the first
     */
    static RowSplit byRange(RangeKey key, List<byte[]> bounds) {
        RowBytes bytes = new RowBytes();
        return new RowSplit() {
            @Override
            public void bind(List<FieldVector> columns) {
                key.bind(columns);
            }

            @Override
            public int part(int row, long place) {
                key.write(row, place, bytes);
                int from = 0;
                int to = bounds.size();
                while (from < to) {
                    int middle = (from + to) >>> 1;
                    byte[] bound = bounds.get(middle);
                    if (Arrays.compareUnsigned(
                                    bound, 0, bound.length, bytes.array(), 0, bytes.length())
                            <= 0) {
                        from = middle + 1;
                    } else {
                        to = middle;
                    }
                }
                return from;
            }
        };
    }

    /**
     * Partitions by position before the shuffle. Rows without a position go to the last part.
     *
     * @param column the index of the position column
     * @param files the number of input files
     * @param parts the number of parts, at most the number of files
     */
    static RowSplit byPlace(int column, int files, int parts) {
        return new RowSplit() {

            private @Nullable BigIntVector places;

            @Override
            public void bind(List<FieldVector> columns) {
                places = (BigIntVector) columns.get(column);
            }

            @Override
            public int part(int row, long place) {
                BigIntVector from = places;
                return from == null || from.isNull(row)
                        ? parts - 1
                        : (int) ((long) RowPosition.file(from.get(row)) * parts / files);
            }
        };
    }
}
