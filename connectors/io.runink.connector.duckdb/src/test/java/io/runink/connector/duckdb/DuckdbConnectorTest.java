package io.runink.connector.duckdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.contract.ValueText;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests files written by DuckDB's own driver. */
final class DuckdbConnectorTest {

    @TempDir private Path folder;

    private Path file(String... statements) throws SQLException {
        Path file = folder.resolve("shop.duckdb");
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:" + file);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
        return file;
    }

    private static SourceContext context(InputStream input, Contract contract, String... table) {
        return new SourceContext(
                "duckdb:///shop.duckdb",
                input,
                contract,
                Map.of(),
                Secrets.NONE,
                Network.NONE,
                table.length == 0 ? Map.of() : Map.of("table", List.of(table)),
                SourceColumns.of(contract));
    }

    private static List<List<@Nullable String>> read(
            InputStream input, Contract contract, String... table) throws IOException {
        try (input;
                SourceReader reader =
                        new DuckdbConnector().source(context(input, contract, table))) {
            return ConnectorSuite.readAll(reader, contract, 100).rows().stream()
                    .map(ConnectorSuite.Row::values)
                    .toList();
        }
    }

    @Test
    void theCatalogHasTheForeignKeys() throws Exception {
        Path file =
                file(
                        "CREATE SCHEMA crm",
                        "CREATE TABLE crm.Users (Org INT, Login TEXT, PRIMARY KEY (org, login))",
                        "CREATE TABLE crm.posts (o INT, Author TEXT, FOREIGN KEY (o, author) REFERENCES crm.users (ORG, login))");
        List<Catalogue.Reference> references =
                List.of(
                        new Catalogue.Reference("o", "crm.Users", "Org", true),
                        new Catalogue.Reference("Author", "crm.Users", "Login", true));

        try (InputStream input = new FileInputStream(file.toFile())) {
            Contract any =
                    new ContractDraft("any").column("name", DataType.parse("string")).build();
            assertThat(DuckdbCatalog.load(context(input, any)))
                    .map(it -> it.get(Catalogue.REFERENCES))
                    .containsExactly("[]", Catalogue.Reference.json(references));
        }
    }

    @Test
    void aViewMayNameItsCatalog() throws Exception {
        Path file =
                file(
                        "CREATE TABLE t AS SELECT 7 AS id",
                        "CREATE VIEW v AS SELECT id FROM shop.main.t");
        assertThat(read(Files.newInputStream(file), StepSuite.contract("id int64"), "v"))
                .containsExactly(List.of("7"));
    }

    @Test
    void itKeepsWhatEveryConnectorPromises() throws Exception {
        Path file =
                file(
                        "CREATE TABLE orders (id BIGINT, name VARCHAR)",
                        "INSERT INTO orders VALUES (1, 'a'), (2, ''), (3, NULL), (4, 'Zürich 😀')");
        new ConnectorPromises(
                        new DuckdbConnector(),
                        StepSuite.contract("id int64", "name string"),
                        Files.readAllBytes(file))
                .without(Promise.EMPTY, "a file without bytes has no table")
                .without(Promise.NO_LEAK, "each of a thousand readers starts a database")
                .verify();
    }

    @Test
    void valuesHaveTheFormsOfTheContract() throws Exception {
        Path file =
                file(
                        """
                        CREATE TABLE types (b BOOLEAN, h HUGEINT, d DECIMAL(38,10), f DOUBLE, dt DATE,
                          tm TIME, l TIMESTAMP, o TIMESTAMPTZ, raw BLOB, list INTEGER[], u UUID,
                          e ENUM('a', 'b'), j STRUCT(a INTEGER))\
                        """,
                        """
                        INSERT INTO types VALUES (true, 170141183460469231731687303715884105727, 0.5,
                          0.1, '2026-01-31', '09:30:00.000001', '2026-01-31 09:30:00.123456',
                          '2026-01-31 09:30:00.123456+01', '\\x00\\xFF', [1, NULL],
                          '00000000-0000-0000-0000-00000000000a', 'b', {'a': 1})\
                        """,
                        "CREATE SCHEMA sales",
                        "CREATE VIEW sales.few AS SELECT h FROM main.types");
        Contract contract =
                StepSuite.contract(
                        "b boolean",
                        "h string",
                        "d decimal(38,10)",
                        "f float64",
                        "dt date",
                        "tm time",
                        "l timestamp",
                        "o timestamp",
                        "raw bytes",
                        "list string",
                        "u string",
                        "e string",
                        "j string");
        assertThat(read(new FileInputStream(file.toFile()), contract, "types"))
                .containsExactly(
                        List.of(
                                "true",
                                "170141183460469231731687303715884105727",
                                "0.5000000000",
                                "0.1",
                                "2026-01-31",
                                "09:30:00.000001",
                                "2026-01-31 09:30:00.123456",
                                "2026-01-31T08:30:00.123456Z",
                                "AP8=",
                                "[1,null]",
                                "00000000-0000-0000-0000-00000000000a",
                                "b",
                                "{\"a\":1}"));
        assertThat(
                        read(
                                new ByteArrayInputStream(Files.readAllBytes(file)),
                                StepSuite.contract("h string"),
                                "sales.few"))
                .containsExactly(List.of("170141183460469231731687303715884105727"));
    }

