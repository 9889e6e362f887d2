package io.runink.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Usage;
import io.runink.api.run.Priority;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.View;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.run.WaitReason;
import io.runink.api.run.WaitReason.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FairShareTest {

    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");
    private static final long SLICE = Resources.STANDARD.memoryBytes();

    private final Map<String, Herd> herds = new HashMap<>();

    private static AgentCapacity node(int slices) {
        return new AgentCapacity("n", slices * SLICE, slices * Resources.STANDARD.cpuMillis());
    }

    private void herd(String name, int slices) {
        herds.put(
                name,
                new Herd(
                        name,
                        new TreeMap<>(),
                        new Herd.Quota(
                                slices, slices * Resources.STANDARD.cpuMillis(), slices * SLICE),
                        IsolationLevel.FULL,
                        false));
    }

    private static QueuedRun run(String id, String herd, int slices) {
        return run(id, herd, slices, Priority.LIVE, NOW.minusSeconds(60), null);
    }

    private static QueuedRun run(
            String id,
            String herd,
            int slices,
            Priority priority,
            Instant notBefore,
            @Nullable Instant until) {
        List<SlicePlan> cut =
                IntStream.range(0, slices)
                        .mapToObj(i ->
                                new SlicePlan(
                                        "s" + i,
                                        List.of("n" + i),
                                        Resources.STANDARD,
                                        List.of(),
                                        "a test"))
                        .toList();
        Plan plan = new Plan("sha256:00", herd, IsolationLevel.FULL, cut, List.of());
        return new QueuedRun(
                new Assignment(id, "n", plan, 0), priority, notBefore, until, 1, "", "", "");
    }

    private View view(int slices, List<Assignment> running, QueuedRun... waiting) {
        return new View(node(slices), herds, running, List.of(waiting), List.of());
    }

    private static List<String> placed(View view) {
        return FairShare.decide(view, NOW).placements().stream().map(QueuedRun::run).toList();
    }

    @Test
    void aRunThatDoesNotFitBlocksNobody() {
        herd("a", 2);
        herd("b", 9);
        View view =
                view(
                        4,
                        List.of(),
                        run("r1", "a", 3),
                        run("r2", "a", 1),
                        run("r3", "b", 5),
                        run("r4", "b", 2));

        assertThat(placed(view)).containsExactlyInAnyOrder("r2", "r4");
    }

    @Test
    void theHerdThatHasLessGoesFirstWhateverOthersCallUrgent() {
        herd("greedy", 9);
        herd("calm", 9);
        QueuedRun calm = run("z", "calm", 1);
        QueuedRun greedy = run("a", "greedy", 1, Priority.URGENT, Instant.EPOCH, null);
        List<Assignment> running = List.of(run("r0", "greedy", 1).assignment());

        assertThat(placed(view(2, running, greedy, calm))).containsExactly("z");
    }

    @Test
    void withinAHerdPriorityThenAgeThenIdDecide() {
        herd("a", 9);
        View view =
                view(
                        9,
                        List.of(),
                        run("r1", "a", 1, Priority.BACKFILL, Instant.EPOCH, null),
                        run("r4", "a", 1),
                        run("r3", "a", 1),
                        run("r9", "a", 1, Priority.LIVE, NOW.minusSeconds(61), null),
                        run("r5", "a", 1, Priority.URGENT, NOW, null));

        assertThat(placed(view)).containsExactly("r5", "r9", "r3", "r4", "r1");
    }

    @Test
    void backfillsLeaveRoomForALiveRun() {
        herd("a", 9);
        QueuedRun[] past =
                IntStream.range(0, 5)
                        .mapToObj(i -> run("r" + i, "a", 1, Priority.BACKFILL, Instant.EPOCH, null))
                        .toArray(QueuedRun[]::new);
        assertThat(placed(view(1, List.of(), past))).hasSize(1);
        assertThat(placed(view(4, List.of(), past))).containsExactly("r0", "r1", "r2");
        List<Assignment> running =
                List.of(past[0].assignment(), past[1].assignment(), past[2].assignment());
        View full = new View(node(4), herds, running, List.of(past[3]), List.of(), true);
        assertThat(placed(full)).isEmpty();
        assertThat(Explanation.of(full, NOW, past[3]).change())
                .isEqualTo("it would start now if run 'r0' finished");
        assertThat(placed(view(4, running, past[3], run("live", "a", 1)))).containsExactly("live");
    }

    /** A user who starts a run on a standalone machine has chosen that machine. */
    @Test
    void aNodeAloneTakesRunsWhateverTheirLabelsAre() {
        herd("a", 9);
        Plan plan = run("r1", "a", 1).assignment().plan();
        Plan demanding =
                new Plan(
                        plan.dagDigest(),
                        plan.herd(),
                        plan.isolation(),
                        plan.slices(),
                        plan.crossings(),
                        new Demands(List.of("zone=eu"), List.of()));
        QueuedRun run = new QueuedRun(new Assignment("r1", "n", demanding, 0), NOW, null);
        assertThat(placed(view(1, List.of(), run))).containsExactly("r1");
    }

    @Test
    void timeAloneStartsAndGivesUpRuns() {
        herd("a", 9);
        QueuedRun later = run("r1", "a", 1, Priority.LIVE, NOW.plusSeconds(5), null);
        QueuedRun bounded = run("r2", "a", 99, Priority.LIVE, NOW, NOW.plusSeconds(3));

        Decision now = FairShare.decide(view(9, List.of(), later, bounded), NOW);
        assertThat(now.placements()).isEmpty();
        assertThat(now.next()).isEqualTo(NOW.plusSeconds(3));

        Decision then = FairShare.decide(view(9, List.of(), later, bounded), NOW.plusSeconds(5));
        assertThat(then.placements()).containsExactly(later);
        assertThat(then.expired()).containsExactly(bounded);
    }

    /** A large run starts although small ones would always fill the gaps. */
    @Test
    void smallRunsDoNotKeepALargeOneOutForEver() {
        herd("a", 9);
        herd("b", 9);
        QueuedRun large = run("large", "a", 4, Priority.LIVE, NOW.minus(FairShare.PATIENCE), null);
        List<Assignment> running = List.of(run("r0", "b", 1).assignment());
        QueuedRun small = run("small", "b", 1);

        assertThat(FairShare.decide(view(4, running, large, small), NOW).placements())
                .containsExactly(small);
        assertThat(FairShare.decide(view(4, running, large, small), NOW.plusSeconds(1)))
                .satisfies(it -> assertThat(it.placements()).isEmpty());
        assertThat(FairShare.decide(view(4, List.of(), large, small), NOW.plusSeconds(1)))
                .satisfies(it -> assertThat(it.placements()).containsExactly(large));
    }

    /**
     * Small runs of the same or another herd are always waiting. A herd with more usage goes later.
     */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aLargeRunStartsWithinPatienceAndTheLongestRunBeforeIt(String others) {
        herd("a", 9);
        herd("b", 9);
        SplittableRandom random = new SplittableRandom(7);
        int longest = 400;
        QueuedRun large = run("large", "a", 4, Priority.LIVE, NOW, null);
        Map<Assignment, Instant> ends = new HashMap<>();
        ends.put(run("first", others, 1).assignment(), NOW.plusSeconds(longest));
        List<QueuedRun> placed = List.of();
        Instant now = NOW;
        for (int i = 0; !placed.contains(large); i++) {
            now = NOW.plusSeconds(10L * i);
            ends.values().removeIf(now::isAfter);
            QueuedRun small = run("r" + i, others, 1 + i % 2, Priority.LIVE, now, null);
            placed = placedRuns(view(4, List.copyOf(ends.keySet()), large, small), now);
            for (QueuedRun run : placed) {
                ends.put(run.assignment(), now.plusSeconds(60 + random.nextInt(longest - 60)));
            }
            assertThat(now).isBefore(NOW.plus(FairShare.PATIENCE).plusSeconds(longest + 20));
        }
        assertThat(now).as("others came first").isAfter(NOW.plus(FairShare.PATIENCE));
    }

    private static List<QueuedRun> placedRuns(View view, Instant now) {
        return FairShare.decide(view, now).placements();
    }

    @Test
    void roomIsNotKeptFromWhoIsMoreUrgent() {
        herd("a", 9);
        QueuedRun large = run("large", "a", 4, Priority.LIVE, Instant.EPOCH, null);
        QueuedRun urgent = run("urgent", "a", 1, Priority.URGENT, NOW, null);
        List<Assignment> running = List.of(run("r0", "a", 1).assignment());

        assertThat(placed(view(4, running, large, run("small", "a", 1), urgent)))
                .containsExactly("urgent");
    }

    @Test
    void manyRunsThatCannotStartDoNotHideOneThatCan() {
        herd("full", 1);
        herd("a", 9);
        QueuedRun[] waiting =
                IntStream.range(0, 100_000)
                        .mapToObj(
                                i -> run("r" + i, "full", 2, Priority.URGENT, Instant.EPOCH, null))
                        .toArray(QueuedRun[]::new);
        waiting[99_999] = run("last", "full", 1, Priority.BACKFILL, NOW, null);

        assertThat(placed(view(4, List.of(), waiting))).containsExactly("last");
    }

    /** One run executes at a time, and both herds always have a waiting run. */
    @Test
    void herdsTakeTurnsWhereOneRunFits() {
        herd("greedy", 9);
        herd("calm", 9);
        List<RunRecord> past = new ArrayList<>();
        Map<String, Integer> had = new HashMap<>();
        for (int i = 0; i < 200; i++) {
            Instant at = NOW.plusSeconds(60L * i);
            List<QueuedRun> waiting =
                    List.of(
                            run("r" + i, "greedy", 1, Priority.URGENT, Instant.EPOCH, null),
                            run("s" + i, "calm", 1, Priority.LIVE, at, null));
            Decision decision =
                    FairShare.decide(new View(node(1), herds, List.of(), waiting, past), at);
            assertThat(decision.placements()).hasSize(1);
            String herd = decision.placements().getFirst().assignment().plan().herd();
            had.merge(herd, 1, Integer::sum);
            past.add(ended("p" + i, herd, at));
        }
        assertThat(had.get("calm")).isBetween(95, 105);
    }

    private static RunRecord ended(String id, String herd, Instant started) {
        RunReport.StepFigures step =
                new RunReport.StepFigures(
                        "n0", "s0", 1, 1, "full", 0, 0, 0, 0, 0, 0, 0, 0, List.of());
        RunReport report =
                new RunReport(
                        id,
                        herd,
                        "completed",
                        "sha256:00",
                        "full",
                        RunReport.Rows.NONE,
                        List.of(step),
                        List.of(),
                        null,
                        60_000,
                        List.of());
        return new RunRecord(
                id,
                herd,
                "s",
                "sha256:00",
                List.of(),
                started,
                RunStatus.COMPLETED,
                List.of(),
                report);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 7, 42, 20_270_301})
    void boundsHoldAndWhateverFitsRuns(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> names = List.of("a", "b", "c");
        names.forEach(it -> herd(it, 2 + random.nextInt(8)));
        List<Assignment> running = new ArrayList<>();
        List<QueuedRun> waiting = new ArrayList<>();
        int started = 0;
        for (int i = 0; i < 1000; i++) {
            if (random.nextBoolean()) {
                String herd = names.get(random.nextInt(names.size()));
                waiting.add(run("r" + i, herd, 1 + random.nextInt(4)));
            } else if (!running.isEmpty()) {
                running.remove(random.nextInt(running.size()));
            }
            View view = new View(node(10), herds, running, waiting, List.of());
            Decision decision = FairShare.decide(view, NOW);
            assertThat(FairShare.decide(view, NOW)).isEqualTo(decision);
            decision.placements().forEach(it -> running.add(it.assignment()));
            waiting.removeAll(decision.placements());
            started += decision.placements().size();

            Occupancy used = Occupancy.of(running);
            assertThat(used.on(node(10)).fitsIn(Usage.capacity(node(10)))).isTrue();
            herds.values().forEach(it -> assertThat(used.of(it).fitsIn(Usage.quota(it))).isTrue());
            assertThat(waiting)
                    .as("no waiting run fits free room and quota")
                    .noneMatch(it -> {
                        Usage need = Usage.of(it.assignment().plan());
                        Herd herd =
                                Objects.requireNonNull(herds.get(it.assignment().plan().herd()));
                        return used.fits(need, herd) && used.fits(need, node(10));
                    });
            assertExplained(new View(node(10), herds, running, waiting, List.of()), random);
        }
        assertThat(started).isGreaterThan(100);
    }

    /** Checks that every waiting run has a cause, and that none is reported as about to start. */
    private static void assertExplained(View view, SplittableRandom random) {
        if (!view.waiting().isEmpty()) {
            QueuedRun one = view.waiting().get(random.nextInt(view.waiting().size()));
            assertThat(Explanation.of(view, NOW, one).cause()).isIn(Cause.QUOTA, Cause.NO_ROOM);
        }
    }

    @Test
    void aQuotaInUseIsNamedWithTheOneThatWouldDo() {
        herd("a", 2);
        QueuedRun waits = run("r1", "a", 2);
        View view = view(9, List.of(run("r0", "a", 1).assignment()), waits);

        WaitReason why = new SchedulerComponent().why(view, NOW, waits);

        assertThat(why.cause()).isEqualTo(Cause.QUOTA);
        assertThat(why.reason())
                .startsWith("herd 'a' is using 1 slice,")
                .contains("of its quota of 2 slices,")
                .contains("this run needs 2 slices,");
        assertThat(why.change()).startsWith("it would start now with a quota of 3 slices, 6 cores");
    }

    @Test
    void aFullNodeIsNamedWithTheRunWhoseEndWouldDo() {
        herd("a", 9);
        QueuedRun waits = run("r9", "a", 2);
        List<Assignment> running =
                List.of(run("r1", "a", 1).assignment(), run("r2", "a", 2).assignment());

        WaitReason why = Explanation.of(view(3, running, waits), NOW, waits);

        assertThat(why.cause()).isEqualTo(Cause.NO_ROOM);
        assertThat(why.reason()).contains("768 MiB, of which 6 cores and 768");
        assertThat(why.change()).isEqualTo("it would start now if run 'r2' finished");
        assertThat(placed(view(3, running.subList(0, 1), waits))).containsExactly("r9");
    }

    @Test
    void whoeverGoesFirstIsNamed() {
        herd("a", 9);
        QueuedRun first = run("r1", "a", 1, Priority.URGENT, NOW, null);
        QueuedRun waits = run("r2", "a", 1);
        View view = view(1, List.of(), first, waits);

        assertThat(Explanation.of(view, NOW, waits))
                .satisfies(it -> {
                    assertThat(it.cause()).isEqualTo(Cause.ORDER);
                    assertThat(it.change()).isEqualTo("it would start now without run 'r1'");
                });
        assertThat(Explanation.of(view, NOW, first).cause()).isEqualTo(Cause.NONE);
    }

    @Test
    void anotherAttemptSaysWhenItFollows() {
        herd("a", 9);
        QueuedRun next = run("r1", "a", 1).next("r2", NOW.plusSeconds(30));

        WaitReason why = Explanation.of(view(1, List.of(), next), NOW, next);

        assertThat(why.cause()).isEqualTo(Cause.TOO_EARLY);
        assertThat(why.text())
                .isEqualTo(
                        "attempt 2 (a retry of run 'r1') can start at 2027-03-01T12:00:30Z; it would"
                                + " start then if nothing else changes");
    }
}
