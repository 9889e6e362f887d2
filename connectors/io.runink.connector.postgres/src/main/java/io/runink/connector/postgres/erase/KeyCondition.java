package io.runink.connector.postgres.erase;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Column;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.erasure.KeyValue;
import java.math.BigDecimal;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The condition that selects a person's rows. The values are parameters, so that they are not part
 * of the statements that the server shows to other sessions.
 *
 * @param alternatives the comparisons of which a row must satisfy all
 */
record KeyCondition(List<List<Comparison>> alternatives) {

    private static final Set<Integer> NUMBERS =
            Set.of(Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC);

    /**
     * A comparison with one parameter.
     *
     * @param sql a format in which {@code %s} is the column
     */
    record Comparison(String column, String sql, Object value) {}

    static KeyCondition of(DatasetUri table, List<Column> columns, List<List<KeyValue>> anyOf) {
        List<List<Comparison>> alternatives = new ArrayList<>();
        for (List<KeyValue> all : anyOf) {
            alternatives.add(
                    all.stream()
                            .map(it -> comparison(column(table, columns, it.column()), it))
                            .toList());
        }
        return new KeyCondition(alternatives);
    }

    static Column column(DatasetUri table, List<Column> columns, Field field) {
        List<String> names = columns.stream().map(Column::name).toList();
        int[] matched = new ColumnNames(List.of(field)).match(names).columns();
        for (int i = 0; i < matched.length; i++) {
            if (matched[i] == 0) {
                return columns.get(i);
            }
        }
        throw PostgresError.COLUMN_MISSING.exception(
                "'" + table + "' has no column, or several, for '" + field.name() + "'",
                "specify the exact name with @Name(\"…\"), and run the pipeline again");
    }

    private static Comparison comparison(Column column, KeyValue value) {
        DataType.Kind kind = value.column().type().kind();
        if (kind != DataType.Kind.STRING && NUMBERS.contains(column.kind())) {
            // An index on an integer column is not used for a numeric parameter.
            Object number =
                    kind == DataType.Kind.DECIMAL
                            ? new BigDecimal(value.text())
                            : Long.valueOf(value.text());
            return new Comparison(column.name(), "%s = ?", number);
        }
        // The column's own collation may ignore case or accents.
        String text = "btrim(%s::text COLLATE \"default\")";
        return new Comparison(
                column.name(),
                value.ignoreCase() || column.type().equals("uuid")
                        ? "lower(" + text + ") = lower(?)"
                        : text + " = ?",
                value.text());
    }

    /** Returns the condition on the table with an alias. */
    String sql(String alias) {
        return alternatives.stream()
                .map(all ->
                        all.stream()
                                .map(it -> it.sql().formatted(Sql.name(alias, it.column())))
                                .collect(Collectors.joining(" AND ")))
                .collect(Collectors.joining(" OR ", "(", ")"));
    }

    List<Object> parameters() {
        return alternatives.stream().flatMap(List::stream).map(Comparison::value).toList();
    }
}
