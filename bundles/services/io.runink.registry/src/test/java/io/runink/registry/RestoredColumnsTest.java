package io.runink.registry;

import static io.runink.servicekit.testing.RegistryFixture.HERD;
import static io.runink.servicekit.testing.RegistryFixture.person;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.servicekit.testing.RegistryFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Changes to a pipeline that masks {@code email}, all of which keep its masking step. */
final class RestoredColumnsTest {

    private static final Contract PERSON = person("1.0.0", "email");

    /** The inferred contract of rows that also have a copy of the email. */
    private static final Contract WIDE = wide();

    private static final Step COPY = plug("derive", "copy", "email", WIDE);
    private static final Step MASK = plug("mask", "columns", "email", WIDE);

    private record Step(Node.Work work, Contract output) {}

    @TempDir Path root;
    private RegistryFixture bench;

    private static Contract wide() {
        List<Field> fields = new ArrayList<>(PERSON.fields());
        fields.add(new Field("copy", "copy", DataType.of(DataType.Kind.STRING), true, null, null));
        return new Contract(
                "a.rows", "a.rows", "1.0.0", "", "", fields, List.of(), null, null, null);
    }

    private static Step plug(String step, String key, String value, Contract output) {
        return new Step(
                new Node.Work.Plug(step, new TreeMap<>(Map.of(key, List.of(value)))), output);
    }

    private static Dag chain(Step... steps) {
        List<Node> nodes =
                new ArrayList<>(
                        List.of(new Node.Source("people", "json://in.json", "Person", true)));
        List<Edge> edges = new ArrayList<>();
        String contract = "Person";
        for (Step step : steps) {
            String name = "step" + nodes.size();
            edges.add(new Edge(nodes.getLast().name(), name, Edge.Kind.ROWS, contract));
            nodes.add(new Node.Step(name, step.work(), contract, step.output().name(), false));
            contract = step.output().name();
        }
        edges.add(new Edge(nodes.getLast().name(), "open", Edge.Kind.ROWS, contract));
        nodes.add(new Node.Sink("open", "json://open.json", contract));
        List<Contract> contracts =
                Stream.concat(Stream.of(PERSON), Stream.of(steps).map(Step::output))
                        .distinct()
                        .toList();
        return new Dag(
                Dag.FORMAT,
                "people",
                HERD,
                new TreeMap<>(),
                contracts,
                nodes,
                edges,
                List.of(),
                new TreeMap<>());
    }

    @BeforeEach
    void recordAMaskedPipeline() throws IOException {
        bench = new RegistryFixture(root);
        bench.register(chain(plug("mask", "columns", "email", PERSON)));
    }

    private void assertDenied(Dag dag) {
        assertThatThrownBy(() -> bench.register(dag)).hasMessageContaining("RNK-CLI-037");
    }

    @TestFactory
    Stream<DynamicTest> aCopyFromBeforeTheMaskNeedsAnApproval() {
        return Stream.of(
                        plug("derive", "email", "copy + ''", PERSON),
                        plug("derive", "phone", "copy", PERSON),
                        plug("rename", "set", "email = copy", PERSON),
                        plug("join", "on", "email = copy", PERSON),
                        plug("sql", "lineage", "email = 1.copy", PERSON),
                        plug("sql", "query", "SELECT id, copy AS email, phone FROM input", PERSON))
                .map(it ->
                        DynamicTest.dynamicTest(
                                it.work().toString(), () -> assertDenied(chain(COPY, MASK, it))));
    }

    @Test
    void anApprovedCopyRuns() {
        Dag restoring = chain(COPY, MASK, plug("derive", "email", "copy", PERSON));
        assertDenied(restoring);
        bench.approve("bob");

        assertThatCode(() -> bench.register(restoring)).doesNotThrowAnyException();
    }

    @Test
    void aCopyThatIsMaskedOrDroppedNeedsNoApproval() {
        Step restore = plug("derive", "email", "copy", PERSON);
        assertThatCode(
                        () -> {
                            bench.register(
                                    chain(COPY, MASK, plug("select", "columns", "email", PERSON)));
                            bench.register(
                                    chain(plug("mask", "columns", "email", PERSON), COPY, restore));
                            bench.register(
                                    chain(
                                            COPY,
                                            MASK,
                                            plug("sql", "lineage", "email = 1.email", PERSON)));
                            bench.register(
                                    chain(
                                            COPY,
                                            MASK,
                                            plug("mask", "columns", "copy", WIDE),
                                            restore));
                        })
                .doesNotThrowAnyException();
    }

    @Test
    void aNewContractThatDeclaresNoPersonalDataNeedsAnApproval() {
        Contract labeled =
                new Contract(
                        "Report",
                        "report",
                        "1.0.0",
                        "",
                        "Report",
                        person("1.0.0").fields(),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        new TreeMap<>(Map.of("personal-data", "none")));
        Dag dag =
                chain(
                        plug("mask", "columns", "email", PERSON),
                        plug("command", "run", "report", labeled));
        assertDenied(dag);
        bench.approve("bob");

        assertThatCode(() -> bench.register(dag)).doesNotThrowAnyException();
    }
}
