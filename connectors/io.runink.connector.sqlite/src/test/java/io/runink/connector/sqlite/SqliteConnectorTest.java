package io.runink.connector.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.format.ContractDraft;
import io.runink.spi.secret.Secrets;
import io.runink.tck.ConnectorPromises;
import io.runink.tck.ConnectorSuite;
import io.runink.tck.Promise;
import io.runink.tck.StepSuite;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that SQLite itself has written. */
final class SqliteConnectorTest {

    @TempDir private Path folder;

    private Path file(String... statements) throws SQLException {
        Path file = folder.resolve("shop.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
        return file;
    }

    private static List<List<@Nullable String>> read(Path file, Contract contract, String... table)
            throws IOException {
        try (InputStream input = new FileInputStream(file.toFile())) {
            return read(input, contract, table);
        }
    }

    private static List<List<@Nullable String>> read(
            InputStream input, Contract contract, String... table) throws IOException {
        try (SourceReader reader = new SqliteConnector().source(context(input, contract, table))) {
            return ConnectorSuite.readAll(reader, contract, 100).rows().stream()
                    .map(ConnectorSuite.Row::values)
                    .toList();
        }
    }

    @Test
    void theCatalogHasTheForeignKeysWithTheNamesOfTheirDefinitions() throws Exception {
        Path file =
                file(
                        "CREATE TABLE Users (Org INT, Login TEXT UNIQUE, PRIMARY KEY (org, login))",
                        "CREATE TABLE posts (o INT, Author TEXT REFERENCES users (LOGIN) ON DELETE CASCADE,"
                                + " gone TEXT REFERENCES missing, FOREIGN KEY (o, author) REFERENCES \"users\")");
        Catalogue.Reference author = new Catalogue.Reference("Author", "Users", "Login", true);
        Catalogue.Reference org = new Catalogue.Reference("o", "Users", "Org", true);

        try (InputStream input = new FileInputStream(file.toFile())) {
            Contract any =
                    new ContractDraft("any").column("name", DataType.parse("string")).build();
            assertThat(SqliteCatalog.load(context(input, any)))
                    .map(it -> it.get(Catalogue.REFERENCES))
                    .containsExactly("[]", Catalogue.Reference.json(List.of(author, org, author)));
        }
    }

    private static SourceContext context(InputStream input, Contract contract, String... table) {
        return new SourceContext(
                "sqlite:///shop.db",
                input,
                contract,
                Map.of(),
                Secrets.NONE,
                Network.NONE,
                table.length == 0 ? Map.of() : Map.of("table", List.of(table)),
                SourceColumns.of(contract));
    }

    @Test
    void itKeepsWhatEveryConnectorPromises() throws Exception {
        Path file =
                file(
                        "CREATE TABLE orders (id INTEGER PRIMARY KEY, name TEXT)",
                        "INSERT INTO orders (name) VALUES ('a'), (''), (NULL), ('Zürich 😀')");
        new ConnectorPromises(
                        new SqliteConnector(),
                        StepSuite.contract("id int64", "name string"),
                        Files.readAllBytes(file))
                .without(Promise.EMPTY, "a file without bytes has no table")
                .verify();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a INTEGER, B TEXT CONSTRAINT k PRIMARY KEY DESC | [b]",
                "a, \"b c\", PRIMARY KEY (\"B c\" COLLATE NOCASE DESC, a) | [b c, a]",
                "a, b, CONSTRAINT k PRIMARY KEY (b) ON CONFLICT REPLACE, UNIQUE (a, b) | [b]",
                "a UNIQUE, \"primary\" CHECK (a <> 0) | []"
            })
    void thePrimaryKeyIsFound(String columns, String key) {
        assertThat(TableDefinition.parse("CREATE TABLE t (" + columns + ")").primaryKey())
                .hasToString(key);
    }

    @Test
    void valuesHaveTheFormsOfTheContract() throws Exception {
        Path file =
                file(
                        "CREATE TABLE \"odd \"\"name\" ([a-b] INTEGER, -- a, comment\n"
                                + " `flag` bool CHECK (flag IN (0, 1)), price DECIMAL(9, 2),"
                                + " at 'TIMESTAMP', raw BLOB, big BIGINT DEFAULT (1 + 1))",
                        "INSERT INTO \"odd \"\"name\" VALUES (-1, 1, 0.1, '2026-01-31 09:30:00',"
                                + " x'00ff', 9223372036854775807), (0, 0, 5, NULL, NULL, -32769)");
        Contract contract =
                StepSuite.contract(
                        "a_b int64",
                        "flag boolean",
                        "price decimal(9,2)",
                        "at timestamp",
                        "raw bytes",
                        "big int64");
        assertThat(read(file, contract))
                .containsExactly(
                        List.of(
                                "-1",
                                "true",
                                "0.1",
                                "2026-01-31 09:30:00",
                                "AP8=",
                                "9223372036854775807"),
                        Arrays.asList("0", "false", "5", null, null, "-32769"));
    }

