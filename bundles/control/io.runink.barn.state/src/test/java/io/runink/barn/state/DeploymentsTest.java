package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.Fire;
import io.runink.api.barn.BarnCommand.PauseDeployment;
import io.runink.api.barn.BarnCommand.PutDeployment;
import io.runink.api.barn.BarnCommand.RemoveDeployment;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DeploymentsTest {

    private static final Instant LATER = Samples.START.plus(Duration.ofHours(1));
    private static final Deployment SETTLE = Samples.deployment("farm", "settle");

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void deploy() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new PutDeployment(SETTLE, Samples.START));
    }

    @Test
    void aMomentGetsOneRunHoweverOftenItFires() {
        Fire fire = fire(Samples.enqueue("r1", "settle", LATER));

        barn.submit(fire);
        barn.submit(fire);
        barn.submit(fire(Samples.enqueue("r2", "settle", LATER)));

        assertThat(barn.image().runs()).containsOnlyKeys("r1");
        assertThat(barn.image().waiting()).extracting(QueuedRun::run).containsExactly("r1");
        assertThat(barn.image().automation().open(SETTLE)).hasSize(1);
        assertThat(settle().moments()).isEqualTo(fire.decided());

        barn.submit(Samples.end("r1", RunStatus.FAILED));
        assertThat(barn.image().automation().open(SETTLE)).isEmpty();
    }

    @Test
    void aRunThatIsRefusedLeavesTheMomentOpen() {
        barn.submit(Samples.open("r1"));

        assertThatThrownBy(() -> barn.submit(fire(Samples.enqueue("r1", "settle", LATER))))
                .hasMessageStartingWith("RNK-BARN-002");
        assertThatThrownBy(() -> barn.submit(fire(Samples.enqueue("r2", "other", LATER))))
                .hasMessageStartingWith("RNK-BARN-006");
        assertThat(settle().moments()).isEqualTo(Moments.after(Samples.START));
        assertThat(barn.image().runs()).containsOnlyKeys("r1");
    }

    @Test
    void whatIsPausedOrRemovedStartsNothing() {
        barn.submit(new PauseDeployment("farm", "settle", true, LATER));
        barn.submit(fire(Samples.enqueue("r1", "settle", LATER)));
        assertThat(barn.image().runs()).isEmpty();
        assertThat(settle().paused()).isTrue();

        barn.submit(new PauseDeployment("farm", "settle", false, LATER));
        barn.submit(new PauseDeployment("farm", "settle", false, LATER.plusSeconds(9)));
        assertThat(settle().since()).isEqualTo(LATER);

        barn.submit(new RemoveDeployment("farm", "settle"));
        barn.submit(fire(Samples.enqueue("r1", "settle", LATER)));
        assertThat(barn.image().runs()).isEmpty();
        assertThat(barn.image().automation().deployments()).isEmpty();
    }

    @Test
    void anotherDefinitionKeepsWhatWasDecided() {
        barn.submit(fire(Samples.enqueue("r1", "settle", LATER)));
        Moments decided = settle().moments();

        barn.submit(new PutDeployment(with(SETTLE.trigger(), "sha256:e"), LATER.plusSeconds(9)));
        assertThat(settle().moments()).isEqualTo(decided);

        Trigger daily = new Trigger("every day", Trigger.UTC, Duration.ZERO);
        barn.submit(new PutDeployment(with(daily, "sha256:e"), LATER.plusSeconds(9)));
        assertThat(settle().moments()).isEqualTo(decided.until(LATER.plusSeconds(9)));
        assertThat(settle().deployment().dagDigest()).isEqualTo("sha256:e");
    }

    @Test
    void aRunThatWaitsKeepsItsCodeWhenAnotherIsDeployed() {
        barn.submit(fire(Samples.enqueue("r1", "settle", LATER)));
        List<QueuedRun> waiting = barn.image().waiting();

        barn.submit(new PutDeployment(with(SETTLE.trigger(), "sha256:e"), LATER.plusSeconds(9)));

        assertThat(barn.image().waiting()).isEqualTo(waiting).hasSize(1);
        assertThat(waiting.getFirst().assignment().plan().dagDigest()).isNotEqualTo("sha256:e");
    }

    @Test
    void unknownNamesAreRefused() {
        assertThatThrownBy(() -> barn.submit(new RemoveDeployment("farm", "setle")))
                .hasMessageStartingWith("RNK-BARN-039")
                .hasMessageContaining("did you mean 'settle'?");
        assertThatThrownBy(() -> barn.submit(new PauseDeployment("dairy", "settle", true, LATER)))
                .hasMessageStartingWith("RNK-BARN-039");
        assertThatThrownBy(() ->
                        barn.submit(new PutDeployment(Samples.deployment("dairy", "a"), LATER)))
                .hasMessageStartingWith("RNK-BARN-001");
    }

    @Test
    void aHomeWhoseNodeGetsAnotherNameGoesOn() {
        assertThat(
                        Objects.requireNonNull(
                                        barn.image()
                                                .renamed("n7")
                                                .automation()
                                                .deployments()
                                                .get("farm/settle"))
                                .deployment()
                                .node())
                .isEqualTo("n7");
    }

    private static Fire fire(@Nullable EnqueueRun run) {
        Moments seen = Moments.after(Samples.START);
        return new Fire("farm", "settle", seen, seen.until(LATER).started(LATER, "r1"), run);
    }

    private static Deployment with(Trigger trigger, String digest) {
        return new Deployment(
                SETTLE.herd(),
                SETTLE.name(),
                SETTLE.scenario(),
                digest,
                trigger,
                Rules.STANDARD,
                SETTLE.node(),
                SETTLE.workspace(),
                SETTLE.inputs(),
                SETTLE.outputs(),
                null,
                "");
    }

    private Deployed settle() {
        return Objects.requireNonNull(barn.image().automation().deployments().get("farm/settle"));
    }

    @Test
    void aDraftDoesNotReplaceWhatWasAppliedAfterItsChecks() {
        PutDeployment stale = draft();
        barn.submit(Samples.apply(barn.image(), "farm", List.of(SETTLE)));
        assertThatThrownBy(() -> barn.submit(stale)).hasMessageStartingWith("RNK-BARN-055");
        assertThat(settle().deployment().project()).isEqualTo("shop");

        barn.submit(draft());
        assertThat(settle().deployment()).isEqualTo(stale.deployment());
        assertThat(FormatVersion.of(stale)).isEqualTo(FormatVersion.ELEVENTH);
        assertThat(Json.bytes(new PutDeployment(SETTLE, LATER)))
                .asString()
                .doesNotContain("revision");
    }

    private PutDeployment draft() {
        return new PutDeployment(
                Samples.daily("farm", "settle"),
                LATER,
                Sha256.hex(Json.bytes(barn.image().basis("farm"))));
    }
}
