package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EndRun;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.Fill;
import io.runink.api.barn.BarnCommand.OpenBackfill;
import io.runink.api.barn.BarnCommand.PutDeployment;
import io.runink.api.barn.BarnCommand.RemoveDeployment;
import io.runink.api.barn.BarnCommand.StopBackfill;
import io.runink.api.barn.Retry;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A backfill of January, two days at a time. */
final class BackfillsTest {

    private static final Deployment SETTLE = Samples.daily("farm", "settle");
    private static final PartitionKey FIRST = new PartitionKey("2025-01-01");
    private static final PartitionKey SECOND = FIRST.plus(1);
    private static final PartitionKey THIRD = FIRST.plus(2);

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void ask() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new PutDeployment(SETTLE, Samples.START));
        barn.submit(new OpenBackfill(backfill("b1")));
    }

    private static Backfill backfill(String id) {
        return new Backfill(
                id, SETTLE, FIRST, new PartitionKey("2025-01-31"), 2, false, Samples.START);
    }

    private Backfill now() {
        return Objects.requireNonNull(barn.image().automation().backfills().get("b1"));
    }

    private static Fill fill(PartitionKey partition, String run) {
        return new Fill(
                "b1", partition.text(), partition.plus(1).text(), run(partition, run), "", "");
    }

    private static EnqueueRun run(PartitionKey partition, String run) {
        return Samples.enqueue(run, "settle", partition, "b1");
    }

    private PartitionSet complete() {
        return Objects.requireNonNull(barn.image().automation().deployments().get("farm/settle"))
                .complete();
    }

    @Test
    void aPartitionGetsOneRunHoweverOftenItIsFilled() {
        barn.submit(fill(FIRST, "r1"));
        barn.submit(fill(FIRST, "r1"));
        barn.submit(fill(FIRST, "r2"));

        assertThat(barn.image().runs()).containsOnlyKeys("r1");
        assertThat(now().next()).isEqualTo(SECOND.text());
        assertThat(barn.image().automation().open(SETTLE))
                .as("what a live moment would wait for")
                .isEmpty();
    }

    @Test
    void noMoreRunsAreOpenThanAskedFor() {
        barn.submit(fill(FIRST, "r1"));
        barn.submit(fill(SECOND, "r2"));

        assertThatThrownBy(() -> barn.submit(fill(THIRD, "r3")))
                .hasMessageStartingWith("RNK-BARN-038");
        assertThat(now().next()).isEqualTo(THIRD.text());

        barn.submit(Samples.end("r1", RunStatus.FAILED));
        barn.submit(fill(THIRD, "r3"));
        assertThat(barn.image().waiting()).hasSize(2);
    }

    @Test
    void whatFailedIsKeptUntilALaterRunCompletes() {
        barn.submit(fill(FIRST, "r1"));
        barn.submit(Samples.end("r1", RunStatus.FAILED));
        barn.submit(new Fill("b1", SECOND.text(), THIRD.text(), null, SECOND.text(), "no file"));

        assertThat(now().failed().ranges()).isEqualTo(Map.of(FIRST.text(), SECOND.text()));
        assertThat(now().reasons()).isEqualTo(Map.of(FIRST.text(), "r1", SECOND.text(), "no file"));
        assertThat(complete()).isEqualTo(PartitionSet.EMPTY);

        complete(Samples.enqueue("r2", "settle", FIRST, ""));

        assertThat(now().failed().ranges()).isEqualTo(Map.of(SECOND.text(), SECOND.text()));
        assertThat(now().done()).isEqualTo(1);
        assertThat(complete().ranges()).isEqualTo(Map.of(FIRST.text(), FIRST.text()));
    }

    private void complete(EnqueueRun run) {
        barn.submit(run);
        barn.submit(new BarnCommand.Assign(run.queued().assignment()));
        barn.submit(Samples.end(run.queued().run(), RunStatus.COMPLETED));
    }

    @Test
    void aPartitionWhoseAgentEndedIsNextAgain() {
        barn.submit(fill(FIRST, "r1"));
        barn.submit(fill(SECOND, "r2"));
        Problem gone =
                new Problem(
                        "RNK-AGENT-006",
                        ErrorType.RESOURCES,
                        ExitStatus.RUN_FAILED,
                        null,
                        "the agent ended",
                        "wait");
        RunReport sample = Samples.report("r1", RunStatus.FAILED);

        barn.submit(
                new EndRun(
                        "r1",
                        RunStatus.FAILED,
                        new RunReport(
                                "r1",
                                "farm",
                                sample.status(),
                                sample.dag(),
                                sample.isolation(),
                                sample.rows(),
                                List.of(),
                                List.of(),
                                null,
                                1,
                                List.of(gone))));

        assertThat(now().next()).isEqualTo(FIRST.text());
        assertThat(now().failed().isEmpty()).isTrue();
    }

    @Test
    void anotherAttemptIsStillTheBackfills() {
        barn.submit(fill(FIRST, "r1"));
        barn.submit(
                new EndRun(
                        "r1",
                        RunStatus.FAILED,
                        Samples.report("r1", RunStatus.FAILED),
                        new Retry("r2", Samples.START)));
        assertThat(barn.image().automation().open(now())).hasSize(1);

        barn.submit(new BarnCommand.Assign(run(FIRST, "r2").queued().assignment()));
        barn.submit(Samples.end("r2", RunStatus.COMPLETED));

        assertThat(now().failed().isEmpty()).isTrue();
        assertThat(now().done()).isEqualTo(1);
        assertThat(Objects.requireNonNull(barn.image().runs().get("r2")).partition())
                .isEqualTo(FIRST.text());
    }

    @Test
    void whatIsStoppedStartsNothingUntilItIsResumed() {
        barn.submit(new StopBackfill("b1", true));
        barn.submit(fill(FIRST, "r1"));
        assertThat(barn.image().runs()).isEmpty();

        barn.submit(new StopBackfill("b1", false));
        barn.submit(fill(FIRST, "r1"));
        assertThat(barn.image().runs()).containsOnlyKeys("r1");
    }

    @Test
    void aRemovedDeploymentStopsItsBackfills() {
        barn.submit(new RemoveDeployment("farm", "settle"));

        assertThat(now().stopped()).isTrue();
        assertThatThrownBy(() -> barn.submit(new StopBackfill("b1", false)))
                .hasMessageStartingWith("RNK-BARN-039");
        barn.submit(new PutDeployment(SETTLE, Samples.START));
        assertThat(now().stopped()).as("nobody asked for it again").isTrue();
    }

    @Test
    void partitionsOfAnotherKindAreOthers() {
        complete(Samples.enqueue("r1", "settle", FIRST, ""));
        assertThat(complete().isEmpty()).isFalse();

        barn.submit(new PutDeployment(Samples.deployment("farm", "settle"), Samples.START));

        assertThat(complete().isEmpty()).isTrue();
        assertThatThrownBy(() -> barn.submit(new OpenBackfill(backfill("b2"))))
                .hasMessageStartingWith("RNK-BARN-041");
    }

    @Test
    void onlyBackfillsWithNothingLeftAreForgotten() {
        for (int i = 2; i <= Backfills.KEPT; i++) {
            barn.submit(new OpenBackfill(backfill("b" + i)));
        }
        assertThatThrownBy(() -> barn.submit(new OpenBackfill(backfill("more"))))
                .hasMessageStartingWith("RNK-BARN-042");

        barn.submit(new Fill("b7", FIRST.text(), "", null, "", ""));
        barn.submit(new OpenBackfill(backfill("more")));

        assertThat(barn.image().automation().backfills())
                .hasSize(Backfills.KEPT)
                .containsKey("more")
                .doesNotContainKey("b7");
    }

    @Test
    void unknownIdsAreRefused() {
        assertThatThrownBy(() -> barn.submit(new StopBackfill("b2", true)))
                .hasMessageStartingWith("RNK-BARN-040");
        assertThatThrownBy(() ->
                        barn.submit(
                                new Fill(
                                        "b1",
                                        FIRST.text(),
                                        SECOND.text(),
                                        Samples.enqueue("r1", "settle", FIRST, "b2"),
                                        "",
                                        "")))
                .hasMessageStartingWith("RNK-BARN-006");
    }

    @Test
    void aPartitionWithAHeldRunGetsNoSecondRun() {
        EnqueueRun manual = Samples.enqueue("r1", "settle", FIRST, "");
        barn.submit(manual);
        barn.submit(
                Samples.hold(
                        "r1", barn.submit(new BarnCommand.Assign(manual.queued().assignment()))));
        assertThatThrownBy(() -> barn.submit(fill(FIRST, "r2")))
                .hasMessageStartingWith("RNK-BARN-072");
        assertThat(now()).isEqualTo(backfill("b1"));

        barn.submit(Samples.release("r1", false));
        barn.submit(Samples.end("r1", RunStatus.CANCELLED));
        barn.submit(fill(FIRST, "r2"));
        assertThat(barn.image().runs()).containsKey("r2");
    }

    @Test
    void aPartitionThatCompletesWhileItsRunIsPlannedGetsNoSecondRun() {
        complete(Samples.enqueue("r1", "settle", FIRST, ""));
        assertThatThrownBy(() -> barn.submit(fill(FIRST, "r2")))
                .hasMessageStartingWith("RNK-BARN-072");
    }
}
