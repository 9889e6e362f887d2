package io.runink.schedule;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A herd's recent usage: the average number of its running slices, with a half-life of one day.
 * Usage is summed as integers per hour, so the order in which runs end does not matter.
 */
final class RecentUsage {

    private static final long HOUR = 3_600_000;
    private static final double HALF_LIFE_HOURS = 24;

    /** After twenty half-lives, the weight is one millionth. */
    private static final long HOURS_MAX = 480;

    /** Slice-milliseconds, by hour since the epoch. */
    private final NavigableMap<Long, Long> hours = new TreeMap<>();

    private long averagedAt = Long.MIN_VALUE;
    private double average;

    void clear() {
        hours.clear();
        averagedAt = Long.MIN_VALUE;
    }

    /** Records slices that ran between two times, in epoch milliseconds. */
    void add(long slices, long from, long until) {
        long at = Math.max(from, until - HOURS_MAX * HOUR);
        while (at < until) {
            long hour = Math.floorDiv(at, HOUR);
            long end = Math.min(until, (hour + 1) * HOUR);
            hours.merge(hour, slices * (end - at), Long::sum);
            at = end;
        }
        averagedAt = Long.MIN_VALUE;
    }

    /** Returns the average at the given time. */
    double average(long now) {
        long hour = Math.floorDiv(now, HOUR);
        if (hour != averagedAt) {
            // Older entries can never count again, since clocks do not go back by weeks.
            hours.headMap(hour - 2 * HOURS_MAX).clear();
            double sum = 0;
            for (var used : hours.tailMap(hour - HOURS_MAX).entrySet()) {
                long age = Math.max(0, hour - used.getKey());
                sum += used.getValue() * Math.pow(2, -age / HALF_LIFE_HOURS);
            }
            average = sum / HOUR * Math.log(2) / HALF_LIFE_HOURS;
            averagedAt = hour;
        }
        return average;
    }
}