    /** SQLite itself converts NaN to NULL. */
    @Test
    void whatIsNoFiniteNumberKeepsItsName() throws Exception {
        Path file = file("CREATE TABLE odd (n REAL)", "INSERT INTO odd VALUES (9e999), (-9e999)");
        assertThat(read(file, StepSuite.contract("n float64")))
                .containsExactly(List.of("Infinity"), List.of("-Infinity"));
    }

    /** Rows lack columns that were added later, and computed columns are not stored. */
    @Test
    void columnsThatRowsDoNotHave() throws Exception {
        Path file =
                file(
                        "CREATE TABLE t (id INTEGER NOT NULL, twice INT GENERATED ALWAYS AS (id * 2),"
                                + " kept INT AS (id * 3) STORED, CONSTRAINT pk PRIMARY KEY (id))",
                        "INSERT INTO t (id) VALUES (7)",
                        "ALTER TABLE t ADD COLUMN state TEXT NOT NULL DEFAULT 'it''s new'",
                        "ALTER TABLE t ADD COLUMN rate REAL DEFAULT -0.5",
                        "ALTER TABLE t ADD COLUMN count INT DEFAULT 3",
                        "INSERT INTO t (id, state) VALUES (8, 'old')");
        Contract contract =
                StepSuite.contract(
                        "id int64",
                        "kept int64",
                        "state string",
                        "rate float64",
                        "count int64",
                        "twice int64");
        assertThat(read(file, contract))
                .containsExactly(
                        Arrays.asList("7", "21", "it's new", "-0.5", "3", null),
                        Arrays.asList("8", "24", "old", "-0.5", "3", null));
    }

