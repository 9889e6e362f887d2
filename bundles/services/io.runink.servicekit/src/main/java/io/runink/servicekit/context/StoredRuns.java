package io.runink.servicekit.context;

import io.runink.api.run.RunRecord;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunFilter;
import io.runink.support.home.FileKind;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Provides the complete records of all herds' runs, from the Barn and the history. They are not
 * filtered by the user's permissions, so check those before exposing a run.
 */
public record StoredRuns(ServiceContext context) {

    /** Returns the run with exactly this ID. */
    public Optional<RunRecord> find(String id) {
        return context.platformRuns()
                .find(id)
                .filter(it -> it.run().equals(id))
                .or(() -> catalog().recorded(Set.of(id)).findFirst());
    }

    /** Returns the runs that have exactly these IDs, in any order. */
    public Stream<RunRecord> find(Collection<String> ids) {
        Set<String> older = new HashSet<>(ids);
        List<RunRecord> recent = recent().stream().filter(it -> older.remove(it.run())).toList();
        return older.isEmpty()
                ? recent.stream()
                : Stream.concat(recent.stream(), catalog().recorded(older));
    }

    /** Returns all runs, for several queries whose results must agree. */
    public RunCatalog.Snapshot snapshot() {
        // The Barn is read first, so that a run which leaves it meanwhile is in the history.
        List<RunRecord> recent = recent();
        return catalog().snapshot(recent);
    }

    /** Returns the selected runs, newest first. */
    public Stream<RunRecord> select(RunFilter filter) {
        return snapshot().select(filter);
    }

    /** Summarizes all runs. A damaged record is omitted with a warning. */
    public <K, V> Map<K, V> summarize(RunAggregate<K, V> aggregate) {
        RunCatalog.Summary<K, V> summary = summary(aggregate);
        if (!summary.damage().isEmpty()) {
            context.caller().listener().warn(summary.damage());
        }
        return summary.values();
    }

    <K, V> RunCatalog.Summary<K, V> summary(RunAggregate<K, V> aggregate) {
        List<RunRecord> recent = recent();
        return catalog().summarize(aggregate, recent);
    }

    private List<RunRecord> recent() {
        return context.platformRuns().list();
    }

    RunCatalog catalog() {
        context.files().require(FileKind.HISTORY);
        return context.catalog();
    }
}
