package io.runink.connector.postgres.write;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.connector.postgres.server.ConnectionFactory;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.DeclaredTypes;
import io.runink.connector.postgres.server.DependentViews;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.RowSecurity;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.server.Transactions;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.SinkOptions;
import io.runink.relational.SinkOptions.DryRunChoice;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.SqlError;
import io.runink.relational.TableUri;
import io.runink.relational.commit.Batch;
import io.runink.relational.commit.Deletions;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.Load;
import io.runink.relational.commit.SinkDialect;
import io.runink.relational.commit.StagingWriter;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TablePlan;
import io.runink.relational.table.TargetTable;
import io.runink.relational.table.TargetTable.Trait;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Fills a staging table with COPY. */
final class CopyLoader implements SinkDialect.Loader {
    private static final ColumnCompatibility TYPES = new ColumnCompatibility();

    private final StagingWriter sink;
    private final StagingTable staging;
    private final Companions companions;
    private final TableOptions options;
    private final Contract contract;
    private final TableChanges changes;
    private final Load load;
    private final Map<String, ColumnLimit> limits = new HashMap<>();
    private final RowConstraints rules;
    private final ForeignKeys references;
    private final StagingRows rows;
    private @Nullable StagingRows kept;
    private long keptRows;

    CopyLoader(StagingWriter sink, Schema given, StagingTable staging, Companions companions)
            throws SQLException {
        this.sink = sink;
        this.staging = staging;
        this.companions = companions;
        options = TableOptions.of(sink.context(), PostgresError.OPTION);
        contract = sink.contract(given, _ -> DataType.of(DataType.Kind.STRING));
        DatasetUri address = staging.target();
        Connection connection = sink.connection();
        Transactions.beginUninterrupted(connection);
        TargetTable old =
                Catalog.exists(connection, address)
                        ? Catalog.find(connection, address)
                        : TargetTable.undefined(address, false);
        TablePlan draft = TablePlan.of(old, given, contract, options, TYPES);
        Map<Integer, String> declared = DeclaredTypes.of(sink.context(), contract);
        boolean recreate = DependentViews.recreated(sink.context());
        changes = TableChanges.forRows(connection, draft, given, declared, recreate);
        TargetTable table = changes.future(connection);
        new TablePlan(table, draft.shape()).require(given, TYPES);
        TableStatements syntax = new TableStatements(table, draft.shape(), false);
        load = new Load(staging, changes.plan(), table, syntax, changes.rows());
        sink.writes(load.columns());
        requireKey(load);
        new NestedCompatibility(connection, address.errors()).require(load, contract);
        if (old.exists()) {
            inspectRows(connection, address);
        }
        boolean unpublished = inspectSchema(connection, old.exists());
        staging.create(connection, load, changes, unpublished);
        rules = RowConstraints.of(connection, load, given);
        UnaryOperator<String> renamed = load.plan().schema()::after;
        references =
                old.exists()
                        ? ForeignKeys.find(
                                connection, staging, load.columns(), renamed, sink.others())
                        : ForeignKeys.none(staging, load.columns());
        draft.fields(given)
                .forEach((name, it) -> limits.put(name, ColumnLimit.of(it, table.column(name))));
        rows = new StagingRows(connection, references, rules, load.lookups(), limits, this::filled);
        Transactions.commitLazily(connection);
        if (unpublished) {
            companions.inspected.add(address.schema());
        }
    }

    /** Rejects a key that could not identify the rows later. */
    private static void requireKey(Load load) {
        TargetTable table = load.table();
        List<String> key = new ArrayList<>(load.key());
        if (load.options().mode() == Mode.UPSERT) {
            key.removeIf(it -> table.has(it, Trait.COMPUTED) && table.has(it, Trait.NOT_NULL));
        }
        table.address().errors().rejectUnwrittenKey(key, load.columns());
        if (load.options().followsDeletes()
                && key.stream().map(table::column).anyMatch(Column::nested)) {
            throw SqlError.KEY_UNFIT.at(
                    table.address(),
                    "the key of %s has an array or composite column",
                    "specify scalar columns with key=[\"COLUMN\"]");
        }
    }

    private void inspectRows(Connection connection, DatasetUri address) throws SQLException {
        sink.requireMode();
        if (options.mode() == Mode.REPLACE) {
            Catalog.requireUnreferenced(connection, address, companions);
        }
        if ((options.mode() == Mode.REPLACE || options.followsDeletes())
                && RowSecurity.applies(connection, address.sql())) {
            sink.warn(RowSecurity.ofTarget(address));
        }
        // 64 is TRIGGER_TYPE_INSTEAD, and 4 is TRIGGER_TYPE_INSERT.
        String select = "SELECT 1 FROM pg_trigger WHERE tgtype & 68 = 68 AND tgrelid = ?::regclass";
        if (options.mode() == Mode.APPEND
                && SinkOptions.skippedRows(sink.context()).isEmpty()
                && Connections.ask(connection, select, address.sql()).isPresent()) {
            sink.warnInsteadOf();
        }
    }

    /** Returns whether NULL in a column rejects a row. */
    private boolean filled(String column) {
        return load.table().has(column, Trait.NOT_NULL)
                || load.options().at().equals(Optional.of(column))
                || (load.key().contains(column) && !load.table().nullsEqual(load.key()));
    }

    /** Prepares the schema once for all new tables, and returns whether it is unpublished. */
    private boolean inspectSchema(Connection connection, boolean tableExists) throws SQLException {
        if (!tableExists) {
            if (companions.inspected.contains(staging.target().schema())) {
                return true;
            }
            staging.createSchema(connection);
        }
        CommitLogs.open(connection, staging.target(), sink.context()).require(connection);
        return Connections.any(connection, StagingTable.UNPUBLISHED);
    }

