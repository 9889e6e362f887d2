package io.runink.control.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.WaitReason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WaitReasonCacheTest {

    private long nanos;
    private int decided;

    private final WaitReasonCache waiting =
            new WaitReasonCache(
                    run -> {
                        decided++;
                        return Optional.of(
                                new WaitReason(WaitReason.Cause.QUOTA, run + " " + decided, ""));
                    },
                    () -> nanos);

    private String after(long millis, String run) {
        nanos += Duration.ofMillis(millis).toNanos();
        return waiting.why(run).orElseThrow().reason();
    }

    @Test
    void whoAsksTwiceASecondLetsTheSchedulerDecideLessAndLess() {
        assertThat(after(0, "r1")).isEqualTo("r1 1");
        assertThat(after(499, "r1")).isEqualTo("r1 1");
        assertThat(after(1, "r1")).isEqualTo("r1 2");
        assertThat(after(999, "r1")).isEqualTo("r1 2");
        assertThat(after(1, "r1")).isEqualTo("r1 3");
        for (int i = 0; i < 7_200; i++) {
            after(500, "r1");
        }
        assertThat(decided).as("in an hour").isBetween(350, 370);

        assertThat(after(0, "r2")).as("the next attempt").startsWith("r2");
    }
}
