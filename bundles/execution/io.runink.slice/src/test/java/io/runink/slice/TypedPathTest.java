package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.connector.file.JsonConnector;
import io.runink.contract.cel.CelChecks;
import io.runink.contract.dataset.AggregateChecks;
import io.runink.contract.format.FormatChecks;
import io.runink.contract.key.UniqueChecks;
import io.runink.contract.type.RequiredChecks;
import io.runink.contract.type.TypeChecks;
import io.runink.contract.value.EnumChecks;
import io.runink.contract.value.LengthChecks;
import io.runink.contract.value.MultipleChecks;
import io.runink.contract.value.PatternChecks;
import io.runink.contract.value.RangeChecks;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.CheckFactory;
import io.runink.spi.contract.CheckResources;
import io.runink.spi.contract.Violations;
import io.runink.step.gather.AggregateSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.arrow.vector.VarCharVector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same rows give the same results whether a source supplies vectors or text. */
final class TypedPathTest {

    private static final int CONTRACTS = Boolean.getBoolean("runink.long") ? 1000 : 48;
    private static final long SLOT_BYTES = 64 * 1024;
    private static final String PROBE = "probe";

    private static final Map<String, List<String>> NON_FINITE =
            Map.of("non-finite", List.of("keep"));
    private static final List<Map<String, List<String>>> OPTIONS =
            List.of(
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    NON_FINITE,
                    Map.of("zone", List.of("Europe/Berlin")),
                    Map.of("missing", List.of("1")),
                    Map.of("decimal", List.of(",")));

    private static final SlicePlugins PLUGINS =
            SlicePlugins.of(
                    List.of(new JsonConnector()),
                    List.of(
                            new TypeChecks(),
                            new RequiredChecks(),
                            new RangeChecks(),
                            new EnumChecks(),
                            new PatternChecks(),
                            new LengthChecks(),
                            new MultipleChecks(),
                            new FormatChecks(),
                            new CelChecks(),
                            new UniqueChecks(),
                            new AggregateChecks(),
                            new TextProbes()),
                    List.of(new AggregateSteps()));

    private final Path folder;

    TypedPathTest(@TempDir Path folder) {
        this.folder = folder;
    }

    /** Where the contract is enforced, and how the rows get there. */
    private enum Route {
        SOURCE,
        SAME_SLICE,
        RING,
        STREAM
    }

    @Test
    void vectorsAndTextGiveTheSameRowsViolationsAndCounts() throws Exception {
        long accepted = 0;
        Set<String> invalid = new HashSet<>();
        for (int seed = 0; seed < CONTRACTS; seed++) {
            Contract contract = probed(RandomContract.of(new Random(seed), seed % 3 == 0));
            Route route = Route.values()[seed % Route.values().length];
            RandomVectors vectors = new RandomVectors(seed, true);
            Map<String, List<String>> options = OPTIONS.get(seed % OPTIONS.size());
            TestPipeline typed = run(seed + "-typed", contract, route, options, vectors);
            TestPipeline text =
                    run(seed + "-text", contract, route, options, new RandomVectors(seed, false));

            assertThat(vectors.offers).as("seed %d", seed).hasValue(4);
            assertThat(results(typed)).as("seed %d", seed).isEqualTo(results(text));
            assertThat(typed.faults()).isEmpty();
            accepted += typed.lines("out").size();
            for (Field field : contract.fields()) {
                if (typed.prepared("valid").byRule().containsKey(field.name() + ".type")) {
                    invalid.add(field.type().kind().name());
                }
            }
        }
        assertThat(accepted).isGreaterThan(CONTRACTS * 20L);
        assertThat(invalid).contains("FLOAT32", "FLOAT64", "DECIMAL", "DATE", "TIME", "TIMESTAMP");
    }

    @Test
    void nonFiniteFloatsAreValidOnRequestButNanIsInNoRange() throws Exception {
        Contract contract = ContractText.read("Any", "x:float64 ge=0 ~sum=0,1");
        TestPipeline kept =
                run("kept", contract, Route.RING, NON_FINITE, new RandomVectors(0, true));
        assertThat(kept.lines("out"))
                .anyMatch(it -> it.contains("Infinity"))
                .noneMatch(it -> it.contains("NaN"));
        assertThat(kept.prepared("valid").warnings())
                .anyMatch(it -> it.message().contains("found NaN or an infinity"));
        assertThat(kept.lines("dlq"))
                .anyMatch(it -> it.contains("NaN") && it.contains("x.at-least"))
                .noneMatch(it -> it.contains("NaN") && it.contains("x.type"));
    }

