package io.runink.support.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A placeholder that labels rows describes those that are written, but not those that are read. */
final class WindowLabelTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    sql | query | select '{day}' as day, count(*) from t |
                    sql | query | select a, DATE '{day}' AS loaded from t |
                    sql | query | select a, cast('{day}' as date) as loaded from t |
                    sql | query | select '{day}'::date as loaded from t where d = '{day-1}' | {day-1}
                    sql | query | select '{day}' as loaded from t where d = '{day}' | {day}
                    sql | query | from t, (select '{day}' as wanted) where d = wanted | {day}
                    sql | query | from t where age(d, cast('{day}' as date)) = 0 | {day}
                    sql | query | from t where d in ('{day-1}', '{day}') | {day-1} {day}
                    sql | query | from t where d between date '{day}' - interval 2 day and '{day}' | {day-2} {day}
                    sql | query | from t where d < '{day-1}'::date + INTERVAL '1 week' | {day+5}
                    sql | query | from t where d = cast('{day}' as date) - 1 | {day-1}
                    derive | loaded | '{day}' |
                    derive | recent | d = '{day}' | {day}
                    """)
    void aLabelSelectsNothing(String step, String key, String value, String read) {
        Node source = new Node.Source("in", "csv://in.csv", "C", true, new TreeMap<>());
        Node sink = new Node.Sink("out", "csv://out.csv", "C");
        Node.Work work = new Node.Work.Plug(step, new TreeMap<>(Map.of(key, List.of(value))));
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "S",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(source, new Node.Step("step", work, "C", "C", true), sink),
                        List.of(
                                new Edge("in", "step", Edge.Kind.ROWS, "C"),
                                new Edge("step", "out", Edge.Kind.ROWS, "C")),
                        List.of(),
                        new TreeMap<>());

        assertThat(Window.read(dag, source, "csv://in.csv").placeholders())
                .isEqualTo(read == null ? List.of() : List.of(read.split(" ", -1)));
        assertThat(Window.written(dag, sink, "csv://out.csv").placeholders())
                .containsAnyOf("{day}", String.valueOf(read));
        assertThat(Window.read(dag, source, "csv://in.csv").computed())
                .isEqualTo(value.contains("age("));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    d > date '{day}' - interval 1 month | true
                    d > date '{day}' - 7 * 4 | true
                    d <= '{month}-01'::date + interval '1 month' - interval '1 day' | true
                    select date '{day}' + 30 as due | true
                    date '{day}' - d < 3 | true
                    d >= date_trunc('month', date '{day}') | true
                    d > dateadd(day, -3, '{day}') | true
                    at > timestamp('{day}T00:00:00Z') - duration('48h') | true
                    at > '{hour}:00'::timestamp - interval '1' day | false
                    d < date '{month}-01' + interval 1 month | false
                    date_trunc('day', at) = '{day}' -- today | false
                    '{day}' + '.csv' | false
                    """)
    void arithmeticThatIsNoOffsetIsNoticed(String expression, boolean remains) {
        assertThat(DateArithmetic.remains(DateArithmetic.asOffsets(expression))).isEqualTo(remains);
    }
}
