package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.QueryAnalyzer.Analysis;
import io.runink.api.dag.QueryAnalyzer.Query;
import io.runink.compile.sql.ColumnFlow;
import io.runink.compile.sql.QueryPlan;
import io.runink.duckdb.AnalyzerMain;
import io.runink.duckdb.DuckDatabase;
import io.runink.duckdb.PreparedQuery;
import io.runink.duckdb.TextRows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Compares the lineage of queries over {@code t(a, b, c)} and {@code u(a, d, e)} with DuckDB. */
final class QueryLineageTest {

    private static final List<String> COLUMNS = List.of("t.a", "t.b", "t.c", "u.a", "u.d", "u.e");

    /** Query; the value inputs of each result column; the columns that select or group rows. */
    private static final String CASES =
            """
            SELECT b AS a, a AS b, 1 AS k FROM t | t.b, t.a, |
            SELECT a + c AS s, s * 2 AS twice FROM t WHERE b > 10 | t.a t.c, t.a t.c | t.b
            SELECT * EXCLUDE (a) REPLACE (a + 1 AS b) RENAME (c AS z) FROM t | t.a, t.c |
            SELECT COLUMNS('b|c') + 1 FROM t | t.b, t.c |
            SELECT greatest(*COLUMNS(x -> x <> 'a')) FROM t | t.b t.c |
            SELECT t, #2 FROM t | t.a t.b t.c, t.b |
            SELECT p, r FROM input1 AS x(r, q, p) | t.c, t.a |
            SELECT a, b, d FROM t FULL JOIN u USING (a) | t.a u.a, t.b, u.d | t.a u.a
            SELECT * FROM t NATURAL JOIN u | t.a, t.b, t.c, u.d, u.e | t.a u.a
            SELECT e, c FROM t LEFT JOIN u ON t.a = u.a OR b < d | u.e, t.c | t.a u.a t.b u.d
            SELECT e, c FROM t ASOF JOIN u ON t.a >= u.a | u.e, t.c | t.a u.a
            SELECT x.c, e FROM (FROM t SEMI JOIN u USING (a)) x, u | t.c, u.e | t.a u.a
            SELECT x.c, e FROM (FROM t ANTI JOIN u USING (a)) x POSITIONAL JOIN u | t.c, u.e | t.a u.a
            SELECT a IN (SELECT a FROM u), b FROM t | t.a u.a, t.b |
            SELECT (SELECT max(d) FROM u WHERE u.a = t.a), c FROM t | u.d, t.c | t.a u.a
            SELECT (SELECT max(e + (SELECT b + d)) FROM u) FROM t | t.b u.d u.e |
            SELECT c FROM t WHERE EXISTS (FROM u WHERE u.a = t.a) | t.c | t.a u.a
            SELECT y FROM t, LATERAL (SELECT b + d AS y FROM u) | t.b u.d |
            SELECT x, c FROM t, unnest([a, b]) z(x) | t.a t.b, t.c |
            SELECT unnest([b, 1]), list_transform([1], x -> x + c) FROM t | t.b, t.c |
            WITH w(x, y) AS (SELECT c, b FROM t) SELECT p.y, q.x FROM w p, w q | t.b, t.c |
            WITH u AS (SELECT b AS d FROM t) SELECT d FROM u | t.b |
            WITH RECURSIVE r(n, x, y, z) AS (SELECT 0, a, b, c FROM t UNION ALL \
            SELECT n + 1, y, z, x FROM r WHERE n < 2) SELECT x FROM r | t.a t.b t.c |
            SELECT b, c FROM t UNION ALL SELECT e, d FROM u UNION ALL VALUES (1, 2) | t.b u.e, t.c u.d |
            SELECT b AS x, c FROM t UNION ALL BY NAME SELECT e, d AS x FROM u | t.b u.d, t.c, u.e |
            SELECT a FROM t EXCEPT SELECT a FROM u | t.a | u.a
            SELECT a FROM t INTERSECT SELECT a FROM u | t.a u.a |
            SELECT sum(c) OVER (PARTITION BY a ORDER BY b), lag(b, 1, a) OVER () FROM t | t.c, t.a t.b |
            SELECT c FROM t QUALIFY row_number() OVER (PARTITION BY a ORDER BY b) = 1 | t.c | t.a t.b
            SELECT grouping(a), sum(b), count(c), a FROM t GROUP BY ROLLUP (a) | , t.b, , t.a | t.a
            SELECT first(a ORDER BY b), max(1) FILTER (c > 100) FROM t | t.a t.b, t.c |
            SELECT DISTINCT ON (a) c FROM t ORDER BY a, b LIMIT 2 | t.c | t.a t.b
            FROM t PIVOT (sum(c) FOR a IN (1, 2)) | t.b, t.a t.c, t.a t.c | t.b
            SELECT b, "1" FROM t PIVOT (sum(c) FOR a IN (1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, \
            14, 15, 16, 17, 18, 19, 20, 21, 22)) | t.b, t.a t.c | t.b
            FROM t UNPIVOT (v FOR n IN (b, c)) | t.a, , t.b t.c |
            """;