    /** Contracts reject such rows by these names, so no value is silently lost. */
    @Test
    void whatIsNoFiniteNumberKeepsItsName() throws Exception {
        Path file =
                file(
                        "CREATE TABLE odd (f FLOAT, d DOUBLE)",
                        "INSERT INTO odd VALUES ('nan', 'inf'), ('-inf', 'nan'), (NULL, 0.1)");
        assertThat(
                        read(
                                new FileInputStream(file.toFile()),
                                StepSuite.contract("f float32", "d float64")))
                .containsExactly(
                        List.of("NaN", "Infinity"),
                        List.of("-Infinity", "NaN"),
                        Arrays.asList(null, "0.1"));
    }

    @Test
    void columnsOfTheContractsTypeArriveAsVectorsUnlessAValueCannot() throws Exception {
        String table =
                "CREATE OR REPLACE TABLE t AS SELECT i AS id, i::INT AS n,"
                        + " (i / 4)::DECIMAL(9,2) AS d,"
                        + " DATE '2026-01-31' AS day, TIME '09:30' AS tm, to_timestamp(i) AS o,"
                        + " 'a' || i AS s FROM range(3000) r(i)";
        List<String> typed = vectors(file(table));
        assertThat(typed)
                .hasSize(3000)
                .last()
                .isEqualTo(
                        "3000 BIGINT 2999 VARCHAR 2999 DECIMAL 749.75 DATEDAY 2026-01-31"
                                + " TIMEMICRO 09:30:00"
                                + " TIMESTAMPMICROTZ 1970-01-01T00:49:59Z VARCHAR a2999");
        assertThat(vectors(file("UPDATE t SET day = 'infinity' WHERE id = 7"))).isEmpty();
        assertThat(vectors(file(table, "UPDATE t SET s = repeat('a', 5000) WHERE id = 7")))
                .isEmpty();
    }

    /** Returns the rows that a reader adds as vectors: the line, and each type and value. */
    private static List<String> vectors(Path file) throws IOException {
        Contract contract =
                StepSuite.contract(
                        "id int64",
                        "n int64",
                        "d decimal(9,2)",
                        "day date",
                        "tm time",
                        "o timestamp",
                        "s string");
        try (BufferAllocator allocator = new RootAllocator();
                InputStream input = new FileInputStream(file.toFile());
                SourceReader reader =
                        new DuckdbConnector()
                                .source(
                                        new SourceContext(
                                                "duckdb:///shop.duckdb",
                                                input,
                                                contract,
                                                Map.of()))) {
            VectorBatch batch = new VectorBatch(allocator, new ArrayList<>());
            assertThat(reader.read(batch)).isFalse();
            return batch.rows();
        }
    }

    /** A batch without a limit that ignores rows of text. */
    private record VectorBatch(BufferAllocator allocator, List<String> rows) implements RowBatch {

        @Override
        public Optional<Vectors> vectors() {
            return Optional.of(new Vectors(allocator, 7, 1000, this::add));
        }

        private void add(long[] lines, @Nullable FieldVector[] vectors) {
            List<FieldVector> columns =
                    Arrays.stream(vectors).map(Objects::requireNonNull).toList();
            ValueText text = new ValueText();
            for (int row = 0; row < lines.length; row++) {
                StringBuilder shown = new StringBuilder().append(lines[row]);
                for (FieldVector column : columns) {
                    text.load(column, row);
                    shown.append(' ').append(column.getMinorType()).append(' ');
                    shown.append(
                            new String(text.bytes(), 0, text.length(), StandardCharsets.UTF_8));
                }
                rows.add(shown.toString());
            }
            columns.forEach(FieldVector::close);
        }

        @Override
        public boolean full() {
            return false;
        }

        @Override
        public void begin(long line) {}

        @Override
        public void set(int column, byte[] utf8, int offset, int length) {}

        @Override
        public void end() {}

        @Override
        public void malformed(
                long line, Malformation malformation, String found, byte[] raw, int length) {
            throw new AssertionError(found);
        }
    }

