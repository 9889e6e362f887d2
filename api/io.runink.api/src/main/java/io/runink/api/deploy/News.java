package io.runink.api.deploy;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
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
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A deployment's trigger events other than its schedule, and which of them it has consumed.
 * Immutable, and of bounded size.
 *
 * @param published for each awaited dataset with an unconsumed update, the run that wrote it
 * @param files for each {@link Trigger.Arrival} URI, the text of the last consumed {@link Listing}
 * @param calls the calls of its hook, oldest first
 * @param cause the event behind the waiting scheduled time; empty for the schedule
 * @param freshness the age of its data; tracked only if the trigger specifies a maximum age
 * @param backlog what the events mean for partitions; null if that is empty
 */
public record News(
        SortedMap<String, String> published,
        SortedMap<String, String> files,
        List<Call> calls,
        String cause,
        Freshness freshness,
        @Nullable Backlog backlog) {

    /** The state without events. */
    public static final News NONE =
            new News(new TreeMap<>(), new TreeMap<>(), List.of(), "", Freshness.UNKNOWN);

    /** Enough for deduplication, since callers retry within minutes. Each uses about 100 bytes. */
    private static final int CALLS_MAX = 100;

    /**
     * A call of a hook.
     *
     * @param key the idempotency key
     * @param at the time of the call
     * @param taken whether the call has been decided
     * @param run the first run that started after that; empty until there is one
     */
    public record Call(String key, Instant at, boolean taken, String run, String user) {
        public Call {
            Objects.requireNonNull(key, "key is null");
            Objects.requireNonNull(at, "at is null");
            Objects.requireNonNull(run, "run is null");
            user = user == null ? "" : user;
        }

        /** Creates a call without a user, as earlier versions recorded it. */
        public Call(String key, Instant at, boolean taken, String run) {
            this(key, at, taken, run, "");
        }
    }

    public News {
        published = Collections.unmodifiableSortedMap(new TreeMap<>(published));
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        calls = List.copyOf(calls);
        Objects.requireNonNull(cause, "cause is null");
        freshness = Objects.requireNonNullElse(freshness, Freshness.UNKNOWN);
        backlog = Backlog.EMPTY.equals(backlog) ? null : backlog;
    }

    /** Creates events without a backlog. */
    public News(
            SortedMap<String, String> published,
            SortedMap<String, String> files,
            List<Call> calls,
            String cause,
            Freshness freshness) {
        this(published, files, calls, cause, freshness, null);
    }

    /** Returns the backlog, which may be empty. */
    public Backlog knownBacklog() {
        return backlog == null ? Backlog.EMPTY : backlog;
    }

    /** Returns a copy with the given backlog. */
    public News backlog(Backlog other) {
        return new News(published, files, calls, cause, freshness, other);
    }

    /**
     * Returns a copy that records the publication of one of a trigger's datasets. Once all of them
     * have been published without a change, there is nothing to run.
     */
    public News published(Trigger trigger, String dataset, String run, boolean changed) {
        Set<String> unchanged = new TreeSet<>(knownBacklog().unchanged());
        if (changed) {
            unchanged.remove(dataset);
        } else if (!published.containsKey(dataset)) {
            unchanged.add(dataset);
        }
        return unchanged.containsAll(trigger.datasets())
                ? read()
                : published(List.of(dataset), run).backlog(knownBacklog().unchanged(unchanged));
    }

    /** Returns a copy that records a run's publication of awaited datasets. */
    public News published(List<String> datasets, String run) {
        SortedMap<String, String> all = new TreeMap<>(published);
        datasets.forEach(it -> all.put(it, run));
        return new News(
                all,
                files,
                calls,
                cause,
                freshness,
                knownBacklog()
                        .unchanged(
                                knownBacklog().unchanged().stream()
                                        .filter(it -> !datasets.contains(it))
                                        .toList()));
    }

    /** Returns a copy with all dataset updates consumed. */
    public News read() {
        return new News(
                new TreeMap<>(),
                files,
                calls,
                cause,
                freshness,
                knownBacklog().unchanged(List.of()));
    }

    /** Returns a copy with a listing of arrived files consumed. */
    public News read(String arrival, String listing) {
        SortedMap<String, String> all = new TreeMap<>(files);
        all.put(arrival, listing);
        return new News(published, all, calls, cause, freshness, backlog);
    }

    /** Returns whether a call with this key is still recorded. */
    public boolean knows(String key) {
        return calls.stream().anyMatch(it -> it.key().equals(key));
    }

    /** Returns a copy that records a call, replacing any earlier one with the same key. */
    public News called(String key, Instant at) {
        return called(key, at, "");
    }

    /** Returns a copy that records a user's call, replacing any earlier one with the same key. */
    public News called(String key, Instant at, String user) {
        List<Call> all = new ArrayList<>(calls);
        all.removeIf(it -> it.key().equals(key));
        all.add(new Call(key, at, false, "", user));
        return calls(all.subList(Math.max(0, all.size() - CALLS_MAX), all.size()));
    }

    /** Returns the user of the latest call that has no run yet; empty if that is unknown. */
    public String caller() {
        return calls.reversed().stream()
                .filter(it -> it.run().isEmpty())
                .map(Call::user)
                .findFirst()
                .orElse("");
    }

    /** Returns a copy with all calls marked as decided. */
    public News answered() {
        return calls(
                calls.stream()
                        .map(it -> new Call(it.key(), it.at(), true, it.run(), it.user()))
                        .toList());
    }

    /** Returns a copy after a run has started, which consumes all updates and decided calls. */
    public News started(String run) {
        return read().calls(
                        calls.stream()
                                .map(it ->
                                        it.taken() && it.run().isEmpty()
                                                ? new Call(it.key(), it.at(), true, run, it.user())
                                                : it)
                                .toList());
    }

    private News calls(List<Call> others) {
        return new News(published, files, others, cause, freshness, backlog);
    }

    /** Returns a copy with the given cause for the waiting scheduled time. */
    public News cause(String other) {
        return new News(published, files, calls, other, freshness, backlog);
    }

    /** Returns a copy with the given freshness. */
    public News freshness(Freshness other) {
        return new News(published, files, calls, cause, other, backlog);
    }

    /** Returns the events that remain relevant after the trigger has changed. */
    public News of(Trigger before, Trigger now) {
        SortedMap<String, String> datasets = new TreeMap<>(published);
        datasets.keySet().retainAll(now.datasets());
        SortedMap<String, String> arrivals = new TreeMap<>(files);
        arrivals.keySet().retainAll(now.arrivals().stream().map(Trigger.Arrival::uri).toList());
        return new News(
                datasets,
                arrivals,
                before.hook().equals(now.hook()) ? calls : List.of(),
                cause,
                freshness,
                knownBacklog().of(now));
    }

    /**
     * The partitions that a deployment's trigger events concern, and the inputs that its triggered
     * runs wait for. Immutable, and of bounded size.
     *
     * @param changes the writes that have yet to be compared with its sources, oldest first
     * @param published for each awaited dataset, the partitions that wait for the other datasets
     * @param changed those of the published partitions for which a dataset has other rows
     * @param unchanged the datasets of {@link News#published} whose rows have not changed
     * @param due the partitions to run, by the description of their event
     * @param blocked those of the due partitions that cannot start yet
     * @param reasons why the first of them cannot; the empty key stands for {@link Moments#waiting}
     * @param files for each {@link Trigger.Arrival} URI, a digest of each partition's consumed
     *     files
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

        /**
         * In {@link #published}, this precedes a dataset without partitions. Its publication counts
         * for a partition only while that is the current one.
         */
        public static final String CURRENT = "current ";

        /** Changes accumulate only while no server is running. Each uses about 300 bytes. */
        private static final int CHANGES_MAX = 200;

        /** The limit for the {@link Change#others} of all changes, at about 80 bytes each. */
        private static final int OTHERS_TOTAL_MAX = 1_000;

        private static final int SCHEDULES_MAX = 10;

        /**
         * A run's write to an awaited dataset.
         *
         * @param uri the output; empty if several were merged
         * @param partition the run's partition; null if it has none
         * @param hours the hours of the rows that it wrote; null if it has no partition
         * @param changed whether any rows changed
         * @param others if none did, the run's outputs that changed. A deployment may await one
         *     table of a run, and read several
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

            /** Returns a copy that counts as changed if it has more other outputs than a limit. */
            private Change limited(int room) {
                return others.size() <= room
                        ? this
                        : new Change(dataset, uri, run, partition, hours, true, List.of());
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

        private static SortedMap<String, PartitionSet> withoutEmpty(
                Map<String, PartitionSet> sets) {
            SortedMap<String, PartitionSet> all = new TreeMap<>(sets);
            all.values().removeIf(PartitionSet::isEmpty);
            return Collections.unmodifiableSortedMap(all);
        }

        /**
         * Returns a copy with a change added. If there are too many, the two that are closest in
         * time are merged, which can only add partitions.
         */
        public Backlog with(Change change) {
            List<Change> all = new ArrayList<>(changes);
            Optional<Change> same = all.stream().filter(change::repeats).findFirst();
            same.ifPresent(all::remove);
            int room = OTHERS_TOTAL_MAX - all.stream().mapToInt(it -> it.others().size()).sum();
            all.add(same.map(it -> it.and(change)).orElse(change).limited(room));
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

        /**
         * Returns a copy that remembers a replaced schedule, with the first and the latest ones.
         */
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

        /**
         * Returns a copy for a run of a partition, which reads the current data. Its publications
         * remain, so that a change of the last awaited dataset still triggers it.
         */
        public Backlog without(PartitionKey key) {
            SortedMap<String, String> others = new TreeMap<>(reasons);
            others.remove(key.text());
            return partitions(published, changed.without(key), without(due, key))
                    .waiting(blocked.without(key), others);
        }

        private static SortedMap<String, PartitionSet> without(
                SortedMap<String, PartitionSet> sets, PartitionKey key) {
            SortedMap<String, PartitionSet> rest = new TreeMap<>(sets);
            rest.replaceAll((_, it) -> it.without(key));
            return rest;
        }

        /**
         * Returns a copy without what concerns only the datasets and files of an earlier trigger.
         */
        Backlog of(Trigger trigger) {
            if (trigger.continuous().isPresent()) {
                return EMPTY;
            }
            SortedMap<String, PartitionSet> awaited = new TreeMap<>(published);
            awaited.keySet()
                    .removeIf(
                            it -> !trigger.datasets().contains(it.replaceFirst("^" + CURRENT, "")));
            SortedMap<String, SortedMap<String, String>> watched = new TreeMap<>(files);
            watched.keySet()
                    .retainAll(trigger.arrivals().stream().map(Trigger.Arrival::uri).toList());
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
                    changes, published, changed, unchanged, due, blocked, reasons, digests,
                    schedules);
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
}
