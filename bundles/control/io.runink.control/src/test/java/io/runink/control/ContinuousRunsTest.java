package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Bookmark;
import io.runink.api.barn.Facts;
import io.runink.api.dag.Dag;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.RunCause;
import io.runink.api.deploy.Trigger;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.NodeFit;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.control.continuous.ContinuousPlans;
import io.runink.json.Json;
import io.runink.schedule.SchedulerComponent;
import io.runink.spi.change.LogBookmark;
import io.runink.support.run.ContinuousRuns;
import io.runink.trigger.TriggersComponent;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Drives a continuous deployment through the real trigger loop, scheduler and Barn. */
final class ContinuousRunsTest {

    private final InMemoryBarn barn = new InMemoryBarn();
    private Instant now = Instant.parse("2100-01-01T00:00:00Z");
    private final DueRuns due =
            new DueRuns(
                    barn,
                    new TriggersComponent(),
                    _ -> Map.of(),
                    (_, _) -> Optional.empty(),
                    (deployment, _, run, _) -> enqueue(run, deployment.name()),
                    () -> now,
                    new Random(0));
    private final Dispatcher dispatcher =
            new Dispatcher(
                    barn,
                    new SchedulerComponent(),
                    NodeFit.capacity(Samples.offer("n1")),
                    () -> now);
    private final Deployment mirror =
            Samples.deployment("farm", "mirror", Trigger.continuously(Duration.ofSeconds(5)))
                    .placedOn(barn.node());