    @Test
    void whatCannotBeReadSaysWhy() throws Exception {
        Contract contract = StepSuite.contract("a int32");
        Path file = file("CREATE TABLE a (a INTEGER)", "CREATE TABLE b (a INTEGER)");
        assertThatThrownBy(() -> read(new FileInputStream(file.toFile()), contract))
                .hasMessageContaining(DuckdbFileError.NO_TABLE.code())
                .hasMessageContaining("2 tables, expected a table name: 'a', 'b'");
        assertThatThrownBy(() -> read(new FileInputStream(file.toFile()), contract, "c"))
                .hasMessageContaining("no table 'c'");
        assertThatThrownBy(() -> read(new ByteArrayInputStream(new byte[99]), contract))
                .hasMessageContaining(DuckdbFileError.UNREADABLE.code());
        // A device on which every write fails.
        Path full = Files.createSymbolicLink(folder.resolve("full"), Path.of("/dev/full"));
        assertThatThrownBy(() -> CopiedFile.of(new ByteArrayInputStream(new byte[9]), full))
                .hasMessageContaining(DuckdbFileError.NO_ROOM.code());
    }

    @Test
    void noDirectoryContainsTheCopyWhileItIsWritten() throws Exception {
        Path copy = Files.createFile(folder.resolve("copy"));
        InputStream input =
                new ByteArrayInputStream(new byte[9]) {
                    @Override
                    public synchronized int read(byte[] into, int offset, int length) {
                        assertThat(copy).isSymbolicLink();
                        return super.read(into, offset, length);
                    }
                };
        try (CopiedFile file = CopiedFile.of(input, copy)) {
            assertThat(file.path()).hasSize(9);
            assertThat(Files.getAttribute(copy, "unix:nlink")).isEqualTo(0);
        }
        assertThat(copy).doesNotExist();
    }

    @Test
    void nestedBlobsJsonAndFractionsAreExact() throws Exception {
        Path file =
                file(
                        """
                        CREATE TABLE t AS SELECT '[1.10000000000000000000001]'::JSON AS j,
                          {'a, "b''': 'abcd'::BLOB, 'select': 'x'::ENUM('x', 'BLOB, )'),
                           'l': [[NULL, '0.12345678901234567890123'::JSON], [], NULL],
                           'm': map {1: -0.5::DECIMAL(18,18), 2: NULL},
                           'u': 'a'::BLOB::UNION(n INT, b BLOB), 'f': ['a'::BLOB]::BLOB[1],
                           'n': NULL::STRUCT(b BLOB)} AS s\
                        """,
                        "INSERT INTO t VALUES (NULL, NULL)");
        assertThat(read(Files.newInputStream(file), withBytes("j", "s")))
                .containsExactly(
                        List.of(
                                "[1.10000000000000000000001]",
                                """
                                {"a, \\"b'":"YWJjZA==","select":"x",\
                                "l":[[null,0.12345678901234567890123],[],null],\
                                "m":{"1":-0.500000000000000000,"2":null},\
                                "u":{"b":"YQ=="},"f":["YQ=="],"n":null}\
                                """),
                        Arrays.asList(null, null));
    }

    /** The reader does not compare nested values with their type. */
    private static Contract withBytes(String... columns) {
        DataType type = DataType.list(DataType.of(DataType.Kind.BYTES));
        List<Field> fields =
                Stream.of(columns).map(it -> new Field(it, it, type, false, null, null)).toList();
        return new Contract("Test", "test", "1.0.0", "", "", fields, List.of(), null, null, null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    row('a'::BLOB, 1) | {"":"a","":1} | {"":"YQ==","":1}
                    list_zip(['a'::BLOB], [1.5]) | [{"":"a","":1.5}] | [{"":"YQ==","":1.5}]
                    row(NULL::TIMETZ, {'BLOB': '1'::JSON}) | {"":null,"":{"BLOB":1}} |
                    ['[1, 2.50,]'::JSON, NULL] | [[1,2.5],null] |
                    '{"a, ]\\"": [1e-400 , ] , }'::JSON | {"a, ]\\"":[1e-400]} |
                    ['[0.12345678901234567,]'::JSON] | [[0.12345678901234567]] |
                    map {'\\xAA'::BLOB: 'a'::BLOB} | {"\\\\xAA":"a"} | {"\\\\xAA":"YQ=="}
                    ['a'::BLOB::VARIANT, 1::VARIANT, NULL] | ["a","1",null] | ["YQ==","1",null]
                    """)
    void nestedValuesAreValidJsonWithBase64OnlyForBytes(
            String value, String text, @Nullable String bytes) throws Exception {
        Path file = file("CREATE VIEW t AS SELECT " + value + " AS v");
        assertThat(read(Files.newInputStream(file), StepSuite.contract("v string")))
                .containsExactly(List.of(text));
        assertThat(read(Files.newInputStream(file), withBytes("v")))
                .containsExactly(List.of(bytes == null ? text : bytes));
    }

    @Test
    void aBlobInAVariantIsNotMistakenForBase64() throws Exception {
        Path file = file("CREATE VIEW t AS SELECT 'abcd'::BLOB::VARIANT AS v, v AS w");
        assertThat(read(Files.newInputStream(file), StepSuite.contract("v bytes", "w string")))
                .containsExactly(List.of("YWJjZA==", "abcd"));
    }
}
