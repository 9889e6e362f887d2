package io.runink.connector.postgres;

import io.runink.spi.connector.SinkContext;
import io.runink.spi.group.GroupConnector;
import io.runink.tck.sharing.ConstraintCases;
import io.runink.tck.sharing.ConstraintCases.Write;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user of the shared server, with whom {@link ConstraintCases} writes its tables. */
record ConstraintLogin(String user) implements ConstraintCases.Database {
    static final ConstraintLogin ADMINISTRATOR = new ConstraintLogin(PostgresServer.USER);

    private static final Set<String> CREATED = new HashSet<>();
    private static @Nullable Connection shared;

    /** Returns a user who can stage rows and record commits. */
    static ConstraintLogin login(String name) throws Exception {
        if (CREATED.isEmpty()) {
            // The first run in a schema creates the commit log, which then belongs to its user.
            ConstraintCases first = new ConstraintCases(ADMINISTRATOR, Write.APPEND);
            first.create("n int");
            first.load();
        }
        if (CREATED.add(name)) {
            ADMINISTRATOR.execute(
                    "CREATE ROLE %s LOGIN PASSWORD $$%s$$".formatted(name, PostgresServer.PASSWORD),
                    "GRANT CREATE ON SCHEMA public TO " + name,
                    "GRANT ALL ON runink_commits TO " + name);
        }
        return new ConstraintLogin(name);
    }

    @Override
    public GroupConnector connector() {
        return Datasets.CONNECTOR;
    }

    @Override
    public SinkContext sink(String table, String run, String... options) {
        Stream<String> all = Stream.concat(Stream.of("user=" + user), Stream.of(options));
        return Datasets.sink(table, run, all.toArray(String[]::new));
    }

    /** Other tests may have restarted the server, or ended its sessions. */
    @Override
    public Connection administrator() throws SQLException {
        if (shared == null || !shared.isValid(0)) {
            shared = Datasets.SERVER.connect();
        }
        return shared;
    }

    @Override
    public String time() {
        return "timestamptz";
    }
}
