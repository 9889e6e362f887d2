package io.runink.trigger;

import java.time.Duration;
import java.time.Instant;

/**
 * A schedule with a fixed interval of elapsed time. Its times are multiples of the interval since
 * the epoch, so a restart does not shift them, and {@code 15m} means each quarter hour.
 */
record Interval(Duration length) implements Schedule {

    Interval {
        if (length.toSeconds() < 1) {
            throw new IllegalArgumentException("invalid interval length " + length);
        }
    }

    @Override
    public Instant next(Instant after) {
        long seconds = length.toSeconds();
        return Instant.ofEpochSecond(
                (Math.floorDiv(after.getEpochSecond(), seconds) + 1) * seconds);
    }
}
