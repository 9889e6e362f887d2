package io.runink.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Placement;
import io.runink.api.dag.Placement.Amount;
import io.runink.api.error.Outcome;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Sizing;
import io.runink.api.plan.Usage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SliceSizesTest {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final Herd.Quota WIDE = new Herd.Quota(256, 512_000, 256 * GIB, 256 * GIB);
    private static final Dag SORT = Pipelines.plugged(Pipelines.chain(1, "sort"));

    private static Outcome<Plan> plan(Dag dag, Herd.Quota quota, Sizing sizing) {
        Herd herd = Herd.named("meteo").within(quota);
        return new PlannerComponent()
                .plan(
                        dag,
                        Pipelines.DIGEST,
                        herd,
                        IsolationLevel.FULL,
                        Pipelines.ALL,
                        null,
                        sizing);
    }

    private static Sizing on(long inputBytes, long memoryBytes) {
        return new Sizing(inputBytes, memoryBytes, new AgentCapacity("n1", memoryBytes, 16_000));
    }

    private static Resources sort(Dag dag, Herd.Quota quota, Sizing sizing) {
        return plan(dag, quota, sizing).orThrow().sliceOf("sort").resources();
    }

    private static Dag requiring(Dag dag, String node, Amount amount) {
        return new Dag(
                Dag.PLACED,
                dag.scenario(),
                dag.herd(),
                dag.labels(),
                dag.contracts(),
                dag.nodes(),
                dag.edges(),
                dag.requirements(),
                dag.sources(),
                dag.policy(),
                dag.authorities(),
                null,
                new Placement(new TreeMap<>(Map.of(node, amount)), List.of(), List.of()));
    }

    @Test
    void aSmallProjectWithManyQueriesFitsTheDefaultQuotaOnTwoCores() {
        Dag dag =
                Pipelines.plugged(Pipelines.chain(4, "sql-1", "sql-2", "sql-3", "sql-4", "sql-5"));

        Plan plan = plan(dag, Herd.Quota.STANDARD, on(20_000, 8 * GIB)).orThrow();

        assertThat(plan.slices()).hasSize(10);
        assertThat(Usage.of(plan).cpuMillis()).isEqualTo(10_000);
        assertThat(Usage.of(plan).memoryBytes()).isLessThanOrEqualTo(3 * GIB);
    }

    @Test
    void slicesGetLessThanTheDefaultMemoryOnlyForInputsThatAreKnownToBeSmall() {
        Dag dag = Pipelines.chain(20);

        assertThat(plan(dag, WIDE, on(MIB, 4 * GIB)).orThrow().slices())
                .allMatch(it -> it.resources().memoryBytes() == 160 * MIB);
        for (long input : new long[] {-1, GIB}) {
            assertThat(plan(dag, WIDE, on(input, 4 * GIB)).orThrow().slices())
                    .allMatch(it -> it.resources().memoryBytes() == 256 * MIB);
        }
    }

    @Test
    void aPlanThatFitsKeepsTheDefaults() {
        assertThat(sort(SORT, WIDE, on(MIB, 8 * GIB)))
                .isEqualTo(Resources.STANDARD.withScratch(Resources.SCRATCH_STANDARD));
    }

    @Test
    void aSortGrowsWithItsInputUpToHalfOfTheQuotaAndTheMachine() {
        assertThat(sort(SORT, WIDE, on(100 * MIB, 64 * GIB)).memoryBytes()).isEqualTo(GIB);
        assertThat(sort(SORT, WIDE, on(10 * GIB, 64 * GIB)))
                .isEqualTo(Resources.STANDARD.withMemory(4 * GIB).withScratch(30 * GIB));
        assertThat(sort(SORT, WIDE, on(10 * GIB, 2 * GIB)).memoryBytes()).isEqualTo(512 * MIB);
        assertThat(sort(SORT, Herd.Quota.STANDARD, on(10 * GIB, 64 * GIB)))
                .isEqualTo(Resources.STANDARD.withMemory(GIB).withScratch(16 * GIB));
    }

    @Test
    void statedLimitsNeitherGrowNorShrink() {
        Dag dag = requiring(SORT, "sort", new Amount(3000, 300 * MIB));

        assertThat(sort(dag, WIDE, on(10 * GIB, 64 * GIB)).memoryBytes()).isEqualTo(300 * MIB);
        Resources tight = sort(dag, new Herd.Quota(3, 4000, 640 * MIB), on(MIB, 64 * GIB));
        assertThat(tight.memoryBytes()).isEqualTo(300 * MIB);
        assertThat(tight.cpuMillis()).isEqualTo(3000);
    }

    @Test
    void aRejectionNamesTheSmallestQuotaThatWouldDo() {
        Dag dag = requiring(SORT, "sort", new Amount(3000, GIB));

        Outcome<Plan> outcome = plan(dag, new Herd.Quota(2, 2000, GIB), on(MIB, 64 * GIB));

        assertThat(((Outcome.Refused<Plan>) outcome).problems().getFirst().remedy())
                .contains("slices = 3 and cpu = 4 and memory = \"1344 MiB\"");
        assertThat(plan(dag, new Herd.Quota(3, 4000, 1344 * MIB), on(MIB, 64 * GIB)))
                .isInstanceOf(Outcome.Done.class);
    }

    @Test
    void onlyTheSlicesThatCarryWideRowsAreEnlarged() {
        List<Field> fields =
                IntStream.range(0, 2000)
                        .mapToObj(i ->
                                new Field(
                                        "c" + i,
                                        "c" + i,
                                        DataType.of(DataType.Kind.STRING),
                                        false,
                                        null,
                                        null))
                        .toList();
        Contract wide =
                new Contract(
                        "Reading", "Reading", "1.0.0", "", "", fields, List.of(), null, null, null);
        Dag chain = Pipelines.chain(1, "Narrow");
        Dag dag =
                Pipelines.dag(
                        List.of(wide, chain.contract("Checked")), chain.nodes(), chain.edges());

        assertThat(plan(dag, WIDE, on(MIB, 8 * GIB)).orThrow().slices())
                .map(it -> it.resources().memoryBytes())
                .containsExactly(512 * MIB, 512 * MIB, 256 * MIB);
    }
}
