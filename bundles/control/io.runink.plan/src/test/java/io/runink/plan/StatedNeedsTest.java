package io.runink.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Placement;
import io.runink.api.dag.Placement.Amount;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The resources that a scenario declares are the limits of its slices. */
final class StatedNeedsTest {

    private static final long GIB = 1L << 30;
    private static final Herd WIDE =
            Herd.named("meteo").within(new Herd.Quota(99, 1_000_000, 1000 * GIB));

    private static Plan plan(Map<String, Amount> amounts, List<String> labels) {
        Dag dag = Pipelines.chain(1, "Convert", "Validate");
        Dag stated =
                new Dag(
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
                        new Placement(new TreeMap<>(amounts), labels, List.of("db")));
        return new PlannerComponent()
                .plan(stated, Pipelines.DIGEST, WIDE, IsolationLevel.FULL, Pipelines.ALL)
                .orThrow();
    }

    private static Map<String, Resources> slices(Plan plan) {
        return plan.slices().stream()
                .collect(Collectors.toMap(SlicePlan::name, SlicePlan::resources));
    }

    @Test
    void theSlicesWithStepsGetWhatTheScenarioRequires() {
        Plan plan = plan(Map.of(Placement.STEPS, new Amount(4000, 4 * GIB)), List.of("zone=eu"));

        assertThat(slices(plan).get("steps"))
                .satisfies(it -> {
                    assertThat(it.memoryBytes()).isEqualTo(4 * GIB);
                    assertThat(it.cpuMillis()).isEqualTo(4000);
                });
        assertThat(plan.slices().getFirst().resources().memoryBytes())
                .isEqualTo(Resources.STANDARD.memoryBytes());
        assertThat(plan.demanded()).isEqualTo(new Demands(List.of("zone=eu"), List.of("db")));
    }

    @Test
    void aSliceGetsTheMostThatAnythingInItNeeds() {
        String step = "Convert";
        Plan plan =
                plan(
                        Map.of(Placement.STEPS, new Amount(500, GIB), step, new Amount(0, 2 * GIB)),
                        List.of());

        SlicePlan slice = plan.sliceOf(step);
        assertThat(slice.resources().memoryBytes()).isEqualTo(2 * GIB);
        assertThat(slice.resources().cpuMillis()).as("less than by itself").isEqualTo(500);
    }
}
