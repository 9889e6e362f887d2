package io.runink.control;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.run.RunRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class OverwriteCheckTest {

    private static final String STORE = "store://db:5000/a";

    private static SortedMap<String, List<String>> option(String key, String value) {
        return new TreeMap<>(Map.of(key, List.of(value)));
    }

    private static void check(Map<String, String> inputs, String output) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                new Node.Source("new", STORE, "C", true, option("since", "day")),
                                new Node.Sink("all", "csv://all/", "C", option("mode", "append"))),
                        List.of(new Edge("new", "all", Edge.Kind.ROWS, "C")),
                        List.of(),
                        new TreeMap<>());
        RunRequest request =
                new RunRequest(
                        new DagArchive(dag, "sha256:00", Path.of("d.jar")),
                        inputs,
                        Map.of(),
                        null,
                        false,
                        false,
                        null,
                        Path.of("/w"));
        SortedMap<String, String> uris = new TreeMap<>(Map.of("new", STORE, "all", output));
        OverwriteCheck.check(request, uris, new StorePlugins());
    }

    @Test
    void noRunReplacesWhatEarlierOnesWroteIfItOnlyHasNewRows() {
        assertThatThrownBy(() -> check(Map.of(), "csv:///w/all.csv"))
                .hasMessageContaining("RNK-CONTROL-020")
                .hasMessageContaining("source 'new'");
        assertThatCode(() -> check(Map.of(), "csv:///w/all/")).doesNotThrowAnyException();
        assertThatCode(() -> check(Map.of(), STORE)).doesNotThrowAnyException();
    }

    @Test
    void aSourceThatTheRequestReplacesIsReadAsAWhole() {
        assertThatCode(() -> check(Map.of("new", STORE), "csv:///w/all.csv"))
                .doesNotThrowAnyException();
    }
}
