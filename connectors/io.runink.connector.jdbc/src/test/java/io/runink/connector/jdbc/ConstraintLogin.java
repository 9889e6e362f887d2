package io.runink.connector.jdbc;

import io.runink.spi.connector.SinkContext;
import io.runink.spi.group.GroupConnector;
import io.runink.tck.sharing.ConstraintCases;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A user of a shared server, with whom {@link ConstraintCases} writes its tables. */
record ConstraintLogin(String scheme, String user) implements ConstraintCases.Database {
    private static final Map<String, Connection> SHARED = new HashMap<>();

    ConstraintLogin(String scheme) {
        this(scheme, MariadbServer.USER);
    }

    /** Returns a user from whom the server hides triggers. */
    static ConstraintLogin withoutTriggers(String scheme) throws SQLException {
        new ConstraintLogin(scheme)
                .execute(
                        "CREATE USER IF NOT EXISTS no_triggers IDENTIFIED BY '%s'"
                                .formatted(MariadbServer.PASSWORD),
                        "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, ALTER, INDEX"
                                + " ON shop.* TO no_triggers");
        return new ConstraintLogin(scheme, "no_triggers");
    }

    @Override
    public GroupConnector connector() {
        return scheme.equals("mysql") ? new MysqlConnector() : new MariadbConnector();
    }

    @Override
    public SinkContext sink(String table, String run, String... options) {
        Stream<String> all = Stream.concat(Stream.of("user=" + user), Stream.of(options));
        return new Datasets(connector(), it -> MariadbServer.of(scheme).address(scheme, it))
                .sink(table, run, all.toArray(String[]::new));
    }

    /** Other tests may have restarted the server, or ended its sessions. */
    @Override
    public Connection administrator() throws SQLException {
        Connection connection = SHARED.get(scheme);
        if (connection == null || !connection.isValid(0)) {
            connection = MariadbServer.of(scheme).connect();
            SHARED.put(scheme, connection);
        }
        return connection;
    }

    @Override
    public String time() {
        return "datetime(6)";
    }
}
