package io.runink.duckdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.tck.StepSuite;
import io.runink.tck.TemporarySpill;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares queries whose input becomes a stream with the same queries on loaded tables. */
final class StreamedQueryTest {
    private static final List<Field> INPUT =
            StepSuite.contract("id int64", "k int32", "s string", "d decimal(15,2)", "f float64")
                    .fields();
    private static final List<Field> RESULT = StepSuite.contract("r string").fields();
    private static final String ROWS =
            """
            SELECT i AS id, (i % 7)::INT AS k, (i % 999 / 100)::DECIMAL(15, 2) AS d, i / 3 AS f,
                CASE WHEN i // 5000 % 2 = 1 AND i % 11 = 0 THEN NULL WHEN i % 7 = 0 THEN '1'
                    ELSE repeat('é', i % 13) || i END AS s
            FROM range(30000) t(i)
            """;

    private final BufferAllocator allocator = new RootAllocator();

    @AfterEach
    void nothingIsLeft() {
        allocator.close();
    }

    private static Query open(String sql, int threads) {
        return Query.open(
                sql,
                TableNames.of(List.of("t", "none"), 2),
                List.of(INPUT, INPUT),
                256L << 20,
                threads,
                new TemporarySpill());
    }

    /** Appends all rows, and runs an action after the first batch. */
    private void feed(Query query, Runnable action) {
        try (DuckDatabase source = DuckDatabase.open(32L << 20);
                PreparedQuery selection = source.select(ROWS);
                PreparedQuery.Cursor cursor = selection.open(INPUT)) {
            boolean first = true;
            for (List<FieldVector> batch = cursor.next(allocator, 5000);
                    batch != null;
                    batch = cursor.next(allocator, 5000)) {
                try {
                    query.append(0, batch, batch.getFirst().getValueCount());
                } finally {
                    // A ring buffer reuses the memory of a batch at once.
                    batch.forEach(FieldVector::reset);
                    batch.forEach(FieldVector::close);
                }
                if (first) {
                    action.run();
                    first = false;
                }
            }
        }
    }

    private List<String> result(Query query) throws IOException {
        List<String> rows = new ArrayList<>();
        query.finish(
                RESULT,
                allocator,
                (columns, count) -> {
                    try (FieldVector column = columns.getFirst()) {
                        for (int row = 0; row < count; row++) {
                            rows.add(String.valueOf(column.getObject(row)));
                        }
                    }
                });
        return rows;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | 1 | count(*) | t
                    true  | 1 | sum(d * (1 - d)), avg(d) | t WHERE d BETWEEN 0.05 AND 7 AND k < 5
                    true  | 2 | k, min(s), max(s), count(DISTINCT s) | t GROUP BY k ORDER BY k
                    true  | 2 | s, sum(id) | t GROUP BY s, k ORDER BY sum(d), k, s DESC LIMIT 9000
                    true  | 1 | count(*) | t JOIN none USING (id)
                    true  | 1 | count(*) | t LEFT JOIN none USING (id)
                    true  | 2 | count(*), max(s), min(s) | t JOIN range(5) r(k) ON r.k = t.id
                    true  | 1 | count(s), max(s) | range(0, 90000, 99) r(n) FULL JOIN t ON n = id
                    false | 1 | count(id * id) | t
                    false | 1 | count(*) | t JOIN input1 USING (id)
                    false | 1 | k | t GROUP BY k
                    false | 1 | k, d | t GROUP BY k, d ORDER BY k
                    false | 1 | k | t GROUP BY k ORDER BY k % 2
                    false | 1 | s | t GROUP BY ROLLUP (s) ORDER BY s
                    false | 1 | sum(f) | t
                    false | 1 | min(f) | t
                    false | 1 | first(s) | t
                    false | 1 | max(rowid) | t
                    false | 1 | count(*) | t WHERE k = 0 AND s::INT = 1
                    false | 1 | id | t ORDER BY id
                    """)
    void aQueryStreamsOnlyIfItsResultStaysTheSame(
            boolean streams, int threads, String values, String from) throws IOException {
        String sql = "SELECT concat_ws(' ', %s) AS r FROM %s".formatted(values, from);
        try (Query loaded = open(sql, 1);
                Query streamed = open(sql, threads)) {
            feed(streamed, () -> assertThat(streamed.stream(0, RESULT)).isEqualTo(streams));
            if (streams) {
                feed(loaded, () -> {});
                assertThat(result(streamed)).isNotEmpty().isEqualTo(result(loaded));
            }
        }
    }

    @Test
    void aFailureInTheStreamIsReportedWithoutItsValue() {
        try (Query query = open("SELECT sum(s::INT)::VARCHAR AS r FROM t WHERE id > 20000", 1)) {
            assertThatThrownBy(
                            () -> {
                                feed(query, () -> assertThat(query.stream(0, RESULT)).isTrue());
                                result(query);
                            })
                    .isInstanceOf(RuninkException.class)
                    .hasMessageNotContaining("é");
        }
    }

    @Test
    void closingEndsAQueryThatWaitsForRows() throws InterruptedException {
        Thread running;
        try (Query query = open("SELECT max(s) AS r FROM t", 2)) {
            feed(query, () -> query.stream(0, RESULT));
            running =
                    Thread.getAllStackTraces().keySet().stream()
                            .filter(it -> it.getName().equals("runink-query"))
                            .findFirst()
                            .orElseThrow();
        }
        assertThat(running.join(Duration.ofMinutes(1))).isTrue();
    }
}
