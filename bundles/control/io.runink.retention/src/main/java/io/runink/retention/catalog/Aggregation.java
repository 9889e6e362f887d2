package io.runink.retention.catalog;

import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.service.run.RunAggregate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the summary of one aggregate current. The summary of each month is stored separately, so a
 * deletion or an erasure requires only the records of its month to be read again. Not thread-safe.
 */
final class Aggregation<K, V> {

    /** The runs of a month that the total includes, and the number that its file includes. */
    private record Progress(String generation, int runs, int saved) {}

    /** The summary of the first runs of a month. */
    record Stored(String generation, int runs, List<Pair> entries) {}

    /** A key and its value, each as JSON. */
    record Pair(String key, String value) {}

    private final RunAggregate<K, V> aggregate;
    private final IndexDirectory directory;
    private final Months index;
    private final Function<Block.Entry, Stream<RunRecord>> records;
    private final Map<K, V> total = new HashMap<>();
    private Map<String, Progress> progress = Map.of();

    Aggregation(
            RunAggregate<K, V> aggregate,
            IndexDirectory directory,
            Months index,
            Function<Block.Entry, Stream<RunRecord>> records) {
        this.aggregate = aggregate;
        this.directory = directory;
        this.index = index;
        this.records = records;
    }

    RunAggregate<K, V> aggregate() {
        return aggregate;
    }

    /** Returns a copy of the summary. The months must not be older than those of the last call. */
    Map<K, V> of(List<Month> months) {
        Set<String> generations =
                months.stream().map(Month::generation).collect(Collectors.toSet());
        Map<String, Progress> next = new HashMap<>(progress);
        if (next.isEmpty()
                || !next.values().stream()
                        .map(Progress::generation)
                        .allMatch(generations::contains)) {
            total.clear();
            next.clear();
        }
        // After a failure, the total may include only some of the new runs.
        progress = Map.of();
        for (Month month : months) {
            next.put(month.name(), include(month, next.get(month.name())));
        }
        progress = next;
        return new HashMap<>(total);
    }

    private Progress include(Month month, @Nullable Progress before) {
        if (before == null) {
            saved(month).forEach((key, value) -> total.merge(key, value, aggregate.merge()));
        } else if (before.saved() < month.saved()) {
            var _ = saved(month);
        }
        add(month.after(before == null ? month.saved() : before.runs()), total);
        return new Progress(month.generation(), month.size(), month.saved());
    }

    /** Returns the summary of the runs in a month's stored index, and updates its file. */
    private Map<K, V> saved(Month month) {
        Map<K, V> part = new HashMap<>();
        int loaded = load(month, part);
        if (loaded < month.saved()) {
            add(month.after(loaded).limit(month.saved() - loaded), part);
            List<Pair> entries = new ArrayList<>();
            part.forEach((key, value) -> entries.add(new Pair(Json.text(key), Json.text(value))));
            directory.write(
                    month.name(),
                    aggregate.name(),
                    new Stored(month.generation(), month.saved(), entries));
            // An erasure may have finished while the records were being read.
            if (index.current(month.name()::equals).stream()
                    .noneMatch(it -> it.generation().equals(month.generation()))) {
                directory.delete(month.name(), aggregate.name());
            }
        }
        return part;
    }

    private int load(Month month, Map<K, V> part) {
        Stored stored = directory.read(month.name(), aggregate.name(), Stored.class).orElse(null);
        if (stored == null
                || !stored.generation().equals(month.generation())
                || stored.runs() > month.saved()) {
            return 0;
        }
        stored.entries()
                .forEach(it ->
                        part.put(
                                parse(it.key(), aggregate.keyType()),
                                parse(it.value(), aggregate.valueType())));
        return stored.runs();
    }

    private void add(Stream<Block.Entry> entries, Map<K, V> summary) {
        entries.flatMap(records).forEach(it -> aggregate.add(it, summary));
    }

    private static <T> T parse(String json, Class<T> type) {
        return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
    }
}
