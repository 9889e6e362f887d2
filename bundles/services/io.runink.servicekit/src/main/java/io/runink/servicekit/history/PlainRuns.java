package io.runink.servicekit.history;

import io.runink.api.dag.PartitionKey;
import io.runink.service.history.EndedRun;
import io.runink.service.history.IrregularReads;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.history.Timeline;
import io.runink.service.run.RunDefinition;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs of one version of a pipeline that completed a partition without anything irregular. A run
 * takes about 120 bytes here, and several kilobytes as a {@link RunGroup}. Runs are addressed by
 * their index, and are in no particular order. Times are nanoseconds since the epoch.
 *
 * @param runs their IDs
 * @param numbers for each run: its partition, start, end and flags, and then the number of files
 *     and bytes of each source
 */
@SuppressWarnings("ArrayRecordComponent") // Millions of numbers must not be boxed.
public record PlainRuns(Layout layout, List<String> runs, long[] numbers) {

    /** Adding a run copies at most this many. */
    private static final int RUNS_MAX = 128;

    private static final int FIXED_NUMBERS = 4;

    /** The flags have this bit, and then one for each sink whose rows the run changed. */
    private static final long SCHEDULED = 1;

    private static final LocalDateTime ORIGIN = LocalDateTime.of(1970, 1, 1, 0, 0);

    /**
     * The properties that the runs share.
     *
     * @param zone that of their bindings
     */
    public record Layout(ChronoUnit unit, String zone, List<String> sources, List<String> sinks) {}

    /** Returns the number of a partition. Consecutive ones of a unit have consecutive numbers. */
    public static int number(PartitionKey key) {
        return (int) key.unit().between(ORIGIN, key.start());
    }

    /** The inverse of {@link #number}. */
    public static PartitionKey key(ChronoUnit unit, int number) {
        return PartitionKey.of(unit, ORIGIN.plus(number, unit));
    }

