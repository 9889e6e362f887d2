package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.Priority;
import io.runink.api.scheme.Schemes;
import io.runink.barn.state.testing.Samples;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Silver waits for the output of bronze, and gold, which is urgent, for that of silver. */
final class DownstreamDeploymentsTest {

    private static final String BRONZE = "json:///lake/bronze/orders.json";
    private static final String SILVER = "json:///lake/silver.json";
    private static final String GOLD = "json:///lake/gold.json";

    private static final Map<String, String> OUTPUTS =
            Map.of("bronze", BRONZE, "silver", SILVER, "gold", GOLD, "loop", BRONZE);

    @Test
    void whatIsAwaitedThroughOthersIsAsUrgent() {
        DownstreamDeployments consumers =
                consumers(awaiting("silver", "json:///lake/bronze"), gold());

        assertThat(consumers.of(List.of(BRONZE)))
                .extracting(Deployment::name)
                .containsExactly("silver", "gold");
        assertThat(consumers.priority(Priority.LIVE, List.of(BRONZE))).isEqualTo(Priority.URGENT);
        assertThat(consumers.priority(Priority.LIVE, List.of(GOLD))).isEqualTo(Priority.LIVE);
        assertThat(consumers.priority(Priority.BACKFILL, List.of(BRONZE)))
                .isEqualTo(Priority.BACKFILL);
    }

    @Test
    void aLoopEnds() {
        assertThat(
                        consumers(awaiting("silver", BRONZE), gold(), awaiting("loop", GOLD))
                                .of(List.of(GOLD)))
                .extracting(Deployment::name)
                .containsExactly("loop", "silver", "gold");
    }

    @Test
    void aCycleAmongNewDeploymentsIsRejected() {
        Deployment silver = awaiting("silver", BRONZE);
        consumers(silver, gold()).refuseCycles(List.of(silver, gold()));

        assertThatThrownBy(() ->
                        consumers(silver, gold(), awaiting("loop", GOLD))
                                .refuseCycles(List.of(silver, gold())))
                .hasMessageContaining(
                        "'silver' would trigger itself in a cycle through 'gold', 'loop'");
    }

    @Test
    void aCycleThroughSubdirectoriesIsRejectedOnlyIfItWouldLoop() {
        Deployment loop = awaiting("loop", SILVER);
        Deployment deep = awaiting("silver", "json:///lake");
        assertThatThrownBy(() -> consumers(deep, loop).refuseCycles(List.of(loop)))
                .hasMessageContaining("would trigger itself");

        Deployment waiting = awaiting("silver", "json:///lake", "json:///other");
        consumers(waiting, loop).refuseCycles(List.of(loop));
    }

    private static DownstreamDeployments consumers(Deployment... deployments) {
        return new DownstreamDeployments(
                List.of(deployments), it -> List.of(OUTPUTS.get(it.name())), Schemes.RELEASED);
    }

    private static Deployment awaiting(String name, String... datasets) {
        return Samples.deployment(
                "farm",
                name,
                new Trigger("", Trigger.UTC, Duration.ZERO, List.of(datasets), List.of(), ""));
    }

    private static Deployment gold() {
        Deployment gold = awaiting("gold", SILVER);
        Rules rules = new Rules(Rules.Late.LAST, Rules.Overlap.WAIT, null, Priority.URGENT);
        return new Deployment(
                gold.herd(),
                gold.name(),
                gold.scenario(),
                gold.dagDigest(),
                gold.trigger(),
                rules,
                gold.node(),
                gold.workspace(),
                gold.inputs(),
                gold.outputs(),
                null,
                "");
    }
}
