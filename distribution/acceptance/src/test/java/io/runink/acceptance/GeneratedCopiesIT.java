package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.runink.connector.jdbc.MariadbServer;
import io.runink.connector.kafka.KafkaServer;
import io.runink.connector.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Inspects every kind of source, and copies it with a generated project. The plugins come from
 * distribution/plugins/target.
 */
final class GeneratedCopiesIT {

    private static final String ROWS = "id,city,opened\n1,Bern,2026-01-31\n2,Oslo,2026-02-01\n";

    /** The targets, each of which also becomes a source. NAME stands for a new name. */
    private static final List<String> SINKS =
            List.of(
                    "delta://{lake}/NAME",
                    "kafka://{broker}/NAME",
                    "postgres://{pg}/copies.NAME",
                    "out/NAME.parquet",
                    "iceberg://{catalog}/copies.NAME",
                    "mariadb://{maria}/NAME",
                    "s3://{bucket}/NAME/",
                    "sftp://{server}/NAME.csv",
                    "pipes://out/NAME.pipes",
                    "json://out/NAME/",
                    "out/NAME.csv",
                    "https://{site}/NAME.json");

    /** The sources that no sink can write. */
    private static final List<String> READ_ONLY =
            List.of("fixed://{own}/shops", "shops.sqlite", "shops.duckdb", "shops.xlsx");

    /** Incremental programs, which yield the rows only in their first run. */
    private static final List<String> PROGRAMS =
            List.of(
                    "python://shops.py:rows",
                    "singer://tap-shop/branches --option run=sh --option run=taps/shop.sh"
                            + " --option select=none");

    private static final List<String> SOURCES =
            Stream.of(READ_ONLY, SINKS, PROGRAMS).flatMap(List::stream).toList();

    private static final Map<String, String> FILLED = new HashMap<>();

    @TempDir static Path folder;
    private static EverySystem systems;
    private static Runi runi;
    private static int names;

    @BeforeAll
    static void start() throws Exception {
        systems = new EverySystem(folder);
        runi = systems.runi;
        runi.write("shops.csv", ROWS);
        SourceLayout.NAMED_SHEET.write(runi.folder(), "shops", ROWS);
        writePrograms();
        python(
                "import sqlite3; sqlite3.connect('shops.sqlite').executescript('''CREATE TABLE shops"
                        + " (id, city, opened); INSERT INTO shops VALUES (1, 'Bern', '2026-01-31'),"
                        + " (2, 'Oslo', '2026-02-01');''')");
        duckdb(
                "shops.duckdb",
                "CREATE TABLE shops AS FROM '" + runi.folder().resolve("shops.csv") + "'");
    }

    private static void writePrograms() throws Exception {
        runi.write(
                "shops.py",
                """
                from datetime import date

                def rows(state):
                    if not state:
                        yield {"id": 1, "city": "Bern", "opened": date(2026, 1, 31)}
                        yield {"id": 2, "city": "Oslo", "opened": date(2026, 2, 1)}
                    state["done"] = True

                def versions(state):
                    if not state:
                        yield {"id": 1, "city": "Basel", "opened": date(2026, 1, 30)}
                    yield from rows(state)
                """);
        runi.write(
                "taps/shop.sh",
                """
                [ "$3" = --state ] || printf '{"type":"RECORD","stream":"branches","record":%s}\\n' \
                '{"id":1,"city":"Bern","opened":"2026-01-31"}' \
                '{"id":2,"city":"Oslo","opened":"2026-02-01"}'
                echo '{"type":"STATE","value":{"done":true}}'
                """);
    }

    @AfterAll
    static void stop() throws Exception {
        systems.close();
    }

    private static void python(String code) throws Exception {
        ProcessBuilder python = new ProcessBuilder("python3", "-c", code);
        assertThat(python.directory(runi.folder().toFile()).start().waitFor()).isZero();
    }

    private static void duckdb(String file, String statements) throws Exception {
        try (Connection database =
                        DriverManager.getConnection("jdbc:duckdb:" + runi.folder().resolve(file));
                Statement statement = database.createStatement()) {
            statement.execute(statements);
        }
    }

