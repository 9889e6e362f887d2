package io.runink.connector.postgres.read;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.connector.postgres.server.Columns;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.PostgresConfiguration;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.RowSecurity;
import io.runink.connector.postgres.server.ServerFailures;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.Selected;
import io.runink.relational.SourceOptions;
import io.runink.relational.UnreadTables;
import io.runink.relational.ValueKind;
import io.runink.relational.table.SchemaPlan;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.support.run.StoredSentences;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a table, view or query in a {@link Snapshot}, over any number of connections. */
public final class SnapshotSource implements SplitSource {
    private final Snapshot snapshot;
    private final boolean owner;
    private final DatasetUri address;
    private final PostgresConfiguration configuration;
    private final Plan plan;
    private final Map<String, BoundValue> values;

    /** The read plan, which the snapshot's first connection determines once. */
    private record Plan(
            List<Selected<ColumnProjection>> selection,
            List<Split> splits,
            IncrementalFilter increment) {}

    /**
     * Determines what to read.
     *
     * @param owner whether closing the source ends the snapshot
     */
    SnapshotSource(Snapshot snapshot, SourceContext context, boolean owner) {
        this.snapshot = snapshot;
        this.owner = owner;
        this.address = DatasetUri.parse(context.uri());
        this.configuration = PostgresConfiguration.of(context.configuration());
        this.values = BoundValue.in(context.options());
        Optional<String> query = context.option(SourceOptions.QUERY_NAME);
        Connection connection = snapshot.exporter();
        try {
            snapshot.report(new UnreadTables(context, address));
            Plan whole =
                    query.isPresent()
                            ? query(connection, context, query.get())
                            : table(connection, context);
            List<String> share = context.options().get(SHARE);
            this.plan =
                    share == null
                            ? whole
                            : new Plan(
                                    whole.selection(),
                                    share.stream().skip(2).map(Split::parse).toList(),
                                    whole.increment());
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Opens a source in a separate snapshot. */
    public static SnapshotSource open(SourceContext context) {
        Snapshot snapshot = Snapshot.of(List.of(context));
        try {
            return new SnapshotSource(snapshot, context, true);
        } catch (RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    private Plan table(Connection connection, SourceContext context) throws SQLException {
        Relation relation = Relation.find(connection, address);
        if (relation.hidesRows(connection)) {
            RowSecurity.report(context);
        }
        List<Column> columns = Columns.ofTable(connection, relation.sql());
        IntFunction<String> reference = it -> Sql.name(columns.get(it).name());
        reportWider(context, columns);
        return new Plan(
                ColumnProjection.select(context, columns, reference),
                relation.splits(connection, configuration.splitBlocks()),
                IncrementalFilter.of(
                        connection,
                        context,
                        relation.sql(),
                        columns,
                        reference,
                        relation.table(),
                        snapshot));
    }

    /** Alerts find the rule that a warning explains by the start of its message. */
    private void reportWider(SourceContext context, List<Column> columns) {
        List<Field> fields = context.contract().fields();
        int[] places =
                new ColumnNames(fields)
                        .match(columns.stream().map(Column::name).toList())
                        .columns();
        for (int i = 0; i < places.length; i++) {
            Column column = columns.get(i);
            boolean exact = column.form() == ValueKind.WHOLE || column.form() == ValueKind.DECIMAL;
            if (!exact || places[i] == SourceColumns.NONE) {
                continue;
            }
            Field field = fields.get(places[i]);
            DataType type = DataType.parse(column.contractType());
            if (SchemaPlan.widens(field.type(), type)) {
                String problem =
                        StoredSentences.wider(
                                field.name(),
                                "of table '%s' is %s, which is wider than the contract's %s"
                                        .formatted(address.table(), type, field.type()));
                String remedy = "widen the contract with 'runi contract drift --run ID --adopt'";
                context.columns().warn(PostgresError.COLUMN_WIDER.problem(problem, remedy));
            }
        }
    }

    /** Plans a query. Its columns are renamed by position, because their names may repeat. */
    private Plan query(Connection connection, SourceContext context, String sql)
            throws SQLException {
        bind(connection, values);
        String bound =
                ParameterSyntax.SQL.replace(
                        sql,
                        values,
                        it ->
                                "CAST(current_setting('%s') AS %s)"
                                        .formatted(setting(it), it.sqlType()));
        String nested = SourceOptions.subquery(Sql.statements(bound), address);
        List<Column> columns = Columns.ofQuery(connection, nested);
        String names =
                IntStream.range(0, columns.size())
                        .mapToObj(it -> "c" + it)
                        .collect(Collectors.joining(", "));
        String from = nested + " AS q(" + names + ")";
        if (RowSecurity.applies(connection, from)) {
            RowSecurity.report(context);
        }
        IntFunction<String> reference = it -> "c" + it;
        return new Plan(
                ColumnProjection.select(context, columns, reference),
                List.of(new Split("FROM " + from + " WHERE true", false, 0)),
                IncrementalFilter.of(
                        connection, context, from, columns, reference, false, snapshot));
    }

    /**
     * COPY accepts no parameters, so the values become settings of the current transaction. This
     * also works through a pooler, which may assign another session to the next transaction.
     */
    private static void bind(Connection connection, Map<String, BoundValue> values)
            throws SQLException {
        for (BoundValue value : values.values()) {
            Connections.ask(
                    connection, "SELECT set_config(?, ?, true)", setting(value), value.text());
        }
    }

    private static String setting(BoundValue value) {
        return "runink.parameter_" + value.name();
    }

    @Override
    public int splits() {
        return plan.splits().size();
    }

    @Override
    public SourceReader open(int number) {
        Split split = plan.splits().get(number);
        String sql = split.copy(plan.selection(), plan.increment().condition());
        RowDecoder decoder = new RowDecoder(plan.selection());
        Connection connection;
        try {
            connection = snapshot.reader();
        } catch (SQLException e) {
            throw failure(e);
        }
        try {
            bind(connection, values);
            return new SplitReader(this, connection, sql, decoder, split);
        } catch (SQLException e) {
            snapshot.end(connection);
            throw failure(e);
        }
    }

    /** Returns the snapshot's name, the condition and the splits, which change as a table grows. */
    @Override
    public List<String> share(int from, int to) {
        return Stream.concat(
                        Stream.of(snapshot.name(), plan.increment().condition()),
                        plan.splits().subList(from, to).stream().map(Split::text))
                .toList();
    }

    int batchRows() {
        return configuration.batchRows();
    }

    Snapshot snapshot() {
        return snapshot;
    }

    RuntimeException failure(SQLException e) {
        return ServerFailures.reading(e, address);
    }

    @Override
    public String bookmark() {
        return plan.increment().bookmark();
    }

    /** Does not wait for active readers. */
    @Override
    public void close() {
        if (owner) {
            snapshot.close();
        } else {
            snapshot.abortReaders();
        }
    }
}