    /** Converts a time to the unit of this class. */
    public static long nanos(Instant time) {
        return TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, time));
    }

    /** Converts the group of a single run; empty if that is not plain. */
    static Optional<PlainRuns> of(RunGroup group) {
        RunDefinition definition = group.definition();
        PartitionKey key = PartitionKey.parse(definition.partition()).orElse(null);
        EndedRun run = group.completed();
        if (key == null
                || run == null
                || run.rejected() > 0
                || run.outputs().size() >= Long.SIZE
                || definition.replay()
                || !group.rereads().equals(Timeline.EMPTY)
                || !group.rewinds().equals(Timeline.EMPTY)
                || !group.irregular().equals(IrregularReads.NONE)) {
            return Optional.empty();
        }
        List<String> sources = run.inputs().keySet().stream().sorted().toList();
        List<String> sinks = run.outputs().keySet().stream().sorted().toList();
        long flags = group.scheduled() ? SCHEDULED : 0;
        for (String sink : group.changed().keySet()) {
            flags |= flag(sinks.indexOf(sink));
        }
        LongStream sizes =
                sources.stream()
                        .map(run.inputs()::get)
                        .flatMapToLong(it -> LongStream.of(it.files(), it.bytes()));
        LongStream fixed = LongStream.of(number(key), nanos(run.from()), nanos(run.until()), flags);
        return Optional.of(
                new PlainRuns(
                        new Layout(key.unit(), definition.bindings().zone(), sources, sinks),
                        List.of(run.run()),
                        LongStream.concat(fixed, sizes).toArray()));
    }

    private static long flag(int sink) {
        return 2L << sink;
    }

    /** Concatenates two lists, and joins the elements where they meet if those are small. */
    static List<PlainRuns> concat(List<PlainRuns> some, List<PlainRuns> others) {
        if (some.isEmpty() || others.isEmpty()) {
            return some.isEmpty() ? others : some;
        }
        List<PlainRuns> all = new ArrayList<>(some);
        PlainRuns last = some.getLast();
        PlainRuns next = others.getFirst();
        boolean joined = last.layout.equals(next.layout) && last.size() + next.size() <= RUNS_MAX;
        if (joined) {
            long[] both = Arrays.copyOf(last.numbers, last.numbers.length + next.numbers.length);
            System.arraycopy(next.numbers, 0, both, last.numbers.length, next.numbers.length);
            List<String> ids = Stream.concat(last.runs.stream(), next.runs.stream()).toList();
            all.set(all.size() - 1, new PlainRuns(last.layout, ids, both));
        }
        all.addAll(others.subList(joined ? 1 : 0, others.size()));
        return List.copyOf(all);
    }

    public int size() {
        return runs.size();
    }

    private long at(int run, int column) {
        return numbers[run * (FIXED_NUMBERS + 2 * layout.sources().size()) + column];
    }

    /** Returns the {@link #number} of a run's partition. */
    public int partition(int run) {
        return (int) at(run, 0);
    }

    public long from(int run) {
        return at(run, 1);
    }

    public long until(int run) {
        return at(run, 2);
    }

    public boolean scheduled(int run) {
        return (at(run, 3) & SCHEDULED) != 0;
    }

    /** Returns how many files a run read from the source with an index in the layout. */
    public long files(int run, int source) {
        return at(run, FIXED_NUMBERS + 2 * source);
    }

    /** Likewise, their size; -1 if it is unknown. */
    public long bytes(int run, int source) {
        return at(run, FIXED_NUMBERS + 2 * source + 1);
    }

    /** Returns a run whose URIs and digests are empty. */
    public EndedRun outline(int run) {
        Map<String, EndedRun.Read> inputs = new HashMap<>();
        for (int i = 0; i < layout.sources().size(); i++) {
            inputs.put(
                    layout.sources().get(i),
                    new EndedRun.Read("", files(run, i), bytes(run, i), ""));
        }
        Map<String, String> outputs = new HashMap<>();
        layout.sinks().forEach(it -> outputs.put(it, ""));
        Period span = span(run);
        return new EndedRun(runs.get(run), span.from(), span.until(), "", inputs, outputs, 0);
    }

    private Period span(int run) {
        return new Period(Instant.EPOCH.plusNanos(from(run)), Instant.EPOCH.plusNanos(until(run)));
    }

    /**
     * Returns the group of some runs of one partition. Its last run is an {@link #outline}.
     *
     * @param version their definition without the partition
     */
    public RunGroup group(RunDefinition version, List<Integer> selected) {
        List<Integer> byEnd =
                selected.stream()
                        .sorted(Comparator.comparingLong(this::until).thenComparing(runs::get))
                        .toList();
        Map<String, Instant> changed = new HashMap<>();
        for (int i = 0; i < layout.sinks().size(); i++) {
            for (int run : byEnd.reversed()) {
                if ((at(run, 3) & flag(i)) != 0) {
                    changed.put(layout.sinks().get(i), span(run).until());
                    break;
                }
            }
        }
        long[] spans =
                byEnd.stream()
                        .sorted(Comparator.comparingLong(this::from))
                        .map(this::span)
                        .distinct()
                        .flatMapToLong(it -> LongStream.of(nanos(it.from()), nanos(it.until())))
                        .toArray();
        String key = key(layout.unit(), partition(byEnd.getLast())).text();
        ZoneId zone = ZoneId.of(layout.zone().isEmpty() ? "Z" : layout.zone());
        return new RunGroup(
                version.in(key, zone),
                outline(byEnd.getLast()),
                null,
                Map.copyOf(changed),
                RunGroup.NEVER,
                Instant.EPOCH.plusNanos(spans[0]),
                Timeline.EMPTY,
                Timeline.EMPTY,
                Timeline.EMPTY,
                new Timeline(List.of(spans)),
                IrregularReads.NONE,
                byEnd.stream().anyMatch(this::scheduled));
    }
}
