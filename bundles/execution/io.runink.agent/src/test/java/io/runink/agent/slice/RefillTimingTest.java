package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.slice.SliceJvm.Pace;
import org.junit.jupiter.api.Test;

final class RefillTimingTest {

    private static final long MILLI = 1_000_000;

    @Test
    void backToBackRunsGetStartedSlicesButNoWarmUp() {
        RefillTiming timing = new RefillTiming(2, 0);
        for (long millis = 0; millis < 5_000; millis += 50) {
            long inRun = millis % 1_000;
            timing.observe(inRun < 900 ? 3 : 0, millis * MILLI);

            assertThat(timing.mayWarmUp(millis * MILLI)).isFalse();
            assertThat(timing.mayLaunch(Pace.LONG, millis * MILLI)).isFalse();
            assertThat(timing.mayLaunch(Pace.QUICK, millis * MILLI)).isEqualTo(inRun >= 500);
        }

        timing.observe(0, 5_400 * MILLI);
        assertThat(timing.mayWarmUp(5_400 * MILLI)).isTrue();
        assertThat(timing.mayLaunch(Pace.LONG, 5_400 * MILLI)).isTrue();
        assertThat(timing.unsettled(5_400 * MILLI)).isFalse();
    }

    @Test
    void spareProcessorsWarmUpDuringARun() {
        RefillTiming timing = new RefillTiming(8, 0);
        timing.observe(3, MILLI);

        assertThat(timing.mayWarmUp(MILLI)).isTrue();
    }
}
