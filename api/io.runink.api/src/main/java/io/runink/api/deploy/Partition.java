package io.runink.api.deploy;

import io.runink.api.dag.PartitionKey;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** The partition unit of a deployment. It fills placeholders such as {@code {day}} in URIs. */
public enum Partition {
    /** Not partitioned: each run covers all data. */
    NONE(ChronoUnit.FOREVER),
    HOUR(ChronoUnit.HOURS),
    DAY(ChronoUnit.DAYS),
    MONTH(ChronoUnit.MONTHS);

    private final ChronoUnit unit;

    Partition(ChronoUnit unit) {
        this.unit = unit;
    }

    /** Returns the length of a partition. */
    public ChronoUnit unit() {
        return unit;
    }

    /** Returns whether a key has this unit. */
    public boolean has(PartitionKey key) {
        return key.unit() == unit;
    }

    /** Returns the name used in commands and placeholders. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Consecutive hours of local time.
     *
     * @param first the key of the first hour
     * @param last the key of the last hour
     */
    public record TimeWindow(String first, String last, String zone) {

        /** Returns the hours of a partition. */
        public static TimeWindow of(PartitionKey key, ZoneId zone) {
            return new TimeWindow(
                    key.first(ChronoUnit.HOURS).text(),
                    key.last(ChronoUnit.HOURS).text(),
                    zone.getId());
        }

        /** Returns the shortest window of this zone that contains both. */
        public TimeWindow hull(TimeWindow window) {
            TimeWindow other = window.in(ZoneId.of(zone));
            return new TimeWindow(
                    first.compareTo(other.first) <= 0 ? first : other.first,
                    last.compareTo(other.last) >= 0 ? last : other.last,
                    zone);
        }

        /** Returns the hours of another zone that cover the same instants. */
        public TimeWindow in(ZoneId other) {
            if (other.getId().equals(zone)) {
                return this;
            }
            ZoneId own = ZoneId.of(zone);
            Instant end = new PartitionKey(last).plus(1).start(own).minusSeconds(1);
            return new TimeWindow(
                    hour(new PartitionKey(first).start(own), other),
                    hour(end, other),
                    other.getId());
        }

        private static String hour(Instant time, ZoneId zone) {
            return PartitionKey.of(ChronoUnit.HOURS, LocalDateTime.ofInstant(time, zone)).text();
        }

        /** Returns whether both have an instant in common. */
        public boolean overlaps(TimeWindow other) {
            return sharesKeys(other.in(ZoneId.of(zone)));
        }

        /** Returns whether both have the key of an hour in common, regardless of their zones. */
        public boolean sharesKeys(TimeWindow other) {
            return first.compareTo(other.last) <= 0 && other.first.compareTo(last) <= 0;
        }
    }
}
