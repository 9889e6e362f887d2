package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads every hard value in every position from every typed source: exactly, or not at all. */
final class ExactValuesIT {

    private static final String IMPORTS =
            "import io.runink.api.*; import java.math.*; import java.time.*; import java.util.*;\n";

    private static final String REJECTED = "rejected";
    private static final String WIDE = "@Decimal(precision = 38, scale = 18) BigDecimal";
    private static final String CENTS = "@Decimal(precision = 4, scale = 2) BigDecimal";

    /**
     * The contract's type, the result, and the value: as text, and its type in DuckDB and
     * PostgreSQL. A dash omits a source. The sources have {@code zone="Europe/Zurich"}.
     */
    private static final String VALUES =
            """
            Instant | rejected | 2026-01-31 09:30:00.123456789 | TIMESTAMP_NS | -
            Instant | 2026-01-31T08:30:00.123456Z | 2026-01-31 09:30:00.123456 | TIMESTAMP_NS | timestamp
            Instant | rejected | 2026-10-25 02:30:00 | TIMESTAMP | timestamp
            Instant | rejected | 2026-02-30 09:30:00 | VARCHAR | text
            Instant | 1500-06-15T12:00:00Z | 1500-06-15 12:00:00+00 | TIMESTAMPTZ | timestamptz
            Instant | rejected | infinity | TIMESTAMPTZ | timestamptz
            Instant | rejected | 12026-01-31 09:30:00+00 | TIMESTAMPTZ | timestamptz
            LocalDate | 0001-01-01 | 0001-01-01 | DATE | date
            LocalDate | rejected | 12026-01-31 | DATE | date
            LocalDate | rejected | infinity | DATE | date
            LocalTime | rejected | 24:00:00 | TIME | time
            Long | rejected | 18446744073709551615 | UBIGINT | numeric
            Long | 9007199254740993 | 9007199254740993 | UBIGINT | int8
            Integer | rejected | 4294967295 | UINTEGER | int8
            WIDE | 18446744073709551615 | 18446744073709551615 | UBIGINT | numeric
            WIDE | 12345678901234567890.123456789012345678 | 12345678901234567890.123456789012345678 | DECIMAL(38,18) | numeric
            WIDE | 0.123456789012345678 | 0.123456789012345678 | DECIMAL(18,18) | numeric
            CENTS | rejected | 1.005 | DECIMAL(9,3) | numeric
            CENTS | rejected | 100 | DECIMAL(9,2) | numeric
            CENTS | 0.1 | 0.1 | DOUBLE | float8
            CENTS | rejected | 0.30000000000000004 | DOUBLE | float8
            CENTS | rejected | NaN | DOUBLE | numeric
            Double | rejected | NaN | DOUBLE | float8
            Double | rejected | -Infinity | FLOAT | float4
            Float | rejected | 1e300 | DOUBLE | float8
            byte[] | YWJjZA== | abcd | BLOB | -
            """;

    /** The members are the Java type, the expression in each source, and the path in the output. */
    private record Position(String java, String duck, String postgres, String json, String path) {}

    private static final List<Position> POSITIONS =
            List.of(
                    new Position("T", "V", "V", "V", ""),
                    new Position("R", "{'v': V}", "row(V)::R", "{\"v\":V}", "/v"),
                    new Position("List<T>", "[V]", "array[V]", "[V]", "/0"),
                    new Position(
                            "Map<String, T>",
                            "map {'k': V}",
                            "jsonb_build_object('k', V)",
                            "{\"k\":V}",
                            "/k"),
                    new Position(
                            "Map<String, List<R>>",
                            "map {'k': [{'v': V}]}",
                            "json_build_object('k', array[row(V)::R])",
                            "{\"k\":[{\"v\":V}]}",
                            "/k/0/v"));

    /** A column, which has a value only in the row with its index. */
    private record Cell(int index, List<String> value, Position position) {

        String name() {
            return "c" + index;
        }

