package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A directory yields the same rows in every store and format. */
final class SameFilesIT {

    /**
     * A directory and the rows that an address yields in it.
     *
     * @param files the table of each file as CSV; empty for a marker
     * @param unread the first unread file in the report; empty for none
     */
    private record Layout(String address, Map<String, String> files, String rows, String unread) {}

    private static final List<Layout> LAYOUTS =
            List.of(
                    new Layout(
                            "",
                            Map.of(
                                    "_s",
                                    "id,day,city\n1,x,a",
                                    "b",
                                    "id,day,city\n2,y,b",
                                    "_SUCCESS",
                                    "",
                                    ".b.crc",
                                    "",
                                    "old/c",
                                    "id\n9"),
                            "1,x,a 2,y,b",
                            "old/"),
                    new Layout(
                            "**/p*",
                            Map.of(
                                    "p",
                                    "id,day,city\n1,x,a",
                                    "s/t/p",
                                    "id,day,city\n2,y,b",
                                    "_temporary/0/p",
                                    "id\n9"),
                            "1,x,a 2,y,b",
                            "_temporary/"),
                    new Layout(
                            "day=*/**/*",
                            Map.of(
                                    "day=1/p",
                                    "id,city\n1,a",
                                    "day=__HIVE_DEFAULT_PARTITION__/city=b%2Fc/p",
                                    "id\n2"),
                            "1,1,a 2,,b/c",
                            ""),
                    new Layout(
                            "day=7/other=?/p/",
                            Map.of("day=7/other=1/p", "id,day,city\n1,overridden,a"),
                            "1,7,a",
                            ""));

    private static final List<String> FORMATS =
            List.of("csv", "headerless", "json", "parquet", "xlsx", "sqlite", "duckdb");

    private static final List<String> NAMES = List.of("a", "b", "_s", "a b", "é+1", "ab");
    private static final List<String> DIRECTORIES = List.of("", "", "x/", "y/", "x/y/", "_u/");

    @TempDir static Path folder;
    private static LeasedServer server;
    private static FileStores stores;
    private static TestHerd herd;
    private static Connection duckdb;

    @BeforeAll
    static void start() throws Exception {
        duckdb = DriverManager.getConnection("jdbc:duckdb:");
        server = LeasedServer.acquire();
        stores = new FileStores(server.in(Files.createDirectory(folder.resolve("workspace"))));
        herd = stores.herd();
        herd.runi()
                .write(
                        "Row.java",
                        """
                        import io.runink.api.*;
                        @Contract(id = "same-row", version = "1.0.0")
                        @Label(name = "personal-data", value = "none")
                        record Row(String id, String day, String city) {}
                        """);
    }

    @AfterAll
    static void stop() throws IOException, SQLException {
        duckdb.close();
        server.close();
        stores.close();
    }

    /** Runs a scenario that copies each source to its own file. */
    private static JsonNode run(List<String> sources) throws IOException {
        StringBuilder scenario = new StringBuilder("@contract(\"Row.java\")\nScenario: Same\n");
        for (int i = 0; i < sources.size(); i++) {
            String end = sources.get(i).contains("since=") ? "/\", mode=\"append\"" : ".csv\"";
            scenario.append(
                    """
                      @source(%s, contract="Row", name="in%2$d")
                      @sink("csv://out/%2$d%3$s, from="in%2$d", name="out%2$d")
                    """
                            .formatted(sources.get(i), i, end));
        }
        herd.runi().write("same.dsl", scenario.toString());
        JsonNode report = herd.complete("same.dsl");
        assertThat(report.at("/rows/quarantined").asLong()).as("%s", sources).isZero();
        return report;
    }

    private static List<String> rows(int source) throws IOException {
        Path file = herd.runi().folder().resolve("out/" + source + ".csv");
        return Files.readAllLines(file).stream().skip(1).toList();
    }

