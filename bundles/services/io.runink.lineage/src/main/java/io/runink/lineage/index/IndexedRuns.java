package io.runink.lineage.index;

import io.runink.api.lineage.DatasetName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The finished runs that have lineage, in about 40 bytes each. What several runs have in common is
 * stored once. Not thread-safe.
 */
final class IndexedRuns {

    private static final int DAY_CHARS = 8;

    /** The outputs that a run published. */
    record Work(
            String herd, String pipeline, List<DatasetName> datasets, LineageTemplate template) {
        static Work of(FinalEvent end) {
            List<FinalEvent.Made> made = end.published();
            List<DatasetName> datasets = LineageTemplate.datasets(made);
            return new Work(
                    end.job().namespace(),
                    end.job().name(),
                    datasets,
                    LineageTemplate.of(made, datasets, end.completed()));
        }
    }

    record Run(String id, Instant at, Work work) {}

    /**
     * The runs of a day, ordered by ID.
     *
     * @param ids the IDs, each padded with spaces to the same length
     * @param times in nanoseconds since the epoch
     * @param works indexes into the list of works
     */
    record Day(String ids, long[] times, int[] works) {
        String id(int i) {
            int width = ids.length() / times.length;
            return ids.substring(i * width, (i + 1) * width).stripTrailing();
        }
    }

    record StoredWork(String herd, String pipeline, List<DatasetName> datasets, int template) {}

    /** The content of the index file. */
    record Stored(
            List<LineageTemplate> templates, List<StoredWork> works, SortedMap<String, Day> days) {}

    private final SortedMap<String, Day> days = new TreeMap<>();
    private final List<Work> works = new ArrayList<>();
    private final Map<Work, Integer> places = new HashMap<>();
    private final Map<LineageTemplate, LineageTemplate> templates = new HashMap<>();

    static IndexedRuns of(Stored stored) {
        IndexedRuns runs = new IndexedRuns();
        stored.works()
                .forEach(it ->
                        runs.place(
                                new Work(
                                        it.herd(),
                                        it.pipeline(),
                                        it.datasets(),
                                        stored.templates().get(it.template()))));
        runs.days.putAll(stored.days());
        return runs;
    }

    /** Returns the content without the works that no run has any longer. */
    Stored stored() {
        Map<LineageTemplate, Integer> used = new LinkedHashMap<>();
        List<StoredWork> kept = new ArrayList<>();
        Map<Integer, Integer> moved = new HashMap<>();
        Function<Integer, Integer> keep =
                place -> {
                    Work work = works.get(place);
                    kept.add(
                            new StoredWork(
                                    work.herd(),
                                    work.pipeline(),
                                    work.datasets(),
                                    used.computeIfAbsent(work.template(), _ -> used.size())));
                    return kept.size() - 1;
                };
        SortedMap<String, Day> all = new TreeMap<>(days);
        all.replaceAll((_, day) ->
                new Day(
                        day.ids(),
                        day.times(),
                        IntStream.of(day.works())
                                .map(it -> moved.computeIfAbsent(it, keep))
                                .toArray()));
        return new Stored(List.copyOf(used.keySet()), kept, all);
    }

    /** Returns the day with which an ID begins. */
    static String day(String id) {
        return id.substring(0, Math.min(DAY_CHARS, id.length()));
    }

    Set<String> days() {
        return Set.copyOf(days.keySet());
    }

    int size() {
        return days.values().stream().mapToInt(it -> it.times().length).sum();
    }

    /** Returns a modifiable copy of the runs of a day, by ID. */
    Map<String, Run> get(String name) {
        Map<String, Run> runs = new HashMap<>();
        Day day = days.get(name);
        for (int i = 0; day != null && i < day.times().length; i++) {
            Run run = run(day, i);
            runs.put(run.id(), run);
        }
        return runs;
    }

    /** Replaces the runs of a day. */
    void put(String name, Collection<Run> unordered) {
        List<Run> runs = unordered.stream().sorted(Comparator.comparing(Run::id)).toList();
        if (runs.isEmpty()) {
            days.remove(name);
            return;
        }
        int width = 1 + runs.stream().mapToInt(it -> it.id().length()).max().orElseThrow();
        // Hashing a work is slow if it has many columns.
        IdentityHashMap<Work, Integer> known = new IdentityHashMap<>();
        days.put(
                name,
                new Day(
                        runs.stream()
                                .map(it -> it.id() + " ".repeat(width - it.id().length()))
                                .collect(Collectors.joining()),
                        runs.stream().mapToLong(it -> nanos(it.at())).toArray(),
                        runs.stream()
                                .mapToInt(it -> known.computeIfAbsent(it.work(), this::place))
                                .toArray()));
    }

    /** Returns the instance that all runs with an equal work share. */
    Work shared(Work work) {
        return works.get(place(work));
    }

    private int place(Work work) {
        Work lean =
                new Work(
                        work.herd().intern(),
                        work.pipeline().intern(),
                        work.datasets(),
                        templates.computeIfAbsent(work.template(), it -> it));
        return places.computeIfAbsent(
                lean,
                it -> {
                    works.add(it);
                    return works.size() - 1;
                });
    }

    /**
     * Returns the first and the last run of each work up to a time. The last one supersedes the
     * others, and the first one keeps the order of datasets stable.
     */
    List<Run> firstAndLast(Instant until) {
        List<Day> all = List.copyOf(days.values());
        long limit = nanos(until);
        long[] latest = new long[works.size()];
        Arrays.fill(latest, Long.MIN_VALUE);
        int[] lastDay = new int[works.size()];
        int[] lastIndex = new int[works.size()];
        List<Run> runs = new ArrayList<>();
        for (int d = 0; d < all.size(); d++) {
            Day day = all.get(d);
            for (int i = 0; i < day.times().length; i++) {
                int work = day.works()[i];
                if (day.times()[i] <= limit && day.times()[i] >= latest[work]) {
                    if (latest[work] == Long.MIN_VALUE) {
                        runs.add(run(day, i));
                    }
                    latest[work] = day.times()[i];
                    lastDay[work] = d;
                    lastIndex[work] = i;
                }
            }
        }
        IntStream.range(0, latest.length)
                .filter(it -> latest[it] != Long.MIN_VALUE)
                .forEach(it -> runs.add(run(all.get(lastDay[it]), lastIndex[it])));
        return runs;
    }

    private Run run(Day day, int i) {
        return new Run(
                day.id(i), Instant.EPOCH.plusNanos(day.times()[i]), works.get(day.works()[i]));
    }

    private static long nanos(Instant time) {
        return TimeUnit.NANOSECONDS.convert(
                Duration.ofSeconds(time.getEpochSecond(), time.getNano()));
    }
}
