package io.runink.refresh.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PipelineShapeTest {

    private static String code(String uri, String scenario, String script, RunPolicy policy) {
        return PipelineShape.code(
                new Dag(
                        Dag.FORMAT,
                        "S",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(new Node.Source("in", uri, "C", true, new TreeMap<>())),
                        List.of(),
                        List.of(),
                        new TreeMap<>(Map.of("s.dsl", scenario, "score.py", script)),
                        policy,
                        new TreeMap<>(),
                        null));
    }

    @Test
    void onlyWhatCanChangeRowsIsCode() {
        String first = code("csv://a.csv", "1", "1", RunPolicy.NONE);

        assertThat(code("csv://a.csv", "2", "1", new RunPolicy(5, 1, 1, List.of())))
                .isEqualTo(first);
        assertThat(code("csv://a.csv", "1", "2", RunPolicy.NONE)).isNotEqualTo(first);
        assertThat(code("csv://b.csv", "1", "1", RunPolicy.NONE)).isNotEqualTo(first);
    }
}
