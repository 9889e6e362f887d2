package io.runink.lineage.index;

import io.runink.api.lineage.DataFlow.Origin;
import io.runink.api.lineage.DatasetName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The lineage of a run without dataset names, so that a pipeline's runs can share it even if each
 * is for a different day. Datasets are indexes into a list that each run stores separately.
 *
 * @param partial true if the run has outputs although it did not complete; otherwise null
 */
record LineageTemplate(List<Output> outputs, @Nullable Boolean partial) {

    /**
     * An output.
     *
     * @param replaces whether the previous contents were replaced; null if unknown
     */
    record Output(
            int to,
            List<Integer> from,
            SortedMap<String, List<Origin>> columns,
            @Nullable Boolean replaces) {}

    /** Returns a run's list of datasets, to which the indexes refer. */
    static List<DatasetName> datasets(List<FinalEvent.Made> made) {
        LinkedHashSet<DatasetName> all = new LinkedHashSet<>();
        made.forEach(it -> {
            all.add(it.to());
            all.addAll(it.from());
        });
        return List.copyOf(all);
    }

    static LineageTemplate of(
            List<FinalEvent.Made> made, List<DatasetName> datasets, boolean completed) {
        Map<DatasetName, Integer> places = new HashMap<>();
        datasets.forEach(it -> places.put(it, places.size()));
        Function<DatasetName, Integer> place = it -> Objects.requireNonNull(places.get(it));
        List<Output> outputs = new ArrayList<>();
        for (FinalEvent.Made it : made) {
            outputs.add(
                    new Output(
                            place.apply(it.to()),
                            it.from().stream().map(place).toList(),
                            it.columns(),
                            it.replaces()));
        }
        boolean partial = !completed && !made.isEmpty();
        return new LineageTemplate(List.copyOf(outputs), partial ? true : null);
    }
}
