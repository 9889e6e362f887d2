package io.runink.connector.jdbc.write;

import io.runink.api.contract.Contract;
import io.runink.api.dag.RemoteUri;
import io.runink.connector.jdbc.dialect.DialectFeature;
import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.Encodings;
import io.runink.connector.jdbc.server.JdbcConfiguration;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.connector.jdbc.server.TableMetadata;
import io.runink.connector.jdbc.server.Transactions;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.ContractTypes;
import io.runink.relational.FailureKind;
import io.runink.relational.SinkOptions;
import io.runink.relational.SinkOptions.DryRunChoice;
import io.runink.relational.StagingNames;
import io.runink.relational.TableUri;
import io.runink.relational.commit.Batch;
import io.runink.relational.commit.Deletions;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.Expected;
import io.runink.relational.commit.Load;
import io.runink.relational.commit.Lookup;
import io.runink.relational.commit.SinkDialect;
import io.runink.relational.commit.StagingWriter;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TableOptions.SchemaPolicy;
import io.runink.relational.table.TablePlan;
import io.runink.relational.table.TableShape;
import io.runink.relational.table.TargetTable;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** Fills a staging table with INSERT statements, committing each batch. */
final class InsertLoader implements SinkDialect.Loader {
    /** The amount sent at a time. By default, servers accept at least 4 MiB. */
    private static final long PART_BYTES = 1 << 20;

    private final StagingWriter sink;
    private final StagingTable staging;
    private final DatasetUri address;
    private final Predicate<String> together;
    private final Map<String, DryRun> dryRuns;
    private final int batchRows;
    private final Load load;
    private final RowConstraints rules;
    private final ParentSinks parents;
    private final List<Lookup> lookups;
    private final boolean numbered;
    private final RowBinder binder;
    private final PreparedStatement insert;
    private boolean unchecked;
    private boolean kept;

    /**
     * Creates the staging table.
     *
     * @param together tests whether a group checks and commits the sink with a URI and this one
     * @param dryRuns receives the needs that such a group must check, by run
     */
    InsertLoader(
            StagingWriter sink,
            Schema rows,
            StagingTable staging,
            Predicate<String> together,
            Map<String, DryRun> dryRuns)
            throws SQLException {
        this.sink = sink;
        this.staging = staging;
        this.together = together;
        this.dryRuns = dryRuns;
        address = staging.target();
        batchRows = JdbcConfiguration.of(sink.context().configuration()).batchRows();
        Connection connection = sink.connection();
        staging.hold(connection);
        ColumnCompatibility types = new ColumnCompatibility(address.dialect());
        TablePlan plan = plan(rows, types);
        CommitLogs.open(connection, address, sink.context().issuer()).require(connection);
        staging.create(connection, plan);
        DatasetUri model = plan.alters() ? staging.address() : address;
        TargetTable found = plan.alters() ? TableMetadata.target(connection, model) : plan.table();
        TargetTable table = new TargetTable(address, true, found.columns(), found.keys());
        new TablePlan(table, plan.shape()).require(rows, types);
        MysqlSyntax syntax = new MysqlSyntax(plan, "NULL");
        load = new Load(staging, plan, table, syntax, syntax.rows(staging));
        sink.writes(load.columns());
        rules = new RowConstraints(address, load, load.columns());
        parents = ParentSinks.find(sink, staging, plan);
        lookups = rules.lookups(syntax);
        List<Column> columns = load.columns().stream().map(table::column).toList();
        List<ColumnLimits> limits = ColumnLimits.of(connection, model, columns);
        Encodings encodings = Encodings.of(connection, address);
        binder = new RowBinder(limits, rules.required(connection), address, encodings);
        List<String> names = new ArrayList<>(load.columns());
        numbered = !lookups.isEmpty() || !parents.references().isEmpty();
        if (numbered) {
            staging.number(connection);
            names.add(StagingNames.ROW);
        }
        // Use the commit's isolation level, so that a server that cannot log it fails now.
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        connection.setAutoCommit(false);
        insert = connection.prepareStatement(insertInto(staging, names));
    }

    private TablePlan plan(Schema rows, ColumnCompatibility types) throws SQLException {
        Connection connection = sink.connection();
        Contract contract = sink.contract(rows, ContractTypes::parse);
        TargetTable table = TableMetadata.target(connection, address);
        TableOptions options = TableOptions.of(sink.context(), JdbcError.OPTION);
        if (!options.counted()) {
            options = options.renamed(it -> ColumnCompatibility.name(table, contract, it));
        }
        if (!table.exists() && options.counted() && options.schema() == SchemaPolicy.CHECK) {
            TableShape shape = TableShape.of(contract, options, List.of(), JdbcError.OPTION);
            throw new TableDefinition(address, shape).missing(connection);
        }
        TablePlan draft = TablePlan.of(table, rows, contract, options, types);
        address.errors().rejectUnwrittenKey(draft.shape().identity(), draft.shape().names());
        TablePlan plan =
                options.counted() ? TableSchema.compare(connection, address, draft) : draft;
        if (table.exists()) {
            new StagingChecks(connection, staging).target(options.mode());
            sink.requireMode();
        }
        String skipped = SinkOptions.skippedRows(sink.context());
        boolean open = skipped.isEmpty() || (options.keyed() && skipped.equals("fail"));
        if (open && !address.rows(connection, Sql.INSTEAD_OF, address.sql()).isEmpty()) {
            sink.warnInsteadOf();
        }
        return plan;
    }

