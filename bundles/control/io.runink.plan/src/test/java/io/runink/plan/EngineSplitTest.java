package io.runink.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plugin.Plugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests which parts of a pipeline run on an engine and which stay on the node. */
final class EngineSplitTest {

    private static final Engine BIG = new Engine("big", "spark://there:7077", "/shared", "", 0);

    private static final List<Plugin> BUILT_IN =
            Pipelines.ALL.stream().map(it -> it.builtIn(true)).toList();

    private static Herd herd(String engines) {
        return new Herd(
                "desk",
                new TreeMap<>(Map.of(Herd.ENGINES, engines)),
                Herd.Quota.STANDARD,
                IsolationLevel.FULL,
                false);
    }

    private static Outcome<Plan> plan(Dag dag, Herd herd, List<Plugin> plugins) {
        return new AuthorityPlanner()
                .plan(dag, Pipelines.DIGEST, herd, IsolationLevel.FULL, plugins, BIG);
    }

    private static List<Problem> refused(Dag dag, Herd herd) {
        return ((Outcome.Refused<Plan>) plan(dag, herd, BUILT_IN)).problems();
    }

    private static List<List<String>> nodes(Plan plan) {
        return plan.slices().stream().map(SlicePlan::nodes).toList();
    }

    @Test
    void whatLooksAtOneRowMovesAndSinksStay() {
        Dag dag = Pipelines.plugged(Pipelines.chain(2, "filter-a", "filter-b"));

        Plan plan = plan(dag, herd("small, big"), BUILT_IN).orThrow();

        assertThat(nodes(plan))
                .containsExactly(
                        List.of("source-1", "source-2", "filter-a", "filter-b"),
                        List.of("sink", "dlq"));
        assertThat(plan.slices().getFirst().engine()).isEqualTo(BIG);
        assertThat(plan.slices().getLast().engine()).isNull();
        assertThat(plan.crossings()).allMatch(it -> List.of("sink", "dlq").contains(it.to()));
    }

    @Test
    void aStepThatNeedsRowsToMeetStaysWithAllThatFollowsIt() {
        Dag dag = Pipelines.plugged(Pipelines.chain(1, "filter-a", "sql-b", "filter-c"));

        Plan plan = plan(dag, herd("big"), BUILT_IN).orThrow();

        assertThat(nodes(plan))
                .containsExactly(
                        List.of("source-1", "filter-a"),
                        List.of("sql-b"),
                        List.of("filter-c"),
                        List.of("sink", "dlq"));
        assertThat(plan.slices().get(1).reason())
                .contains("'sql-b' runs locally: it combines rows");
        assertThat(plan.slices().get(2).reason())
                .contains("'filter-c' runs locally: its rows come from 'sql-b'");
    }

    @Test
    void aStepWhoseRowsMeetByTheirKeysMovesWithAllThatFollowsIt() {
        Dag dag = Pipelines.plugged(Pipelines.chain(1, "filter-a", "sort-b", "filter-c"));

        Plan plan = plan(dag, herd("big"), BUILT_IN).orThrow();

        assertThat(nodes(plan))
                .containsExactly(
                        List.of("source-1", "filter-a", "sort-b", "filter-c"),
                        List.of("sink", "dlq"));
        assertThat(plan.slices().getFirst().reason()).endsWith("; rows are exchanged for 'sort-b'");
        assertThat(plan.slices().getFirst().resources().scratchBytes()).isPositive();
    }

    /** Returns a DAG with two sources, an aggregate after one, and a step that combines both. */
    private static Dag aggregated(Map<String, List<String>> parameters) {
        Dag chain = Pipelines.chain(2, "totals", "both");
        List<Node> nodes =
                chain.nodes().stream()
                        .map(it ->
                                it.name().equals("totals")
                                        ? new Node.Step(
                                                "totals",
                                                new Node.Work.Plug(
                                                        "aggregate", new TreeMap<>(parameters)),
                                                "Reading",
                                                "Checked",
                                                true)
                                        : it)
                        .toList();
        List<Edge> edges =
                chain.edges().stream()
                        .map(it ->
                                it.from().equals("source-2") && it.to().equals("totals")
                                        ? new Edge("source-2", "both", it.kind(), "Checked")
                                        : it)
                        .toList();
        return Pipelines.dag(chain.contracts(), nodes, edges);
    }

    /** Returns the name of each node that stays, followed by the reason. */
    private static String staying(Map<String, List<String>> parameters) {
        return plan(aggregated(parameters), herd("big"), BUILT_IN).orThrow().slices().stream()
                .map(SlicePlan::reason)
                .reduce("", String::concat);
    }

    @Test
    void anAggregateThatMakesOneRowOfAllStays() {
        assertThat(staying(Map.of()))
                .contains("'totals' runs locally: it combines rows of all parts")
                .contains("'both' runs locally: its rows come from 'totals'");
        assertThat(staying(Map.of("by", List.of())))
                .contains("'totals' runs locally: it combines rows of all parts");
    }

    @Test
    void whereRowsOfSeveralStagesMeetNoOrderHoldsSoTheNodeStays() {
        assertThat(staying(Map.of("by", List.of("station"))))
                .doesNotContain("'totals' runs locally")
                .contains(
                        "'both' runs locally: it combines inputs that are partitioned differently");
    }