    private static List<Object> results(TestPipeline run) throws IOException {
        Prepared valid = run.prepared("valid");
        return List.of(
                run.lines("out"),
                run.lines("dlq").stream().sorted().toList(),
                run.figures("items"),
                run.figures("valid"),
                valid.rules(),
                valid.warnings(),
                valid.totals());
    }

    private TestPipeline run(
            String name,
            Contract contract,
            Route route,
            Map<String, List<String>> options,
            RandomVectors table)
            throws Exception {
        TestPipeline pipeline =
                pipeline(name, table, route == Route.RING)
                        .contract(contract)
                        .node(
                                new Node.Source(
                                        "items",
                                        RandomVectors.URI,
                                        "Any",
                                        route == Route.SOURCE,
                                        new TreeMap<>(options)))
                        .step("valid", new Node.Work.Validate(), "Any", "Any", true)
                        .sink("out", "Any");
        if (route == Route.SOURCE) {
            pipeline.edge("items", "valid", "Any");
        } else {
            pipeline.lexical("items", "valid", "Any");
        }
        if (route == Route.SOURCE || route == Route.SAME_SLICE) {
            pipeline.together("valid", "items", "valid");
        }
        return pipeline.edge("valid", "out", "Any").run();
    }

    private TestPipeline pipeline(String name, RandomVectors table, boolean rings)
            throws IOException {
        return new TestPipeline(Files.createDirectories(folder.resolve(name)))
                .with(agent ->
                        agent.withPlugins(PLUGINS)
                                .withConnector(table)
                                .withSpill(64 << 20)
                                .withSlots(rings ? SLOT_BYTES : 0));
    }

    @Test
    void droppingUnneededColumnsChangesNeitherOutputsNorRejectedRows() throws Exception {
        List<List<String>> results = new ArrayList<>();
        for (boolean rings : List.of(true, false)) {
            TreeMap<String, List<String>> arguments =
                    new TreeMap<>(Map.of("by", List.of("kind"), "most", List.of("max(size)")));
            TestPipeline run =
                    pipeline("rings-" + rings, new RandomVectors(1, true), rings)
                            .contract(
                                    ContractText.read(
                                            "Item",
                                            "note:string required; kind:int8; d:date; size:int32"))
                            .contract(ContractText.read("Most", "kind:int8; most:int32"))
                            .remote("items", RandomVectors.URI, "Item", Map.of())
                            .step(
                                    "most",
                                    new Node.Work.Plug("aggregate", arguments),
                                    "Item",
                                    "Most",
                                    false)
                            .sink("out", "Most")
                            .edge("items", "most", "Item")
                            .edge("most", "out", "Most")
                            .run();
            assertThat(run.faults()).isEmpty();
            assertThat(run.lines("out")).hasSizeGreaterThan(10);
            assertThat(run.lines("dlq")).anyMatch(it -> it.contains("note.required"));
            results.add(
                    Stream.concat(run.lines("out").stream(), run.lines("dlq").stream().sorted())
                            .toList());
        }
        assertThat(results.getFirst()).isEqualTo(results.getLast());
    }

    /** Adds rules that warn about the text of every column, as a third-party check might. */
    private static Contract probed(Contract contract) {
        List<Rule> rules = new ArrayList<>(contract.rules());
        for (Field field : contract.fields()) {
            for (RuleClass category : List.of(RuleClass.RECORD, RuleClass.DATASET)) {
                rules.add(
                        new Rule(
                                field.name() + "." + category,
                                PROBE,
                                PROBE,
                                category,
                                List.of(field.name()),
                                new TreeMap<>(),
                                Action.WARN,
                                null));
            }
        }
        return contract.withRules(rules);
    }

    private static final class TextProbes implements CheckFactory {

        @Override
        public String kind() {
            return PROBE;
        }

        @Override
        public Check create(Rule rule, List<Field> fields, CheckResources resources) {
            return new Check() {
                private int all;

                @Override
                public String expected() {
                    return "another hash";
                }

                @Override
                public void evaluate(CheckBatch batch, Violations violations) {
                    VarCharVector text = batch.text(rule.columns().getFirst());
                    for (int row = 0; row < batch.rows(); row++) {
                        int hash = Arrays.hashCode(text.get(row));
                        all = 31 * all + hash;
                        if (hash % 7 == 0) {
                            violations.add(row);
                        }
                    }
                }

                @Override
                public Optional<String> conclude() {
                    return Optional.of("hash " + all);
                }
            };
        }
    }
}
