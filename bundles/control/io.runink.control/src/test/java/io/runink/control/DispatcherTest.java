package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Usage;
import io.runink.api.run.QueueScheduler;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.run.Standing;
import io.runink.api.run.WaitReason;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.schedule.SchedulerComponent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DispatcherTest {

    private static final Instant NOW = Samples.START;

    /** Capacity for one run. */
    private static final AgentCapacity NODE =
            new AgentCapacity(
                    "n1", Resources.STANDARD.memoryBytes(), Resources.STANDARD.cpuMillis());

    private final InMemoryBarn barn = new InMemoryBarn();
    private final Dispatcher dispatcher =
            new Dispatcher(barn, new FirstCome(), NODE, InstantSource.fixed(NOW));

    @BeforeEach
    void register() {
        barn.submit(Samples.herd("farm"));
    }

    @Test
    void placesWhatFitsAndSaysWhatIsLeft() {
        barn.submit(Samples.enqueue("r1"));
        barn.submit(Samples.enqueue("r2"));

        assertThat(dispatcher.look(_ -> true)).isEqualTo(new Dispatcher.Rest(true, null));

        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);
        assertThat(run("r2").status()).isEqualTo(RunStatus.PENDING);
        assertThat(dispatcher.why("r2")).isPresent();
        assertThat(dispatcher.why("r1")).isEmpty();
    }

    @Test
    void anotherProcessesRunsAreLeftAlone() {
        barn.submit(Samples.enqueue("r1"));
        barn.submit(Samples.enqueue("r2"));

        dispatcher.look(it -> it.run().equals("r2"));

        assertThat(run("r1").status()).isEqualTo(RunStatus.PENDING);
        assertThat(run("r2").status()).isEqualTo(RunStatus.RUNNING);
    }

    @Test
    void aRunThatWaitedAsLongAsItMaySaysWhy() {
        barn.submit(Samples.enqueue("r1"));
        BarnCommand.EnqueueRun late = Samples.enqueue("r2");
        barn.submit(
                new BarnCommand.EnqueueRun(
                        late.opened(), new QueuedRun(late.queued().assignment(), NOW, NOW)));

        dispatcher.look(_ -> true);

        RunReport report = Objects.requireNonNull(run("r2").report());
        assertThat(run("r2").status()).isEqualTo(RunStatus.CANCELLED);
        assertThat(report.problems())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.code()).isEqualTo("RNK-CONTROL-015");
                    assertThat(it.message()).endsWith("exceeded its maximum waiting time: full");
                    assertThat(it.exit().code()).isEqualTo(4);
                });
        assertThat(barn.submitted())
                .last()
                .isInstanceOfSatisfying(
                        BarnCommand.EndRun.class,
                        it -> assertThat(it.token()).as("only while it waits").isZero());
    }

    /** Without a server there, the cluster would wait until another node leads. */
    @Test
    void aKernelThatEndsWithItsCommandPlacesTheRunsOfAllWhileItLeads() {
        barn.submit(Samples.enqueue("r1"));
        assertThat(dispatcher.look(() -> true, false))
                .as("the runs of other commands are theirs")
                .isEqualTo(new Dispatcher.Rest(false, null));
        assertThat(run("r1").status()).isEqualTo(RunStatus.PENDING);

        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1"), 1, NOW));
        dispatcher.look(() -> false, false);
        assertThat(run("r1").status()).isEqualTo(RunStatus.PENDING);
        dispatcher.look(() -> true, false);

        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);
        QueuedRun placed = barn.image().automation().queue().get("r1");
        assertThat(Standing.of(Objects.requireNonNull(placed)).placed()).isEqualTo(NOW);
    }

    @Test
    void aRunThatWasTypedWhereTheClockIsAheadStartsAtOnce() {
        Dispatcher real =
                new Dispatcher(barn, new SchedulerComponent(), NODE, InstantSource.fixed(NOW));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1"), 1, NOW));
        BarnCommand.EnqueueRun typed = Samples.enqueue("r1");
        barn.submit(
                new BarnCommand.EnqueueRun(
                        typed.opened(),
                        new QueuedRun(typed.queued().assignment(), NOW.plusSeconds(60), null)));

        real.look(() -> true, true);

        assertThat(run("r1").status()).isEqualTo(RunStatus.RUNNING);
    }

    @Test
    void theLoopStartsTheNextRunWhenOneEnds() throws Exception {
        CountDownLatch placed = new CountDownLatch(2);
        try (DispatchLoop loop =
                        new DispatchLoop(
                                barn,
                                "queue",
                                () -> dispatcher.look(_ -> true),
                                BarnRecord.RunQueued.class::isInstance,
                                InstantSource.fixed(NOW));
                Barn.Watch _ =
                        barn.watch(
                                barn.image().revision(),
                                change -> {
                                    if (change.record() instanceof BarnRecord.Assigned it) {
                                        barn.submit(
                                                Samples.end(
                                                        it.assignment().run(),
                                                        RunStatus.COMPLETED));
                                        placed.countDown();
                                    }
                                })) {
            loop.start();
            barn.submit(Samples.enqueue("r1"));
            barn.submit(Samples.enqueue("r2"));

            assertThat(placed.await(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** Otherwise a placement that one proposes and the other rejects would repeat forever. */
    @ParameterizedTest
    @ValueSource(longs = {1, 7, 42})
    void theBarnTakesWhateverTheSchedulerPlaces(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Resources slice = Resources.STANDARD;
        AgentCapacity five =
                new AgentCapacity("n1", 5 * slice.memoryBytes(), 5 * slice.cpuMillis());
        Dispatcher real =
                new Dispatcher(barn, new SchedulerComponent(), five, InstantSource.fixed(NOW));
        for (int i = 0; i < 200; i++) {
            List<Assignment> running = barn.image().running();
            switch (random.nextInt(4)) {
                case 0 -> barn.submit(quota(1 + random.nextInt(8)));
                case 1 ->
                        running.stream()
                                .findAny()
                                .ifPresent(it ->
                                        barn.submit(Samples.end(it.run(), RunStatus.COMPLETED)));
                default -> barn.submit(Samples.enqueue("r" + i));
            }
            real.look(_ -> true);
            int submitted = barn.submitted().size();

            real.look(_ -> true);

            assertThat(barn.submitted()).hasSize(submitted);
        }
        assertThat(barn.image().running()).isNotEmpty();
    }

    private static BarnCommand quota(int slices) {
        Resources slice = Resources.STANDARD;
        Herd.Quota quota =
                new Herd.Quota(slices, slices * slice.cpuMillis(), slices * slice.memoryBytes());
        return new BarnCommand.PutHerd(
                new Herd("farm", new TreeMap<>(), quota, IsolationLevel.FULL, false));
    }

    private RunRecord run(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run));
    }

    /** Places runs in ID order while there is capacity. */
    private static final class FirstCome implements QueueScheduler {

        @Override
        public Decision decide(View view, Instant now) {
            boolean free = view.running().isEmpty();
            List<QueuedRun> placed = free ? view.waiting().subList(0, 1) : List.of();
            return new Decision(
                    placed,
                    view.waiting().stream()
                            .filter(it -> it.until() != null && !placed.contains(it))
                            .toList(),
                    null);
        }

        @Override
        public WaitReason why(View view, Instant now, QueuedRun run) {
            boolean fits =
                    Occupancy.of(view.running())
                            .fits(Usage.of(run.assignment().plan()), view.agent());
            return new WaitReason(WaitReason.Cause.NO_ROOM, fits ? "full" : "no room", "");
        }
    }
}