    /** One run for each store reads all formats in all layouts. */
    @Test
    void everyStoreReadsEveryFormatInEveryLayout() throws Exception {
        record Case(Layout layout, String format, String address) {}
        List<Case> cases = new ArrayList<>();
        for (String format : FORMATS) {
            Map<String, byte[]> contents = new HashMap<>();
            for (Layout layout : LAYOUTS) {
                String root = "layout" + LAYOUTS.indexOf(layout) + "/" + format + "/";
                cases.add(new Case(layout, format, root + layout.address()));
                for (Map.Entry<String, String> file : layout.files().entrySet()) {
                    if (!contents.containsKey(file.getValue())) {
                        contents.put(file.getValue(), bytes(format, file.getValue()));
                    }
                    stores.put(root + file.getKey(), contents.get(file.getValue()));
                }
            }
        }
        for (String store : FileStores.ALL) {
            JsonNode report =
                    run(
                            cases.stream()
                                    .map(it -> source(store, it.format(), it.address()))
                                    .toList());
            for (int i = 0; i < cases.size(); i++) {
                Layout layout = cases.get(i).layout();
                String place = store + " " + cases.get(i).address();
                assertThat(String.join(" ", rows(i))).as(place).isEqualTo(layout.rows());
                assertThat(report.at("/inputs/" + i + "/unread/files/0/name").asText())
                        .as(place)
                        .isEqualTo(layout.unread());
            }
            // The first layout has an underscore, and the last one overrides a value.
            assertThat(report.path("warnings"))
                    .extracting(it ->
                            it.path("code").asText()
                                    + it.path("message")
                                            .asText()
                                            .replaceAll(".*(layout\\d).*|.+", " $1"))
                    .as(store)
                    .hasSameElementsAs(
                            store.equals("local")
                                    ? List.of("RNK-STORAGE-009 ")
                                    : List.of(
                                            "RNK-STORAGE-011 layout0",
                                            "RNK-STORAGE-010 layout3",
                                            "RNK-STORAGE-009 "));
        }
    }

    @Test
    void linksAndEmptySelectionsAreReportedAndTheRemediesWork() throws Exception {
        put("links/", "day=1/_a.csv");
        Files.createSymbolicLink(stores.local("links/day=2"), Path.of("day=1"));
        Stream<String> addresses =
                Stream.of("*/{_*,*}.csv", "day=2/{_*,*}", "day=1/**/{_*/,}?a.csv", "day=*");
        List<String> sources =
                new ArrayList<>(
                        addresses.map(it -> stores.source("sftp", "csv", "links/" + it)).toList());
        sources.add(sources.removeLast() + ", since=\"modified\"");

        JsonNode report = run(sources);

        assertThat(report.path("warnings").findValuesAsText("code"))
                .containsExactlyInAnyOrder("RNK-STORAGE-012", "RNK-STORAGE-013");
        assertThat(report.at("/inputs/0/unread/files/0/name").asText()).isEqualTo("day=2/");
        assertThat(List.of(rows(0), rows(1), rows(2))).allMatch(it -> it.size() == 1);
    }

    private static String source(String store, String format, String address) {
        return switch (format) {
            case "headerless" -> stores.source(store, "csv", address) + ", header-line=0";
            case "xlsx" ->
                    stores.source(store, format, address) + ", sheet=\"first\", range=\"A2\"";
            case "sqlite", "duckdb" -> stores.source(store, format, address) + ", table=\"people\"";
            default -> stores.source(store, format, address);
        };
    }

    private static byte[] bytes(String format, String table) throws Exception {
        if (table.isEmpty()) {
            return new byte[0];
        }
        Path scratch = Files.createTempDirectory(folder, "file");
        Path file = scratch.resolve("t." + format);
        String rows =
                "FROM read_csv('%s', header = true, all_varchar = true)"
                        .formatted(Files.writeString(scratch.resolve("rows"), table + "\n"));
        switch (format) {
            case "csv" -> Files.writeString(file, table + "\n");
            case "headerless" -> Files.writeString(file, table.substring(table.indexOf('\n') + 1));
            case "json" -> {
                SourceLayout.JSON_DOCUMENT.write(scratch, "t", table);
                Files.writeString(file, Files.readAllLines(file).get(1).replace("]}}", ""));
            }
            case "xlsx" -> SourceLayout.FIRST_SHEET.write(scratch, "t", table);
            case "sqlite" -> SourceLayout.TABLE.write(scratch, "t", table);
            case "parquet" -> duckdb("COPY (%s) TO '%s'".formatted(rows, file));
            default ->
                    duckdb(
                            "ATTACH '%s' (BLOCK_SIZE 16384); CREATE TABLE t.people AS %s; DETACH t"
                                    .formatted(file, rows));
        }
        return Files.readAllBytes(file);
    }

