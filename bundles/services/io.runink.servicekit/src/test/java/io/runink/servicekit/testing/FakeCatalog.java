package io.runink.servicekit.testing;

import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.service.run.ListedRuns;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunCatalog;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A catalog without an index. It is also the model with which the real one is compared. */
public record FakeCatalog(List<RunRecord> history) implements RunCatalog {

    @Override
    public ListedRuns snapshot(Collection<RunRecord> recent) {
        return new ListedRuns(union(recent, history).sorted(NEWEST_FIRST).toList());
    }

    private static Stream<RunRecord> union(
            Collection<RunRecord> preferred, Collection<RunRecord> others) {
        Set<String> seen = new HashSet<>();
        return Stream.concat(preferred.stream(), others.stream()).filter(it -> seen.add(it.run()));
    }

    @Override
    public Stream<RunRecord> recorded(Collection<String> ids) {
        return history.stream().filter(it -> ids.contains(it.run()));
    }

    @Override
    public Stream<RunRecord> withPrefix(String prefix) {
        return history.stream().filter(it -> it.run().startsWith(prefix));
    }

    @Override
    public <K, V> Summary<K, V> summarize(
            RunAggregate<K, V> aggregate, Collection<RunRecord> recent) {
        Map<K, V> values = new HashMap<>();
        union(history, recent).forEach(it -> aggregate.add(it, values));
        // The real catalog stores summaries as JSON.
        Map<K, V> stored = new HashMap<>();
        values.forEach((key, value) ->
                stored.put(
                        Json.read(Json.bytes(key), aggregate.keyType()),
                        Json.read(Json.bytes(value), aggregate.valueType())));
        return new Summary<>(stored, List.of());
    }
}
