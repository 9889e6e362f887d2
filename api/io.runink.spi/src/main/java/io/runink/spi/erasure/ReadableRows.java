package io.runink.spi.erasure;

import io.runink.api.contract.Field;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Matching rows whose values can be read. The platform needs them to find the other versions of a
 * person's rows, and to overwrite the person's values in logs.
 *
 * <p>A visitor receives one string for each column, which is empty for NULL. A {@link KeyValue}
 * with that string must match the row. Values must not appear in messages or logs.
 */
public interface ReadableRows extends MatchingRows {

    /** Reads some columns of the matching rows, in any order. Requires only read access. */
    void read(List<Field> columns, Consumer<List<String>> visitor) throws IOException;

    /** Likewise reads all other rows of the table, which may not fit into memory. */
    void readOthers(List<Field> columns, Consumer<List<String>> visitor) throws IOException;
}
