package io.runink.service.run;

import io.runink.api.run.RunRecord;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Defines a summary of runs by key, which the {@link RunCatalog} stores as JSON and keeps current.
 *
 * @param name the name of its files, which must change whenever the definition does
 * @param entry the key and the immutable value of one run; empty to omit the run
 * @param merge combines two values of a key. The order and grouping must not affect the result
 * @param repetitions whether to add the runs of which retention has kept only the span. Each is
 *     added as an equivalent run with that span, possibly more than once
 */
public record RunAggregate<K, V>(
        String name,
        Class<K> keyType,
        Class<V> valueType,
        Function<RunRecord, Optional<Map.Entry<K, V>>> entry,
        BinaryOperator<V> merge,
        boolean repetitions) {

    /** Defines a summary of the runs that have a record. */
    public RunAggregate(
            String name,
            Class<K> keyType,
            Class<V> valueType,
            Function<RunRecord, Optional<Map.Entry<K, V>>> entry,
            BinaryOperator<V> merge) {
        this(name, keyType, valueType, entry, merge, false);
    }

    /** Adds a run to a summary. */
    public void add(RunRecord run, Map<K, V> summary) {
        entry.apply(run).ifPresent(it -> summary.merge(it.getKey(), it.getValue(), merge));
    }
}