    private static String insertInto(StagingTable table, List<String> names) {
        return "INSERT INTO %s (%s) VALUES (?%s)"
                .formatted(
                        table.sql(), table.target().names(names), ", ?".repeat(names.size() - 1));
    }

    @Override
    public void send(Batch batch) throws SQLException {
        try {
            insertAll(batch);
        } catch (SQLException e) {
            if (!rules.blames(e)) {
                throw e;
            }
            sift(batch);
            insertAll(batch);
        }
        if (numbered) {
            lookUp(sink.connection(), batch);
        } else {
            sink.connection().commit();
        }
    }

    /** Sends rows in batches. */
    private void insertAll(Batch batch) throws SQLException {
        int waiting = 0;
        long sent = binder.bytes();
        for (int row = 0; row < batch.left().length; row++) {
            if (batch.left()[row] || !bind(batch, row)) {
                continue;
            }
            insert.addBatch();
            waiting++;
            if (waiting == batchRows || binder.bytes() - sent > PART_BYTES) {
                insert.executeBatch();
                sent = binder.bytes();
                waiting = 0;
            }
        }
        if (waiting > 0) {
            insert.executeBatch();
        }
    }

    private boolean bind(Batch batch, int row) throws SQLException {
        try {
            binder.bind(batch.rows(), row, insert);
            if (numbered) {
                insert.setLong(rules.columns().size() + 1, batch.first() + row);
            }
            return true;
        } catch (UnstorableValueException e) {
            batch.refuse(row, new Expected(binder.column(), e.expected()));
            return false;
        }
    }

    /**
     * Finds the rows that the server rejects by inserting them one at a time, since an error
     * identifies only one. It then rolls back, because on some servers an error also undoes earlier
     * rows.
     */
    private void sift(Batch batch) throws SQLException {
        insert.clearBatch();
        sink.connection().rollback();
        for (int row = 0; row < batch.left().length; row++) {
            if (batch.left()[row] || !bind(batch, row)) {
                continue;
            }
            try {
                insert.executeUpdate();
            } catch (SQLException e) {
                rules.rejectDuplicate(e);
                batch.refuse(row, rules.expected(sink.connection(), e).orElseThrow(() -> e));
            }
        }
        sink.connection().rollback();
    }

    /** Removes the staged rows of a batch that violate a constraint involving other rows. */
    private void lookUp(Connection connection, Batch batch) throws SQLException {
        Transactions.uninterrupted(connection, address, true);
        List<Batch.Violation> violations = new ArrayList<>();
        List<Lookup> all = parents.lookups(load.columns());
        all.addAll(lookups);
        for (Lookup lookup : all) {
            try {
                violations.addAll(batch.violations(connection, staging, lookup));
            } catch (SQLException e) {
                if (ServerFailures.failure(e, address.dialect()) != FailureKind.NO_RIGHT) {
                    throw e;
                }
                // The user may not read the other table, so the server must check the key.
                unchecked = true;
            }
        }
        Batch.remove(connection, staging, violations);
        connection.commit();
        Transactions.uninterrupted(connection, address, false);
        batch.refuse(violations);
    }

    @Override
    public String prepare(long rows) throws SQLException {
        Connection connection = sink.connection();
        Transactions.uninterrupted(connection, address, true);
        StagingChecks checks = new StagingChecks(connection, staging);
        boolean bare = address.dialect().has(DialectFeature.BARE_COPIES);
        if (staging.count(connection) != rows) {
            throw address.errors().stagingMissing(staging.sql());
        }
        if (bare) {
            checks.distinct(load);
        }
        load.requireNewKeys(connection);
        Sequences.of(connection, staging, load.columns()).require(connection);
        if (load.options().counted()) {
            checks.privileges(load);
        } else {
            boolean trial = unchecked || parents.selfReferencing() || bare;
            parents.require(connection, together, trial);
            long skipped = checks.statements(load, trial, rows);
            if (trial && skipped > 0 && !SinkOptions.skippedRows(sink.context()).equals("allow")) {
                throw address.errors().skipped(skipped);
            }
        }

        String state =
                PreparedCommit.of(staging.name(), rows, load.plan().shape(), Deletions.NONE).text();
        if (!bare && !load.options().followsDeletes()) {
            dryRun(connection, state, rows, Deletions.NONE);
        }
        return state;
    }

