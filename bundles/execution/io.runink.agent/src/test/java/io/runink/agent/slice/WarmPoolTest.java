package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.runink.agent.AgentFixture;
import io.runink.api.barn.BarnImage;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.LiveSlice.State;
import io.runink.api.slice.SliceMessage;
import io.runink.barn.state.testing.InMemoryBarn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WarmPoolTest {

    @TempDir Path folder;
    private AgentFixture bench;

    @BeforeEach
    void start() throws IOException {
        bench = new AgentFixture(folder, 1L << 30);
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private List<LiveSlice> parked(int count) throws InterruptedException {
        List<LiveSlice> parked = List.of();
        for (int i = 0; i < 1_000; i++) {
            parked = bench.pool.slices().stream().filter(it -> it.state() == State.PARKED).toList();
            if (parked.size() == count) {
                return parked;
            }
            Thread.sleep(10);
        }
        throw new AssertionError(parked + " are parked, not " + count);
    }

    private Assignment assignment(ScriptedSlice.Script source) {
        return bench.assignment(source, ScriptedSlice.Script.WORK);
    }

    /** Returns the next run of the same plan. */
    private static Assignment of(Assignment assignment, String herd) {
        Plan plan = assignment.plan();
        return new Assignment(
                "r2",
                assignment.agent(),
                new Plan(plan.dagDigest(), herd, plan.isolation(), plan.slices(), plan.crossings()),
                0);
    }

    private List<PooledSlice> take(Assignment assignment, String herd) {
        return take(assignment, herd, assignment.plan().slices());
    }

    private List<PooledSlice> take(Assignment assignment, String herd, List<SlicePlan> slices) {
        Assignment next = of(assignment, herd);
        return bench.pool.take(
                slices.stream().map(it -> new SliceRequest(it, "", Map.of())).toList(),
                SliceDemand.of(
                        next,
                        bench.record("r2"),
                        bench.archive().dag(),
                        BarnImage.EMPTY,
                        new InMemoryBarn()),
                0,
                List.of());
    }

    @Test
    void theNextRunOfAHerdFindsWhatItsLastOneTook() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);

        assertThat(bench.run(assignment).status()).isEqualTo("completed");
        assertThat(bench.pool.pool().cold()).isEqualTo(2);
        List<LiveSlice> parked = parked(2);

        assertThat(parked)
                .allSatisfy(it -> {
                    assertThat(it.herd()).isEqualTo("h");
                    assertThat(it.run()).isEmpty();
                    assertThat(it.slice()).isEmpty();
                    assertThat(it.pid()).isEqualTo(4711);
                });
        assertThat(take(assignment, "h")).allMatch(PooledSlice::wasStartedAhead);
        assertThat(bench.pool.pool().warm()).isEqualTo(2);
        assertThat(bench.pool.slices())
                .filteredOn(it -> it.state() == State.WORKING)
                .extracting(LiveSlice::run, LiveSlice::slice)
                .containsExactlyInAnyOrder(tuple("r2", "source"), tuple("r2", "sink"));
    }

    /** The slice is already starting; its output from the claim onward belongs to the run. */
    @Test
    void aSliceThatIsNotWarmYetServesTheNextRunToo() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.REHEARSE_LONG);
        bench.run(assignment);
        parked(1);
        for (int i = 0; i < 1_000 && bench.slices.size() < 4; i++) {
            Thread.sleep(10);
        }

        assertThat(bench.again(assignment, "r2").status()).isEqualTo("completed");
        assertThat(bench.pool.pool().warm()).isEqualTo(1);
        assertThat(List.copyOf(bench.slices).subList(2, 4))
                .allSatisfy(it -> assertThat(it.lastWord).isInstanceOf(SliceMessage.Commit.class));
    }

    @Test
    void whatWaitsForOneHerdServesNoOther() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);
        bench.run(assignment);
        parked(2);

        assertThat(take(assignment, "other")).noneMatch(PooledSlice::wasStartedAhead);
        assertThat(bench.pool.pool().warm()).isZero();
    }

    @Test
    void aParkedSliceThatIsGoneIsReplacedAndCounted() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.GONE);
        bench.pool.prepare(assignment.plan().slices(), assignment.plan().isolation(), 0);
        // A claim sent before the slice exits would be accepted and never answered.
        for (int i = 0; i < 1_000 && bench.slices.stream().noneMatch(ScriptedSlice::gone); i++) {
            Thread.sleep(10);
        }

        assertThat(bench.run(assignment).status()).isEqualTo("completed");
        assertThat(bench.pool.pool().fallbacks()).isEqualTo(1);
    }

    @Test
    void aParkedSliceThatWasSeenToEndIsNotGiven() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);
        bench.run(assignment);
        parked(2);
        bench.slices.forEach(ScriptedSlice::kill);

        assertThat(take(assignment, "h"))
                .allSatisfy(it -> assertThat(it.process().join().exit()).isNotDone());
        assertThat(bench.pool.pool().fallbacks()).isZero();
    }

    @Test
    void nothingIsLeftOfAParkedSliceThatWasKilled() throws Exception {
        bench.run(assignment(ScriptedSlice.Script.WORK));
        parked(2);
        List<ScriptedSlice> killed =
                bench.slices.stream().filter(it -> !it.exit().isDone()).toList();
        killed.forEach(ScriptedSlice::kill);

        for (int i = 0; i < 1_000 && !killed.stream().allMatch(ScriptedSlice::closed); i++) {
            Thread.sleep(10);
        }
        assertThat(killed).isNotEmpty().allMatch(ScriptedSlice::closed);
    }

    @Test
    void slicesThatEndBeforeTheirClaimAreReplacedOnlyAfterTheNextRun() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);
        bench.run(assignment);
        parked(2);
        bench.slices.forEach(ScriptedSlice::kill);
        parked(0);

        // The pool serves all herds in one loop, so it has had the chance to replace them.
        take(assignment, "other").forEach(PooledSlice::close);
        assertThat(parked(2)).extracting(LiveSlice::herd).containsOnly("other");
        assertThat(bench.pool.slices()).noneMatch(it -> it.herd().equals("h"));

        take(assignment, "h").forEach(PooledSlice::close);
        assertThat(parked(4)).extracting(LiveSlice::herd).containsOnly("h", "other");
    }

    @Test
    void aParkedSliceOutlivesAnotherOfItsKind() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);
        SlicePlan source = assignment.plan().slices().getFirst();
        take(assignment, "h", List.of(source, source)).forEach(PooledSlice::close);
        parked(2);
        List.copyOf(bench.slices).stream()
                .filter(it -> !it.exit().isDone())
                .toList()
                .getLast()
                .kill();
        String survivor = parked(1).getFirst().name();

        take(assignment, "other").forEach(PooledSlice::close);

        assertThat(parked(3)).extracting(LiveSlice::name).contains(survivor);
    }

    @Test
    void nothingWaitsForABuildThatWasReplaced() throws Exception {
        bench.install("01");
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);
        bench.run(assignment);
        List<String> old = parked(2).stream().map(LiveSlice::name).toList();

        bench.install("02");

        List<PooledSlice> taken = take(assignment, "h");
        assertThat(taken).noneMatch(PooledSlice::wasStartedAhead);
        taken.forEach(PooledSlice::close);
        for (int i = 0; i < 1_000 && bench.pool.slices().stream().anyMatch(named(old)); i++) {
            Thread.sleep(10);
        }
        assertThat(parked(2)).noneMatch(named(old));
    }

    private static Predicate<LiveSlice> named(List<String> names) {
        return it -> names.contains(it.name());
    }

    @Test
    void nothingIsLeftWhenItIsClosed() throws Exception {
        bench.run(assignment(ScriptedSlice.Script.WORK));
        parked(2);

        bench.pool.close();

        assertThat(bench.pool.slices()).isEmpty();
    }

    @Test
    void whatItIsStartingWhenItIsClosedIsEnded() throws Exception {
        Assignment assignment = assignment(ScriptedSlice.Script.WORK);
        bench.run(assignment);
        parked(2);
        bench.launchMillis = 300;
        int before = bench.launches.size();
        assertThat(take(assignment, "h")).allMatch(PooledSlice::wasStartedAhead);
        for (int i = 0; i < 1_000 && bench.launches.size() == before; i++) {
            Thread.sleep(10);
        }

        bench.pool.close();

        assertThat(bench.slices)
                .hasSizeGreaterThan(before)
                .last()
                .satisfies(it -> assertThat(it.exit()).isDone());
    }

    @Test
    void aKernelOfOneCommandKeepsNothing() throws Exception {
        Path other = folder.resolve("other");
        Files.createDirectories(other);
        try (AgentFixture once = new AgentFixture(other)) {
            once.run(once.assignment(ScriptedSlice.Script.WORK, ScriptedSlice.Script.WORK));

            assertThat(once.launches).hasSize(2);
            assertThat(once.pool.pool().budgetBytes()).isZero();
        }
    }
}
