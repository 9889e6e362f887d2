package io.runink.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.retention.RetentionLimits.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RetentionLimitsTest {

    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    private static final Stored NEW = file("new", Duration.ofMinutes(30));
    private static final Stored WEEK = file("week", Duration.ofDays(7));
    private static final Stored MONTH = file("month", Duration.ofDays(30));
    private static final List<List<Stored>> ALL = List.of(List.of(WEEK, NEW, MONTH));

    private static Stored file(String name, Duration age) {
        return new Stored(name, 1 << 20, NOW.minus(age));
    }

    private static boolean unneeded(Stored file) {
        return false;
    }

    @Test
    void nothingExceedsNoBounds() {
        assertThat(new RetentionLimits(0, 0).exceeding(ALL, RetentionLimitsTest::unneeded, NOW))
                .isEmpty();
    }

    @Test
    void whatIsOlderGoes() {
        assertThat(new RetentionLimits(8, 0).exceeding(ALL, RetentionLimitsTest::unneeded, NOW))
                .containsExactly(MONTH);
        assertThat(new RetentionLimits(6, 0).exceeding(ALL, RetentionLimitsTest::unneeded, NOW))
                .containsExactly(MONTH, WEEK);
    }

    @Test
    void theOldestGoUntilTheRestFits() {
        assertThat(new RetentionLimits(0, 3).exceeding(ALL, RetentionLimitsTest::unneeded, NOW))
                .isEmpty();
        assertThat(new RetentionLimits(0, 2).exceeding(ALL, RetentionLimitsTest::unneeded, NOW))
                .containsExactly(MONTH);
    }

    @Test
    void whatIsNeededOrWasJustWrittenStays() {
        assertThat(new RetentionLimits(1, 1).exceeding(ALL, MONTH::equals, NOW))
                .containsExactly(WEEK);
        assertThat(
                        new RetentionLimits(1, 1)
                                .exceeding(
                                        List.of(List.of(NEW, NEW)),
                                        RetentionLimitsTest::unneeded,
                                        NOW))
                .isEmpty();
    }

    @Test
    void anOwnerWithinItsShareLosesNothingEvenIfTheLimitCannotBeMet() {
        assertThat(
                        new RetentionLimits(0, 3)
                                .exceeding(
                                        List.of(List.of(MONTH), List.of(WEEK, NEW, NEW, NEW)),
                                        RetentionLimitsTest::unneeded,
                                        NOW))
                .containsExactly(WEEK);
    }
}