    private static final DuckDatabase DUCK = DuckDatabase.open(64L << 20);

    @AfterAll
    static void close() {
        DUCK.close();
    }

    private static Optional<List<ColumnFlow>> lineage(String sql) {
        Analysis analysis =
                AnalyzerMain.analyze(
                        new Query(
                                sql,
                                List.of("t", "u"),
                                List.of(fields("a", "b", "c"), fields("a", "d", "e")),
                                List.of()));
        assertThat(analysis.error()).isNull();
        return new QueryPlan(analysis).columns(false);
    }

    private static List<Field> fields(String... names) {
        return Stream.of(names)
                .map(it -> new Field(it, it, DataType.of(DataType.Kind.INT32), false, null, null))
                .toList();
    }

    private static List<String> inputs(ColumnFlow flow, ColumnFlow.Use... uses) {
        return flow.uses().entrySet().stream()
                .filter(it -> List.of(uses).contains(it.getValue()))
                .map(it -> (it.getKey().input() == 0 ? "t." : "u.") + it.getKey().name())
                .sorted()
                .toList();
    }

    @TestFactory
    Stream<DynamicTest> onlyColumnsWithThatLineageChangeWithAnInputColumn() {
        return CASES.lines()
                .map(line -> {
                    String[] parts = (line + " ").split(" \\| ", -1);
                    return DynamicTest.dynamicTest(
                            parts[0], () -> compare(parts[0], parts[1], parts[2]));
                });
    }

    private static void compare(String sql, String expected, String rows) {
        List<ColumnFlow> flows = lineage(sql).orElseThrow();
        assertThat(flows.stream().map(it -> String.join(" ", inputs(it, ColumnFlow.Use.VALUE))))
                .as(sql)
                .containsExactlyElementsOf(
                        Stream.of(expected.split(",", -1)).map(String::strip).toList());
        List<List<String>> before = result(sql, "");
        boolean sensitive = false;
        for (String changed : COLUMNS) {
            List<List<String>> after = result(sql, changed);
            sensitive |= !after.equals(before);
            for (int i = 0; i < flows.size(); i++) {
                if (!rows.contains(changed)
                        && !inputs(flows.get(i), ColumnFlow.Use.values()).contains(changed)) {
                    assertThat(after.get(i))
                            .as("column %d of %s with another %s", i + 1, sql, changed)
                            .isEqualTo(before.get(i));
                }
            }
        }
        assertThat(sensitive).as("the data exercises %s", sql).isTrue();
    }

    /** Returns the sorted values of each result column, with one input column changed. */
    private static List<List<String>> result(String sql, String changed) {
        String query =
                "WITH t AS (%s), u AS (%s), input1 AS (FROM t) SELECT COLUMNS(*)::VARCHAR FROM (%s)"
                        .formatted(
                                table(
                                        "t",
                                        "(1, 10, 100), (1, 11, 101), (2, 12, 102), (4, 13, 103)",
                                        changed),
                                table("u", "(1, 11, 200), (2, 21, 201), (3, 22, 202)", changed),
                                sql);
        try (PreparedQuery selection = DUCK.select(query);
                TextRows rows = selection.texts()) {
            List<List<String>> columns = new ArrayList<>();
            selection.names().forEach(_ -> columns.add(new ArrayList<>()));
            while (rows.next()) {
                for (int i = 0; i < columns.size(); i++) {
                    byte[] text = rows.text(i);
                    columns.get(i)
                            .add(text == null ? "" : new String(text, StandardCharsets.UTF_8));
                }
            }
            return columns.stream().map(it -> it.stream().sorted().toList()).toList();
        }
    }

    private static String table(String name, String rows, String changed) {
        List<String> columns = COLUMNS.stream().filter(it -> it.startsWith(name)).toList();
        return IntStream.range(0, columns.size())
                .mapToObj(i ->
                        (columns.get(i).equals(changed) ? "1000 - " : "")
                                + "col"
                                + i
                                + " AS "
                                + columns.get(i).substring(2))
                .collect(Collectors.joining(", ", "SELECT ", " FROM (VALUES " + rows + ")"));
    }

    @Test
    void aColumnThatAConditionEquatesWithAnotherRevealsIt() {
        for (String sql :
                List.of(
                        "SELECT i FROM t JOIN range(99) r(i) ON i = b",
                        "SELECT i FROM t, range(99) r(i) WHERE b = i",
                        "SELECT i FROM range(99) r(i) WHERE i IN (SELECT b FROM t)")) {
            assertThat(inputs(lineage(sql).orElseThrow().getFirst(), ColumnFlow.Use.MATCHED))
                    .as(sql)
                    .containsExactly("t.b");
        }
    }

