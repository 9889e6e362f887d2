package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.RuleClass;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.Example;
import io.runink.api.evolution.VersionStep;
import io.runink.connector.file.JsonConnector;
import io.runink.contract.cel.CelChecks;
import io.runink.contract.dataset.AggregateChecks;
import io.runink.contract.dataset.FreshChecks;
import io.runink.contract.dataset.RowCountChecks;
import io.runink.contract.format.FormatChecks;
import io.runink.contract.key.UniqueChecks;
import io.runink.contract.type.RequiredChecks;
import io.runink.contract.type.TypeChecks;
import io.runink.contract.value.EnumChecks;
import io.runink.contract.value.LengthChecks;
import io.runink.contract.value.MultipleChecks;
import io.runink.contract.value.PatternChecks;
import io.runink.contract.value.RangeChecks;
import io.runink.evolution.ComparerComponent;
import io.runink.json.ContractHash;
import io.runink.json.Json;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.spi.connector.ColumnNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests breaking changes between contract versions with a table of pairs. Each example row is run
 * through slices with the real checks: one version must accept it, and the other must reject it by
 * the named rule.
 */
final class ContractEvolutionTest {

    private static final SlicePlugins PLUGINS =
            SlicePlugins.of(
                    List.of(new JsonConnector()),
                    List.of(
                            new TypeChecks(),
                            new RequiredChecks(),
                            new EnumChecks(),
                            new RangeChecks(),
                            new MultipleChecks(),
                            new LengthChecks(),
                            new PatternChecks(),
                            new FormatChecks(),
                            new UniqueChecks(),
                            new CelChecks(),
                            new RowCountChecks(),
                            new AggregateChecks(),
                            new FreshChecks()),
                    List.of());

    @TempDir Path folder;

    /**
     * A line of the table.
     *
     * @param breaks the rejecting version and rule: {@code new:RULE} or {@code old:RULE}
     * @param marks {@code exposes} if a second person must approve, or {@code undecided}
     */
    record Pair(
            String name,
            String before,
            String after,
            String direction,
            String step,
            List<String> breaks,
            List<String> marks) {

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Pair> pairs() throws IOException {
        try (InputStream table =
                Objects.requireNonNull(
                        ContractEvolutionTest.class.getResourceAsStream("contract-pairs.txt"))) {
            List<Pair> pairs = new ArrayList<>();
            String text = new String(table.readAllBytes(), StandardCharsets.UTF_8);
            for (String block : text.split("\n\n", -1)) {
                List<String> lines = block.lines().filter(it -> !it.startsWith("#")).toList();
                if (lines.size() == 4) {
                    List<String> says = Arrays.asList(lines.get(3).strip().split(" +"));
                    pairs.add(
                            new Pair(
                                    lines.get(0),
                                    lines.get(1).strip(),
                                    lines.get(2).strip(),
                                    says.get(0),
                                    says.get(1),
                                    says.stream().filter(it -> it.contains(":")).toList(),
                                    says.stream()
                                            .skip(2)
                                            .filter(it -> !it.contains(":"))
                                            .toList()));
                } else {
                    assertThat(lines).as(block).allMatch(String::isBlank);
                }
            }
            return pairs.stream();
        }
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void directionStepAndRowsAreRight(Pair pair) throws Exception {
        Contract before = ContractText.read("Before", pair.before());
        Contract after = ContractText.read("After", pair.after());
        Comparison comparison = compared(before, after);
        String all = comparison.toString();
        assertThat(comparison.direction().text()).as(all).isEqualTo(pair.direction());
        assertThat(comparison.step().text()).as(all).isEqualTo(pair.step());
        // Contracts with different hashes require different versions.
        assertThat(comparison.step().compareTo(VersionStep.PATCH) > 0)
                .as(all)
                .isEqualTo(
                        !ContractHash.of(before).equals(ContractHash.of(after))
                                || pair.before().contains("from="));
        assertThat(!comparison.exposing().isEmpty())
                .as(all)
                .isEqualTo(pair.marks().contains("exposes"));
        assertThat(comparison.changes().stream().anyMatch(Change::undecided))
                .as(all)
                .isEqualTo(pair.marks().contains("undecided"));
        List<Example> examples =
                comparison.changes().stream().flatMap(it -> it.examples().stream()).toList();
        assertThat(examples.stream().map(it -> (it.backward() ? "new:" : "old:") + it.rule()))
                .as(all)
                .containsExactlyInAnyOrderElementsOf(pair.breaks());
        for (Example example : examples) {
            judge(example, before, after);
        }
    }

    private static Comparison compared(Contract before, Contract after) {
        // Both have the same name; only a DAG that contains both needs two names.
        Contract renamed =
                new Contract(
                        before.name(),
                        after.id(),
                        after.version(),
                        after.owner(),
                        after.javaClass(),
                        after.fields(),
                        after.rules(),
                        null,
                        null,
                        null,
                        after.key(),
                        after.labels());
        return new ComparerComponent().compare(before, renamed);
    }

    /** Validates the rows against both versions, as slices enforce them. */
    private void judge(Example example, Contract before, Contract after) throws Exception {
        Contract takes = example.backward() ? before : after;
        Contract refuses = example.backward() ? after : before;
        TestPipeline taken = run(takes, example);
        taken.run();
        assertThat(taken.lines("out")).as("taken " + example).hasSize(example.rows().size());
        if (example.rule().isEmpty()) {
            return;
        }
        TestPipeline refused = run(refuses, example);
        boolean whole =
                refuses.rules().stream()
                        .filter(it -> it.id().equals(example.rule()))
                        .anyMatch(it -> it.category() == RuleClass.DATASET);
        if (whole) {
            assertThat(refused.failure("things").message())
                    .as("refused " + example)
                    .contains("rule '" + example.rule() + "'");
            return;
        }
        refused.run();
        assertThat(refused.prepared("things").byRule())
                .as("refused " + example)
                .containsEntry(example.rule(), 1L);
        assertThat(refused.lines("out")).hasSize(example.rows().size() - 1);
    }

    private TestPipeline run(Contract contract, Example example) throws IOException {
        return new TestPipeline(Files.createTempDirectory(folder, "run"))
                .contract(contract)
                .source(
                        "things",
                        contract.name(),
                        true,
                        example.rows().stream()
                                .map(it -> line(it, contract))
                                .toArray(String[]::new))
                .sink("out", contract.name())
                .edge("things", "out", contract.name())
                .with(agent -> agent.withPlugins(PLUGINS).withSpill(1 << 20));
    }

    /**
     * Formats a row as a line. Missing values are null, because a file without the column would be
     * rejected.
     */
    private static String line(String row, Contract contract) {
        Map<String, @Nullable Object> whole = new LinkedHashMap<>();
        Map<?, ?> given = Json.read(row.getBytes(StandardCharsets.UTF_8), Map.class);
        given.forEach((name, value) -> whole.put(String.valueOf(name), value));
        ColumnNames names = new ColumnNames(contract.fields());
        TreeSet<Integer> there = new TreeSet<>(whole.keySet().stream().map(names::find).toList());
        for (int i = 0; i < contract.fields().size(); i++) {
            Field field = contract.fields().get(i);
            if (!there.contains(i)) {
                whole.put(ColumnNames.sourceName(field), null);
            }
        }
        return new String(Json.bytes(whole), StandardCharsets.UTF_8);
    }
}
