package io.runink.service.history;

import io.runink.api.error.Problem;
import io.runink.api.table.ReadGaps;
import io.runink.service.history.RunGroup.Period;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The spans of the completed runs whose incremental sources did not deliver exactly their new rows.
 *
 * @param deferred by source, the runs that left committed rows to a later run
 * @param repeated the runs that read a changed file again in full
 */
public record IrregularReads(Map<String, Timeline> deferred, Timeline repeated) {

    public static final IrregularReads NONE = new IrregularReads(Map.of(), Timeline.EMPTY);

    private static final String FILE_READ_AGAIN = "RNK-STORAGE-007";

    /** Adds what the warnings of a run report about the given sources. */
    public IrregularReads with(Period span, Set<String> sources, List<Problem> warnings) {
        if (warnings.isEmpty()) {
            return this;
        }
        Map<String, Timeline> all = new HashMap<>(deferred);
        sources.stream()
                .filter(it -> ReadGaps.deferred(it, warnings))
                .forEach(it -> all.put(it, deferredBy(it).with(span)));
        boolean again = warnings.stream().anyMatch(it -> it.code().equals(FILE_READ_AGAIN));
        return new IrregularReads(Map.copyOf(all), again ? repeated.with(span) : repeated);
    }

    IrregularReads plus(IrregularReads other) {
        if (other.equals(NONE)) {
            return this;
        }
        Map<String, Timeline> all = new HashMap<>(deferred);
        other.deferred.forEach((source, spans) -> all.merge(source, spans, Timeline::plus));
        return new IrregularReads(Map.copyOf(all), repeated.plus(other.repeated));
    }

    public Timeline deferredBy(String source) {
        return deferred.getOrDefault(source, Timeline.EMPTY);
    }
}
