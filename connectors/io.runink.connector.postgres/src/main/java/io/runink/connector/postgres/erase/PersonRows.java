package io.runink.connector.postgres.erase;

import io.runink.api.contract.Field;
import io.runink.connector.postgres.server.Columns;
import io.runink.connector.postgres.server.ConnectionFactory;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.server.Transactions;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.ReadableRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The rows of a person in a table, including those of its partitions and descendants. */
public final class PersonRows implements ReadableRows {

    private static final int FETCH_ROWS = 1000;

    /** Makes a policy that would hide rows an error, instead of a wrong count. */
    private static final String ALL_ROWS = "SET LOCAL row_security = off";

    /**
     * Lists the foreign keys that refer to the table: the referring and the referenced table,
     * whether they are the same, and the join condition.
     */
    private static final String REFERENCES =
            """
            SELECT conrelid::regclass, confrelid::regclass, conrelid IN TREE,
                (SELECT string_agg(format('c.%I = t.%I', c.attname, t.attname), ' AND ')
                FROM unnest(conkey, confkey) k(child, parent)
                JOIN pg_attribute c ON c.attrelid = conrelid AND c.attnum = k.child
                JOIN pg_attribute t ON t.attrelid = confrelid AND t.attnum = k.parent)
            FROM pg_constraint WHERE contype = 'f' AND confrelid IN TREE ORDER BY oid
            """;

    private final DatasetUri table;
    private final List<List<KeyValue>> values;
    private final Connection connection;

    public PersonRows(SinkContext context, List<List<KeyValue>> values) {
        this.table = DatasetUri.parse(context.uri());
        this.values = values;
        this.connection = ConnectionFactory.of(context).open();
    }

    @Override
    public Count count() {
        try {
            Transactions.beginSnapshot(connection);
            long rows = 0;
            if (kind().isPresent()) {
                KeyCondition key = condition();
                String select = "SELECT count(*) FROM " + table.sql() + " t WHERE " + key.sql("t");
                rows =
                        Long.parseLong(
                                Connections.ask(connection, select, key.parameters())
                                        .orElseThrow());
            }
            connection.rollback();
            return new Count(rows, "");
        } catch (SQLException e) {
            throw table.failure(e);
        }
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
        try {
            Transactions.beginSnapshot(connection);
            if (kind().isPresent()) {
                KeyCondition key = condition();
                List<Column> all = Columns.ofTable(connection, table.sql());
                String columns =
                        fields.stream()
                                .map(it ->
                                        Sql.name("t", KeyCondition.column(table, all, it).name())
                                                + "::text")
                                .collect(Collectors.joining(", "));
                String select =
                        "SELECT %s FROM %s t WHERE %s%s"
                                .formatted(columns, table.sql(), key.sql("t"), test);
                Connections.forEach(connection, select, key.parameters(), FETCH_ROWS, visitor);
            }
            connection.rollback();
        } catch (SQLException e) {
            throw table.failure(e);
        }
    }

    @Override
    public Deletion delete() {
        try {
            Transactions.begin(connection);
            Deletion deletion =
                    switch (kind().orElse("")) {
                        case "" -> new Deletion(0, "");
                        case "r", "p" -> delete(condition());
                        // The foreign keys of the tables behind it are unknown.
                        default ->
                                new Deletion(
                                        0,
                                        "it is a view or a foreign table; delete them from the"
                                                + " table that stores them");
                    };
            Transactions.commitDurably(connection);
            return deletion;
        } catch (SQLException e) {
            throw table.failure(e);
        }
    }

    private Deletion delete(KeyCondition key) throws SQLException {
        List<List<String>> references =
                Connections.rows(connection, REFERENCES.replace("TREE", Sql.tree(table.sql())));
        if (!references.isEmpty()) {
            // Permits reads, but no new reference that the deletion could cascade to.
            Connections.run(connection, "LOCK TABLE " + table.sql() + " IN EXCLUSIVE MODE");
        }
        for (List<String> reference : references) {
            if (refers(reference, key)) {
                return new Deletion(
                        0,
                        ("rows of '%s' refer to them; delete or change those rows, then request"
                                        + " the erasure again")
                                .formatted(reference.getFirst()));
            }
        }
        String sql = "DELETE FROM " + table.sql() + " t WHERE " + key.sql("t");
        return new Deletion(Connections.update(connection, sql, key.parameters()), "");
    }

    /** Returns whether a row that would remain refers to one of the person's rows. */
    private boolean refers(List<String> reference, KeyCondition key) throws SQLException {
        String select =
                "SELECT 1 FROM %s c JOIN %s t ON %s WHERE %s"
                        .formatted(
                                reference.get(0), reference.get(1), reference.get(3), key.sql("t"));
        List<Object> parameters = new ArrayList<>(key.parameters());
        if (reference.get(2).equals("t")) {
            select += " AND " + key.sql("c") + " IS NOT TRUE";
            parameters.addAll(key.parameters());
        }
        return Connections.ask(connection, select, parameters).isPresent();
    }

    /** Returns the table's {@code relkind}; empty if it does not exist. */
    private Optional<String> kind() throws SQLException {
        return Connections.ask(
                connection, "SELECT relkind FROM pg_class WHERE oid = to_regclass(?)", table.sql());
    }

    private KeyCondition condition() throws SQLException {
        Connections.run(connection, ALL_ROWS);
        return KeyCondition.of(table, Columns.ofTable(connection, table.sql()), values);
    }

    @Override
    public void close() {
        Connections.close(connection);
    }
}
