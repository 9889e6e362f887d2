package io.runink.operations.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugin;
import io.runink.service.launch.RunLauncher;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RereadResolverTest {

    private static final Plugin STORE =
            new Plugin(
                    "store",
                    "1.0.0",
                    "00",
                    Path.of("store.jar"),
                    List.of(
                            new ConnectorDescriptor(
                                    "store",
                                    List.of("source"),
                                    "store",
                                    List.of(),
                                    List.of(FormatOption.parse("again-from=text::where")),
                                    List.of(),
                                    ConnectorDescriptor.HOST,
                                    5_000)),
                    List.of());

    /** Resolves a value in a DAG with these incremental sources and one that is not. */
    private static Map<String, String> again(String given, String... reading) {
        List<Node> nodes =
                Stream.concat(Stream.of("all"), Stream.of(reading))
                        .map(it ->
                                (Node)
                                        new Node.Source(
                                                it,
                                                (it.equals("named")
                                                                ? "store://{db}/"
                                                                : "store://db:5000/")
                                                        + it,
                                                "C",
                                                true,
                                                it.equals("all")
                                                        ? new TreeMap<>()
                                                        : new TreeMap<>(
                                                                Map.of("since", List.of("at")))))
                        .toList();
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        nodes,
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        return new RereadResolver(new RunLauncher.RereadOptions(false, given, null))
                .from(dag, List.of(STORE));
    }

    @Test
    void aValueAppliesToTheOnlyIncrementalSourceOrTheNamedOne() {
        assertThat(again("2026-01-01", "orders"))
                .containsExactly(Map.entry("orders", "2026-01-01"));
        assertThat(again("a=b", "orders")).containsExactly(Map.entry("orders", "a=b"));
        assertThat(again("items=7", "orders", "items")).containsExactly(Map.entry("items", "7"));
    }

    @Test
    void aSourceWithAConnectionCanRestartFromAValue() {
        assertThat(again("7", "named")).containsExactly(Map.entry("named", "7"));
    }

    @Test
    void aValueWithoutASourceIsRejected() {
        assertThatThrownBy(() -> again("7")).hasMessageContaining("no source with 'since'");
        assertThatThrownBy(() -> again("7", "orders", "items"))
                .hasMessageContaining("--again-from orders=7");
    }
}