    @Override
    public void send(Batch batch) throws SQLException {
        rows.write(batch);
    }

    @Override
    public String prepare(long count) throws SQLException {
        Connection connection = sink.connection();
        rows.end();
        Transactions.beginUninterrupted(connection);
        staging.convert(connection, load);
        staging.seal(connection, count);
        StagingChecks checks = new StagingChecks(staging, load);
        checks.keys(connection);
        if (load.plan().table().exists()) {
            checks.statements(connection);
            Sequences.find(connection, staging, load.columns()).require(connection);
            references.requireParents(connection, companions);
            references.requireOwnParents(connection, load.retained().isEmpty());
            changes.rehearseViews(connection);
        }
        String state = options.counted() ? state(count).text() : staging.name();
        if (options.followsDeletes()) {
            Transactions.commitDurably(connection);
        } else {
            conclude(connection, state, count, Deletions.NONE);
        }
        return state;
    }

    /**
     * Makes the staged rows durable, and makes a dry run of their commit if the target may refuse
     * them. A group does that for all of its tables together, because they may depend on each
     * other.
     */
    private void conclude(Connection connection, String state, long count, Deletions deletions)
            throws SQLException {
        DryRun need = DryRun.none(staging.target());
        if (load.plan().table().exists()) {
            need =
                    new TargetRisks(staging, load, deletions)
                            .dryRun(
                                    connection,
                                    references,
                                    DryRunChoice.of(sink.context()),
                                    elsewhere());
            need =
                    Sequences.Generated.find(connection, staging, load, count)
                            .require(connection, need, sink::warn);
        }
        Transactions.commitDurably(connection);
        String table = staging.target().sql();
        companions.dryRuns.put(table, need);
        if (!companions.contains(table) && need.needed()) {
            new TableTransaction(connection, List.of(new TableCommit(sink.context(), state)))
                    .dryRun(companions.dryRuns)
                    .forEach(sink::warn);
        }
    }

    /** Returns the tables of the database that other transactions of the run write. */
    private List<TableUri> elsewhere() {
        DatasetUri target = staging.target();
        return sink.others().stream()
                .filter(it -> !it.unchanged())
                .filter(it -> it.uri().startsWith(target.server().scheme() + ":"))
                .map(it -> DatasetUri.parse(it.uri()))
                .filter(it -> it.sameDatabase(target) && !companions.contains(it.sql()))
                .map(TableUri.class::cast)
                .toList();
    }

    private PreparedCommit state(long count) {
        TablePlan plan = load.plan();
        ColumnNames finder = new ColumnNames(contract.fields());
        Map<String, String> names = new TreeMap<>();
        options.renamed(it -> names.computeIfAbsent(it, _ -> load.columns().get(finder.find(it))));
        Map<String, String> was = new TreeMap<>();
        load.columns().forEach(it -> was.put(it, plan.schema().before(it)));
        was.entrySet().removeIf(it -> it.getKey().equals(it.getValue()));
        List<String> key = plan.shape().key();
        return new PreparedCommit(
                staging.name(), count, plan.alters(), key, names, was, Deletions.NONE);
    }

    @Override
    public void keep(VectorSchemaRoot keys) throws SQLException {
        if (kept == null) {
            Connection connection = sink.connection();
            List<String> key = load.key();
            Transactions.beginUninterrupted(connection);
            Connections.run(
                    connection,
                    "CREATE UNLOGGED TABLE %s AS SELECT %s FROM %s WITH NO DATA"
                            .formatted(staging.kept().sql(), Sql.names(key), staging.sql()));
            Map<String, String> types = new HashMap<>(rules.types());
            types.keySet().retainAll(key);
            RowConstraints typed = new RowConstraints(key, Map.of(), List.of(), types);
            ForeignKeys none = ForeignKeys.none(staging.kept(), key);
            kept = new StagingRows(connection, none, typed, List.of(), limits, _ -> false);
            connection.commit();
        }
        Batch batch = new Batch(keys, new boolean[keys.getRowCount()], 0, (_, _, _) -> {});
        kept.write(batch);
        keptRows += batch.accepted();
    }

    @Override
    public Review review(String text, Coverage coverage) throws SQLException {
        if (!options.followsDeletes() && load.plan().schema().added().isEmpty()) {
            return new Review(text);
        }
        PreparedCommit prepared = PreparedCommit.parse(text);
        if (!load.plan().table().exists() && kept == null && coverage != Coverage.CHANGES) {
            return new Review(prepared.reviewed(new Deletions(coverage, 0, false)).text());
        }
        Connection connection = sink.connection();
        if (kept != null) {
            kept.end();
        }
        Transactions.beginUninterrupted(connection);
        if (kept != null) {
            staging.kept().seal(connection, keptRows);
        }
        Deletions deletions = Deletions.count(connection, load, coverage, kept != null);
        if (deletions.missing() > 0 && options.deletesMissing()) {
            MissingKeys.requireUnreferenced(connection, load, load.modes(deletions), companions);
        }
        Review review = deletions.review(connection, load, prepared.reviewed(deletions).text());
        if (options.followsDeletes()) {
            conclude(connection, review.prepared(), prepared.rows(), deletions);
        } else {
            Transactions.commitDurably(connection);
        }
        return review;
    }

    @Override
    public void abandon() {
        try {
            ConnectionFactory.of(sink.context()).run(staging::abort);
        } catch (RuntimeException e) {
            // The server is unreachable or busy. The later abort drops the table.
        }
    }
}
