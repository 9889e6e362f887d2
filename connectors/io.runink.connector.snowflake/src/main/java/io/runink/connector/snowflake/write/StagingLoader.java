package io.runink.connector.snowflake.write;

import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.connector.snowflake.server.ColumnTypes;
import io.runink.connector.snowflake.server.Failures;
import io.runink.connector.snowflake.server.Governance;
import io.runink.connector.snowflake.server.SnowflakeError;
import io.runink.connector.snowflake.server.SnowflakeLogin;
import io.runink.connector.snowflake.server.SnowflakeUri;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.ContractTypes;
import io.runink.relational.SinkOptions.DryRunChoice;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.SqlError;
import io.runink.relational.commit.Batch;
import io.runink.relational.commit.Deletions;
import io.runink.relational.commit.Expected;
import io.runink.relational.commit.Load;
import io.runink.relational.commit.SinkDialect;
import io.runink.relational.commit.StagingWriter;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TableOptions.SchemaPolicy;
import io.runink.relational.table.TablePlan;
import io.runink.relational.table.TableShape;
import io.runink.relational.table.TargetTable;
import io.runink.relational.table.TargetTable.Trait;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Checks the target, and fills the staging table of a run. */
final class StagingLoader implements SinkDialect.Loader {

    private static final ColumnTypes TYPES = new ColumnTypes();

    private final StagingWriter sink;
    private final StagingTable staging;
    private final SnowflakeUri address;
    private final SnowflakeSyntax syntax;
    private final Load load;
    private final TargetTable staged;
    private final RowUpload rows;
    private boolean verified;
    private @Nullable RowUpload keys;

    StagingLoader(StagingWriter sink, Schema schema, StagingTable staging) throws SQLException {
        this.sink = sink;
        this.staging = staging;
        address = staging.target();
        syntax = new SnowflakeSyntax(address);
        TablePlan plan = plan(schema);
        TargetTable target = plan.table();
        List<String> columns = plan.shape().names();
        Connection connection = sink.connection();
        checkGovernance(target);
        CommitEntry.open(
                        connection,
                        SnowflakeLogin.of(sink.context()),
                        address,
                        sink.context().issuer())
                .require(connection);
        UnaryOperator<String> created =
                it -> TYPES.sqlType(schema.getFields().get(columns.indexOf(it)), false);
        staging.create(connection, columns, target.exists() ? target::type : created);
        staged = ColumnTypes.describe(connection, staging.address());
        String existing =
                target.exists()
                        ? address.sql()
                        : "(SELECT * FROM " + staging.sql() + " WHERE 1 = 0)";
        load = new Load(staging, plan, staged, syntax, existing);
        rejectCollations();
        List<String> key = target.exists() ? load.key() : plan.shape().key();
        Predicate<String> required = it -> key.contains(it) || target.has(it, Trait.NOT_NULL);
        rows = new RowUpload(staging, columns.stream().map(staged::column).toList(), required);
    }

    private TablePlan plan(Schema schema) throws SQLException {
        TableOptions options = SnowflakeSinks.options(sink.context());
        Contract contract = sink.contract(schema, ContractTypes::parse);
        TargetTable target = ColumnTypes.describe(sink.connection(), address);
        TableShape shape =
                TableShape.of(
                        contract, options, TYPES.names(target, contract), SnowflakeError.OPTION);
        if (options.keyed() && shape.key().isEmpty()) {
            throw SqlError.KEY_UNFIT.at(
                    address,
                    "the merge into %s has no key",
                    "declare a key in the contract, or add key=[\"COLUMN\"]");
        }
        TablePlan plan = new TablePlan(target, shape);
        if (target.exists()) {
            plan.require(schema, TYPES);
            sink.requireMode();
        } else if (options.schema() == SchemaPolicy.CHECK) {
            throw SqlError.TABLE_MISSING.at(
                    address,
                    "%s does not exist, or the role cannot see it",
                    "create it, grant access to it, or add schema=\"create\"");
        }
        return plan;
    }

    private void checkGovernance(TargetTable target) throws SQLException {
        Governance governance = new Governance(sink.connection(), address);
        if (target.exists()) {
            List<Problem> doubts = new ArrayList<>();
            SnowflakeSinks.requireVisibleRows(sink.context(), governance, doubts::add);
            doubts.forEach(sink::warn);
            verified = doubts.isEmpty();
        }
        governance.reportBoundValues(sink::warn);
    }

    /** Under a collation, different strings are equal, so a merge would lose changes. */
    private void rejectCollations() {
        for (String column : load.columns()) {
            if (load.options().keyed() && staged.type(column).contains("COLLATE")) {
                throw SqlError.TYPE_UNFIT.at(
                        address,
                        "in %s, column '" + column + "' has a collation, which merge cannot use",
                        "remove it and the schema's DEFAULT_DDL_COLLATION, or use"
                                + " mode=\"replace\"");
            }
        }
    }

