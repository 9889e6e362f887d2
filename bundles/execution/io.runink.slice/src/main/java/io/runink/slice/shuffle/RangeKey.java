package io.runink.slice.shuffle;

import io.runink.spill.KeyEncoder;
import io.runink.spill.KeyPart;
import io.runink.spill.RowBytes;
import java.util.List;
import org.apache.arrow.vector.FieldVector;

/** Encodes row keys as bytes whose order determines the order of parts. */
final class RangeKey {

    private final KeyEncoder encoder;
    private final boolean placed;

    /**
     * Creates an encoder.
     *
     * @param placed whether to append the row's position to its key, so that many rows with equal
     *     keys can be spread over several parts
     */
    RangeKey(List<KeyPart> key, boolean placed) {
        this.encoder = new KeyEncoder(key);
        this.placed = placed;
    }

    void bind(List<FieldVector> columns) {
        encoder.bind(columns);
    }

    /** Replaces the buffer's content with a row's key. */
    void write(int row, long place, RowBytes into) {
        into.clear();
        encoder.write(row, into);
        if (placed) {
            into.putBigEndian(place);
        }
    }
}
