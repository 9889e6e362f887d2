package io.runink.connector.parquet;

import static io.runink.connector.parquet.Samples.ALL;
import static io.runink.connector.parquet.Samples.column;
import static io.runink.connector.parquet.Samples.contract;
import static io.runink.connector.parquet.Samples.rows;
import static io.runink.connector.parquet.Samples.suite;
import static io.runink.connector.parquet.Samples.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.SourceColumns;
import io.runink.tck.ConnectorSuite;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ParquetReaderTest {

    static final List<String> JAVA_COLUMNS =
            List.of(
                    ("number text small real single money day millis old flag uuid nanos hour"
                                    + " unsigned last")
                            .split(" "));

    @TempDir private Path folder;

    private static List<List<@Nullable String>> read(Contract contract, byte[] bytes)
            throws IOException {
        return suite().read(contract, bytes).rows().stream()
                .map(ConnectorSuite.Row::values)
                .toList();
    }

    @Test
    void readsWhatItWrote() throws IOException {
        for (int values : new int[] {1, 50, Integer.MAX_VALUE}) {
            suite().readsBackWhatItWrote(ALL, rows(values, 3000, values));
        }
        byte[] few = suite().write(ALL, rows(4, 20, 9));
        suite().readsTheSameInBatchesOfEverySize(ALL, few);
        assertThat(read(text(), suite().write(text(), List.of()))).isEmpty();
    }

    @Test
    void readsWhatDuckDbWrites() throws Exception {
        int seed = 0;
        for (int values : new int[] {1, 50, Integer.MAX_VALUE}) {
            List<List<@Nullable String>> rows = rows(seed++, 5000, values);
            // DuckDB treats both zeros as equal, and its dictionary keeps only one.
            rows.forEach(row -> row.replaceAll(it -> "-0.0".equals(it) ? "0.0" : it));
            try (DuckFile file = new DuckFile(folder, suite().write(ALL, rows))) {
                for (String codec :
                        List.of("uncompressed", "snappy", "gzip", "zstd", "lz4_raw", "brotli")) {
                    for (String version : List.of("V1", "V2")) {
                        String options =
                                "COMPRESSION "
                                        + codec
                                        + ", ROW_GROUP_SIZE 2048, PARQUET_VERSION "
                                        + version;
                        assertThat(read(ALL, file.copy(options))).as(options).isEqualTo(rows);
                    }
                }
            }
        }
    }

    /**
     * Reads two files from parquet-java 1.17.1: format version 2 with Snappy, no dictionary and all
     * delta and byte-stream-split encodings; and version 1 with dictionaries and GZIP. Every
     * seventh row has only its number, and a list column sits among the others.
     */
    @Test
    void readsWhatParquetJavaWrites() throws Exception {
        List<Field> fields =
                JAVA_COLUMNS.stream()
                        .map(it -> contract(it, DataType.of(DataType.Kind.STRING)))
                        .map(it -> it.fields().getFirst())
                        .toList();
        Contract contract =
                new Contract(
                        "Java", "java", "1.0.0", "", "Java", fields, List.of(), null, null, null);
        for (int version = 1; version <= 2; version++) {
            List<List<@Nullable String>> rows = read(contract, resource(version));
            assertThat(rows).hasSize(200);
            for (int i = 0; i < rows.size(); i++) {
                assertThat(rows.get(i)).isEqualTo(expected(i, version == 1 ? i % 10 : i));
            }
        }
    }

    static byte[] resource(int version) throws IOException {
        String name = "/parquet-java/version" + version + ".parquet";
        try (InputStream file =
                Objects.requireNonNull(ParquetReaderTest.class.getResourceAsStream(name))) {
            return file.readAllBytes();
        }
    }

    private static List<@Nullable String> expected(int row, int value) {
        if (row % 7 == 0) {
            List<@Nullable String> values = new ArrayList<>();
            values.add(String.valueOf(row * row));
            while (values.size() < 15) {
                values.add(null);
            }
            return values;
        }
        Instant midnight = Instant.EPOCH.plus(value, ChronoUnit.DAYS);
        Instant instant = midnight.plusMillis(value);
        return Arrays.asList(
                String.valueOf(row * row),
                "a value of many: " + value,
                String.valueOf(value * 300 - 30000),
                String.valueOf(value * 0.25),
                String.valueOf(value * 0.5f),
                BigDecimal.valueOf(value * 1000003L - 500, 2).toPlainString(),
                LocalDate.ofEpochDay(value * 100L).toString(),
                instant.toString(),
                instant.toString(),
                String.valueOf(value % 3 == 0),
                new UUID(value, -value).toString(),
                Instant.EPOCH.plus(value, ChronoUnit.MICROS).toString(),
                value == 0
                        ? "00:00:00"
                        : LocalTime.MIDNIGHT
                                .plus(value * 1001L, ChronoUnit.MILLIS)
                                .format(DateTimeFormatter.ofPattern("HH:mm:ss.SSS")),
                String.valueOf((1L << 32) - 1 - value),
                String.valueOf(-value));
    }

    @Test
    void columnsAreFoundByTheirNames() throws Exception {
        byte[] bytes = suite().write(ALL, rows(3, 9, 9));
        assertThat(read(contract("absent", DataType.of(DataType.Kind.STRING)), bytes))
                .hasSize(9)
                .allSatisfy(row -> assertThat(row).containsExactly((String) null));
        List<String> days = rows(3, 9, 9).stream().map(row -> String.valueOf(row.get(10))).toList();
        assertThat(read(contract("day", DataType.of(DataType.Kind.DATE)), bytes))
                .extracting(row -> String.valueOf(row.getFirst()))
                .isEqualTo(days);
    }

    @Test
    void textThatIsNoUtf8CostsItsRow() throws Exception {
        byte[] bytes =
                suite().write(
                                contract("text", DataType.of(DataType.Kind.BYTES)),
                                column(List.of("YQ==", "/w==", "Yg==")));
        ConnectorSuite.Read read = suite().read(text(), bytes);
        assertThat(read.rows()).extracting(ConnectorSuite.Row::line).containsExactly(1L, 3L);
        assertThat(read.malformed())
                .singleElement()
                .satisfies(row -> assertThat(row.line()).isEqualTo(2));
    }

    @Test
    void aDamagedFileIsSaidToBe() throws Exception {
        byte[] whole = suite().write(ALL, rows(6, 60, 9));
        for (int length = 0; length < whole.length; length += 1 + length / 50) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> read(ALL, part))
                    .isInstanceOf(RuninkException.class)
                    .hasMessageStartingWith("RNK-PARQUET-002");
        }
    }

    @Test
    void aPageMustMatchItsChecksum() throws Exception {
        byte[] bytes = suite().write(text(), column(List.of("first", "second!", "third")));
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("d!")] = 'x';

        assertThatThrownBy(() -> read(text(), bytes))
                .hasMessageStartingWith("RNK-PARQUET-002")
                .hasMessageContaining("checksum");
    }

    @Test
    void pagesAreBounded() throws Exception {
        byte[] bytes = suite().write(text(), column(List.of("x".repeat(200_000))));
        assertThatThrownBy(() -> suite("page-bytes", "65536").read(text(), bytes))
                .hasMessageStartingWith("RNK-PARQUET-004");
    }

    /** Only a local file has its pages loaded in parallel. */
    @Test
    void aLocalFileHasTheRowsAndErrorsOfAStream() throws Exception {
        byte[] valid;
        try (DuckFile duck =
                new DuckFile(folder, suite().write(ALL, rows(1, 14_000, Integer.MAX_VALUE)))) {
            valid = duck.copy("COMPRESSION snappy, ROW_GROUP_SIZE 6144");
        }
        Random random = new Random(1);
        List<Object> outcomes = new ArrayList<>();
        for (int trial = 0; trial < 8; trial++) {
            byte[] bytes = valid.clone();
            int at = random.nextInt(bytes.length / 2);
            Arrays.fill(bytes, at, at + 20_000 * trial, (byte) 0x7F);
            try (InputStream local =
                    new FileInputStream(Files.write(folder.resolve("local"), bytes).toFile())) {
                outcomes.add(outcome(local));
            }
            assertThat(outcomes.getLast()).isEqualTo(outcome(new ByteArrayInputStream(bytes)));
        }
        assertThat(outcomes.getFirst()).isInstanceOf(List.class);
        assertThat(outcomes).hasAtLeastOneElementOfType(String.class);
    }

    /** Returns the rows, or the text of the error. */
    private static Object outcome(InputStream file) throws IOException {
        try {
            return Reading.of(ALL, file, 4096, Map.of(), SourceColumns.of(ALL)).rows;
        } catch (RuninkException e) {
            return e.problems().getFirst().text();
        }
    }
}