    @Override
    public void send(Batch batch) throws SQLException {
        for (int row = 0; row < batch.left().length; row++) {
            Optional<Expected> unfit = rows.add(sink.connection(), batch.rows(), row);
            if (unfit.isPresent()) {
                batch.refuse(row, unfit.get());
            }
        }
    }

    @Override
    public String prepare(long count) throws SQLException {
        Connection connection = sink.connection();
        rows.flush(connection);
        long found = staging.count(connection);
        if (found != count) {
            throw SqlError.STAGING_MISSING.at(
                    address,
                    "the staging table of %s has " + found + " rows, but " + count + " were sent",
                    "run the scenario again; nothing was published");
        }
        if (load.options().keyed()) {
            if (syntax.hasDuplicates(connection, staging.sql(), load.key())) {
                throw address.errors().duplicate(load.key(), "");
            }
            if (load.plan().table().exists()) {
                syntax.requireUniqueTarget(connection, load.key());
            }
        }
        if (load.plan().table().exists()) {
            requirePrivileges(connection);
        }
        String state = state(count, Deletions.NONE);
        if (!load.options().keyed()) {
            dryRun(connection, state);
        }
        return state;
    }

    /** Runs the commit's statements and rolls them back, if the target may refuse the rows. */
    private void dryRun(Connection connection, String state) throws SQLException {
        DryRunChoice choice = DryRunChoice.of(sink.context());
        if (load.plan().table().exists()
                && choice != DryRunChoice.NEVER
                && (choice == DryRunChoice.ALWAYS || mayRefuseRows(connection))) {
            TableCommit table = new TableCommit(sink.context(), staging, Prepared.parse(state));
            new SnowflakeSinks.Transaction(connection, table).dryRun();
        }
    }

    /**
     * A standard table enforces only NOT NULL and checks, but a default that calls a function with
     * arguments may fail too. A hybrid table also enforces its keys.
     */
    private boolean mayRefuseRows(Connection connection) throws SQLException {
        String select =
                """
                SELECT 1 FROM (
                    SELECT constraint_schema AS s, constraint_table AS t
                    FROM %1$s.information_schema.check_constraints
                    UNION ALL SELECT table_schema, table_name
                    FROM %1$s.information_schema.tables WHERE is_hybrid = 'YES'
                    UNION ALL SELECT table_schema, table_name
                    FROM %1$s.information_schema.columns WHERE column_default LIKE '%%(_%%)%%')
                WHERE s = ? AND t = ?
                """
                        .formatted(address.name(address.database()));
        try {
            return Connections.ask(connection, select, address.schema(), address.table())
                    .isPresent();
        } catch (SQLException e) {
            if (Failures.classify(e) == SnowflakeError.UNREACHABLE) {
                throw e;
            }
            // The catalog is unavailable, so the table may have any constraint.
            return true;
        }
    }

    /** Runs statements that change nothing, so that the commit does not fail on a privilege. */
    private void requirePrivileges(Connection connection) throws SQLException {
        String names = address.names(load.columns());
        String none = "SELECT " + names + " FROM " + staging.sql() + " WHERE 1 = 0";
        Connections.run(connection, syntax.insert(address.sql(), names, none));
        if (load.options().mode() != Mode.APPEND) {
            Connections.run(connection, syntax.delete(address.sql(), "1 = 0"));
        }
        if (load.options().keyed()) {
            String column = address.name(load.columns().getFirst());
            String set = " SET " + column + " = " + column;
            Connections.run(connection, "UPDATE " + address.sql() + set + " WHERE 1 = 0");
        }
    }

    @Override
    public void keep(VectorSchemaRoot batch) throws SQLException {
        Connection connection = sink.connection();
        if (keys == null) {
            staging.kept().create(connection, load.key(), staged::type);
            List<Column> columns = load.key().stream().map(staged::column).toList();
            keys = new RowUpload(staging.kept(), columns, _ -> true);
        }
        for (int row = 0; row < batch.getRowCount(); row++) {
            // A key that does not fit matches no row.
            var _ = keys.add(connection, batch, row);
        }
    }

    @Override
    public Review review(String prepared, Coverage coverage) throws SQLException {
        if (!load.options().keyed()) {
            return new Review(prepared);
        }
        Connection connection = sink.connection();
        if (keys != null) {
            keys.flush(connection);
        }
        Deletions deletions = Deletions.count(connection, load, coverage, keys != null);
        String state = state(Prepared.parse(prepared).rows(), deletions);
        dryRun(connection, state);
        return deletions.review(connection, load, state);
    }

    private String state(long count, Deletions deletions) {
        return new Prepared(count, load.columns(), load.plan().shape().key(), deletions, verified)
                .text();
    }
}
