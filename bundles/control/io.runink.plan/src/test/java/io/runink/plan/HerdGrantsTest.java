package io.runink.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepShape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HerdGrantsTest {

    private static final long GIB = 1024L * 1024 * 1024;
    private static final Plugin STEPS =
            new Plugin(
                    "io.runink.steps",
                    "1.0.0",
                    "00",
                    Path.of("/plugins/steps.jar"),
                    List.of(),
                    List.of(),
                    List.of(step("sort", true), step("command", false)));

    private static StepDescriptor step(String name, boolean spills) {
        return new StepDescriptor(
                name,
                "",
                StepShape.SAME,
                1,
                1,
                List.of(),
                "",
                List.of(),
                spills,
                0,
                "io.runink.steps");
    }

    private static Node plug(String name, String step, Map<String, List<String>> parameters) {
        return new Node.Step(
                name, new Node.Work.Plug(step, new TreeMap<>(parameters)), "C", "C", false);
    }

    private static Dag dag(Contract contract, Node... steps) {
        List<Node> nodes = new ArrayList<>();
        List<Edge> edges = new ArrayList<>();
        String before = "in";
        nodes.add(new Node.Source("in", "csv://in.csv", "C", true));
        for (Node step : steps) {
            nodes.add(step);
            edges.add(new Edge(before, step.name(), Edge.Kind.ROWS, "C"));
            before = step.name();
        }
        nodes.add(new Node.Sink("out", "json://out.json", "C"));
        edges.add(new Edge(before, "out", Edge.Kind.ROWS, "C"));
        return Pipelines.dag(List.of(contract), nodes, edges);
    }

    private static Herd herd(long storageBytes, boolean slicePerStep, String... commands) {
        return new Herd(
                "meteo",
                new TreeMap<>(),
                new Herd.Quota(12, 24_000, 3 * GIB, storageBytes),
                IsolationLevel.FULL,
                slicePerStep,
                List.of(commands));
    }

    private static Outcome<Plan> plan(Dag dag, Herd herd) {
        List<Plugin> plugins = new ArrayList<>(Pipelines.ALL);
        plugins.add(STEPS);
        return new PlannerComponent()
                .plan(dag, Pipelines.DIGEST, herd, IsolationLevel.FULL, plugins);
    }

    @Test
    void slicesShareTheScratchSpaceOfAHerdThatHasLess() {
        Dag dag =
                dag(
                        Pipelines.contract("C", "type"),
                        plug("Sort", "sort", Map.of()),
                        plug("Again", "sort", Map.of()));
        assertThat(scratch(dag, herd(2 * GIB, true))).containsExactly(0L, GIB, GIB, 0L);
        assertThat(scratch(dag, herd(2 * GIB, false))).containsExactly(0L, 2 * GIB, 0L);
    }

    private static List<Long> scratch(Dag dag, Herd herd) {
        return plan(dag, herd).orThrow().slices().stream()
                .map(it -> it.resources().scratchBytes())
                .toList();
    }

    @Test
    void aProgramThatTheHerdGrantsIsPlannedWithItsFiles() {
        Node score =
                plug(
                        "Score",
                        "command",
                        Map.of(
                                "run", List.of("python3", "scripts/score.py", "-v"),
                                "files", List.of("model.json"),
                                "wire", List.of("arrow")));
        Dag dag = dag(Pipelines.contract("C", "type"), score);
        Plan plan = plan(dag, herd(GIB, false, "jq", "python3")).orThrow();
        SlicePlan.Command command = Objects.requireNonNull(plan.sliceOf("Score").command());
        assertThat(command.program()).isEqualTo("python3");
        assertThat(command.files()).containsExactly("scripts/score.py", "model.json");
        assertThat(plan.sliceOf("in").command()).isNull();
    }

    @Test
    void aCommandThatTheHerdDoesNotGrantIsRefused() {
        Node score = plug("Score", "command", Map.of("run", List.of("/usr/bin/python3", "x.py")));
        Dag dag = dag(Pipelines.contract("C", "type"), score);
        for (Herd herd : List.of(herd(GIB, false), herd(GIB, false, "python3"))) {
            Outcome<Plan> outcome = plan(dag, herd);
            assertThat(outcome).isInstanceOf(Outcome.Refused.class);
            Problem problem = ((Outcome.Refused<Plan>) outcome).problems().getFirst();
            assertThat(problem.code()).isEqualTo("RNK-PLAN-007");
            assertThat(problem.exit()).isEqualTo(ExitStatus.REFUSED);
            assertThat(problem.message())
                    .startsWith("step 'Score' runs '/usr/bin/python3', but herd 'meteo' grants");
            assertThat(problem.remedy()).contains("commands = [\"/usr/bin/python3\"]");
        }
    }

    /** Uses two branches from one source, each masked with a key, followed by another mask. */
    @Test
    void stepsWithTheSameSecretsShareASliceAndOthersHaveTheirOwn() {
        List<Node> nodes = new ArrayList<>();
        List<Edge> edges = new ArrayList<>();
        nodes.add(new Node.Source("in", "csv://in.csv", "C", true));
        for (String name : List.of("a", "b", "c", "plain")) {
            nodes.add(plug(name, "sort", Map.of()));
            edges.add(new Edge("in", name, Edge.Kind.ROWS, "C"));
        }
        nodes.add(plug("d", "sort", Map.of()));
        edges.add(new Edge("a", "d", Edge.Kind.ROWS, "C"));
        Dag dag = Pipelines.dag(List.of(Pipelines.contract("C", "type")), nodes, edges);
        SortedMap<String, Authority> authorities = new TreeMap<>();
        authorities.put("a", new Authority(List.of("key"), List.of()));
        authorities.put("b", new Authority(List.of("key"), List.of()));
        authorities.put("c", new Authority(List.of("key", "other"), List.of()));
        authorities.put("d", new Authority(List.of("key"), List.of()));
        Dag secret = with(dag, authorities);

        List<SlicePlan> slices = plan(secret, herd(2 * GIB, false)).orThrow().slices();

        assertThat(slices)
                .extracting(SlicePlan::nodes)
                .containsExactly(
                        List.of("in"),
                        List.of("plain"),
                        List.of("a", "b"),
                        List.of("c"),
                        List.of("d"));
        assertThat(slices.get(2).reason()).isEqualTo("only this slice receives the secret key");
        assertThat(slices.get(3).reason())
                .isEqualTo("only this slice receives the secrets key, other");
        assertThat(plan(secret, herd(2 * GIB, true)).orThrow().slices()).hasSize(6);
    }

    @Test
    void whatReachesAHostHasItsOwnSliceIfTheHerdGrantsIt() {
        Dag dag = dag(Pipelines.contract("C", "type"));
        SortedMap<String, Authority> authorities = new TreeMap<>();
        authorities.put("in", new Authority(List.of("pw"), List.of("db:1", "db:2")));
        Dag reaching = with(dag, authorities);

        Outcome<Plan> refused = plan(reaching, reaching("db:1"));
        assertThat(((Outcome.Refused<Plan>) refused).problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-PLAN-008");
                    assertThat(it.exit()).isEqualTo(ExitStatus.REFUSED);
                    assertThat(it.message())
                            .isEqualTo("'in' connects to 'db:2', but herd 'meteo' grants db:1");
                });
        assertThat(plan(reaching, reaching("db:1", "db:2")).orThrow().slices().getFirst().reason())
                .isEqualTo(
                        "only this slice reads the input of 'in', with access to "
                                + "secret pw and host db:1,"
                                + " db:2");
    }

    @Test
    void aRoleMustBeGrantedToTheHerd() {
        String role = "arn:aws:iam::123456789012:role/lake";
        Dag dag =
                with(
                        dag(Pipelines.contract("C", "type")),
                        new TreeMap<>(Map.of("in", new Authority(List.of(), List.of(), role))));
        Herd plain = herd(GIB, false);
        Herd granted =
                new Herd(
                        "meteo",
                        new TreeMap<>(Map.of(Herd.ROLES, role)),
                        plain.quota(),
                        plain.isolation(),
                        false);

        assertThat(((Outcome.Refused<Plan>) plan(dag, plain)).problems())
                .singleElement()
                .satisfies(it -> assertThat(it.code()).isEqualTo("RNK-PLAN-015"));
        assertThat(plan(dag, granted).orThrow().slices().getFirst().reason())
                .endsWith("with access to role " + role);
    }

    @Test
    void personalDataInClearIsRefusedWhereTheHerdDemandsThatItIsMasked() {
        Dag plain = dag(Pipelines.contract("C", "type"));
        Dag open = labelled(plain, "out: email");

        assertThat(plan(open, herd(GIB, false))).isInstanceOf(Outcome.Done.class);
        assertThat(plan(plain, strict())).isInstanceOf(Outcome.Done.class);
        assertThat(((Outcome.Refused<Plan>) plan(open, strict())).problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-PLAN-009");
                    assertThat(it.message()).contains("(out: email)");
                });
    }

    @Test
    void whoeverDidNotLookForPersonalDataDoesNotSayThatThereIsNone() {
        Contract contract = Pipelines.contract("C", "type");
        DataType text = DataType.of(DataType.Kind.STRING);
        Dag older =
                dag(
                        new Contract(
                                "C",
                                "c",
                                "1.0.0",
                                "",
                                "Weather$C",
                                List.of(new Field("station", "station", text, true, null, null)),
                                contract.rules(),
                                null,
                                null,
                                null));

        assertThat(plan(older, herd(GIB, false))).isInstanceOf(Outcome.Done.class);
        assertThat(plan(labelled(older, Dag.NO_PERSONAL_IN_CLEAR), strict()))
                .isInstanceOf(Outcome.Done.class);
        assertThat(((Outcome.Refused<Plan>) plan(older, strict())).problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-PLAN-009");
                    assertThat(it.message())
                            .contains("may write unmasked personal data", "an earlier version");
                });
    }

    private static Herd strict() {
        SortedMap<String, String> demand = new TreeMap<>();
        demand.put(Herd.PERSONAL_DATA, Herd.MASKED);
        Herd meteo = herd(GIB, false);
        return new Herd("meteo", demand, meteo.quota(), meteo.isolation(), false);
    }

    private static Dag labelled(Dag plain, String open) {
        SortedMap<String, String> labels = new TreeMap<>();
        labels.put(Dag.PERSONAL_IN_CLEAR, open);
        return new Dag(
                plain.format(),
                plain.scenario(),
                plain.herd(),
                labels,
                plain.contracts(),
                plain.nodes(),
                plain.edges(),
                plain.requirements(),
                plain.sources());
    }

    private static Herd reaching(String... hosts) {
        Herd herd = herd(GIB, false);
        return new Herd(
                herd.name(),
                herd.labels(),
                herd.quota(),
                herd.isolation(),
                false,
                List.of(),
                List.of(hosts));
    }

    private static Dag with(Dag dag, SortedMap<String, Authority> authorities) {
        return new Dag(
                dag.format(),
                dag.scenario(),
                dag.herd(),
                dag.labels(),
                dag.contracts(),
                dag.nodes(),
                dag.edges(),
                dag.requirements(),
                dag.sources(),
                dag.policy(),
                authorities);
    }

    @Test
    void commandsCountAgainstTheQuota() {
        Node score = plug("Score", "command", Map.of("run", List.of("jq")));
        Herd three =
                new Herd(
                        "meteo",
                        new TreeMap<>(),
                        new Herd.Quota(3, 24_000, 3 * GIB),
                        IsolationLevel.FULL,
                        false,
                        List.of("jq"));
        Outcome<Plan> outcome = plan(dag(Pipelines.contract("C", "type"), score), three);
        assertThat(((Outcome.Refused<Plan>) outcome).problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-PLAN-004");
                    assertThat(it.message()).startsWith("the plan requires 4 slices");
                });
    }

    @Test
    void aConnectionGrantsItsHostOnlyBelowItsAddress() {
        Connection dwh = new Connection("store://db:5000/dev", new TreeMap<>());
        Herd dev =
                Herd.named("dev")
                        .in(
                                new Environment(
                                        "dev", new TreeMap<>(Map.of("dwh", dwh)), new TreeMap<>()));

        assertThat(HerdGrants.refused(dev, writing("store://db:5000/dev/a"), List.of())).isEmpty();
        for (String other : List.of("prod/a", "develop/a", "dev/../prod/a")) {
            assertThat(HerdGrants.refused(dev, writing("store://db:5000/" + other), List.of()))
                    .singleElement()
                    .asString()
                    .contains("outside the connections of herd 'dev'");
        }

        Dag step = dag(Pipelines.contract("C", "type"), plug("Score", "command", Map.of()));
        Authority host = new Authority(List.of(), List.of("db:5000"));
        assertThat(
                        HerdGrants.refused(
                                dev, with(step, new TreeMap<>(Map.of("Score", host))), List.of()))
                .singleElement()
                .asString()
                .contains("RNK-PLAN-008", "[grants]");
    }

    private static Dag writing(String uri) {
        Dag dag = dag(Pipelines.contract("C", "type")).at(Map.of("out", uri));
        Authority host = new Authority(List.of(), List.of("db:5000"));
        return dag.with(dag.labels(), dag.nodes(), new TreeMap<>(Map.of("out", host)));
    }
}
