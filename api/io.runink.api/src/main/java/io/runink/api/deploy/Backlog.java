package io.runink.api.deploy;

import io.runink.api.dag.PartitionKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a deployment's trigger events mean for its partitions, and what its triggered runs wait for.
 * Immutable, and of bounded size.
 *
 * @param changes the writes that have yet to be compared with its sources, oldest first
 * @param published for each awaited dataset, the partitions that wait for the other datasets
 * @param changed those of the published partitions for which a dataset has other rows
 * @param unchanged the datasets of {@link News#published} whose rows have not changed
 * @param due the partitions to run, by the description of their event
 * @param blocked those of the due partitions that cannot start yet
 * @param reasons why the first of them cannot; the empty key stands for {@link Moments#waiting}
 * @param files for each {@link Trigger.Arrival} URI, a digest of each partition's consumed files
 * @param schedules the schedules that were replaced before any of their times was decided
 */
public record Backlog(
        List<Change> changes,
        SortedMap<String, PartitionSet> published,
        PartitionSet changed,
        SortedSet<String> unchanged,
        SortedMap<String, PartitionSet> due,
        PartitionSet blocked,
        SortedMap<String, String> reasons,
        SortedMap<String, SortedMap<String, String>> files,
        List<Schedule> schedules) {

    public static final Backlog EMPTY =
            new Backlog(
                    List.of(),
                    new TreeMap<>(),
                    PartitionSet.EMPTY,
                    new TreeSet<>(),
                    new TreeMap<>(),
                    PartitionSet.EMPTY,
                    new TreeMap<>(),
                    new TreeMap<>(),
                    List.of());

    /** Changes accumulate only while no server is running. Each uses about 300 bytes. */
    private static final int CHANGES_MAX = 200;

    private static final int SCHEDULES_MAX = 10;

    /**
     * A run's write to an awaited dataset.
     *
     * @param uri the output; empty if several were merged
     * @param partition the run's partition; null if it has none
     * @param hours the hours of the rows that it wrote; null if it has no partition
     * @param changed whether any rows changed
     * @param others if none did, the run's outputs that changed. A deployment may await one table
     *     of a run, and read several
     */
    public record Change(
            String dataset,
            String uri,
            String run,
            @Nullable TimeWindow partition,
            @Nullable TimeWindow hours,
            boolean changed,
            List<String> others) {

        /** With more, the deployment is assumed to read one of them. */
        private static final int OTHERS_MAX = 100;

        public Change {
            changed = changed || others.size() > OTHERS_MAX;
            others = changed ? List.of() : List.copyOf(others);
        }

        private Change and(Change later) {
            return new Change(
                    dataset,
                    uri.equals(later.uri) ? uri : "",
                    later.run,
                    hull(partition, later.partition),
                    hull(hours, later.hours),
                    changed || later.changed,
                    Stream.concat(others.stream(), later.others.stream()).distinct().toList());
        }

        private static @Nullable TimeWindow hull(
                @Nullable TimeWindow one, @Nullable TimeWindow other) {
            return one == null || other == null ? null : one.hull(other);
        }

        private boolean repeats(Change other) {
            return dataset.equals(other.dataset)
                    && uri.equals(other.uri)
                    && Objects.equals(partition, other.partition)
                    && Objects.equals(hours, other.hours);
        }

        /** Returns the hours between two changes; the maximum if they cannot be merged. */
        private long distance(Change other) {
            if (!dataset.equals(other.dataset) || (hours == null) != (other.hours == null)) {
                return Long.MAX_VALUE;
            }
            return hours == null || other.hours == null
                    ? 0
                    : Math.abs(
                            ChronoUnit.HOURS.between(
                                    new PartitionKey(hours.last()).start(),
                                    new PartitionKey(other.hours.first()).start()));
        }

        private String order() {
            return dataset + " " + (hours == null ? "" : hours.first());
        }
    }

    /** A replaced trigger, and the time up to which its schedule had been evaluated. */
    public record Schedule(Trigger trigger, Instant until) {}

    public Backlog {
        changes = List.copyOf(changes);
        published = withoutEmpty(published);
        unchanged = Collections.unmodifiableSortedSet(new TreeSet<>(unchanged));
        due = withoutEmpty(due);
        reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        schedules = List.copyOf(schedules);
    }

    private static SortedMap<String, PartitionSet> withoutEmpty(Map<String, PartitionSet> sets) {
        SortedMap<String, PartitionSet> all = new TreeMap<>(sets);
        all.values().removeIf(PartitionSet::isEmpty);
        return Collections.unmodifiableSortedMap(all);
    }

    /**
     * Returns a copy with a change added. If there are too many, the two that are closest in time
     * are merged, which can only add partitions.
     */
    public Backlog with(Change change) {
        List<Change> all = new ArrayList<>(changes);
        Optional<Change> same = all.stream().filter(change::repeats).findFirst();
        same.ifPresent(all::remove);
        all.add(same.map(it -> it.and(change)).orElse(change));
        if (all.size() > CHANGES_MAX) {
            all.sort(Comparator.comparing(Change::order));
            int at =
                    IntStream.range(1, all.size())
                            .boxed()
                            .min(
                                    Comparator.comparingLong(
                                            it -> all.get(it - 1).distance(all.get(it))))
                            .orElseThrow();
            if (all.get(at - 1).distance(all.get(at)) < Long.MAX_VALUE) {
                all.set(at - 1, all.get(at - 1).and(all.remove(at)));
            }
        }
        return changes(all);
    }

    /** Returns a copy that remembers a replaced schedule, with the first and the latest ones. */
    public Backlog with(Schedule replaced) {
        List<Schedule> all = new ArrayList<>(schedules);
        all.add(replaced);
        if (all.size() > SCHEDULES_MAX) {
            all.remove(1);
        }
        return new Backlog(
                changes, published, changed, unchanged, due, blocked, reasons, files, all);
    }

    /** Returns whether a run of a partition starts as soon as the earlier runs have ended. */
    public boolean ready(PartitionKey key) {
        return !blocked.contains(key) && due.values().stream().anyMatch(it -> it.contains(key));
    }

    /** Returns the due partitions, in order. */
    public Stream<PartitionKey> dueKeys() {
        return due.values().stream()
                .flatMap(PartitionSet::keys)
                .distinct()
                .sorted(Comparator.comparing(PartitionKey::text));
    }

    /** Returns a copy without the events of a partition, whose run reads the current data. */
    public Backlog without(PartitionKey key) {
        SortedMap<String, String> others = new TreeMap<>(reasons);
        others.remove(key.text());
        return partitions(without(published, key), changed.without(key), without(due, key))
                .waiting(blocked.without(key), others);
    }

    private static SortedMap<String, PartitionSet> without(
            SortedMap<String, PartitionSet> sets, PartitionKey key) {
        SortedMap<String, PartitionSet> rest = new TreeMap<>(sets);
        rest.replaceAll((_, it) -> it.without(key));
        return rest;
    }

    /** Returns a copy without what concerns only the datasets and files of an earlier trigger. */
    Backlog of(Trigger trigger) {
        if (trigger.continuous().isPresent()) {
            return EMPTY;
        }
        SortedMap<String, PartitionSet> awaited = new TreeMap<>(published);
        awaited.keySet().retainAll(trigger.datasets());
        SortedMap<String, SortedMap<String, String>> watched = new TreeMap<>(files);
        watched.keySet().retainAll(trigger.arrivals().stream().map(Trigger.Arrival::uri).toList());
        return changes(
                        changes.stream()
                                .filter(it -> trigger.datasets().contains(it.dataset()))
                                .toList())
                .partitions(awaited, awaited.isEmpty() ? PartitionSet.EMPTY : changed, due)
                .unchanged(unchanged.stream().filter(trigger.datasets()::contains).toList())
                .files(watched);
    }

    public Backlog changes(List<Change> others) {
        return new Backlog(
                others, published, changed, unchanged, due, blocked, reasons, files, schedules);
    }

    public Backlog partitions(
            SortedMap<String, PartitionSet> nowPublished,
            PartitionSet nowChanged,
            SortedMap<String, PartitionSet> nowDue) {
        return new Backlog(
                changes,
                nowPublished,
                nowChanged,
                unchanged,
                nowDue,
                blocked,
                reasons,
                files,
                schedules);
    }

    public Backlog waiting(PartitionSet keys, SortedMap<String, String> why) {
        return new Backlog(
                changes, published, changed, unchanged, due, keys, why, files, schedules);
    }

    public Backlog files(SortedMap<String, SortedMap<String, String>> digests) {
        return new Backlog(
                changes, published, changed, unchanged, due, blocked, reasons, digests, schedules);
    }

    Backlog unchanged(Collection<String> datasets) {
        return new Backlog(
                changes,
                published,
                changed,
                new TreeSet<>(datasets),
                due,
                blocked,
                reasons,
                files,
                schedules);
    }
}
