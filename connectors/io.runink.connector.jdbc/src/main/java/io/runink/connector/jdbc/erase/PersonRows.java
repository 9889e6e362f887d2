package io.runink.connector.jdbc.erase;

import io.runink.api.contract.Field;
import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.connector.jdbc.server.Columns;
import io.runink.connector.jdbc.server.ConnectionFactory;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ForeignKey;
import io.runink.connector.jdbc.server.TableMetadata;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.ValueKind;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.ReadableRows;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of a MySQL or MariaDB table that contain one of a person's values. */
public final class PersonRows implements ReadableRows {

    private static final String VERSIONED =
            "SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE()"
                    + " AND table_name = ? AND table_type = 'SYSTEM VERSIONED'";

    private final DatasetUri address;
    private final ConnectionFactory login;
    private final List<List<KeyValue>> anyOf;

    public PersonRows(SinkContext context, Dialect dialect, List<List<KeyValue>> anyOf) {
        this.address = DatasetUri.parse(context.uri(), dialect);
        address.requireTable();
        this.login = new ConnectionFactory(address, context.options(), context.secrets());
        this.anyOf = anyOf;
    }

    /** A value, with the table's column for it. */
    private record Comparison(KeyValue value, Column column) {

        /** A collation would ignore accents, and comparing with a number would convert a string. */
        String sql(Dialect dialect, String alias) {
            if (numeric()) {
                return alias + "." + dialect.name(column.name()) + " = ?";
            }
            String exact =
                    value.ignoreCase()
                            ? "CAST(LOWER(TRIM(%s)) AS BINARY)"
                            : "CAST(TRIM(%s) AS BINARY)";
            return exact.formatted(text(dialect, column, alias))
                    + " = "
                    + exact.formatted("CONVERT(? USING utf8mb4)");
        }

        private boolean numeric() {
            return value.column().type().kind().numeric()
                    && (column.form() == ValueKind.WHOLE || column.form() == ValueKind.DECIMAL);
        }

        Object argument() {
            return numeric() ? new BigDecimal(value.text()) : value.text();
        }
    }

    /** Selects the rows that satisfy all comparisons of an alternative. */
    private record Filter(Dialect dialect, List<List<Comparison>> alternatives) {

        String sql(String alias) {
            return alternatives.stream()
                    .map(all ->
                            all.stream()
                                    .map(it -> it.sql(dialect, alias))
                                    .collect(Collectors.joining(" AND ")))
                    .collect(Collectors.joining(" OR ", "(", ")"));
        }

        List<Object> arguments() {
            return alternatives.stream().flatMap(List::stream).map(Comparison::argument).toList();
        }
    }

    private static String text(Dialect dialect, Column column, String alias) {
        return "CONVERT("
                + dialect.select(column, alias + "." + dialect.name(column.name()))
                + " USING utf8mb4)";
    }

    private interface Work<T> {
        T run(Connection connection, Filter filter) throws SQLException;
    }

    private <T> T apply(T withoutTable, Work<T> work) {
        return login.call(connection -> {
            if (!TableMetadata.exists(connection, address)) {
                return withoutTable;
            }
            List<Column> all = Columns.withInvisible(connection, address, true);
            List<List<Comparison>> alternatives = new ArrayList<>();
            for (List<KeyValue> values : anyOf) {
                alternatives.add(
                        values.stream()
                                .map(it -> new Comparison(it, column(it.column(), all)))
                                .toList());
            }
            return work.run(connection, new Filter(address.dialect(), alternatives));
        });
    }

    private Column column(Field field, List<Column> all) {
        return Stream.of(field.name(), ColumnNames.sourceName(field), field.was())
                .filter(Objects::nonNull)
                .flatMap(it -> Column.named(it, all).stream())
                .findFirst()
                .orElseThrow(() ->
                        address.errors()
                                .columnsMissing(
                                        List.of(field.name()), "search the table yourself"));
    }

    @Override
    public Count count() {
        return apply(
                new Count(0, ""),
                (connection, filter) -> {
                    long rows = count(connection, filter, "", "");
                    boolean versions =
                            Connections.ask(connection, VERSIONED, address.table()).isPresent()
                                    && count(connection, filter, " FOR SYSTEM_TIME ALL", "") > rows;
                    return new Count(
                            rows,
                            versions
                                    ? "the system-versioned table retains earlier versions;"
                                            + " remove them with DELETE HISTORY"
                                    : "");
                });
    }

