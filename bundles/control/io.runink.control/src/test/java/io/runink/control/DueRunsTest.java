package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Moments.Reason;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Rules.Late;
import io.runink.api.deploy.Rules.Overlap;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.control.error.ControlError;
import io.runink.trigger.TriggersComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DueRunsTest {

    private static final int SEEDS = Boolean.getBoolean("runink.long") ? 2_000 : 40;

    private final InMemoryBarn memory = new InMemoryBarn();
    private final TriggersComponent triggers = new TriggersComponent();
    private Instant now = Samples.START;
    private final Map<String, Listing> seen = new HashMap<>();

    @BeforeEach
    void register() {
        memory.submit(Samples.herd("farm"));
    }

    @Test
    void aRunThatCannotBePlannedLeavesARecordAndTheOthersStart() {
        deploy("broken", "every hour", Rules.STANDARD);
        deploy("sound", "every hour", Rules.STANDARD);
        now = now.plus(Duration.ofHours(1));

        Dispatcher.Rest rest =
                dueRuns(new CrashingBarn(memory, new Random(0), 0), new Random(0)).look();

        assertThat(memory.image().waiting())
                .extracting(QueuedRun::deployment)
                .containsExactly("sound");
        assertThat(moments("broken").latest())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.reason()).isEqualTo(Reason.REFUSED);
                    assertThat(it.detail()).startsWith("RNK-CONTROL-003");
                });
        assertThat(rest.next()).isEqualTo(now.plus(Duration.ofHours(1)));
    }

    @Test
    void anUnexpectedFailureOfOneDeploymentStopsNoOther() {
        deploy("faulty", "every hour", Rules.STANDARD);
        deploy("sound", "every hour", Rules.STANDARD);
        Trigger events =
                new Trigger("every hour", Trigger.UTC, Duration.ZERO, List.of(), List.of(), "hook");
        deploy("events", events, Rules.STANDARD);
        now = now.plus(Duration.ofHours(1));

        Dispatcher.Rest rest =
                new DueRuns(
                                memory,
                                triggers,
                                _ -> seen,
                                (_, _) -> {
                                    throw new IllegalStateException("no inputs");
                                },
                                DueRunsTest::prepare,
                                () -> now,
                                new Random(0))
                        .look();

        assertThat(memory.image().waiting())
                .extracting(QueuedRun::deployment)
                .containsExactlyInAnyOrder("events", "sound");
        assertThat(rest.next()).isBefore(now.plus(Duration.ofMinutes(1)));
    }

    @Test
    void theLoopSurvivesAnUnexpectedFailure() throws InterruptedException {
        Semaphore looks = new Semaphore(0);
        Supplier<Dispatcher.Rest> failing =
                () -> {
                    looks.release();
                    throw new IllegalStateException("a defect");
                };
        try (DispatchLoop loop = new DispatchLoop(memory, "test", failing, _ -> true, () -> now)) {
            loop.start();
            assertThat(looks.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            loop.wake();
            assertThat(looks.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void airflow22006ANewVersionStartsOnlyAfterTheRunOfTheOldOneHasFinished() {
        deploy("settle", "every hour", Rules.STANDARD);
        DueRuns due = dueRuns(memory, new Random(0));
        now = now.plus(Duration.ofHours(1));
        due.look();
        String old = memory.image().waiting().getFirst().run();
        Deployment next = deployment("settle").on("another");
        memory.submit(Samples.apply(memory.image(), "farm", List.of(next)));
        now = now.plus(Duration.ofHours(1));

        assertThat(due.look().waiting()).isTrue();
        assertThat(memory.image().runs()).containsOnlyKeys(old);
        memory.submit(Samples.end(old, RunStatus.FAILED));
        due.look();

        assertThat(memory.image().waiting())
                .extracting(QueuedRun::moment)
                .containsExactly(now.toString());
    }

    @Test
    void theLastRefusalOfEachIncompletePartitionOutlivesTheRecentOutcomes() {
        deploy("broken", "every hour", Samples.daily("farm", "broken").rules());
        DueRuns due = dueRuns(memory, new Random(0));
        for (int hour = 1; hour < 72; hour++) {
            now = now.plus(Duration.ofHours(1));
            due.look();
        }

        assertThat(moments("broken").latest())
                .hasSize(22)
                .extracting(it -> it.span().last().toString())
                .startsWith("2026-01-01T23:00:00Z", "2026-01-02T23:00:00Z")
                .endsWith(now.toString());
    }

    @Test
    void theNextRunReplacesTheOneAtWork() {
        deploy("settle", "every hour", new Rules(Late.LAST, Overlap.REPLACE, null, Priority.LIVE));
        DueRuns due = dueRuns(new CrashingBarn(memory, new Random(0), 0), new Random(0));
        now = now.plus(Duration.ofHours(1));
        due.look();
        String first = memory.image().waiting().getFirst().run();
        now = now.plus(Duration.ofHours(1));

        assertThat(due.look().waiting()).isTrue();
        assertThat(Objects.requireNonNull(memory.image().runs().get(first)).status())
                .isEqualTo(RunStatus.CANCELLED);
        due.look();

        assertThat(memory.image().waiting()).hasSize(1);
        assertThat(memory.image().waiting().getFirst().moment()).isEqualTo(now.toString());
    }

    /**
     * Simulates a day of a server that can be killed at any step: before a command, or after the
     * command took effect but before its response. Each scheduled time must have one run, or one
     * record of why it has none.
     */
    @Test
    void noMomentIsLostOrDoubledHoweverOftenTheServerDies() {
        for (int seed = 0; seed < SEEDS; seed++) {
            new DueRunsTest().day(seed);
        }
    }

    private void day(int seed) {
        register();
        Random random = new Random(seed);
        Map<String, Map<Instant, Integer>> decided = new HashMap<>();
        List<String> schedules = List.of("every 15m", "0 1-5 * * *", "every day at 06:30");
        for (int i = 0; i < schedules.size(); i++) {
            Late late = List.of(Late.values()).get(random.nextInt(3));
            Overlap overlap = random.nextBoolean() ? Overlap.WAIT : Overlap.TOGETHER;
            deploy("d" + i, schedules.get(i), new Rules(late, overlap, null, Priority.LIVE));
            decided.put("d" + i, new HashMap<>());
        }
        CrashingBarn barn = new CrashingBarn(memory, random, 10);
        int crashes = 0;
        Instant end = now.plus(Duration.ofDays(1));
        DueRuns due = dueRuns(barn, random);
        while (now.isBefore(end)) {
            try {
                due.look();
                now = now.plus(Duration.ofSeconds(random.nextInt(300)));
            } catch (CrashingBarn.Crash e) {
                crashes++;
                due = dueRuns(barn, random);
                now = now.plus(Duration.ofMinutes(random.nextInt(random.nextBoolean() ? 1 : 90)));
            }
            decided.keySet().forEach(this::assertNoneOverlap);
            for (QueuedRun run : memory.image().waiting()) {
                if (random.nextInt(4) == 0) {
                    memory.submit(Samples.end(run.run(), RunStatus.FAILED));
                }
            }
        }
        barn.percent(0);
        for (int i = 0; i < 200; i++) {
            due.look();
            memory.image()
                    .waiting()
                    .forEach(it -> memory.submit(Samples.end(it.run(), RunStatus.FAILED)));
        }

        assertThat(crashes).as("crashes of seed %d", seed).isPositive();
        count(decided);
        for (int i = 0; i < schedules.size(); i++) {
            Trigger trigger = new Trigger(schedules.get(i), Trigger.UTC, Duration.ZERO);
            Map<Instant, Integer> expected = new HashMap<>();
            Instant next = next(trigger, Samples.START);
            while (!next.isAfter(now)) {
                expected.put(next, 1);
                next = next(trigger, next);
            }
            assertThat(decided.get("d" + i)).as("d%d of seed %d", i, seed).isEqualTo(expected);
        }
    }

    /** Open runs are counted from the runs themselves, so a crash cannot leak a slot. */
    private void assertNoneOverlap(String name) {
        Deployment deployment = deployment(name);
        if (deployment.rules().overlap() == Overlap.WAIT) {
            assertThat(memory.image().automation().open(deployment)).hasSizeLessThanOrEqualTo(1);
        }
    }

    /** Counts the runs and reasons per scheduled time, over all commands that the Barn accepted. */
    private void count(Map<String, Map<Instant, Integer>> decided) {
        Map<String, Moments> seen = new HashMap<>();
        List<String> runs = new ArrayList<>();
        for (BarnCommand command : memory.submitted()) {
            if (command instanceof BarnCommand.Fire fire
                    && fire.seen()
                            .equals(seen.getOrDefault(fire.name(), Moments.after(Samples.START)))) {
                seen.put(fire.name(), fire.decided());
                if (fire.run() != null) {
                    runs.add(fire.run().queued().run());
                }
                Trigger trigger = deployment(fire.name()).trigger();
                Map<Instant, Integer> counts = Objects.requireNonNull(decided.get(fire.name()));
                added(fire.seen().latest(), fire.decided().latest())
                        .forEach(span -> {
                            Instant moment = next(trigger, span.first().minusNanos(1));
                            while (!moment.isAfter(span.last())) {
                                counts.merge(moment, 1, Integer::sum);
                                moment = next(trigger, moment);
                            }
                        });
            }
        }
        assertThat(memory.image().runs().keySet()).containsExactlyInAnyOrderElementsOf(runs);
    }

    /** Returns the additions to a list that drops its first entries and extends its last one. */
    private static List<Moments.Span> added(
            List<Moments.Decided> before, List<Moments.Decided> after) {
        List<Moments.Span> added = new ArrayList<>();
        for (Moments.Decided entry : after) {
            Moments.Decided same =
                    before.stream()
                            .filter(it -> it.reason() == entry.reason())
                            .filter(it -> it.span().first().equals(entry.span().first()))
                            .findFirst()
                            .orElse(null);
            if (same == null) {
                added.add(entry.span());
            } else if (!same.span().equals(entry.span())) {
                added.add(new Moments.Span(same.span().last().plusNanos(1), entry.span().last()));
            }
        }
        return added;
    }

    private Instant next(Trigger trigger, Instant after) {
        return triggers.next("farm/d", trigger, after, 1).getFirst().toInstant();
    }

    private DueRuns dueRuns(Barn barn, Random random) {
        return new DueRuns(
                barn,
                triggers,
                _ -> seen,
                (_, _) -> Optional.empty(),
                DueRunsTest::prepare,
                () -> now,
                random);
    }

    private static BarnCommand.EnqueueRun prepare(
            Deployment deployment, Due.Start start, String run, Instant now) {
        if (deployment.name().equals("broken")) {
            throw ControlError.SOURCE.exception("no file", "add it");
        }
        if (deployment.name().equals("faulty")) {
            throw new IllegalArgumentException("a defect");
        }
        return Samples.enqueue(run, deployment.name(), start.moment());
    }

    private void deploy(String name, String schedule, Rules rules) {
        deploy(name, new Trigger(schedule, Trigger.UTC, Duration.ZERO), rules);
    }

    private void deploy(String name, Trigger trigger, Rules rules) {
        Deployment sample = Samples.deployment("farm", name);
        memory.submit(
                new BarnCommand.PutDeployment(
                        new Deployment(
                                "farm",
                                name,
                                sample.scenario(),
                                sample.dagDigest(),
                                trigger,
                                rules,
                                memory.node(),
                                "/workspace",
                                new TreeMap<>(),
                                new TreeMap<>(),
                                null,
                                ""),
                        now));
    }

    private Deployment deployment(String name) {
        return Objects.requireNonNull(memory.image().automation().deployments().get("farm/" + name))
                .deployment();
    }

    private Moments moments(String name) {
        return Objects.requireNonNull(memory.image().automation().deployments().get("farm/" + name))
                .moments();
    }
}
