package io.runink.audit.golden;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An output row in canonical form.
 *
 * @param cells the JSON text of each value, by column; absent and null values are omitted
 */
record GoldenRow(SortedMap<String, String> cells) {

    public GoldenRow {
        cells = Collections.unmodifiableSortedMap(new TreeMap<>(cells));
    }

    /**
     * Returns {@code column=value ...} for display and as a key; an absent value is {@code null}.
     */
    public String in(List<String> columns) {
        return String.join(
                " ",
                columns.stream()
                        .map(it -> it + "=" + Objects.requireNonNullElse(cells.get(it), "null"))
                        .toList());
    }

    /** Returns one line of JSON, with columns in alphabetical order. */
    public String json() {
        return "{"
                + String.join(
                        ",",
                        cells.entrySet().stream()
                                .map(it -> '"' + it.getKey() + "\":" + it.getValue())
                                .toList())
                + "}";
    }

    /** Returns a copy in which all values of some columns are equal. Null values are retained. */
    GoldenRow hiding(Set<String> columns) {
        SortedMap<String, String> copy = new TreeMap<>(cells);
        columns.forEach(it -> copy.replace(it, "\"(keyed)\""));
        return new GoldenRow(copy);
    }
}