    @Test
    void olderRowsHaveTheDefaultThatSqliteReturns() throws Exception {
        List<String> statements = new ArrayList<>();
        statements.add("CREATE TABLE t (id INT)");
        statements.add("INSERT INTO t VALUES (1)");
        Map<String, String> columns = new LinkedHashMap<>();
        columns.put("a int64", "INT DEFAULT (7)");
        columns.put("b float64", "REAL DEFAULT 1e-3");
        columns.put("c int64", "INT DEFAULT -0x10");
        columns.put("d string", "TEXT DEFAULT pending NOT NULL");
        columns.put("e int64", "INT DEFAULT (-(9223372036854775807))");
        columns.put("f bytes", "BLOB DEFAULT x'00ff'");
        columns.put("g string", "TEXT REFERENCES t (id) ON DELETE SET DEFAULT ON UPDATE CASCADE");
        // SQLite 3.40 returns these as they are spelled; 3.55 returns the number as text.
        columns.put("h string", "TEXT DEFAULT 1.50");
        columns.put("i string", "varchar(9) NOT NULL DEFAULT 1e3");
        columns.put("j string", "CLOB DEFAULT (-(1.50))");
        columns.put("k string", "TEXT DEFAULT 007");
        columns.put("l string", "TEXT DEFAULT 03000000000");
        columns.forEach((name, type) ->
                statements.add("ALTER TABLE t ADD COLUMN " + name.charAt(0) + " " + type));
        Contract contract = StepSuite.contract(columns.keySet().toArray(String[]::new));
        Path file = file(statements.toArray(String[]::new));
        List<List<@Nullable String>> older = read(file, contract);
        assertThat(older.getFirst().subList(0, 6)).doesNotContainNull();

        // The update makes SQLite store its own reading of each default.
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE t SET id = 2");
        }
        assertThat(older).isEqualTo(read(file, contract));
    }

    @Test
    void aDefaultThatCannotBeEvaluatedIsAnError() throws Exception {
        Path file =
                file(
                        "CREATE TABLE t (id INT)",
                        "INSERT INTO t VALUES (1)",
                        "ALTER TABLE t ADD COLUMN a INT DEFAULT (CAST('7' AS INT))");
        assertThatThrownBy(() -> read(file, StepSuite.contract("a int64")))
                .hasMessageContaining("RNK-SQLITE-003")
                .hasMessageContaining("column 'a'");
    }

    /** Trees of several levels, values of several pages, every size of page and encoding. */
    @Test
    void largeTablesAreReadAsSqliteReadsThem() throws Exception {
        Contract contract = StepSuite.contract("id int64", "text string", "number float64");
        for (var form : Map.of(512, "UTF-8", 4096, "UTF-16le", 65536, "UTF-16be").entrySet()) {
            Path file = folder.resolve("shop.db");
            Files.deleteIfExists(file);
            file(
                    "PRAGMA page_size = " + form.getKey(),
                    "PRAGMA encoding = '" + form.getValue() + "'",
                    "CREATE TABLE t (id INTEGER PRIMARY KEY, text TEXT, number REAL)",
                    "CREATE INDEX i ON t (text)",
                    "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 9999)"
                            + " INSERT INTO t SELECT i * 3 - 5000, hex(randomblob(i % 40)) || 'ä',"
                            + " random() / 3.0 FROM n",
                    "UPDATE t SET text = hex(randomblob(77777 + id)) WHERE id % 1000 = 1",
                    "DELETE FROM t WHERE id % 7 = 0");
            List<List<@Nullable String>> found =
                    read(file, contract).stream()
                            .map(row -> row(row.get(0), row.get(1), String.valueOf(row.get(2))))
                            .toList();
            assertThat(found)
                    .as(form.toString())
                    .hasSizeGreaterThan(8000)
                    .isEqualTo(byDriver(file));
        }
    }

    private static List<List<@Nullable String>> byDriver(Path file) throws SQLException {
        List<List<@Nullable String>> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT * FROM t ORDER BY id")) {
            while (found.next()) {
                rows.add(
                        row(
                                found.getString(1),
                                found.getString(2),
                                Double.toString(found.getDouble(3))));
            }
        }
        return rows;
    }

    private static List<@Nullable String> row(
            @Nullable String id, @Nullable String text, String number) {
        return Arrays.asList(id, text, Double.toString(Double.parseDouble(number)));
    }

    private static void refused(SqliteError error, String part, Path file, String... table) {
        assertThatThrownBy(() -> read(file, StepSuite.contract("id int64"), table))
                .hasMessageContaining(error.code())
                .hasMessageContaining(part);
    }

    @Test
    void whatCannotBeReadSaysWhy() throws Exception {
        Path file =
                file(
                        "CREATE TABLE orders (id INT)",
                        "CREATE TABLE codes (id TEXT PRIMARY KEY) WITHOUT ROWID",
                        "CREATE VIEW open AS SELECT * FROM orders");
        refused(SqliteError.NO_TABLE, "3 tables, expected a table name: 'orders'", file);
        refused(SqliteError.NO_TABLE, "no table 'order'", file, "order");
        refused(SqliteError.UNREADABLE_TABLE, "'open' is a view", file, "open");
        refused(SqliteError.UNREADABLE_TABLE, "without row ids", file, "codes");
        Path other = Files.writeString(folder.resolve("text"), "no database".repeat(99));
        refused(SqliteError.DAMAGED, "has no SQLite header", other);
        InputStream endless =
                new InputStream() {
                    @Override
                    public int read() {
                        return 'x';
                    }
                };
        assertThatThrownBy(() -> read(endless, StepSuite.contract("id int64")))
                .hasMessageContaining(SqliteError.TOO_LARGE.code());
    }

    /** Any corruption results in either rows or an error from this connector. */
    @Test
    void damagedFilesEndTheRun() throws Exception {
        byte[] whole =
                Files.readAllBytes(
                        file(
                                "PRAGMA page_size = 512",
                                "CREATE TABLE t (id INTEGER PRIMARY KEY, text TEXT)",
                                "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
                                        + " WHERE i < 300) INSERT INTO t SELECT i, hex(randomblob("
                                        + "i)) FROM n"));
        Contract contract = StepSuite.contract("id int64", "text string");
        Random random = new Random(2);
        int refused = 0;
        for (int i = 0; i < 2000; i++) {
            byte[] damaged = whole.clone();
            for (int j = 0; j < 1 + i % 20; j++) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                read(new ByteArrayInputStream(damaged), contract);
            } catch (RuninkException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Test
    void invalidTextRejectsItsRowIfTheColumnIsRead() throws Exception {
        Path file =
                file(
                        "CREATE TABLE t (id INTEGER, name TEXT)",
                        "INSERT INTO t VALUES (1, CAST(x'5AFC' AS TEXT)), (2, char(65533))");
        ConnectorSuite.Read read =
                new ConnectorSuite(new SqliteConnector(), Map.of())
                        .read(
                                StepSuite.contract("id int64", "name string"),
                                Files.readAllBytes(file));
        assertThat(read.malformed()).map(ConnectorSuite.Malformed::line).containsExactly(1L);
        assertThat(read.rows())
                .map(ConnectorSuite.Row::values)
                .containsExactly(List.of("2", "\uFFFD"));
        assertThat(read(file, StepSuite.contract("id int64"))).hasSize(2);
    }

    @Test
    void aRowWithInvalidTextKeepsItsOtherValues() throws Exception {
        Path file =
                file(
                        "CREATE TABLE t (name TEXT, id INTEGER)",
                        "INSERT INTO t VALUES (CAST(x'E9' AS TEXT), 7)");
        Contract contract = StepSuite.contract("id int64", "name string");
        List<String> calls = new ArrayList<>();
        Object batch =
                Proxy.newProxyInstance(
                        RowBatch.class.getClassLoader(),
                        new Class<?>[] {RowBatch.class},
                        (_, method, arguments) -> {
                            if (method.getReturnType() == boolean.class) {
                                return method.getName().equals("acceptsInvalid");
                            }
                            return calls.add(
                                    method.getName() + (arguments == null ? "" : arguments[0]));
                        });
        try (InputStream input = Files.newInputStream(file);
                SourceReader reader = new SqliteConnector().source(context(input, contract))) {
            assertThat(reader.read((RowBatch) batch)).isFalse();
        }
        assertThat(calls).containsExactly("begin1", "setInvalid1", "setNumber0", "end");
    }
}
