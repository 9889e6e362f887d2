package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeating a run must not repeat the external effects of its programs. */
final class RepeatedProgramsTest {

    private static final Program PROGRAM = new Program(List.of("python3"), List.of());
    private static final Authority HOST = new Authority(List.of(), List.of("crm.example:443"));

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void recordRun() throws IOException {
        bench = new CliFixture(root);
        var _ = new DagStore(bench.home).put(Samples.compiled("demo"));
        bench.runs.records.add(
                new RunRecord(
                        "01run",
                        "demo",
                        "orders",
                        Samples.DIGEST,
                        List.of("io.runink.connector.file 1.0.0 " + "cd".repeat(32)),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        Samples.report("completed", "/work", List.of()),
                        new RunOrigin(
                                "",
                                "",
                                "",
                                "/work",
                                new TreeMap<>(),
                                new TreeMap<>(),
                                null,
                                new TreeMap<>(),
                                "")));
    }

    private static Dag dag(Node node, Authority authority) {
        Dag sample = Samples.compiled("demo").dag();
        return sample.with(
                sample.labels(),
                sample.nodes().stream()
                        .map(it -> it.name().equals(node.name()) ? node : it)
                        .toList(),
                new TreeMap<>(Map.of(node.name(), authority)));
    }

    private static Node step(String kind, Program program) {
        Node.Work work = new Node.Work.Plug(kind, new TreeMap<>());
        return program.describe(new Node.Step("Check", work, "Order", "Order", false));
    }

    private static Dag source(String uri) {
        return dag(PROGRAM.describe(new Node.Source("raw", uri, "Order", true)), Authority.NONE);
    }

    private void refused(Dag dag, String cause) {
        bench.compiler.opened = _ -> dag;
        assertThat(bench.run("runs", "repeat", "01run").err()).contains(cause);
        assertThat(bench.run("plugin", "update", "io.runink.connector.file", "--canary").err())
                .contains(cause);
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aStepWithHostsOrConnectionsIsNotRepeated() {
        Program connecting =
                new Program(List.of("python3"), List.of(), "", new TreeMap<>(), List.of("crm"));
        for (String kind : List.of("python", "command")) {
            refused(dag(step(kind, PROGRAM), HOST), "step 'Check' connects to a host");
            refused(dag(step(kind, connecting), Authority.NONE), "step 'Check' connects to a host");
        }
    }

    @Test
    void aProgramSourceIsNotRepeated() {
        refused(source("python://orders.py:rows"), "source 'raw' runs a program");
        refused(source("singer://tap-shop/orders"), "source 'raw' runs a program");
    }

    @Test
    void aStepWithoutHostsAndASourceThatAFileReplacesAreRepeatable() {
        assertThat(Program.unrepeatable(dag(step("python", PROGRAM), Authority.NONE), Map.of()))
                .isEmpty();
        assertThat(Program.unrepeatable(source("singer://tap/a"), Map.of("raw", "json://a.json")))
                .isEmpty();
    }
}