        String expression(String template, String type, String record) {
            return template.replace("R", record)
                    .replace("V", "CAST('" + value.get(2) + "' AS " + type + ")");
        }
    }

    private final ObjectMapper json =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    @TempDir Path folder;
    private TestHerd herd;

    @BeforeEach
    void prepare() {
        herd = TestHerd.in(folder).inThreads();
    }

    /** Returns the cells of the values that a column of {@link #VALUES} has a type for. */
    private static List<Cell> cells(int column) {
        List<Cell> cells = new ArrayList<>();
        VALUES.lines()
                .map(it -> List.of(it.split(" \\| ", -1)))
                .filter(it -> !it.get(column).equals("-"))
                .forEach(value ->
                        POSITIONS.forEach(it -> cells.add(new Cell(cells.size(), value, it))));
        return cells;
    }

    private static String contract(List<Cell> cells) {
        StringBuilder records = new StringBuilder();
        StringBuilder columns = new StringBuilder("int id");
        for (Cell cell : cells) {
            String type = cell.value.getFirst().replace("WIDE", WIDE).replace("CENTS", CENTS);
            int annotation = type.lastIndexOf(' ') + 1;
            String java = cell.position.java;
            if (java.contains("R")) {
                records.append("record R%d(%s v) {}\n".formatted(cell.index, type));
                java = java.replace("R", "R" + cell.index);
            } else {
                java =
                        type.substring(0, annotation)
                                + java.replace("T", type.substring(annotation));
            }
            columns.append(",\n").append(java).append(' ').append(cell.name());
        }
        return records
                + "@Contract(id = \"all\", version = \"1.0.0\") record All("
                + columns
                + ") {}";
    }

    private JsonNode run(String contract, String source) throws IOException {
        herd.apply().runi().write("All.java", IMPORTS + contract);
        herd.runi()
                .write(
                        "s.dsl",
                        """
                        @contract("All.java")
                        Scenario: Copy
                          @source(%s, contract="All")
                          @sink("json://out.json")
                          @dlq("json://rejected.json")
                        """
                                .formatted(source));
        return herd.complete("s.dsl");
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(folder.resolve(file));
    }

    private void check(List<Cell> cells, String source) throws IOException {
        run(contract(cells), source + ", zone=\"Europe/Zurich\"");
        Map<Integer, String> read = new TreeMap<>();
        for (String line : lines("out.json")) {
            JsonNode row = json.readTree(line);
            Cell cell = cells.get(row.path("id").asInt());
            String text = row.at("/" + cell.name() + cell.position.path).asText();
            read.put(
                    cell.index,
                    text.matches("[0-9.]+(E.*)?")
                            ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                            : text);
        }
        assertThat(
                        cells.stream()
                                .filter(it ->
                                        !it.value
                                                .get(1)
                                                .equals(read.getOrDefault(it.index, REJECTED)))
                                .map(it ->
                                        it.value
                                                + " in "
                                                + it.position.java
                                                + ": "
                                                + read.get(it.index)))
                .isEmpty();
        assertThat(lines("rejected.json")).hasSize(cells.size() - read.size());
    }

    private void duck(String... statements) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection("jdbc:duckdb:" + folder.resolve("in.duckdb"));
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static String select(List<Cell> cells, List<String> values) {
        return cells.stream()
                        .map(it ->
                                "CASE WHEN id = %d THEN %s END AS %s"
                                        .formatted(it.index, values.get(it.index), it.name()))
                        .collect(
                                Collectors.joining(
                                        ", ", "SELECT id, ", " FROM generate_series(0, "))
                + (cells.size() - 1)
                + ") AS ids(id)";
    }

    @Test
    void duckdbAndParquet() throws Exception {
        List<Cell> cells = cells(3);
        List<String> values =
                cells.stream()
                        .map(it -> it.expression(it.position.duck, it.value.get(3), ""))
                        .toList();
        duck(
                "CREATE TABLE t AS " + select(cells, values),
                "COPY t TO '" + folder.resolve("in.parquet") + "'");
        check(cells, "\"duckdb://in.duckdb\"");
        check(cells, "\"parquet://in.parquet\"");
    }

