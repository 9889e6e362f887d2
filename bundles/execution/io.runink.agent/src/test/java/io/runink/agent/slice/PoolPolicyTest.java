package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.PoolPolicy.Demand;
import io.runink.agent.slice.PoolPolicy.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PoolPolicyTest {

    private static final long NOW = PoolPolicy.LATELY.toNanos() * 3;
    private static final Demand JUST = new Demand(2, NOW - 1);
    private static final Demand BEFORE = new Demand(1, NOW - 1_000);
    private static final Demand LONG_AGO = new Demand(5, NOW - PoolPolicy.LATELY.toNanos());

    private static State<String> state(
            Map<String, Demand> demand, Map<String, Integer> parked, long slices) {
        return state(demand, parked, slices, PressureStall.NONE);
    }

    private static State<String> state(
            Map<String, Demand> demand,
            Map<String, Integer> parked,
            long slices,
            PressureStall pressure) {
        return new State<>(demand, parked, 10, slices * 10, pressure);
    }

    @Test
    void theLastToWorkIsServedFirstAndAsFarAsItsRunsTook() {
        Map<String, Demand> demand = Map.of("a", BEFORE, "b", JUST, "c", LONG_AGO);

        assertThat(PoolPolicy.next(state(demand, Map.of(), 9), NOW, _ -> true)).contains("b");
        assertThat(PoolPolicy.next(state(demand, Map.of("b", 1), 9), NOW, _ -> true)).contains("b");
        assertThat(PoolPolicy.next(state(demand, Map.of("b", 2), 9), NOW, _ -> true)).contains("a");
        assertThat(PoolPolicy.next(state(demand, Map.of("b", 2, "a", 1), 9), NOW, _ -> true))
                .isEmpty();
    }

    @Test
    void memoryIsNotExceeded() {
        Map<String, Demand> demand = Map.of("a", BEFORE, "b", JUST);

        assertThat(PoolPolicy.next(state(demand, Map.of("b", 2), 2), NOW, _ -> true)).isEmpty();
        assertThat(PoolPolicy.next(state(demand, Map.of(), 0), NOW, _ -> true)).isEmpty();
    }

    @Test
    void aFullPoolMakesRoomForTheMostRecentKind() {
        Map<String, Demand> demand = Map.of("a", BEFORE, "b", JUST);

        assertThat(PoolPolicy.surplus(state(demand, Map.of("a", 1, "b", 1), 2), NOW))
                .containsExactly("a");
        assertThat(PoolPolicy.next(state(demand, Map.of("b", 1), 2), NOW, _ -> true)).contains("b");
        assertThat(PoolPolicy.next(state(demand, Map.of("b", 1), 2), NOW, "a"::equals)).isEmpty();
    }

    @Test
    void nothingIsKeptWhileOthersWaitForMemory() {
        Map<String, Demand> demand = Map.of("a", BEFORE, "b", JUST);
        State<String> pressed =
                state(
                        demand,
                        Map.of("b", 2, "a", 1),
                        9,
                        new PressureStall(PoolPolicy.PRESSURE_MAX, 0));

        assertThat(PoolPolicy.next(pressed, NOW, _ -> true)).isEmpty();
        assertThat(PoolPolicy.surplus(pressed, NOW)).containsExactly("a", "b", "b");
    }

    @Test
    void noneIsStartedWhileAllProcessorsAreBusyAndThoseThatAreWarmStay() {
        Map<String, Demand> demand = Map.of("b", JUST);
        PressureStall busy = new PressureStall(0, PoolPolicy.PROCESSORS_MAX);
        State<String> pressed = state(demand, Map.of("b", 1), 9, busy);

        assertThat(PoolPolicy.next(pressed, NOW, _ -> true)).isEmpty();
        assertThat(PoolPolicy.surplus(pressed, NOW)).isEmpty();
    }

    @Test
    void whatNobodyWantsAnyMoreIsSurplus() {
        Map<String, Demand> demand = Map.of("b", JUST, "c", LONG_AGO);
        State<String> state = state(demand, Map.of("b", 3, "c", 1, "d", 1), 9);

        assertThat(PoolPolicy.surplus(state, NOW)).containsExactlyInAnyOrder("b", "c", "d");
    }

    @Test
    void demandIsTheMostOfOneRun() {
        assertThat(new Demand(3, 1).and(2, false, 7)).isEqualTo(new Demand(3, 7, 3, 1));
        assertThat(new Demand(1, 1).and(2, false, 7)).isEqualTo(new Demand(2, 7, 2, 1));
    }

    /** Simulates one large run, then an hour of small runs, then none, minute by minute. */
    @Test
    void thePoolFollowsDemandDownToNone() {
        long minute = Duration.ofMinutes(1).toNanos();
        Demand demand = new Demand(8, 0);
        Map<String, Integer> parked = new HashMap<>();
        List<Integer> sizes = new ArrayList<>();
        for (int i = 1; i <= 90; i++) {
            long now = i * minute;
            demand = i <= 60 ? demand.and(2, false, now) : demand;
            State<String> state = state(Map.of("a", demand), parked, 6);
            while (PoolPolicy.next(state, now, _ -> true).isPresent()) {
                parked.merge("a", 1, Integer::sum);
            }
            PoolPolicy.surplus(state, now).forEach(it -> parked.merge(it, -1, Integer::sum));
            sizes.add(parked.getOrDefault("a", 0));
        }

        assertThat(sizes.getFirst()).as("within its budget").isEqualTo(6);
        assertThat(sizes.get(35)).as("half an hour after the large one").isEqualTo(2);
        assertThat(sizes.get(59)).isEqualTo(2);
        assertThat(sizes.getLast()).as("half an hour after the last").isZero();
    }

    @Test
    void oneMoreIsKeptWhileRunsFollowEachOtherFasterThanSlicesGetReady() {
        assertThat(new Demand(3, 1).and(3, true, 7).wanted()).isEqualTo(4);
        assertThat(new Demand(4, 1).and(3, true, 7).wanted()).isEqualTo(4);
        assertThat(new Demand(3, 1).and(3, true, PoolPolicy.SOON.toNanos() + 1).wanted())
                .isEqualTo(3);
    }

    @Test
    void pressureAndSharesAreReadFromTheKernelsText() {
        assertThat(PressureStall.some("some avg10=12.50 avg60=1.00 avg300=0.00 total=1\n"))
                .isEqualTo(12.5);
        assertThat(PressureStall.some("")).isZero();
        assertThat(SystemMemory.kibibytes("Rss:  99 kB\nPss:   42 kB\n", "Pss")).hasValue(42);
        assertThat(SystemMemory.kibibytes("SwapPss: 42 kB\n", "Pss")).isEmpty();
        assertThat(SystemMemory.available()).isPositive();
        assertThat(SystemMemory.proportionalSetSize(ProcessHandle.current().pid()).orElseThrow())
                .isPositive();
    }
}
