package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.connector.iceberg.CatalogServer;
import io.runink.connector.jdbc.MariadbServer;
import io.runink.connector.kafka.KafkaServer;
import io.runink.connector.postgres.PostgresServer;
import io.runink.connector.s3.ObjectStore;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A pipeline that appends new events from PostgreSQL to five systems. The rows are read back
 * without Runink.
 */
final class EventPipeline {
    static final String HERD = "events";

    /** The rows of one batch. The last one is invalid. */
    private static final int BATCH = 50;

    private static final Pattern EVENT = Pattern.compile("event-\\d+");

    private final String name = "e" + UUID.randomUUID().toString().replace("-", "");
    private final PostgresServer postgres = PostgresServer.shared();
    private final MariadbServer mysql = MariadbServer.of("mysql");
    private final KafkaServer kafka = KafkaServer.shared();
    private final ObjectStore bucket = ObjectStore.shared();
    private final CatalogServer catalog = CatalogServer.shared();
    private int batches;

    /** Returns the loopback ports of the systems. */
    List<Integer> ports() {
        return servers().map(URI::getPort).toList();
    }

    private Stream<URI> servers() {
        return Stream.of(
                        postgres.address(""),
                        mysql.address("mysql", ""),
                        kafka.address(""),
                        bucket.address(""),
                        catalog.address(""))
                .map(URI::create);
    }

    /** Creates the source, the topic, the herd and its secrets, and compiles the DAG. */
    void install(Runi runi, String dag) throws Exception {
        postgres.execute("CREATE TABLE %s_in (id bigint PRIMARY KEY, label text)".formatted(name));
        kafka.create(name, 2);
        runi.run("plugin", "install", JdbcIT.driver("com.mysql.cj.jdbc.Driver")).exits(0);
        runi.write(
                "events.herd",
                """
                id = "%s"
                policy = { isolation = "process", reuse-slices = true }
                grants = { hosts = [%s] }
                """
                        .formatted(
                                HERD,
                                servers()
                                        .map(it -> '"' + it.getAuthority() + '"')
                                        .collect(Collectors.joining(", "))));
        runi.run("herd", "apply", "events.herd").exits(0);
        Map.of("database", PostgresServer.PASSWORD, "mysql", MariadbServer.PASSWORD)
                .forEach((secret, value) ->
                        runi.given(value).run("secrets", "put", secret, "--herd", HERD).exits(0));
        runi.write(
                "Event.java",
                """
                import io.runink.api.*;

                @Contract(id = "event", version = "1.0.0")
                record Event(@Required Long id, @Required String label) {}
                """);
        runi.write(
                "events.dsl",
                """
                Scenario: Copy events
                  @source("%s_in", contract="Event", since="id", %s)
                  @sink("%1$s", name="postgres", mode="append", schema="create", %2$s)
                  @sink("%s", name="mysql", mode="append", schema="create", tls="off",
                        user="%s", secrets=["mysql"])
                  @sink("%s", name="kafka", tls="off")
                  @sink("%s/", name="s3", mode="append", format="csv", tls="off")
                  @sink("%s", name="iceberg", mode="append", schema="create", tls="off",
                        store="%s", hosts=["%8$s"])
                  @dlq("json://rejected/", mode="append")
                """
                        .formatted(
                                postgres.address(name),
                                ExternalSinks.POSTGRES,
                                mysql.address("mysql", name),
                                MariadbServer.USER,
                                kafka.address(name),
                                bucket.address(name),
                                catalog.address("sales." + name),
                                "127.0.0.1:" + bucket.port()));
        runi.run(
                        "compile",
                        "--scenario",
                        "events.dsl",
                        "--contract",
                        "Event.java",
                        "--herd",
                        HERD,
                        "--out",
                        dag)
                .exits(0);
    }

    /** Adds a batch of events to the source. */
    void add() throws SQLException {
        postgres.execute(
                """
                INSERT INTO %s_in SELECT id, CASE WHEN id %% %d > 0 THEN 'event-' || id END
                FROM generate_series(%d, %d) id
                """
                        .formatted(name, BATCH, batches * BATCH + 1, (batches + 1) * BATCH));
        batches++;
    }

    int invalidRows() {
        return batches;
    }

    /** Asserts that each system has each valid event exactly once. */
    void assertCopied() throws Exception {
        List<String> expected = events(postgres.query("SELECT label FROM " + name + "_in"));
        assertThat(expected).hasSize(batches * (BATCH - 1));
        Map.of(
                        "PostgreSQL",
                        postgres.query("SELECT label FROM " + name),
                        "MySQL",
                        mysql.query("SELECT label FROM " + name),
                        "Kafka",
                        kafka.values(name),
                        "MinIO",
                        bucket.keys(name + "/").stream()
                                .filter(it -> !it.contains("/_runink/"))
                                .map(it -> new String(bucket.get(it), StandardCharsets.UTF_8))
                                .toList(),
                        "Iceberg",
                        catalog.query(name, "SELECT label FROM FILES"))
                .forEach((system, rows) ->
                        assertThat(events(rows))
                                .as(system)
                                .hasSize(expected.size())
                                .isEqualTo(expected));
    }

    private static List<String> events(List<?> rows) {
        return EVENT.matcher(rows.toString()).results().map(MatchResult::group).sorted().toList();
    }

    /** Returns the staging tables and unfinished uploads. */
    List<String> staged() throws SQLException {
        String tables =
                "SELECT table_name FROM information_schema.tables WHERE table_name LIKE '%runink%'";
        return Stream.of(postgres.query(tables), mysql.query(tables), bucket.uploads(name))
                .flatMap(List::stream)
                .toList();
    }
}
