package io.runink.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LeaseTimesTest {

    @Test
    void theDefaultsAreThoseOfTheFirstRelease() throws NoSuchMethodException {
        Object setting = NodeComponent.Config.class.getMethod("lease$_$seconds").getDefaultValue();
        LeaseTimes times = new LeaseTimes(LeaseTimes.SECONDS_DEFAULT);

        assertThat(setting).isEqualTo(times.seconds());
        assertThat(times.lease()).hasSeconds(20);
        assertThat(times.silence()).hasSeconds(12);
        assertThat(times.heartbeat()).hasSeconds(5);
        assertThat(times.response()).hasSeconds(4);
        assertThat(times.overdue()).hasSeconds(6);
        assertThat(times.stall()).hasSeconds(4);
        assertThat(times.warning()).hasSeconds(10);
    }

    @Test
    void aValueOutsideTheLimitsIsClamped() {
        assertThat(new LeaseTimes(0).lease()).hasSeconds(10);
        assertThat(new LeaseTimes(3600).lease()).hasSeconds(40);
    }

    @Test
    void theHeartbeatsOfAnyNodeSatisfyAnyLeader() {
        LeaseTimes strictest = new LeaseTimes(LeaseTimes.SECONDS_MIN);
        for (int seconds = LeaseTimes.SECONDS_MIN; seconds <= LeaseTimes.SECONDS_MAX; seconds++) {
            LeaseTimes times = new LeaseTimes(seconds);
            assertThat(times.heartbeat()).isLessThan(strictest.silence());
            assertThat(times.overdue().plus(times.stall())).isLessThan(times.silence());
        }
    }
}