    @Test
    void postgres() throws Exception {
        PostgresServer server = PostgresServer.shared();
        server.execute(
                "CREATE USER exact PASSWORD 'exact'", "CREATE SCHEMA exact AUTHORIZATION exact");
        try {
            List<Cell> cells = cells(4);
            List<String> values = new ArrayList<>();
            StringBuilder types = new StringBuilder();
            for (Cell it : cells) {
                String record = "exact.r" + it.index;
                types.append("CREATE TYPE %s AS (v %s);".formatted(record, it.value.get(4)));
                values.add(it.expression(it.position.postgres, it.value.get(4), record));
            }
            server.execute(
                    "SET TIME ZONE 'UTC'",
                    types.toString(),
                    "CREATE TABLE exact.t AS " + select(cells, values),
                    "GRANT SELECT ON exact.t TO exact");
            herd.grant("hosts", "localhost:" + server.port()).apply().secret("db", "exact");
            check(
                    cells,
                    "\"%s\", user=\"exact\", secrets=[\"db\"], tls=\"off\""
                            .formatted(server.address("exact.t")));
        } finally {
            server.execute("DROP SCHEMA exact CASCADE", "DROP USER exact");
        }
    }

    @Test
    void json() throws IOException {
        List<Cell> cells = cells(4);
        StringBuilder rows = new StringBuilder();
        for (Cell it : cells) {
            String text = it.value.get(2);
            String value = text.matches("[0-9.e]+") ? text : '"' + text + '"';
            rows.append(
                    "{\"id\":%d,\"%s\":%s}\n"
                            .formatted(it.index, it.name(), it.position.json.replace("V", value)));
        }
        herd.runi().write("in.json", rows.toString());
        check(cells, "\"json://in.json\"");
    }

    @Test
    void theFormatsOfASourceApplyToNestedValues() throws IOException {
        herd.runi()
                .write(
                        "in.json",
                        """
                        {"id":1,"parts":[{"n":"1.234,5","day":"31/01/2026","text":"N/A"},{"n":"N/A"}]}
                        {"id":2,"parts":[{"n":"12.50","day":"2026-01-31"},{"n":"1.234"},{"n":-999}]}
                        {"id":3,"parts":[{"n":"1,2,3","secret":"undeclared"}]}
                        {"id":4,"parts":[{"day":"30/02/2026"}]}
                        {"id":"1,5,","parts":[{"secret":"undeclared"}]}
                        {"id":6,"rates":{"k":"a","k":"b"}}
                        {"id":7,"parts":[{"text":"\\ud800"}]}
                        """);
        JsonNode report =
                run(
                        """
                        record Part(Double n, LocalDate day, String text) {}
                        @Contract(id = "all", version = "1.0.0")
                        record All(int id, List<Part> parts, Map<String, String> rates) {}
                        """,
                        "\"json://in.json\", decimal=\",\", dates=\"dd/MM/yyyy\","
                                + " missing=[\"N/A\", \"-999\"]");
        assertThat(report.path("warnings").findValuesAsText("code"))
                .containsOnlyOnce("RNK-SOURCE-012");
        List<String> parts = new ArrayList<>();
        for (String line : lines("out.json")) {
            parts.add(json.readTree(line).path("parts").toString().replace('"', '\''));
        }
        assertThat(parts)
                .containsExactly(
                        "[{'n':1234.5,'day':'2026-01-31','text':'N/A'},{'n':null}]",
                        "[{'n':12.5,'day':'2026-01-31'},{'n':1.234},{'n':-999}]");
        assertThat(lines("rejected.json"))
                .hasSize(5)
                .anyMatch(it -> it.contains("as its decimal separator"))
                .noneMatch(it -> it.contains("undeclared"));
    }
}