    @Test
    void aStepOfAnotherPlugInStaysSinceNobodyKnowsWhatItKeeps() {
        Dag dag = Pipelines.plugged(Pipelines.chain(1, "filter-a"));

        assertThat(nodes(plan(dag, herd("big"), Pipelines.ALL).orThrow()))
                .containsExactly(List.of("source-1"), List.of("filter-a"), List.of("sink", "dlq"));
    }

    /** Returns the reason for the placement of the first source if it is in an external system. */
    private static String remote(String scheme, boolean builtIn) {
        Dag chain = Pipelines.chain(2);
        List<Node> nodes = new ArrayList<>(chain.nodes());
        nodes.set(0, new Node.Source("source-1", scheme + "://lake:443/in.csv", "Reading", true));
        List<Plugin> plugins = new ArrayList<>(BUILT_IN);
        plugins.add(Pipelines.connecting(scheme).builtIn(builtIn));
        return plan(Pipelines.dag(chain.contracts(), nodes, chain.edges()), herd("big"), plugins)
                .orThrow()
                .sliceOf("source-1")
                .reason();
    }

    @Test
    void filesOfAStorageAreCopiedForItUnlessTheirSecretWouldMeetCodeOfOthers() {
        assertThat(remote("s3", true)).contains("this node copies the files of 'source-1'");
        assertThat(remote("s3", false))
                .contains("runs locally: it would be read without isolation");
        assertThat(remote("https", true))
                .contains("runs locally: it reads from an external system");
    }

    @Test
    void aHerdThatNamesNoEngineRefusesAndSaysWhatWouldAllowIt() {
        List<Problem> problems = refused(Pipelines.chain(1), Herd.named("desk"));

        assertThat(problems).hasSize(1);
        assertThat(problems.getFirst().code()).isEqualTo("RNK-PLAN-020");
        assertThat(problems.getFirst().exit().code()).isEqualTo(4);
        assertThat(problems.getFirst().remedy()).contains("engines = [\"big\"] to [grants]");
    }

    @Test
    void aPipelineOfWhichNothingMovesIsRefusedWithTheReason() {
        Dag chain = Pipelines.chain(1);
        Dag dag =
                Pipelines.dag(
                        List.of(
                                Pipelines.contract("Reading", RuleClass.DATASET, "sql"),
                                Pipelines.contract("Checked", "type")),
                        chain.nodes(),
                        chain.edges());

        List<Problem> problems = refused(dag, herd("big"));

        assertThat(problems)
                .filteredOn(it -> it.code().equals("RNK-PLAN-021"))
                .singleElement()
                .extracting(Problem::message)
                .asString()
                .contains("source 'source-1' runs locally")
                .contains("rule 'station.sql' needs all rows at once");
    }

    @Test
    void secretsReachOnlyAnEngineThatTheHerdTrusts() {
        Dag plain = Pipelines.plugged(Pipelines.chain(1, "filter-a"));
        Authority key = new Authority(List.of("key"), List.of());
        Dag dag = plain.with(plain.labels(), plain.nodes(), new TreeMap<>(Map.of("filter-a", key)));

        assertThat(nodes(plan(dag, trusting("small"), BUILT_IN).orThrow()).getFirst())
                .containsExactly("source-1");
        List<SlicePlan> slices = plan(dag, trusting("big"), BUILT_IN).orThrow().slices();
        assertThat(slices.getFirst().nodes()).containsExactly("source-1", "filter-a");
        assertThat(slices.getFirst().reason()).endsWith("can read these secrets: key");
        assertThat(slices.getLast().reason()).contains("'sink' runs locally: tasks write only");
    }

    private static Herd trusting(String engine) {
        return new Herd(
                "desk",
                new TreeMap<>(Map.of(Herd.ENGINES, "big", Herd.TRUSTED_ENGINES, engine)),
                Herd.Quota.STANDARD,
                IsolationLevel.FULL,
                false);
    }

    @Test
    void aBucketRequiresTrustAndAConnectionWhichThePlanRetains() {
        Engine engine =
                new Engine("big", "local:2", StagingBucket.encode("s3://{lake}/tmp/"), "", 0);
        List<Problem> problems = new ArrayList<>();
        HerdGrants.bound(herd("big"), engine, problems);
        assertThat(problems.toString()).contains("does not trust it", "no S3 connection 'lake'");

        SortedMap<String, List<String>> options =
                new TreeMap<>(Map.of("ca", List.of("a=\nb+"), "secrets", List.of("key")));
        Engine bound = StagingBucket.bind(engine, new Connection("s3://store:443/lake", options));
        assertThat(StagingBucket.of(bound))
                .contains(new Connection("s3://store:443/lake/tmp", options));
        assertThat(StagingBucket.encode("s3://{lake}/../other")).doesNotStartWith("/");
    }

    @Test
    void aRowLimitOverSeveralFilesStaysOnTheNode() {
        Dag dag =
                Pipelines.plugged(Pipelines.chain(2, "filter-a"))
                        .at(Map.of("source-1", "csv:///in/a.csv", "source-2", "csv:///in/*.csv"))
                        .with("take", Map.of("source-1", "5", "source-2", "5"));

        assertThat(nodes(plan(dag, herd("big"), BUILT_IN).orThrow()).getFirst())
                .containsExactly("source-1");
    }
}
