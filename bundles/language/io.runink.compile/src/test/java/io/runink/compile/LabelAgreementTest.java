package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.error.Outcome;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compiler's findings are part of a DAG's digest, and must agree with the column labels. */
final class LabelAgreementTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            @Contract(id = "person", version = "1.0.0")
            record Person(String a, @Pii String b, @Pii MASK String c, String d) {}
            """;

    private static final String HEADER =
            """
            @contract("C.java")
            Scenario: S
            @source("csv://a.csv", contract="Person", name="n0")
            """;

    private static final int PIPELINES = Boolean.getBoolean("runink.long") ? 2000 : 60;
    private static final int STEPS = 10;

    @TempDir Path folder;

    /** The columns of each node. */
    private final Map<String, List<String>> nodes = new LinkedHashMap<>();

    private Random random = new Random(0);

    @Test
    void theCompilerReportsExactlyTheColumnsThatTheLabelsExpose() throws IOException {
        Workspace workspace =
                new Workspace(folder)
                        .cachingContracts()
                        .with("C.java", CONTRACTS.replace("MASK", ""));
        int exposed = 0;
        for (int seed = 0; seed < PIPELINES; seed++) {
            String steps = steps(seed);
            String sinks =
                    nodes.keySet().stream()
                            .map(LabelAgreementTest::sink)
                            .collect(Collectors.joining());
            Dag dag = workspace.with("s.dsl", steps + sinks).compile("s.dsl").orThrow().dag();

            Set<String> labeled = exposed(dag, _ -> true);
            assertThat(reported(dag)).as(steps).isEqualTo(labeled);
            exposed += labeled.size();
        }
        assertThat(exposed).isGreaterThan(PIPELINES * STEPS / 2);
    }

    @Test
    void noColumnThatRequiresAMaskReachesASinkUnmasked() throws IOException {
        Workspace workspace =
                new Workspace(folder)
                        .cachingContracts()
                        .with("C.java", CONTRACTS.replace("MASK", "@Mask(Masking.REDACT)"));
        int refused = 0;
        for (int seed = 0; seed < PIPELINES; seed++) {
            String steps = steps(seed);
            String last = "n" + STEPS;
            List<String> columns = Objects.requireNonNull(nodes.get(last));
            String others =
                    nodes.keySet().stream()
                            .filter(it -> !it.equals(last))
                            .map(it ->
                                    "@step(\"aggregate\", n=\"count()\", name=\"%1$sn\", from=\"%1$s\")\n"
                                                    .formatted(it)
                                            + sink(it + "n"))
                            .collect(Collectors.joining());
            String scenario =
                    steps
                            + others
                            + "@step(\"select\", \"%s\", name=\"one\", from=\"%s\")\n"
                                    .formatted(pick(columns), last)
                            + sink("one");
            switch (workspace.with("s.dsl", scenario).compile("s.dsl")) {
                case Outcome.Done<DagCompiler.Compiled> done ->
                        assertThat(
                                        exposed(
                                                done.value().dag(),
                                                it -> AppliedMask.required(it.field()).isPresent()))
                                .as(scenario)
                                .isEmpty();
                case Outcome.Refused<DagCompiler.Compiled> it -> {
                    assertThat(it.problems().getFirst().message())
                            .as(scenario)
                            .contains("requires masking");
                    refused++;
                }
            }
        }
        assertThat(refused).isBetween(1, PIPELINES - 1);
    }

    private static String sink(String node) {
        return "@sink(\"json://%1$s.json\", name=\"%1$sout\", from=\"%1$s\")\n".formatted(node);
    }

    private static Set<String> reported(Dag dag) {
        Set<String> all = new TreeSet<>();
        for (String sink : dag.labels().getOrDefault(Dag.PERSONAL_IN_CLEAR, "").split("; ", -1)) {
            List<String> words = List.of(sink.split("[:,] ", -1));
            words.stream().skip(1).forEach(it -> all.add(words.getFirst() + "." + it));
        }
        return all;
    }

    /**
     * A column that only equals a personal one needs an approval, which the compiler leaves open.
     */
    private static Set<String> exposed(Dag dag, Predicate<ColumnOrigin> wanted) {
        ColumnLabels labels = ColumnLabels.of(dag);
        Set<String> all = new TreeSet<>();
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            for (Field field : dag.contract(sink.contract()).fields()) {
                if (labels.origins(sink, field.name()).stream()
                        .filter(it -> it.exposed() && it.basis() != ColumnOrigin.Basis.EQUATED)
                        .anyMatch(wanted)) {
                    all.add(sink.name() + "." + field.name());
                }
            }
        }
        return all;
    }

    private String steps(int seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        nodes.clear();
        nodes.put("n0", List.of("a", "b", "c", "d"));
        StringBuilder text = new StringBuilder(HEADER);
        for (int i = 1; i <= STEPS; i++) {
            String from = "n" + Math.max(0, i - 1 - random.nextInt(3) / 2);
            List<String> columns = new ArrayList<>(Objects.requireNonNull(nodes.get(from)));
            text.append("@step(%s, name=\"n%d\")\n".formatted(step(from, columns, "x" + i), i));
            nodes.put("n" + i, columns);
        }
        return text.toString();
    }

    /** Returns the arguments of a random step, and changes the columns to those of its output. */
    private String step(String from, List<String> columns, String fresh) {
        String one = pick(columns);
        String other = pick(columns);
        String input = ", from=\"" + from + "\"";
        return switch (random.nextInt(8)) {
            case 0 -> {
                columns.set(columns.indexOf(one), fresh);
                yield "\"rename\", %s=\"%s\"".formatted(fresh, one) + input;
            }
            case 1 -> {
                columns.add(fresh);
                yield "\"derive\", %s=\"%s + %s\"".formatted(fresh, one, other) + input;
            }
            case 2 -> "\"derive\", %s=\"%s + 'b'\"".formatted(one, other) + input;
            case 3 -> "\"default\", %s=\"= %s\"".formatted(one, other) + input;
            case 4 -> "\"mask\", \"%s\"".formatted(one) + input;
            case 5 -> {
                columns.retainAll(List.of(one));
                columns.add(fresh);
                yield "\"aggregate\", by=[\"%s\"], %s=\"max(%s)\"".formatted(one, fresh, other)
                        + input;
            }
            case 6 -> {
                List<String> alike =
                        nodes.keySet().stream()
                                .filter(it -> columns.equals(nodes.get(it)) && !it.equals(from))
                                .toList();
                yield alike.isEmpty()
                        ? "\"cast\", %s=\"string\"".formatted(one) + input
                        : "\"union\", from=[\"%s\", \"%s\"]".formatted(from, pick(alike));
            }
            default -> "\"sort\", by=\"%s\"".formatted(one) + input;
        };
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
