package io.runink.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A connector may depend on other connectors, which are loaded with it. */
final class NeededConnectorTest {

    private static final Plugin LAKE =
            new Plugin(
                    "lake",
                    "1.0.0",
                    "00",
                    Path.of("/plugins/lake.jar"),
                    List.of(
                            new ConnectorDescriptor(
                                    "csv",
                                    List.of("source"),
                                    "lake",
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    ConnectorDescriptor.HOST,
                                    443,
                                    ConnectorDescriptor.Description.NONE,
                                    ConnectorDescriptor.SINCE,
                                    List.of("json"))),
                    List.of());

    private static Outcome<Plan> plan(Plugin... plugins) {
        return new AuthorityPlanner()
                .plan(
                        Pipelines.chain(1),
                        Pipelines.DIGEST,
                        Herd.named("meteo"),
                        IsolationLevel.FULL,
                        List.of(plugins));
    }

    @Test
    void isLoadedBesideTheOneThatNeedsIt() {
        Plan plan = plan(LAKE, Pipelines.FILES, Pipelines.TYPES, Pipelines.VALUES).orThrow();

        assertThat(plan.sliceOf("source-1").plugins())
                .containsExactly("io.runink.connector.file", "io.runink.contract.type", "lake");
    }

    @Test
    void hasToBeInstalled() {
        assertThat(plan(LAKE, Pipelines.TYPES, Pipelines.VALUES))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        it ->
                                assertThat(((Outcome.Refused<?>) it).problems())
                                        .extracting(Problem::message)
                                        .contains(
                                                "scheme 'json' requires a source connector, but"
                                                        + " none is installed"));
    }
}
