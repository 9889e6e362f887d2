package io.runink.connector.jdbc;

import io.runink.spi.connector.Connector;
import io.runink.tck.ChangingSystem;
import io.runink.tck.RemotePromises;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JdbcModelIT {

    /** Apart from the table numbers of other tests, which use the same databases. */
    private static final AtomicInteger TABLES = new AtomicInteger(1_000_000);

    private record Tables(MariadbServer server, MariadbSystem system) implements ChangingSystem {

        private String table(String dataset) {
            return "kit_"
                    + system.scheme()
                    + dataset.substring(dataset.lastIndexOf('/')).replace('/', '.');
        }

        @Override
        public String create() throws SQLException {
            String dataset = system.create();
            server.execute(
                    "ALTER TABLE "
                            + table(dataset)
                            + " MODIFY name varchar(9) NOT NULL CHECK (name <> 'forbidden'),"
                            + " MODIFY at timestamp(6) NULL");
            return dataset;
        }

        @Override
        public Transaction begin(String dataset, long id, String name, @Nullable Instant modified)
                throws SQLException {
            Connection connection = server.connect();
            connection.setAutoCommit(false);
            try (PreparedStatement upsert =
                    connection.prepareStatement(
                            "INSERT INTO "
                                    + table(dataset)
                                    + " VALUES (?, ?, FROM_UNIXTIME(?))"
                                    + " ON DUPLICATE KEY UPDATE name = VALUES(name), at = VALUES(at)")) {
                upsert.setLong(1, id);
                upsert.setString(2, name);
                upsert.setObject(3, modified == null ? null : modified.getEpochSecond());
                upsert.execute();
            }
            return () -> {
                try (connection) {
                    connection.commit();
                }
            };
        }

        @Override
        public boolean defersFutureRows() {
            return true;
        }

        @Override
        public Map<String, List<String>> sourceOptions(Instant now) {
            Duration lag =
                    Duration.between(now, Instant.now()).plus(COMMIT_DELAY_MAX.multipliedBy(2));
            return Map.of("lag", List.of(lag.toSeconds() + "s"));
        }

        @Override
        public List<List<@Nullable String>> rows(String dataset) throws SQLException {
            return system.rows(dataset);
        }

        @Override
        public List<String> leftovers(String dataset) throws SQLException {
            return system.leftovers(dataset);
        }
    }

    private static RemotePromises promises(String scheme, MariadbServer server) {
        Supplier<Connector> connector =
                scheme.equals("mysql") ? MysqlConnector::new : MariadbConnector::new;
        return new RemotePromises(
                        connector, new Tables(server, new MariadbSystem(server, scheme, TABLES)))
                .secret("password", MariadbServer.PASSWORD)
                .sourceOption("user", MariadbServer.USER)
                .sourceOption("tls", "off")
                .sourceOption("since", "at")
                .sinkOption("user", MariadbServer.USER)
                .sinkOption("tls", "off");
    }

    @ParameterizedTest
    @CsvSource({"mariadb, mariadb", "mysql, mariadb", "mysql, mysql"})
    void theSourceMatchesTheModel(String scheme, String server) {
        promises(scheme, MariadbServer.of(server)).verifySourceModel();
    }

    @ParameterizedTest
    @CsvSource({"mariadb, mariadb", "mysql, mariadb", "mysql, mysql"})
    void theSinkMatchesTheModel(String scheme, String server) {
        promises(scheme, MariadbServer.of(server))
                .verifySinkModel(Arrays.asList(null, "far too long", "forbidden"));
    }
}
