package io.runink.connector.jdbc.write;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.Changes;
import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.connector.jdbc.server.ConnectionFactory;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.relational.StagingNames;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.SinkDialect;
import io.runink.relational.commit.StagingWriter;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TableOptions.SchemaPolicy;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.group.SinkGroup.Member;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Commits the sinks of a MySQL or MariaDB server in one transaction, which may span databases. If
 * they have different logins, or two write the same table, each is committed separately, in order.
 */
public final class StagingGroup implements SinkDialect {
    /** The longest name that all databases accept. */
    private static final int NAME_MAX = 64;

    private final Dialect dialect;
    private final Map<String, SinkContext> writers = new ConcurrentHashMap<>();

    /** The needs that the writers leave to the check of their transaction, by run. */
    private final Map<String, DryRun> dryRuns = new ConcurrentHashMap<>();

    private final List<Problem> warnings = new ArrayList<>();

    public StagingGroup(Dialect dialect) {
        this.dialect = dialect;
    }

    @Override
    public TwoPhaseWriter writer(SinkContext context) {
        writers.put(context.run(), context);
        return new StagingWriter(context, this);
    }

    @Override
    public Loader begin(StagingWriter sink, Schema rows) throws SQLException {
        SinkContext context = sink.context();
        return new InsertLoader(
                sink, rows, staging(context), uri -> sharesCommit(context, uri), dryRuns);
    }

    private boolean sharesCommit(SinkContext context, String uri) {
        List<SinkContext> same =
                writers.values().stream().filter(it -> server(it).equals(server(context))).toList();
        return same.stream().anyMatch(it -> it.uri().equals(uri)) && together(same);
    }

    @Override
    public StagingTable staging(SinkContext context) {
        return new StagingTable(
                login(context).address(), StagingNames.table(context.run(), NAME_MAX));
    }

    @Override
    public Connection connect(SinkContext context) {
        SchemaPolicy schema = TableOptions.of(context, JdbcError.OPTION).schema();
        return login(context).open(schema != SchemaPolicy.CHECK);
    }

    @Override
    public ConnectionFactory login(SinkContext context) {
        return new ConnectionFactory(
                DatasetUri.parse(context.uri(), dialect), context.options(), context.secrets());
    }

    private String server(SinkContext context) {
        return login(context).address().server().endpoint();
    }

    private boolean together(List<SinkContext> ofServer) {
        ConnectionFactory first = login(ofServer.getFirst());
        return ofServer.stream().allMatch(it -> login(it).credentials().equals(first.credentials()))
                && ofServer.stream().map(SinkContext::uri).distinct().count() == ofServer.size();
    }

    private List<TableCommit> tables(List<Member> members) {
        return members.stream()
                .map(it -> new TableCommit(it.context(), dialect, it.prepared()))
                .toList();
    }

    private Map<String, Changes> commit(List<Member> members, long token) {
        return login(members.getFirst().context())
                .call(it -> new CommitTransaction(it, tables(members)).commit(token));
    }

    /** Checks the shared transactions. The writer of any other sink has checked its own. */
    @Override
    public void check(List<Member> members) {
        for (List<Member> some : partition(members, it -> it.address().server().endpoint())) {
            List<TableCommit> tables = tables(some);
            if (!together(some.stream().map(Member::context).toList())) {
                continue;
            }
            login(some.getFirst().context())
                    .run(connection -> {
                        CommitTransaction transaction = new CommitTransaction(connection, tables);
                        transaction.check();
                        warnings.addAll(transaction.dryRun(dryRuns));
                    });
        }
    }

    @Override
    public List<Problem> checkWarnings() {
        return List.copyOf(warnings);
    }

    @Override
    public Map<String, Changes> commitAll(List<Member> members, long token) {
        Map<String, Changes> changes = new HashMap<>();
        for (List<Member> some : partition(members, it -> it.address().server().endpoint())) {
            if (together(some.stream().map(Member::context).toList())) {
                changes.putAll(commit(some, token));
            } else {
                some.forEach(it -> changes.putAll(commit(List.of(it), token)));
            }
        }
        return changes;
    }

    /** Does nothing, because each operation opens its own connection. */
    @Override
    public void close() {}
}
