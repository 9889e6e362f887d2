package io.runink.step.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.api.parameter.BoundValue;
import io.runink.tck.StepSuite;
import io.runink.tck.StepSuite.Feed;
import io.runink.tck.StepSuite.Outcome;
import io.runink.tck.StepSuite.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SqlStepTest {

    private static final Contract ORDERS =
            StepSuite.contract("id int64", "book string", "amount decimal(18,4)");

    private static final Contract BOOKS = StepSuite.contract("book string", "desk string");

    private final StepSuite suite = new StepSuite(new SqlSteps(), 64L << 20);

    private static Map<String, List<String>> query(String sql) {
        return Map.of("query", List.of(sql));
    }

    @Test
    void parametersAreBoundWithTheirTypes() throws Exception {
        String text = "a'; \" \\ ../ * \n {day} {v} %2e ${HOME} ? -- é";
        List<String> values =
                Stream.of(
                                new BoundValue("v", "string", text),
                                new BoundValue("n", "integer", "-2"),
                                new BoundValue("d", "decimal(4,2)", "1.5"),
                                new BoundValue("t", "timestamp", "2027-03-28T06:00:00Z"))
                        .map(BoundValue::option)
                        .toList();
        String sql =
                "SELECT {v} AS v, 1 -{n} AS n, {d} * 2 AS d, hour({t}) AS h, '{v}' AS q"
                        + " FROM input WHERE id > {n} + 3";

        Outcome outcome =
                suite.run(
                        Map.of("query", List.of(sql), BoundValue.OPTION, values),
                        StepSuite.contract(
                                "v string", "n int64", "d decimal(38,2)", "h int64", "q string"),
                        List.of(new Table(ORDERS, List.of(row("1", "a", "1"), row("2", "b", "1")))),
                        Feed.ALTERNATING,
                        10);

        assertThat(outcome.rows()).containsExactly(row(text, "3", "3.00", "6", "{v}"));
        assertThat(outcome.lines()).containsExactly(2L);
    }

    @Test
    void aQueryCannotReadAParameterAsAVariable() throws Exception {
        String sql = "SELECT {v} AS v, coalesce(book || getvariable('v'), '-') AS b FROM input";
        String value = new BoundValue("v", "string", "x").option();

        Outcome outcome =
                suite.run(
                        Map.of("query", List.of(sql), BoundValue.OPTION, List.of(value)),
                        StepSuite.contract("v string", "b string"),
                        List.of(new Table(ORDERS, List.of(row("1", "a", "1")))),
                        Feed.ALTERNATING,
                        10);

        assertThat(outcome.rows()).containsExactly(row("x", "-"));
    }

    @Test
    void aSelectOverOneInputYieldsItsRows() throws Exception {
        Table orders =
                new Table(
                        ORDERS,
                        List.of(
                                row("1", "a", "1.0001"),
                                row("2", null, "-99999999999999.9999"),
                                row("3", "\u00e9\uD83D\uDE00", null)));

        Outcome outcome =
                suite.runsTheSameHoweverRowsArrive(
                        query("SELECT * FROM input ORDER BY id DESC"), ORDERS, List.of(orders));

        assertThat(outcome.rows()).containsExactlyElementsOf(orders.rows().reversed());
        assertThat(outcome.lines()).containsOnly(1L);
        assertThat(outcome.filtered()).isZero();
        assertThat(outcome.rejected()).isEmpty();
    }

    private static List<@Nullable String> row(@Nullable String... values) {
        List<@Nullable String> row = new ArrayList<>();
        for (@Nullable String value : values) {
            row.add(value);
        }
        return row;
    }

    @Test
    void joinsAndAggregatesAsAPlainLoopDoes() throws Exception {
        Random random = new Random(5);
        List<List<@Nullable String>> orders = new ArrayList<>();
        Map<String, BigDecimal> sums = new TreeMap<>();
        Map<String, Long> counts = new TreeMap<>();
        for (int i = 0; i < 5000; i++) {
            int book = random.nextInt(40);
            BigDecimal amount = BigDecimal.valueOf(random.nextLong(-9_000_000, 9_000_000), 4);
            boolean absent = random.nextInt(5) == 0;
            orders.add(row("" + i, "b" + book, absent ? null : amount.toPlainString()));
            if (book < 30) {
                String desk = "d" + book % 7;
                sums.merge(desk, absent ? BigDecimal.ZERO : amount, BigDecimal::add);
                counts.merge(desk, 1L, Long::sum);
            }
        }
        List<List<@Nullable String>> books = new ArrayList<>();
        for (int book = 0; book < 30; book++) {
            books.add(row("b" + book, "d" + book % 7));
        }
        Contract output = StepSuite.contract("n int32", "desk string", "total decimal(38,4)");

        Outcome outcome =
                suite.run(
                        Map.of(
                                "query",
                                List.of(
                                        "SELECT desk, sum(amount) AS total, count(*) AS n FROM orders"
                                                + " JOIN input2 USING (book) GROUP BY desk ORDER BY desk"),
                                "tables",
                                List.of("orders", "books")),
                        output,
                        List.of(new Table(ORDERS, orders), new Table(BOOKS, books)),
                        Feed.ALTERNATING,
                        333);

        List<List<@Nullable String>> expected = new ArrayList<>();
        sums.forEach(
                (desk, sum) -> expected.add(row("" + counts.get(desk), desk, sum.toPlainString())));
        assertThat(outcome.rows()).containsExactlyElementsOf(expected);
    }

    @Test
    void noRowsAreRowsToo() throws Exception {
        Outcome outcome =
                suite.run(
                        query("SELECT count(*) AS n FROM input"),
                        StepSuite.contract("n int64"),
                        new Table(ORDERS, List.of()));

        assertThat(outcome.rows()).containsExactly(row("0"));
    }

    @Test
    void whatIsWrongIsSaidBeforeARowComes() {
        refuses(query("SELECT total FROM input"), "RNK-DUCKDB-002", "\"total\" not found");
        refuses(query("SELECT 1 AS id; SELECT 2"), "RNK-DUCKDB-002", "2 statements");
        refuses(query("CREATE TABLE t (a INTEGER)"), "RNK-DUCKDB-002", "is not a SELECT");
        refuses(query("FROM read_csv('/etc/passwd')"), "RNK-DUCKDB-002", "disabled");
        refuses(Map.of(), "", "parameter 'query' is missing");
        refuses(
                query("SELECT id, book FROM input"),
                "",
                "column 'amount' occurs 0 times, expected once");
        refuses(
                query("SELECT id, book, amount / 3 AS amount FROM input"),
                "",
                "'amount' is DOUBLE, which does not convert to decimal(18,4)");
        refuses(
                Map.of("query", List.of("SELECT * FROM input"), "tables", List.of("a", "b")),
                "",
                "'tables' has 2 names for 1 inputs");
        refuses(
                Map.of("query", List.of("SELECT * FROM input"), "tables", List.of(" ")),
                "",
                "expected distinct names");
    }

    private void refuses(Map<String, List<String>> parameters, String code, String why) {
        assertThatThrownBy(() -> suite.run(parameters, ORDERS, new Table(ORDERS, List.of())))
                .isInstanceOf(
                        code.isEmpty() ? IllegalArgumentException.class : RuninkException.class)
                .hasMessageStartingWith(code)
                .hasMessageContaining(why);
    }

    @Test
    void aValueWithoutAnAnswerFailsTheRunUnseen() {
        assertThatThrownBy(() ->
                        suite.run(
                                query("SELECT CAST(book AS BIGINT) AS n FROM input"),
                                StepSuite.contract("n int64"),
                                new Table(ORDERS, List.of(row("1", "hush", null)))))
                .isInstanceOf(RuninkException.class)
                .hasMessageContaining("RNK-DUCKDB-004")
                .hasMessageNotContaining("hush");
    }

    @Test
    void anErrorNamesTheStepAndItsFile() {
        for (String value : List.of("book::BIGINT", "max(book::BIGINT)")) {
            Map<String, List<String>> parameters =
                    Map.of(
                            "query", List.of("SELECT " + value + " AS n FROM input"),
                            "file", List.of("sql/n.sql"));
            Table input = new Table(ORDERS, List.of(row("1", "hush", null)));

            assertThatThrownBy(() -> suite.run(parameters, StepSuite.contract("n int64"), input))
                    .hasMessageMatching("RNK-DUCKDB-004: step '\\w+' \\(sql/n.sql\\): a value .*");
        }
    }

    @Test
    void rowsBeyondTheMemorySpill() throws Exception {
        String text = "x".repeat(1_000);
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (int i = 0; i < 60_000; i++) {
            rows.add(row("1", text, null));
        }

        Outcome outcome =
                new StepSuite(new SqlSteps(), 32L << 20)
                        .run(
                                query("SELECT sum(strlen(book)) AS n FROM input"),
                                StepSuite.contract("n int64"),
                                List.of(new Table(ORDERS, rows)),
                                Feed.ALTERNATING,
                                1_000);

        assertThat(outcome.rows()).containsExactly(row("60000000"));
    }

    @Test
    void aProjectionWithAFilterKeepsTheOriginOfEveryRow() throws Exception {
        List<List<@Nullable String>> rows = new ArrayList<>();
        List<List<@Nullable String>> expected = new ArrayList<>();
        List<Long> lines = new ArrayList<>();
        // More than two parts, with nulls and strings on both sides of the inline limit.
        for (long id = 1; id <= 140_000; id++) {
            String book = id % 11 == 0 ? null : "\u00e9".repeat((int) (id % 9)) + id;
            rows.add(row("" + id, book, null));
            if (id % 3 != 0) {
                expected.add(row(book, "" + 2 * id));
                lines.add(id);
            }
        }

        Outcome outcome =
                suite.run(
                        query("-- doubled\nSELECT book, 2 * id AS n FROM input WHERE id % 3 <> 0"),
                        StepSuite.contract("book string", "n int32"),
                        new Table(ORDERS, rows));

        assertThat(outcome.rows().equals(expected)).isTrue();
        assertThat(outcome.lines().equals(lines)).isTrue();
        assertThat(outcome.filtered()).isEqualTo(140_000 / 3);
    }
}