    /** Runs a command on a source, whose text may end in options. */
    private static Runi.Result on(String source, String... words) {
        return runi.run(Trade.concat(source.split(" ", -1), words));
    }

    /** Runs a generated scenario, and deletes it, because every preview would compile it. */
    private static List<JsonNode> complete(String scenario, int runs) throws Exception {
        List<JsonNode> reports = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            reports.add(runi.run("run", "--scenario", scenario, "--json").exits(0).json());
            assertThat(reports.getLast().at("/rows/quarantined").asLong()).isZero();
            assertThat(reports.getLast().path("warnings")).isEmpty();
        }
        Files.delete(runi.folder().resolve(scenario));
        return reports;
    }

    /** Generates a copy and runs it, and returns the result of {@code runi new}. */
    private static JsonNode copy(String source, String sink, String... options) throws Exception {
        String name = "generated" + ++names;
        if (sink.startsWith("kafka")) {
            KafkaServer.shared().create(name, 1);
        }
        String target = sink.replace("NAME", name);
        String[] words = {"new", "--to", target, "--name", name, "--json"};
        if (sink.startsWith("https")) {
            words = Trade.concat(new String[] {"--to-option", "body=lines"}, words);
        }
        JsonNode generated = on(source, Trade.concat(options, words)).exits(0).json();
        // A second run meets the table that the first has created.
        boolean table = sink.matches("(postgres|mariadb).*");
        complete(generated.path("scenario").asText(), table ? 2 : 1);
        return generated;
    }

    /** Returns the URI that reads a copy. */
    private static String target(JsonNode generated) {
        String uri = generated.at("/tables/0/target").asText();
        return uri.startsWith("s3") ? uri.replaceFirst("[^/]+$", "*") : uri;
    }

    private static String filled(String source) throws Exception {
        if (!SINKS.contains(source)) {
            return source.endsWith("xlsx")
                    ? source + " --option sheet=second --option range=A2:C4"
                    : source;
        }
        if (!FILLED.containsKey(source)) {
            FILLED.put(source, target(copy("shops.csv", source)));
        }
        return FILLED.get(source);
    }

    private static void assertHasTheRows(String source) {
        assertThat(on(source, "head").exits(0).out())
                .containsPattern("1 +Bern")
                .containsPattern("2 +Oslo");
    }

    /** Reads the current rows of a table directly, which is cheaper than a preview. */
    private static List<String> stored(String table) throws Exception {
        String name = table.substring(table.lastIndexOf('/') + 1);
        String select = "SELECT id, city, opened FROM " + name + " t";
        return table.startsWith("postgres")
                ? PostgresServer.shared()
                        .query(select + " WHERE to_jsonb(t) ->> 'valid_to' IS NULL ORDER BY 1")
                : MariadbServer.shared().query(select + " ORDER BY 1");
    }

    /** The first sources have no catalog, or one that lists no columns. */
    static List<String> sources() {
        Stream<String> some = Stream.of(SOURCES.get(0), SOURCES.get(1), SOURCES.get(4));
        return Sample.LONG ? SOURCES : Stream.concat(some, PROGRAMS.stream()).toList();
    }

    @ParameterizedTest
    @MethodSource("sources")
    void everyCommandReadsEverySource(String kind) throws Exception {
        String source = filled(kind);

        assertHasTheRows(source);
        assertThat(on(source, "query", "SELECT max(city) AS last FROM input").exits(0).out())
                .contains("Oslo");
        // For a pattern, the command lists only the files.
        String one = source.replace("*", "shops.parquet");
        assertThat(on(one, "discover", "--json").exits(0).json().path("columns"))
                .extracting(it -> it.path("name").asText())
                .containsExactly("id", "city", "opened");
        JsonNode contract = on(source, "discover", "--contract", "--json").exits(0).json();
        Files.delete(runi.folder().resolve(contract.at("/created/0").asText()));
        JsonNode created = on(source, "new", "--json").exits(0).json().at("/pipelines/0/created");
        JsonNode report = complete(created.get(1).asText(), 1).getFirst();
        assertThat(report.at("/rows/written").asLong()).isEqualTo(2);
        Files.delete(runi.folder().resolve(created.get(0).asText()));
    }

    /** Without -Plong, the sources that are read-only or come first write to different sinks. */
    static Stream<Arguments> pairs() {
        return Sample.LONG
                ? SOURCES.stream().flatMap(it -> SINKS.stream().map(to -> Arguments.of(it, to)))
                : IntStream.range(0, 7)
                        .mapToObj(it -> Arguments.of(SOURCES.get(it), SINKS.get(it + 4)));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void everySourceIsCopiedToEverySink(String source, String sink) throws Exception {
        assertHasTheRows(target(copy(filled(source), sink)));
    }

    @ParameterizedTest
    @CsvSource({
        "0, postgres://{pg}/copies.NAME, --to-option=key=id, 3",
        "0, postgres://{pg}/copies.NAME, --to-option=key=id --history, 3",
        "1, mariadb://{maria}/NAME, --incremental, 2"
    })
    void theCopyOfAProgramKeepsTheLastRowOfEachKeyAndTheRowsOfEarlierRuns(
            int program, String sink, String options, int read) throws Exception {
        String name = "generated" + ++names;
        String[] words = {"new", "--to", sink.replace("NAME", name), "--name", name, "--json"};
        String source = PROGRAMS.get(program).replace(":rows", ":versions");
        JsonNode generated = on(source + " " + options, words).exits(0).json();

        assertThat(complete(generated.path("scenario").asText(), 2))
                .extracting(it -> it.at("/rows/read").asInt())
                .containsExactly(read, 0);

        assertThat(stored(target(generated)))
                .containsExactly("1|Bern|2026-01-31", "2|Oslo|2026-02-01");
    }

    static List<String> tables() {
        return Sample.first(
                2,
                List.of(
                        "postgres://{pg}/copies.NAME",
                        "mariadb://{maria}/NAME",
                        "iceberg://{catalog}/copies.NAME",
                        "delta://{lake}/NAME"));
    }

    @ParameterizedTest
    @MethodSource("tables")
    void noColumnGetsTheNameOfAnother(String sink) throws Exception {
        String wide = "ü".repeat(70);
        List<String> header =
                List.of(
                        ("key|a b|a_b|A_B|a_b2|ID|id|Class|class_value|xmin|db_row_id|runink_row"
                                        + "|valid_from|Valid To|source_valid_from|😀|"
                                        + (wide + "1|" + wide + "2"))
                                .split("\\|", -1));
        List<String> values = IntStream.range(0, header.size()).mapToObj(it -> "v" + it).toList();
        runi.write("names.csv", String.join(",", header) + "\n" + String.join(",", values) + "\n");
        String[] history = {"--history", "--to-option", "key=key"};

        JsonNode generated =
                copy("names.csv", sink, sink.startsWith("delta") ? new String[0] : history);

        JsonNode row = on(target(generated), "head", "--json").exits(0).json().at("/rows/0");
        assertThat(row).extracting(JsonNode::asText).containsAll(values);
        for (int i = 0; i < header.size(); i++) {
            // The period of a history is not the source's column of that name.
            if (row.path(header.get(i)).asText().startsWith("v")) {
                assertThat(row.path(header.get(i)).asText()).isEqualTo(values.get(i));
            }
        }
        assertThat(generated.path("doubts").toString())
                .contains("'ID' is written as", "'a b' is named 'a_b");
    }

    @Test
    void aTableKeepsItsOwnPeriodInAHistoryAndMoneyBecomesADecimal() throws Exception {
        PostgresServer server = PostgresServer.shared();
        server.execute(
                "CREATE SCHEMA priced",
                """
                CREATE TABLE priced.offers (id int, valid_from date, valid_to timestamp, ref uuid,
                  total money, sizes int4range, email text, PRIMARY KEY (id, valid_from))
                """,
                """
                INSERT INTO priced.offers VALUES
                  (1, '2026-01-31', '2026-02-01', NULL, 99.5, '[1,5)', 'a@example.com'),
                  (2, '2026-01-31', NULL, NULL, '-92233720368547758.08', NULL, NULL)
                """);

        JsonNode generated =
                copy("postgres://{pg}", "postgres://{pg}/periods", "--history", "--table=priced.*");

        assertThat(
                        server.query(
                                "SELECT concat_ws('|', sum(total), max(source_valid_from),"
                                        + " max(source_valid_to), count(valid_to))"
                                        + " FROM periods.offers"))
                .containsExactly("-92233720368547658.58|2026-01-31|2026-02-01 00:00:00|0");
        assertThat(generated.path("doubts").toString())
                .contains("'valid_from' is written as 'source_valid_from'")
                .contains(
                        "their type: 'total' from money to decimal(19,2); 'sizes' from int4range"
                                + " to string.");
    }

    @Test
    void theTypesThatOtherDatabasesLoseAreListed() throws Exception {
        MariadbServer.shared()
                .execute(
                        "CREATE TABLE generated_types (id int PRIMARY KEY, made year, size"
                                + " enum('s'), big bigint unsigned, word varchar(9))");

        JsonNode generated = copy("mariadb://{maria}/generated_types", "out/NAME.parquet");

        assertThat(generated.path("doubts").toString())
                .contains("'made' from YEAR to int16", "'size' from", "'big' from")
                .doesNotContain("'id'", "'word'");
    }

    @Test
    void theTypesOfParquetThatACopyLosesAreListed() throws Exception {
        duckdb(
                "writer.duckdb",
                """
                COPY (SELECT 1 AS id, 'x' AS word, 1::utinyint AS small, [1] AS counts,
                  uuid() AS ref, '{}'::json AS doc, INTERVAL 1 DAY AS span, 1::ubigint AS big,
                  '2026-01-31 09:30:00'::timestamp_ns AS coarse,
                  '2026-01-31 09:30:00.123456789'::timestamp_ns AS fine,
                  {'ref': uuid()} AS part, MAP {1: 'a'} AS labels) TO '%s'
                """
                        .formatted(runi.folder().resolve("kinds.parquet")));
        String[] changes = {
            "their type: 'ref' from UUID to string; 'doc' from JSON to string",
            "'span' from INTERVAL to bytes; 'big' from UINT64 to decimal(20,0)",
            "'fine' from TIMESTAMP(NANOS) to string;",
            "'part' from struct<ref:UUID> to struct<ref:string>",
            "'labels' from map<int32,string> to map<string>."
        };

        assertThat(copy("kinds.parquet", "out/NAME.parquet").path("doubts").toString())
                .contains(changes)
                .contains("'coarse' from TIMESTAMP(NANOS) to timestamp with a zone, with only six")
                .contains("To keep all digits of a time, declare its column as a string");
        JsonNode contract = on("kinds.parquet", "discover", "--contract", "--json").exits(0).json();
        assertThat(contract.path("doubts").toString())
                .contains(changes)
                .contains("'coarse' from TIMESTAMP(NANOS) to timestamp, with only six fractional");
        assertThat(on("kinds.parquet", "discover").exits(0).out())
                .containsPattern("ref +string +UUID");
    }

    @Test
    void theTypesOfANestedAvroSchemaThatACopyLosesAreListed() throws Exception {
        String schema =
                """
                {"type": "record", "name": "Sale", "fields": [
                  {"name": "id", "type": "int"},
                  {"name": "ratio", "type": "float"},
                  {"name": "side", "type": {"type": "enum", "name": "Side", "symbols": ["BUY"]}},
                  {"name": "sides", "type": {"type": "array", "items": "Side"}},
                  {"name": "either", "type": ["int", "string"]},
                  {"name": "link", "type": {"type": "record", "name": "Link", "fields": [
                    {"name": "n", "type": "int"}, {"name": "next", "type": ["null", "Link"]}]}}]}
                """;
        byte[] answer = new ObjectMapper().writeValueAsBytes(Map.of("schema", schema, "id", 1));
        systems.site.lines("/schemas/ids/1").write(answer);
        systems.site.lines("/subjects/avro-sales-value/versions/latest").write(answer);
        KafkaServer.shared().create("avro-sales", 1);
        // The schema's ID, and then 1, NaN, BUY, [BUY], 2 and {n: 3, next: null}.
        byte[] value = HexFormat.of().parseHex("0000000001020000c07f0002000000040600");
        KafkaServer.shared().send("avro-sales", 0, null, value);
        String source =
                "kafka://{broker}/avro-sales --option format=avro --option hosts=%1$s --option registry=http://%1$s"
                        .formatted(systems.site.host());

        assertThat(copy(source, "out/NAME.parquet").path("doubts").toString())
                .contains(
                        "their type: 'ratio' from float32 to string; 'side' from enum to string",
                        "'sides' from list<enum> to list<string>",
                        "'either' from union<int32,string> to string",
                        "'link' from struct<n:int32,next:record<Link>> to struct<n:int64");
    }

    @Test
    void allTablesOfAFileAreCopiedWithTheirDeclaredTypes() throws Exception {
        duckdb(
                "several.duckdb",
                """
                CREATE TABLE a AS SELECT 1.5::decimal(9,3) AS price, uuid() AS ref;
                CREATE TABLE b (ratio double, n int, m int, PRIMARY KEY (m, n));
                INSERT INTO b VALUES (1.5, 1, 2);
                CREATE TABLE c AS SELECT 'NaN'::double AS ratio
                """);
        assertThat(on("several.duckdb", "discover").exits(0).out())
                .contains("runi discover several.duckdb --option table=a");

        JsonNode generated = copy("several.duckdb", "postgres://{pg}/several");

        assertThat(
                        PostgresServer.shared()
                                .query(
                                        "SELECT concat_ws('|', price, pg_typeof(b.ratio), c.ratio)"
                                                + " FROM several.a, several.b, several.c"))
                .containsExactly("1.500|double precision|NaN");
        assertThat(generated.path("doubts").toString()).contains("'ref' from UUID to string");
        assertThat(generated.at("/tables/1").toString()).contains("\"merge\"", "[\"m\",\"n\"]");
    }

    @Test
    void aColumnOfSqliteKeepsItsTypeOnlyIfItsValuesHaveIt() throws Exception {
        python(
                "import sqlite3; sqlite3.connect('loose.db').executescript('''CREATE TABLE t (a REAL,"
                        + " b INT, c INTEGER, d REAL, e BOOLEAN NOT NULL); INSERT INTO t VALUES"
                        + " (2.5, NULL, 'many', 'few', 1)''')");

        JsonNode generated = copy("loose.db", "out/NAME.parquet");

        assertThat(generated.path("doubts").toString())
                .contains(
                        "their type: 'c' from INTEGER to string; 'd' from REAL to string; 'e' from"
                                + " BOOLEAN to int64.");
    }

    @Test
    void topicsWithTheSameNestedColumnAreAppended() throws Exception {
        KafkaServer broker = KafkaServer.shared();
        for (String topic : List.of("nested-a", "nested-b")) {
            broker.create(topic, 1);
            broker.send(topic, "{\"part\": {\"%s\": 1, \"note\": \"x\"}}".formatted(topic));
        }
        String[] words = {"new", "--to", "json://out/topics/", "--table=nested-*", "--json"};
        String scenario = on("kafka://{broker}", words).exits(0).json().path("scenario").asText();

        // The second run finds no records, and must not remove the earlier ones.
        complete(scenario, 2);

        assertThat(on("json://out/topics/nested_b/", "head").exits(0).out())
                .contains("{\"nested_b\": 1, \"note\": \"x\"}");
    }

    @Test
    void theFirstErrorForAnUnencryptedUrlHasAllOfTheRemedy() throws Exception {
        systems.site.lines("/rates.csv").write(ROWS.getBytes(UTF_8));
        Path workspace = Files.createDirectory(folder.resolve("plain"));
        TestHerd herd = TestHerd.in(workspace).inThreads().apply();
        String url = "http://" + systems.site.host() + "/rates.csv";

        Matcher remedy =
                Pattern.compile("add hosts = \\[\"(.+)\"] to .* specify '(.+)' with (\\S+) (\\S+)")
                        .matcher(herd.run("new", url).exits(2).err());

        assertThat(remedy.find()).isTrue();
        herd.grant("hosts", remedy.group(1)).apply();
        herd.run("new", remedy.group(2), remedy.group(3), remedy.group(4)).exits(0);
        assertThat(herd.complete("features/rates.dsl").at("/rows/written").asLong()).isEqualTo(2);
        assertThat(on(url, "new").exits(2).err())
                .contains("add [connections.web] with", "specify 'https://{web}/rates.csv'");
    }
}