    @Test
    void queriesThatReadTablesIndirectlyOrBindByTheClockAreNotUnderstood() {
        assertThat(
                        List.of(
                                "FROM query('SELECT a FROM t')",
                                "FROM query_table('t')",
                                "SELECT stats FROM pragma_storage_info('t')",
                                "SELECT table_name FROM information_schema.tables",
                                "SELECT json_serialize_plan('FROM t', optimize := true)::VARCHAR",
                                "SELECT COLUMNS(x -> (x = 'a') = (year(now()) > 2000)) FROM t",
                                "FROM (DESCRIBE t)"))
                .allSatisfy(sql -> assertThat(lineage(sql)).isEmpty());
    }

    @Test
    void aCallThatAValueOfTheRunTurnsIntoNullIsNotUnderstood() {
        String unset = "nullif(year(current_date) > 0, true)::int";
        assertThat(
                        List.of(
                                "SELECT coalesce(b + ?, 0) FROM t",
                                "SELECT max(b::text || ?) FROM t",
                                "SELECT ? AS k, b + k FROM t",
                                "SELECT CASE WHEN a > 0 THEN b::text || ? END FROM t",
                                "SELECT CASE WHEN a > 0 THEN [1] ELSE [[b]][?] END FROM t",
                                "SELECT nullif(b + ?, 0) FROM t",
                                "SELECT fdiv(b, ?) FROM t",
                                "SELECT [b::text || x || ? FOR x IN ['a']] FROM t",
                                "SELECT (SELECT max(d) FROM u) + ?",
                                "SELECT x FROM t, unnest([b + ?]) z(x)",
                                "SELECT e FROM t JOIN u ON e = b + ?",
                                "SELECT (b::text)[?] AS x FROM t UNION ALL BY NAME SELECT 1 AS y"))
                .allSatisfy(sql -> assertThat(lineage(sql.replace("?", unset))).as(sql).isEmpty());
    }

    @Test
    void columnsThatAValueOfTheRunSelectsFromAStructAreNotUnderstood() {
        String sql =
                """
                SELECT #2 FROM (SELECT if(year(now()) > 0, 'p', 'q') AS k,
                    unnest(struct_extract({p: {x: 1, y: 2}, q: {x: 1}}, %s)), b FROM t)
                """;
        assertThat(lineage(sql.formatted("k"))).isEmpty();
        assertThat(lineage(sql.formatted("'p'"))).isPresent();
    }

    @Test
    void aValueOfTheRunThatRemovesNoCallLeavesTheLineageUnchanged() {
        String nulls =
                """
                SELECT nullif(a, 0) AS k, k + 1, NULL, NULL::int, coalesce(b, NULL) FROM t
                SELECT CASE WHEN a > 0 THEN b END AS k, k + 1, if(a > 0, NULL, c) FROM t
                SELECT sum(CASE a WHEN 1 THEN b END) / nullif(sum(c), 0) FROM t
                SELECT split_part(b::text, '-', 1), list_sum([c]) FROM t
                SELECT CASE WHEN year(today()) < 0 THEN b ELSE 0 END FROM t
                SELECT b FROM t WHERE year(today()) < 0 UNION ALL SELECT 1
                """;
        Stream.concat(CASES.lines().map(it -> it.split(" \\| ", -1)[0]), nulls.lines())
                .forEach(sql ->
                        assertThat(lineage("FROM (" + sql + ") WHERE now() IS NOT NULL"))
                                .as(sql)
                                .contains(lineage(sql).orElseThrow()));
        assertThat(lineage("SELECT b + NULL FROM t")).isPresent();
    }

    @Test
    void equalitiesAreFollowedThroughListsAndChains() {
        for (String sql :
                List.of(
                        "SELECT e FROM t JOIN u ON b IN (d, e)",
                        "SELECT e FROM t, u WHERE e IN (b, 1)",
                        "SELECT x.e FROM u x JOIN u y ON x.e = y.d JOIN t ON b = y.d",
                        "SELECT c FROM t JOIN u ON b = d AND c = d",
                        "SELECT e FROM t, u WHERE e = d AND d = c AND c = b",
                        "SELECT e FROM (SELECT e, e AS k FROM u) JOIN t ON k = b",
                        "SELECT i FROM range(9) r(i) JOIN range(9) s(j) ON i = j JOIN t ON b = j",
                        "SELECT i FROM (VALUES (1), (2)) r(i) JOIN t ON b = i")) {
            assertThat(inputs(lineage(sql).orElseThrow().getFirst(), ColumnFlow.Use.MATCHED))
                    .as(sql)
                    .contains("t.b");
        }
        String unrelated = "SELECT e FROM t JOIN u ON b = d AND c = e";
        assertThat(inputs(lineage(unrelated).orElseThrow().getFirst(), ColumnFlow.Use.MATCHED))
                .containsExactly("t.c");
    }
}
