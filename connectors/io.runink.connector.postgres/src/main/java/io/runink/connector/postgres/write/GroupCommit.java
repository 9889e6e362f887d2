package io.runink.connector.postgres.write;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport.Changes;
import io.runink.connector.postgres.server.ConnectionFactory;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.relational.Connections;
import io.runink.relational.Login;
import io.runink.relational.SqlError;
import io.runink.relational.StagingNames;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.SinkDialect;
import io.runink.relational.commit.StagingWriter;
import io.runink.relational.group.ConnectionPool;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.arrow.vector.types.pojo.Schema;

/** The sinks of a slice. Those with the same login share connections and one transaction. */
public final class GroupCommit implements SinkDialect {
    private final ConnectionPool pool = new ConnectionPool();
    private final Map<Object, Companions> companions = new ConcurrentHashMap<>();
    private final List<Problem> warnings = new ArrayList<>();

    private record Staged(String uri, Optional<String> prepared) implements OtherSink {}

    @Override
    public ConnectionFactory login(SinkContext context) {
        return ConnectionFactory.of(context);
    }

    @Override
    public TwoPhaseWriter writer(SinkContext context) {
        ConnectionFactory login = login(context);
        Companions others = companions.computeIfAbsent(login.identity(), _ -> new Companions());
        others.add(login.address().sql(), context);
        return new StagingWriter(context, this);
    }

    @Override
    public StagingTable staging(SinkContext context) {
        String name = StagingNames.table(context.run(), StagingTable.NAME_BYTES_MAX);
        return new StagingTable(login(context).address(), name);
    }

    @Override
    public Connection connect(SinkContext context) {
        return pool.take(login(context));
    }

    @Override
    public void release(SinkContext context, Connection connection, boolean idle) {
        // The pool of a writer that is not part of a group is never closed.
        if (idle && !companions.isEmpty()) {
            pool.release(login(context), connection);
        } else {
            Connections.close(connection);
        }
    }

    @Override
    public Loader begin(StagingWriter sink, Schema rows) throws SQLException {
        StagingTable staging = staging(sink.context());
        DatasetUri target = staging.target();
        // The compiler compares URIs as written, so it misses other spellings and connections.
        if (sink.others().stream().anyMatch(it -> ForeignKeys.writes(it, target, target.sql()))) {
            throw SqlError.ADDRESS.at(
                    target,
                    "another sink of the scenario also writes %s",
                    "combine their rows with step 'union', or write to another table");
        }
        Object login = login(sink.context()).identity();
        return new CopyLoader(
                sink, rows, staging, companions.getOrDefault(login, new Companions()));
    }

    @Override
    public void check(List<Member> members) {
        for (List<Member> some : partition(members, Login::identity)) {
            Object login = login(some.getFirst().context()).identity();
            Map<String, DryRun> needs = companions.getOrDefault(login, new Companions()).dryRuns;
            with(
                    some,
                    connection -> {
                        TableTransaction transaction = transaction(connection, some);
                        transaction.checkKeys(staged(some));
                        warnings.addAll(transaction.dryRun(needs));
                    });
        }
    }

    @Override
    public List<Problem> checkWarnings() {
        return List.copyOf(warnings);
    }

    private static List<OtherSink> staged(List<Member> members) {
        return members.stream()
                .<OtherSink>map(it -> new Staged(it.context().uri(), Optional.of(it.prepared())))
                .toList();
    }

    /** One user's rows may refer to another's, so failures are retried while others succeed. */
    @Override
    public Map<String, Changes> commitAll(List<Member> members, long token) {
        Map<String, Changes> changes = new HashMap<>();
        Collection<List<Member>> pending = partition(members, Login::identity);
        while (!pending.isEmpty()) {
            List<List<Member>> failed = new ArrayList<>();
            List<Problem> problems = new ArrayList<>();
            for (List<Member> tables : pending) {
                try {
                    with(tables, it -> changes.putAll(transaction(it, tables).commit(token)));
                } catch (RuninkException e) {
                    failed.add(tables);
                    problems.addAll(e.problems());
                }
            }
            if (failed.size() == pending.size()) {
                throw new RuninkException(problems);
            }
            pending = failed;
        }
        return changes;
    }

    private static TableTransaction transaction(Connection connection, List<Member> members)
            throws SQLException {
        return new TableTransaction(
                connection,
                members.stream().map(it -> new TableCommit(it.context(), it.prepared())).toList());
    }

    private void with(List<Member> tables, Login.Action action) {
        ConnectionFactory login = login(tables.getFirst().context());
        login.run(pool.take(login), action);
    }

    @Override
    public void close() {
        pool.close();
    }
}
