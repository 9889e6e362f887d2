package io.runink.support.run;

import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a source that earlier runs have rejected, as its slice receives them.
 *
 * @param key the source's primary key
 * @param rows newest first
 */
public record KnownRows(List<RepairedColumn> key, List<Row> rows, List<Correction> corrections) {
    /**
     * A rejected row. Its key and values are {@linkplain io.runink.api.slice.RowLookup#fingerprint
     * fingerprints}.
     *
     * @param correction the index of its correction; null if the row is open
     * @param values those of {@link Correction#compared}; empty if the row is open
     */
    public record Row(String key, @Nullable Integer correction, String values) {}

    /**
     * A change that applies while a row has the values with which it was rejected.
     *
     * @param change its lines are indexes of {@link KnownRows#rows}
     */
    public record Correction(List<RepairedColumn> compared, Repairs.Change change) {}
}