    @BeforeEach
    void deploy() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new BarnCommand.PutDeployment(mirror, now));
    }

    @Test
    void runsAreAnIntervalApartUnlessThereIsABacklog() {
        String first = start();
        now = now.plusSeconds(2);
        complete(first, log(false));
        assertThat(due.look().next()).isEqualTo(now.plusSeconds(3));
        assertThat(barn.image().waiting()).isEmpty();
        now = now.plusSeconds(3);
        complete(start(), log(true));
        complete(start(), "topic 7" + LogBookmark.MORE);
        String last = start();
        now = now.plusSeconds(60);
        assertThat(start()).isEqualTo(last);
        assertThat(RunCause.of(run(first).origin()).trigger()).isEqualTo(RunCause.Kind.CONTINUOUS);
        assertThat(run(first).positions())
                .containsExactly(new RunRecord.Position("in", "", log(false)));
    }

    @Test
    void failuresBackOffAndRaiseOneAlert() {
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            barn.submit(Samples.end(start(), RunStatus.FAILED));
            Instant next = Objects.requireNonNull(due.look().next());
            pauses.add(Duration.between(now, next).toSeconds());
            now = next;
        }
        assertThat(pauses).containsExactly(5L, 5L, 5L, 8L, 16L, 32L, 60L, 60L);
        assertThat(barn.image().automation().notices()).hasSize(1);
    }

    @Test
    void aHeldRunSuspendsTheDeployment() {
        String held = start();
        barn.submit(Samples.hold(held, token(held)));
        now = now.plusSeconds(600);
        due.look();
        assertThat(barn.image().runs()).containsOnlyKeys(held);
    }

    @Test
    void aWaitingRunIsCancelledWhenItsDeploymentEndsOrChanges() {
        List<Consumer<ContinuousRunsTest>> changes =
                List.of(
                        it ->
                                it.barn.submit(
                                        new BarnCommand.PauseDeployment(
                                                "farm", "mirror", true, now)),
                        it -> it.barn.submit(new BarnCommand.RemoveDeployment("farm", "mirror")),
                        it ->
                                it.barn.submit(
                                        new BarnCommand.PutDeployment(
                                                mirror.with("", Map.of("a", "b")), now)),
                        it -> it.due.stop());
        for (Consumer<ContinuousRunsTest> change : changes) {
            ContinuousRunsTest test = new ContinuousRunsTest();
            test.deploy();
            String run = test.start();
            test.due.look();
            assertThat(test.barn.image().automation().cancelling()).isEmpty();
            change.accept(test);
            test.due.look();
            assertThat(test.barn.image().automation().cancelling()).containsOnlyKeys(run);
        }
    }

    @Test
    void aManualRunGetsATurnAndNeverOverlaps() {
        String waiting = start();
        barn.submit(enqueue("manual", ""));
        assertThat(start()).isEqualTo(waiting);
        assertThat(dispatcher.why("manual").orElseThrow().text()).contains(waiting);
        assertThat(barn.image().automation().cancelling()).containsOnlyKeys(waiting);
        barn.submit(Samples.end(waiting, RunStatus.CANCELLED));
        assertThat(start()).isEqualTo("manual");
        now = now.plusSeconds(60);
        assertThat(start()).isEqualTo("manual");
        complete("manual", log(false));
        assertThat(ContinuousRuns.compact(run(start()))).isFalse();
    }

    @Test
    void anErasureSuspendsItUntilItsLeaseEnds() {
        String waiting = start();
        Facts.update(barn, ContinuousRuns.SUSPENSION + "farm", _ -> now.plusSeconds(60).toString());
        due.look();
        assertThat(barn.image().automation().cancelling()).containsOnlyKeys(waiting);
        barn.submit(Samples.end(waiting, RunStatus.CANCELLED));
        now = now.plusSeconds(59);
        due.look();
        assertThat(barn.image().waiting()).isEmpty();
        now = now.plusSeconds(1);
        assertThat(start()).isNotEqualTo(waiting);
    }

    @Test
    void runsShareLineageForAnHourAndEvictOnlyEachOther() {
        barn.submit(Samples.open("other"));
        barn.submit(Samples.end("other", RunStatus.FAILED));
        Set<String> lineage = new HashSet<>();
        int runs = Boolean.getBoolean("runink.long") ? 1_010 : 540;
        for (int i = 0; i < runs; i++) {
            String run = start();
            lineage.add(ContinuousRuns.lineage(run(run)));
            complete(run, log(false));
            now = now.plusSeconds(7);
        }
        assertThat(lineage).hasSize(2);
        assertThat(barn.image().runs()).containsKey("other").hasSizeBetween(520, 525);
        assertThat(barn.image().automation().notices()).as("for the rejected rows").hasSize(1);
        assertThat(Json.text(run("other")))
                .as("as older nodes store it")
                .doesNotContain("positions");
    }

    @Test
    void theOptionsOfADeploymentAreCheckedToo() {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "Readings",
                        "farm",
                        new TreeMap<>(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        Plugins unused =
                (Plugins)
                        Proxy.newProxyInstance(
                                Plugins.class.getClassLoader(),
                                new Class<?>[] {Plugins.class},
                                (_, _, _) -> List.of());
        assertThatThrownBy(() -> ContinuousPlans.check(mirror.on("spark"), dag, unused))
                .hasMessageContaining("RNK-CONTROL-045");
    }

    /** Lets the server work, and returns the only running run. */
    private String start() {
        due.look();
        dispatcher.look(_ -> true);
        assertThat(barn.image().running()).hasSize(1);
        return barn.image().running().getFirst().run();
    }

    private void complete(String run, String position) {
        Bookmark moved = new Bookmark(barn.image().bookmark("farm", "Readings", "in"), position);
        barn.submit(
                new BarnCommand.CommitRun(
                        run, token(run), List.of(), null, new TreeMap<>(Map.of("in", moved))));
        barn.submit(Samples.end(run, RunStatus.COMPLETED));
    }

    private static String log(boolean backlog) {
        return new LogBookmark("slot", Instant.EPOCH, backlog, 0, "0/1").text();
    }

    private long token(String run) {
        return Objects.requireNonNull(barn.image().assignments().get(run)).token();
    }

    private RunRecord run(String id) {
        return Objects.requireNonNull(barn.image().runs().get(id));
    }

    private BarnCommand.EnqueueRun enqueue(String run, String deployment) {
        RunOrigin origin =
                new RunOrigin(
                        deployment,
                        "",
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        return new BarnCommand.EnqueueRun(
                new BarnCommand.OpenRun(
                        run, "farm", "Readings", "sha256:d", List.of(), now, origin),
                Samples.enqueue(run, deployment, now).queued());
    }
}
