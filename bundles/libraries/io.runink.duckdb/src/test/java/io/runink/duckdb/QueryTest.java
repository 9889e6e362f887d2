package io.runink.duckdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillDirectory;
import io.runink.spi.spill.SpillFile;
import io.runink.tck.StepSuite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QueryTest {

    private static final long MIB = 1 << 20;
    private static final Contract ROWS = StepSuite.contract("id int64", "note string", "tie int64");

    /** 200,000 rows with 200 bytes of text each exceed the memory of these tests. */
    private static final String LARGE =
            "SELECT i AS id, repeat(sha256(i::VARCHAR), 3) AS note, i % 7 AS tie FROM range(200000) t(i)";

    @TempDir private Path scratch;
    private final BufferAllocator allocator = new RootAllocator();

    @AfterEach
    void nothingIsLeft() {
        allocator.close();
        assertThat(scratch).isEmptyDirectory();
    }

    private Query open(String sql, long memoryBytes, int threads, long scratchBytes) {
        Spill spill =
                new Spill() {
                    @Override
                    public SpillFile create() {
                        throw new AssertionError("DuckDB needs named files");
                    }

                    @Override
                    public Optional<SpillDirectory> directory() {
                        try {
                            Path path = Files.createDirectory(scratch.resolve("query"));
                            return Optional.of(new SpillDirectory(path, scratchBytes));
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                };
        return Query.open(
                sql,
                TableNames.of(List.of("t"), 1),
                List.of(ROWS.fields()),
                memoryBytes,
                threads,
                spill);
    }

    private Query open(String sql) {
        return open(sql, 32 * MIB, 1, 512 * MIB);
    }

    /** Loads the result of another query, and returns the size of the loaded columns. */
    private long load(Query query, String rows) throws IOException {
        long[] bytes = {0};
        try (DuckDatabase source = DuckDatabase.open(64 * MIB);
                PreparedQuery selection = source.select(rows)) {
            selection.run(
                    ROWS.fields(),
                    allocator,
                    (columns, count) -> {
                        try {
                            bytes[0] += query.append(0, columns, count);
                        } finally {
                            columns.forEach(FieldVector::close);
                        }
                    });
        }
        return bytes[0];
    }

    /** Returns the column {@code id} of the result. */
    private List<Long> ids(Query query) throws IOException {
        List<Long> ids = new ArrayList<>();
        try (PreparedQuery selection = query.select()) {
            selection.run(
                    ROWS.fields().subList(0, 1),
                    allocator,
                    (columns, count) -> {
                        try (BigIntVector column = (BigIntVector) columns.getFirst()) {
                            for (int row = 0; row < count; row++) {
                                ids.add(column.get(row));
                            }
                        }
                    });
        }
        return ids;
    }

    /** ibis-project/ibis#8943: ties must not change from run to run. */
    @Test
    void aSortBeyondTheMemorySpillsAndRepeatsItsTies() throws IOException {
        List<List<Long>> runs = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            try (Query query = open("SELECT * FROM t ORDER BY tie")) {
                assertThat(load(query, LARGE)).isGreaterThan(32 * MIB);
                runs.add(ids(query));
                assertThat(scratch.resolve("query")).isNotEmptyDirectory();
            }
        }

        List<Long> first = runs.getFirst();
        assertThat(first.stream().distinct().count()).isEqualTo(200_000);
        assertThat(first.stream().map(it -> it % 7).toList()).isSorted();
        assertThat(first.equals(runs.getLast())).isTrue();
    }

    /** duckdb/duckdb#14132, #15325 and #11334: such states cannot spill. */
    @Test
    void aggregatesWithLargeStatesNameTheMemorySetting() {
        String sql =
                "SELECT len(list(repeat('x', 200) || i)) AS id FROM range(400000) r(i) GROUP BY i % 2";
        try (Query query = open(sql)) {
            assertThatThrownBy(() -> ids(query))
                    .isInstanceOfSatisfying(
                            RuninkException.class,
                            e -> {
                                assertThat(e.problems().getFirst().code())
                                        .isEqualTo("RNK-DUCKDB-003");
                                assertThat(e.problems().getFirst().remedy())
                                        .contains("@requires(memory=");
                            });
        }
    }

    /** duckdb/duckdb#25672 and Snowflake-Labs/pg_lake#393: the quota holds and no file remains. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void exceedingTheScratchSpaceNamesTheQuota(boolean loading) {
        String sql = "SELECT * FROM " + (loading ? "t" : "(" + LARGE + ")") + " ORDER BY note";
        try (Query query = open(sql, 32 * MIB, 1, 2 * MIB)) {
            assertThatThrownBy(
                            () -> {
                                load(query, loading ? LARGE : LARGE + " LIMIT 1");
                                ids(query);
                            })
                    .isInstanceOfSatisfying(
                            RuninkException.class,
                            e -> {
                                assertThat(e.problems().getFirst().code())
                                        .isEqualTo("RNK-DUCKDB-006");
                                assertThat(e.problems().getFirst().remedy()).contains("'storage'");
                            });
        }
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsReported() throws IOException {
        try (Query query = open("SELECT * FROM t ORDER BY note")) {
            Files.delete(scratch.resolve("query"));
            Files.createFile(scratch.resolve("query"));
            assertThatThrownBy(() -> load(query, LARGE)).hasMessageContaining("RNK-DUCKDB-006");
            Files.delete(scratch.resolve("query"));
        }
    }

    /** josefbacik/systing#124: neither setting may follow the host. */
    @ParameterizedTest
    @CsvSource({"512, 1, 1", "512, 3, 3", "256, 8, 2", "32, 2, 1"})
    void threadsFollowTheRequestAndTheMemory(long mib, int requested, long used)
            throws IOException {
        String sql =
                "SELECT current_setting('threads') AS id WHERE current_setting('memory_limit') = '"
                        + mib
                        + ".0 MiB'";
        try (Query query = open(sql, mib * MIB, requested, MIB)) {
            assertThat(ids(query)).containsExactly(used);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FROM read_blob(current_setting('temp_directory') || '/*')",
                "FROM glob(current_setting('temp_directory') || '/*')",
                "FROM query('FROM read_blob(''' || current_setting('temp_directory') || '/*'')')"
            })
    void aQueryCannotReadItsSpilledPages(String from) {
        assertThatThrownBy(
                        () -> {
                            try (Query query = open("SELECT count(*) AS id " + from)) {
                                ids(query);
                            }
                        })
                .hasMessageContaining("RNK-DUCKDB-002");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT sum(tie) AS id FROM t | 3 | false",
                "SELECT max(id) AS id FROM (SELECT id, struct_pack(note) FROM t) | 2 | true",
                "SELECT count(*) AS id FROM"
                        + " (SELECT unnest(from_json(note, '{\"a\":\"int\"}')) FROM t) | 3 | true",
                "SELECT sum(id) AS id FROM (FROM t WHERE tie > 1) JOIN (FROM input) USING (id)"
                        + " | 2 | false",
                "SELECT sum(id) AS id FROM (FROM t WHERE tie > 1) | 2 | false",
                "WITH a AS (FROM t) SELECT sum(tie) AS id FROM a | 3 | false",
                "SELECT count(*) AS id FROM (FROM t UNION ALL FROM input) | 6 | false",
                "SELECT count(*) AS id FROM (SELECT DISTINCT * FROM t) | 3 | true",
                "SELECT count(*) AS id FROM (FROM t INTERSECT FROM input) | 3 | true",
                "SELECT id FROM (FROM t ORDER BY note, tie DESC LIMIT 1) | 2 | true",
                "SELECT count(*) AS id FROM (FROM t) s WHERE s::VARCHAR LIKE '%xx%' | 3 | true",
                "WITH a AS (FROM t) SELECT count(b.note) AS id FROM a, a b | 9 | true",
                "SELECT count(*) AS id FROM input | 3 | false",
                "SELECT sum(#3) AS id FROM input1 | 3 | false",
                "SELECT sum(c) AS id FROM t x(a, b, c) | 3 | false",
                "SELECT max(rowid) AS id FROM input1 | 2 | false",
                "SELECT count(*) AS id FROM t JOIN input USING (tie) WHERE input.id > 0 | 2 | false",
                "SELECT * EXCLUDE (note) FROM t WHERE tie = 2 | 2 | false",
                "SELECT count(*) AS id FROM t NATURAL JOIN input | 3 | true",
                "SELECT count(*) AS id FROM t WHERE t::VARCHAR LIKE '%xx%' | 3 | true",
                "SELECT count(note) AS id FROM query_table('t') | 3 | true",
                "SELECT (SELECT count(note) FROM t) AS id | 3 | true"
            })
    void onlyUsedColumnsAreLoaded(String sql, long expected, boolean notes) throws IOException {
        try (Query query = open(sql)) {
            long bytes =
                    load(
                            query,
                            "SELECT i AS id, repeat('x', 999) AS note, i AS tie FROM range(3) r(i)");

            assertThat(ids(query)).containsExactly(expected);
            assertThat(bytes > 999).isEqualTo(notes);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT id + 1 AS id FROM t WHERE note LIKE 'a%' | true",
                "/* SELECT */ select * FROM input x; | true",
                "SELECT id FROM input1 WHERE tie IN (1, 2, 3, 4, 5, 6, 7) | true",
                "SELECT DISTINCT id FROM t | false",
                "SELECT max(id) AS id FROM t | false",
                "SELECT row_number() OVER () AS id FROM t | false",
                "SELECT unnest([id, id]) AS id FROM t | false",
                "SELECT id FROM t LIMIT 1 | false",
                "SELECT id FROM t ORDER BY id | false",
                "SELECT id FROM t USING SAMPLE 1 | false",
                "SELECT id FROM t TABLESAMPLE 1 ROWS | false",
                "SELECT id FROM t WHERE id > (SELECT min(id) FROM t) | false",
                "SELECT id, current_timestamp FROM t | false",
                "SELECT id, current_date FROM t | false",
                "SELECT id, localtimestamp FROM t | false",
                "SELECT rowid AS id FROM t | false",
                "SELECT ALL id FROM t | false",
                "SELECT range AS id FROM range(3) | false"
            })
    void onlyProjectionsAndFiltersAreRowWise(String sql, boolean rowWise) {
        try (Query query = open(sql)) {
            assertThat(query.rowWise()).isEqualTo(rowWise);
        }
    }

    @Test
    void aBinderErrorDuringExecutionDoesNotQuoteARow() throws IOException {
        try (Query query = open("SELECT t.id FROM t, json_each('{}', '$' || note)")) {
            load(query, "SELECT 1::BIGINT AS id, 'ann@example.org' AS note, 1::BIGINT AS tie");

            assertThatThrownBy(() -> ids(query))
                    .hasMessageContaining("RNK-DUCKDB-002")
                    .hasMessageNotContaining("example")
                    .hasNoCause();
        }
    }
}