    private long count(Connection connection, Filter filter, String period, String lock)
            throws SQLException {
        String select =
                "SELECT count(*) FROM %s%s t WHERE %s%s"
                        .formatted(address.sql(), period, filter.sql("t"), lock);
        return Long.parseLong(
                Connections.ask(connection, select, filter.arguments()).orElseThrow());
    }

    @Override
    public void read(List<Field> columns, Consumer<List<String>> visitor) {
        read(columns, "", visitor);
    }

    @Override
    public void readOthers(List<Field> columns, Consumer<List<String>> visitor) {
        read(columns, " IS NOT TRUE", visitor);
    }

    private void read(List<Field> fields, String test, Consumer<List<String>> visitor) {
        Dialect dialect = address.dialect();
        boolean _ =
                apply(
                        false,
                        (connection, filter) -> {
                            List<Column> all = Columns.withInvisible(connection, address, true);
                            String columns =
                                    fields.stream()
                                            .map(it -> text(dialect, column(it, all), "t"))
                                            .collect(Collectors.joining(", "));
                            String select =
                                    "SELECT %s FROM %s t WHERE %s%s"
                                            .formatted(
                                                    columns, address.sql(), filter.sql("t"), test);
                            Connections.forEach(
                                    connection,
                                    select,
                                    filter.arguments(),
                                    dialect.driver().fetchSize(),
                                    visitor);
                            return true;
                        });
    }

    @Override
    public Deletion delete() {
        return apply(new Deletion(0, ""), this::delete);
    }

    private Deletion delete(Connection connection, Filter filter) throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        connection.setAutoCommit(false);
        // The locks prevent new references until the commit.
        if (count(connection, filter, "", " FOR UPDATE") == 0) {
            return new Deletion(0, "");
        }
        List<ForeignKey> keys =
                ForeignKey.all(connection).stream().filter(it -> it.parent().is(address)).toList();
        for (ForeignKey key : keys) {
            if (refers(connection, filter, key)) {
                return blocked("'" + key.child() + "'");
            }
        }
        // The server hides the keys of tables on which the user has no privilege. A dry run finds
        // those that restrict, and the deletion without checks does not cascade along the others.
        if (keys.stream().noneMatch(it -> it.child().is(address))
                && restricted(connection, filter)) {
            return blocked("another table");
        }
        Connections.run(connection, "SET foreign_key_checks = 0");
        long rows = remove(connection, filter);
        connection.commit();
        return new Deletion(rows, "");
    }

    private boolean refers(Connection connection, Filter filter, ForeignKey key)
            throws SQLException {
        Dialect dialect = address.dialect();
        String select =
                "SELECT 1 FROM %s t JOIN %s s ON %s WHERE %s"
                        .formatted(
                                address.sql(),
                                key.child().sql(dialect),
                                key.match(address),
                                filter.sql("t"));
        List<Object> arguments = new ArrayList<>(filter.arguments());
        if (key.child().is(address)) {
            select += " AND " + filter.sql("s") + " IS NOT TRUE";
            arguments.addAll(filter.arguments());
        }
        return Connections.ask(connection, select, arguments).isPresent();
    }

    private boolean restricted(Connection connection, Filter filter) throws SQLException {
        Savepoint locked = connection.setSavepoint();
        try {
            remove(connection, filter);
        } catch (SQLException e) {
            if (!"23000".equals(e.getSQLState())) {
                throw e;
            }
            return true;
        }
        connection.rollback(locked);
        return false;
    }

    private long remove(Connection connection, Filter filter) throws SQLException {
        String delete = "DELETE t FROM " + address.sql() + " t WHERE " + filter.sql("t");
        return Connections.update(connection, delete, filter.arguments());
    }

    private static Deletion blocked(String table) {
        return new Deletion(
                0,
                "rows of "
                        + table
                        + " refer to them; delete or change those rows, then request the"
                        + " erasure again");
    }

    /** Does nothing, because each operation opens its own connection. */
    @Override
    public void close() {}
}