    private static List<String> duckdb(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = duckdb.createStatement()) {
            if (statement.execute(sql)) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
        }
        return values;
    }

    static IntStream seeds() {
        return IntStream.range(0, Sample.LONG ? 50 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allStoresAndDuckDbAgreeOnGeneratedTrees(int seed) throws Exception {
        Random random = new Random(seed);
        String root = "seed" + seed + "/";
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            paths.add(directory(random) + pick(random, NAMES) + ".csv");
            put(root, paths.getLast());
        }
        List<String> patterns = new ArrayList<>();
        List<List<String>> expected = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            patterns.add(root + pattern(random, pick(random, paths), false));
            expected.add(
                    duckdb(
                            """
                            SELECT concat(id, ',', day, ',', city) FROM read_csv('%s', header = true,
                                all_varchar = true, hive_partitioning = true, filename = true)
                            ORDER BY filename
                            """
                                    .formatted(stores.local(patterns.getLast()))));
        }
        // DuckDB would read these. Runink must not, so its rows remain the same.
        for (String name :
                List.of("_SUCCESS", "_temporary/0/a.csv", ".a.csv", "a.csv.crc", ".h/a.csv")) {
            put(root, directory(random) + name);
            put(root, directory(random) + name);
        }
        for (int i = 0; i < 8; i++) {
            patterns.add(root + pattern(random, pick(random, paths), true));
        }
        List<JsonNode> unread = new ArrayList<>();
        for (String store : FileStores.ALL) {
            JsonNode report =
                    run(patterns.stream().map(it -> stores.source(store, "csv", it)).toList());
            for (int i = 0; i < patterns.size(); i++) {
                JsonNode skipped = report.at("/inputs/" + i + "/unread");
                if (i == unread.size()) {
                    unread.add(skipped);
                }
                assertThat(skipped).as("%s in %s", patterns.get(i), store).isEqualTo(unread.get(i));
                if (i == expected.size()) {
                    expected.add(rows(i));
                }
                assertThat(rows(i))
                        .as("%s in %s", patterns.get(i), store)
                        .isNotEmpty()
                        .noneMatch(it -> it.matches(".*(_SUCCESS|_temporary|\\.crc|/\\.).*"))
                        .isEqualTo(expected.get(i));
            }
        }
    }

    /**
     * Derives a pattern that matches a path.
     *
     * @param extended whether to exceed the syntax of DuckDB, which has no braces, and permits one
     *     {@code **}, as a whole directory name
     */
    private static String pattern(Random random, String path, boolean extended) {
        List<String> names = new ArrayList<>();
        for (String name : path.split("/", -1)) {
            String pattern = name(random, name);
            names.add(
                    switch (extended ? random.nextInt(4) : 0) {
                        case 1 -> "{" + pattern + "," + name(random, pick(random, NAMES)) + "}";
                        case 2 -> "**" + name.substring(random.nextInt(name.length()));
                        default -> pattern;
                    });
        }
        for (int i = random.nextInt(extended ? 3 : 2); i > 0; i--) {
            int from = random.nextInt(names.size());
            names.subList(from, random.nextInt(from, names.size())).clear();
            names.add(from, "**");
        }
        String pattern = String.join("/", names);
        return extended && pattern.contains("*") && random.nextInt(3) == 0
                ? pattern + "/"
                : pattern;
    }

    /** Replaces at most one character, and no accent, because DuckDB's sets match bytes. */
    private static String name(Random random, String name) {
        int at = random.nextInt(name.length());
        char c = name.charAt(at);
        String before = name.substring(0, at);
        String after = name.substring(at + 1);
        return switch (random.nextInt(c < 0x80 && at > 0 ? 6 : 3)) {
            case 0 -> name;
            case 1 -> before + "*";
            case 2 -> "*" + after;
            case 3 -> before + "?" + after;
            case 4 -> before + "[" + c + "2b]" + after;
            default -> before + (c == '3' ? "[!1]" : "[!3]") + after;
        };
    }

    private static void put(String root, String name) throws IOException {
        stores.put(root + name, ("id,city\n" + name + ",c\n").getBytes(UTF_8));
    }

    private static String directory(Random random) {
        return "day=" + random.nextInt(1, 4) + "/" + pick(random, DIRECTORIES);
    }

    private static String pick(Random random, List<String> all) {
        return all.get(random.nextInt(all.size()));
    }
}
