package io.runink.connector.postgres.read;

import io.runink.relational.Selected;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows that one SELECT reads.
 *
 * @param from the SQL after the select list, which ends with a condition
 * @param located whether rows are numbered by their position on disk; otherwise they are counted
 * @param firstBlock the number of blocks in the dataset before the table that contains these rows
 */
record Split(String from, boolean located, long firstBlock) {

    /** Returns the COPY statement for this split. */
    String copy(List<Selected<ColumnProjection>> selection, String condition) {
        List<String> values = new ArrayList<>(located ? List.of("ctid") : List.of());
        selection.forEach(it -> values.add(it.sql()));
        return "COPY (SELECT %s %s AND %s) TO STDOUT"
                .formatted(String.join(", ", values), from, condition);
    }

    /** Serializes the split for an engine's task. */
    String text() {
        return located + " " + firstBlock + " " + from;
    }

    static Split parse(String text) {
        String[] fields = text.split(" ", 3);
        return new Split(fields[2], Boolean.parseBoolean(fields[0]), Long.parseLong(fields[1]));
    }
}