    /**
     * Makes a dry run of the commit if the target may refuse the rows. A group does that for all of
     * its tables together, because they may depend on each other.
     */
    private void dryRun(Connection connection, String state, long rows, Deletions deletions)
            throws SQLException {
        if (!load.plan().table().exists()) {
            return;
        }
        TargetRisks risks = new TargetRisks(address, load);
        DryRun need =
                risks.dryRun(connection, deletions, DryRunChoice.of(sink.context()), elsewhere());
        need = risks.requireNumbers(connection, rows, need);
        Map<String, DryRun> own = Map.of(sink.context().run(), need);
        if (together.test(sink.context().uri())) {
            dryRuns.putAll(own);
        } else if (need.needed()) {
            connection.setAutoCommit(true);
            transaction(connection, state).dryRun(own).forEach(sink::warn);
        }
    }

    /** Returns the tables of the server that other transactions of the run write. */
    private List<TableUri> elsewhere() {
        return sink.others().stream()
                .filter(it -> !it.unchanged() && !together.test(it.uri()))
                .filter(it ->
                        RemoteUri.parse(it.uri())
                                .filter(uri -> uri.endpoint().equals(address.server().endpoint()))
                                .isPresent())
                .<TableUri>map(it -> DatasetUri.parse(it.uri(), address.dialect()))
                .toList();
    }

    private CommitTransaction transaction(Connection connection, String state) throws SQLException {
        TableCommit commit = new TableCommit(sink.context(), address.dialect(), state);
        return new CommitTransaction(connection, List.of(commit));
    }

    @Override
    public void keep(VectorSchemaRoot keys) throws SQLException {
        Connection connection = sink.connection();
        List<String> key = load.key();
        if (!kept) {
            staging.hold(connection);
            Connections.run(
                    connection,
                    "CREATE TABLE %1$s (PRIMARY KEY (%2$s)) SELECT %2$s FROM %3$s WHERE 1 = 0"
                            .formatted(staging.kept().sql(), address.names(key), staging.sql()));
            kept = true;
        }
        String once =
                " ON DUPLICATE KEY UPDATE %1$s = %1$s".formatted(address.name(key.getFirst()));
        connection.setAutoCommit(false);
        try (PreparedStatement statement =
                connection.prepareStatement(insertInto(staging.kept(), key) + once)) {
            RowBinder ofKey = binder.only(key);
            for (int row = 0; row < keys.getRowCount(); ) {
                row = keepBatch(keys, row, ofKey, statement);
            }
        }
        connection.commit();
        sink.release(true);
    }

    /** Sends a batch of the keys that the table can store, and returns the row after it. */
    private int keepBatch(
            VectorSchemaRoot keys, int first, RowBinder ofKey, PreparedStatement statement)
            throws SQLException {
        long limit = ofKey.bytes() + PART_BYTES;
        int end = first;
        while (end < keys.getRowCount() && end - first < batchRows && ofKey.bytes() <= limit) {
            try {
                ofKey.bind(keys, end++, statement);
                statement.addBatch();
            } catch (UnstorableValueException e) {
                statement.clearParameters();
            }
        }
        try {
            statement.executeBatch();
        } catch (SQLException e) {
            if (!rules.blames(e)) {
                throw e;
            }
            // The statement ignores the keys that the batch has already inserted.
            statement.clearBatch();
            for (int row = first; row < end; row++) {
                keepOne(keys, row, ofKey, statement);
            }
        }
        return end;
    }

    private void keepOne(
            VectorSchemaRoot keys, int row, RowBinder ofKey, PreparedStatement statement)
            throws SQLException {
        try {
            ofKey.bind(keys, row, statement);
            statement.executeUpdate();
        } catch (UnstorableValueException e) {
            statement.clearParameters();
        } catch (SQLException e) {
            if (!rules.blames(e)) {
                throw e;
            }
        }
    }

    @Override
    public Review review(String prepared, Coverage coverage) throws SQLException {
        if (!load.options().counted()) {
            return new Review(prepared);
        }
        Connection connection = sink.connection();
        Deletions deletions = Deletions.count(connection, load, coverage, kept);
        long rows = PreparedCommit.parse(prepared).rows().orElseThrow();
        String state =
                PreparedCommit.of(staging.name(), rows, load.plan().shape(), deletions).text();
        if (!together.test(sink.context().uri())) {
            transaction(connection, state).check();
        }
        if (load.options().followsDeletes()) {
            dryRun(connection, state, rows, deletions);
        }
        return deletions.review(connection, load, state);
    }
}
