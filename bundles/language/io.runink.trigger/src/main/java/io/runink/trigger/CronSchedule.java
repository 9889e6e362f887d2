package io.runink.trigger;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * A cron expression in a time zone.
 *
 * <p>If the hour field is {@code *}, the schedule follows elapsed time: every matching minute is
 * due, in both passes of a repeated hour. Otherwise, each local time is due once a day: a skipped
 * time is moved later by the gap, and a repeated time is due at its first occurrence.
 */
record CronSchedule(CronFields fields, ZoneId zone) implements Schedule {

    @Override
    public Instant next(Instant after) {
        return fields.everyHour() ? realTime(after) : wallTime(after);
    }

    /** Searches one offset period at a time, within which local time advances evenly. */
    private Instant realTime(Instant after) {
        ZoneRules rules = zone.getRules();
        Instant start = after.plusNanos(1);
        while (true) {
            ZoneOffset offset = rules.getOffset(start);
            Instant found =
                    fields.atOrAfter(LocalDateTime.ofInstant(start, offset)).toInstant(offset);
            ZoneOffsetTransition change = rules.nextTransition(start);
            if (change == null || found.isBefore(change.getInstant())) {
                return found;
            }
            start = change.getInstant();
        }
    }

    private Instant wallTime(Instant after) {
        Instant earliest = Instant.MAX;
        LocalDateTime wall = LocalDateTime.ofInstant(after, zone).minus(gapBefore(after));
        while (true) {
            wall = fields.atOrAfter(wall);
            ZonedDateTime moved = ZonedDateTime.of(wall, zone);
            Instant moment = moved.toInstant();
            if (moment.isAfter(after)) {
                earliest = moment.isBefore(earliest) ? moment : earliest;
                // A time moved by a gap may fall after one with a later local time.
                if (moved.toLocalDateTime().equals(wall)) {
                    return earliest;
                }
            }
            wall = wall.plusMinutes(1);
        }
    }

    /** Returns how far the last gap moved local times, some of which may still be ahead. */
    private Duration gapBefore(Instant after) {
        ZoneOffsetTransition last = zone.getRules().previousTransition(after.plusNanos(1));
        return last != null && last.isGap() ? last.getDuration() : Duration.ZERO;
    }
}
