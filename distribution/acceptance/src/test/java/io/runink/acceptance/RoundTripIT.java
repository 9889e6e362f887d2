package io.runink.acceptance;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.runink.connector.iceberg.CatalogServer;
import io.runink.connector.jdbc.MariadbServer;
import io.runink.connector.kafka.KafkaServer;
import io.runink.connector.postgres.PostgresServer;
import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Round-trips extreme values of all types through every system. A sink receives the same typed rows
 * from any source, so this covers every pair of systems. A row that one system cannot store is
 * rejected only there.
 */
final class RoundTripIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;
            import java.time.*;
            import java.util.List;
            @Contract(id = "extreme", version = "1.0.0")
            record Extreme(@Required long id, String txt, Boolean flag, Byte tiny, Short small,
                    Integer medium, Long large, Float single, Double real,
                    @Decimal(precision = 38, scale = 10) BigDecimal money, LocalDate day,
                    LocalTime hour, Instant at, byte[] raw, List<String> tags) {}
            """;

    /** As the JSON sink writes them. */
    private static final List<String> ROWS =
            List.of(
                    """
                    {"id":-9223372036854775808,"txt":"","flag":false,"tiny":-128,"small":-32768,\
                    "medium":-2147483648,"large":-9223372036854775808,"single":-3.4028235e+38,\
                    "real":-1.7976931348623157e+308,"money":-9999999999999999999999999999.9999999999,\
                    "day":"0001-01-01","hour":"00:00:00","at":"0001-01-01T00:00:00Z","raw":"",\
                    "tags":[]}\
                    """,
                    """
                    {"id":9223372036854775807,"txt":"NULL","flag":true,"tiny":127,"small":32767,\
                    "medium":2147483647,"large":9223372036854775807,"single":3.4028235e+38,\
                    "real":1.7976931348623157e+308,"money":9999999999999999999999999999.9999999999,\
                    "day":"9999-12-31","hour":"23:59:59.999999","at":"9999-12-31T23:59:59.999999Z",\
                    "raw":"AAEJCg0aIic+/w==","tags":["a,b","","\\"\\\\"]}\
                    """,
                    """
                    {"id":1,"txt":" \\\\N,;|\\t\\r\\n'\\"=1+1 é 東京 😀 ","single":1.1754944e-38,\
                    "real":2.2250738585072014e-308,"money":0.0000000001,"day":"1969-12-31",\
                    "at":"1969-12-31T23:59:59.999999Z"}\
                    """,
                    """
                    {"id":2,"txt":"2026-03-29 02:30:00","single":16777216,"real":0.1,\
                    "money":0.1000000000,"day":"2026-03-29","hour":"02:30:00",\
                    "at":"2026-03-29T01:00:00Z"}\
                    """,
                    "{\"id\":3}");

    /** PostgreSQL text cannot contain this character. */
    private static final String NUL = "{\"id\":4,\"txt\":\"a\\u0000b\"}";

    private static final Schema TABLE =
            new Schema(
                    optional(1, "id", Types.LongType.get()),
                    optional(2, "txt", Types.StringType.get()),
                    optional(3, "flag", Types.BooleanType.get()),
                    optional(4, "tiny", Types.IntegerType.get()),
                    optional(5, "small", Types.IntegerType.get()),
                    optional(6, "medium", Types.IntegerType.get()),
                    optional(7, "large", Types.LongType.get()),
                    optional(8, "single", Types.FloatType.get()),
                    optional(9, "real", Types.DoubleType.get()),
                    optional(10, "money", Types.DecimalType.of(38, 10)),
                    optional(11, "day", Types.DateType.get()),
                    optional(12, "hour", Types.TimeType.get()),
                    optional(13, "at", Types.TimestampType.withZone()),
                    optional(14, "raw", Types.BinaryType.get()),
                    optional(15, "tags", Types.StringType.get()));

    private static final String COLUMNS =
            "(id bigint, txt %s, flag boolean, tiny smallint, small smallint, medium int,"
                    + " large bigint, single %s, `real` %s, money decimal(38,10), day date,"
                    + " hour time(6), at %s, raw %s, tags %s)";

    private static final int SYSTEMS_MAX = 5;

    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    @TempDir Path temporary;

    private final PostgresServer postgres = PostgresServer.shared();
    private final MariadbServer mariadb = MariadbServer.shared();
    private final KafkaServer kafka = KafkaServer.shared();
    private final CatalogServer catalogue = CatalogServer.shared();
    private final ObjectStore store = ObjectStore.shared();

    /** The URI and remaining tag attributes, by system name. */
    private final Map<String, String> systems = new LinkedHashMap<>();

    private FileServer files;
    private RowStore service;
    private LeasedServer server;
    private Runi runi;

    @BeforeEach
    void prepare() throws Exception {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        files = new FileServer(Files.createDirectory(temporary.resolve("files")));
        service = new RowStore();
        postgres.execute(
                "DROP TABLE IF EXISTS extremes",
                "CREATE TABLE extremes "
                        + COLUMNS.formatted(
                                        "text",
                                        "float4",
                                        "float8",
                                        "timestamptz",
                                        "bytea",
                                        "text[]")
                                .replace('`', '"'));
        mariadb.execute(
                "CREATE OR REPLACE TABLE extremes "
                        + COLUMNS.formatted(
                                "longtext", "float", "double", "datetime(6)", "longblob", "json"));
        kafka.create("extremes", 1);
        String table = catalogue.create(TABLE, PartitionSpec.unpartitioned(), Map.of());
        String s3 = "127.0.0.1:" + store.port();
        systems.put("csv", "csv://trip/rows.csv\"");
        systems.put("json", "json://trip/rows.json\"");
        systems.put("parquet", "parquet://trip/rows.parquet\"");
        systems.put(
                "postgres",
                postgres.address("extremes")
                        + "\", tls=\"off\", secrets=[\"postgres\"], user=\""
                        + PostgresServer.USER
                        + "\"");
        systems.put(
                "mariadb",
                mariadb.address("mariadb", "extremes")
                        + "\", tls=\"off\", secrets=[\"mariadb\"], user=\""
                        + MariadbServer.USER
                        + "\"");
        systems.put("kafka", kafka.address("extremes") + "\", tls=\"off\"");
        systems.put(
                "iceberg",
                catalogue.address("sales." + table)
                        + "\", tls=\"off\", secrets=[\"catalogue\"], store=\""
                        + s3
                        + "\", hosts=[\""
                        + s3
                        + "\"]");
        systems.put(
                "s3",
                "s3://lake/trip/rows.parquet\", tls=\"off\", user=\""
                        + ObjectStore.USER
                        + "\", secrets=[\"store\"],"
                        + " endpoint=\""
                        + s3
                        + "\"");
        systems.put(
                "sftp",
                files.address("rows.csv.gz")
                        + "\", host-key=\"any\", secrets=[\"files\"], user=\""
                        + FileServer.USER
                        + "\"");
        systems.put("webhook", service.address() + "\", tls=\"off\"");
        herd(s3);
        runi.write("contracts/Extreme.java", CONTRACT);
        runi.run("plugin", "install", JdbcIT.driver()).exits(0);
    }

    private void herd(String s3) throws IOException {
        String[] hosts =
                systems.values().stream()
                        .map(it -> it.replaceFirst("^[a-z0-9]+://([^/]*)/.*", "$1"))
                        .filter(it -> it.matches(".*:[0-9]+"))
                        .toArray(String[]::new);
        TestHerd herd =
                TestHerd.named("trip", runi).grant("hosts", Trade.concat(hosts, s3)).apply();
        herd.secret("postgres", PostgresServer.PASSWORD);
        herd.secret("mariadb", MariadbServer.PASSWORD);
        herd.secret("catalogue", "a token");
        herd.secret("store", ObjectStore.SECRET);
        herd.secret("files", FileServer.PASSWORD);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        files.close();
        service.close();
    }

    private void run(String name, List<String> tags) throws IOException {
        runi.write(
                name + ".dsl",
                "@herd(\"trip\")\n@contract(\"contracts/Extreme.java\")\nFeature: "
                        + name
                        + "\nScenario: "
                        + name
                        + "\n  "
                        + String.join("\n  ", tags)
                        + "\n");
        runi.run("run", "--scenario", name + ".dsl", "--json").exits(0);
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(runi.folder().resolve(file));
    }

    /** Reads the Parquet file with DuckDB as an independent check. */
    private void database() throws SQLException {
        Path folder = runi.folder().resolve("trip");
        try (Connection connection =
                        DriverManager.getConnection(
                                "jdbc:duckdb:" + folder.resolve("rows.duckdb"));
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE extremes AS SELECT * FROM read_parquet('"
                            + folder.resolve("rows.parquet")
                            + "')");
        }
    }

    /** A run needs one slice per system, and a small machine fits eight. */
    private List<List<String>> groups() {
        List<String> names = List.copyOf(systems.keySet());
        List<List<String>> groups = new ArrayList<>();
        for (int from = 0; from < names.size(); from += SYSTEMS_MAX) {
            groups.add(names.subList(from, Math.min(names.size(), from + SYSTEMS_MAX)));
        }
        return groups;
    }

    private void write(List<String> names) throws IOException {
        List<String> tags = new ArrayList<>();
        tags.add("@source(\"json://seed.json\", contract=\"Extreme\")");
        for (String name : names) {
            String body = name.equals("webhook") ? ", body=\"lines\"" : "";
            tags.add("@sink(\"" + systems.get(name) + body + ", name=\"" + name + "\")");
        }
        tags.add("@dlq(\"json://refused/\", mode=\"append\")");
        run("to-" + names.getFirst(), tags);
    }

    private void read(List<String> names) throws IOException {
        List<String> tags = new ArrayList<>();
        for (String name : names) {
            String form =
                    switch (name) {
                        case "csv", "sftp" -> ", empty=\"text\"";
                        case "mariadb" -> ", zone=\"UTC\"";
                        case "webhook" -> ", format=\"json\"";
                        default -> "";
                    };
            tags.add(
                    "@source(\"%s%s, contract=\"Extreme\", name=\"%s\")"
                            .formatted(systems.get(name), form, name));
        }
        for (String name : names) {
            tags.add(
                    "@sink(\"json://back/%s.json\", name=\"from-%s\", from=\"%s\")"
                            .formatted(name, name, name));
        }
        run("from-" + names.getFirst(), tags);
    }

    @Test
    void eachSystemGivesBackWhatItWasGiven() throws Exception {
        List<String> all = new ArrayList<>(ROWS);
        all.add(NUL);
        runi.write("seed.json", String.join("\n", all) + "\n");
        for (List<String> names : groups()) {
            write(names);
        }
        assertThat(trees(lines("trip/rows.json"))).isEqualTo(trees(all));
        List<String> refused = new ArrayList<>();
        try (Stream<Path> queues = Files.list(runi.folder().resolve("refused"))) {
            for (Path queue : queues.toList()) {
                refused.addAll(Files.readAllLines(queue));
            }
        }
        assertThat(refused)
                .singleElement()
                .asString()
                .contains("\"step\":\"postgres\"", "\"rule\":\"txt.storable\"");

        database();
        systems.put("duckdb", "duckdb://trip/rows.duckdb\"");
        for (List<String> names : groups()) {
            read(names);
        }

        List<String> changed = new ArrayList<>();
        for (String name : systems.keySet()) {
            List<String> wanted = lines("trip/rows.json");
            wanted.removeIf(it -> name.equals("postgres") && it.contains("\\u0000"));
            List<String> found = lines("back/" + name + ".json");
            found.stream()
                    .filter(it -> !wanted.remove(it))
                    .forEach(it -> changed.add(name + " has " + it));
            wanted.forEach(it -> changed.add(name + " lacks " + it));
        }
        assertThat(changed).isEmpty();
    }

    /** Normalizes values, so that 0.1 equals 0.1000000000. */
    private static List<String> trees(List<String> lines) throws IOException {
        List<String> trees = new ArrayList<>();
        for (String line : lines) {
            trees.add(JSON.readTree(line).toString());
        }
        return trees;
    }
}
