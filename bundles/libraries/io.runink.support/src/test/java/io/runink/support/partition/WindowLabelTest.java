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
        assertThat(Window.written(dag, sink, "csv://out.csv").placeholders()).contains("{day}");
    }
}
