package io.runink.dataset;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A set of partitions. They are stored as ranges of local hours, so that those of different grains
 * can be compared, and a year without gaps is one range. Immutable.
 *
 * @param all whether it stands for the whole dataset, whichever partitions that has
 * @param ranges the last hour of each range by its first hour; ranges are never adjacent
 */
public record Periods(boolean all, NavigableMap<String, String> ranges) {

    public static final Periods ALL = new Periods(true, new TreeMap<>());
    public static final Periods NONE = new Periods(false, new TreeMap<>());

    /**
     * Beyond this, the oldest gaps are filled, which limits the set to 13 KB. A schedule that omits
     * each night reaches it after more than a year.
     */
    static final int RANGES_MAX = 400;

    public Periods {
        ranges = Collections.unmodifiableNavigableMap(new TreeMap<>(ranges));
    }

    /** Returns one partition, or {@link #ALL} if the text is not the key of a partition. */
    public static Periods of(String partition) {
        return PartitionKey.parse(partition).map(Periods::of).orElse(ALL);
    }

    public static Periods of(PartitionKey key) {
        return of(TimeWindow.of(key, ZoneOffset.UTC));
    }

    public static Periods of(TimeWindow window) {
        return new Periods(false, new TreeMap<>(Map.of(window.first(), window.last())));
    }

    public boolean none() {
        return !all && ranges.isEmpty();
    }

    public boolean overlaps(Periods other) {
        if (all || other.all) {
            return !none() && !other.none();
        }
        if (other.ranges.size() > ranges.size()) {
            return other.overlaps(this);
        }
        return other.ranges.entrySet().stream()
                .anyMatch(range -> {
                    Map.Entry<String, String> own = ranges.floorEntry(range.getValue());
                    return own != null && own.getValue().compareTo(range.getKey()) >= 0;
                });
    }

    public Periods plus(Periods other) {
        if (all || other.all) {
            return ALL;
        }
        TreeMap<String, String> sum = new TreeMap<>(minus(other).ranges);
        other.ranges.forEach((first, last) -> {
            String following = sum.remove(hour(last, 1));
            Map.Entry<String, String> before = sum.lowerEntry(first);
            boolean joins = before != null && before.getValue().equals(hour(first, -1));
            sum.put(joins ? before.getKey() : first, following == null ? last : following);
        });
        while (sum.size() > RANGES_MAX) {
            String first = sum.pollFirstEntry().getKey();
            sum.put(first, sum.pollFirstEntry().getValue());
        }
        return new Periods(false, sum);
    }

    /** Removes periods. The whole dataset remains if only some of its partitions are removed. */
    public Periods minus(Periods other) {
        if (other.all) {
            return NONE;
        }
        if (all) {
            return this;
        }
        TreeMap<String, String> rest = new TreeMap<>(ranges);
        other.ranges.forEach((first, last) -> {
            Map.Entry<String, String> range = rest.floorEntry(last);
            while (range != null && range.getValue().compareTo(first) >= 0) {
                rest.remove(range.getKey());
                if (range.getValue().compareTo(last) > 0) {
                    rest.put(hour(last, 1), range.getValue());
                }
                if (range.getKey().compareTo(first) < 0) {
                    rest.put(range.getKey(), hour(first, -1));
                }
                range = rest.floorEntry(last);
            }
        });
        return new Periods(false, rest);
    }

    /** Returns the periods that {@link #minus} removes. */
    Periods within(Periods other) {
        return other.all ? this : all ? NONE : minus(minus(other));
    }

    private static String hour(String key, int offset) {
        return new PartitionKey(key).plus(offset).text();
    }

    /**
     * Describes each range in the coarsest grain that fits it: {@code 2027-01-04 to 2027-01-09}.
     */
    public List<String> describe() {
        return ranges.entrySet().stream()
                .map(it -> describe(new PartitionKey(it.getKey()), new PartitionKey(it.getValue())))
                .toList();
    }

    private static String describe(PartitionKey first, PartitionKey last) {
        for (ChronoUnit unit : List.of(ChronoUnit.MONTHS, ChronoUnit.DAYS)) {
            if (first.first(unit).first(ChronoUnit.HOURS).equals(first)
                    && last.first(unit).last(ChronoUnit.HOURS).equals(last)) {
                return range(first.first(unit), last.first(unit));
            }
        }
        return range(first, last);
    }

    private static String range(PartitionKey first, PartitionKey last) {
        return first.equals(last) ? first.text() : first + " to " + last;
    }
}
