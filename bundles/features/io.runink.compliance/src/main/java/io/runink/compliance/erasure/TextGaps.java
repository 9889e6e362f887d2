package io.runink.compliance.erasure;

import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.pipeline.AbsentColumns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.context.ServiceContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sources whose values an approval cannot erase from text. */
record TextGaps(
        ServiceContext context,
        DatasetServices datasets,
        VisiblePipelines pipelines,
        SubjectKey key) {

    /** Stored erasures identify these gaps by this text, so it must not be reworded. */
    private static final String AGAIN =
            "request the erasure again before the source rows are deleted";

    private static final String REPEATED =
            "an erasure missed a renamed column or could not read a table, and its repetition"
                    + " found those values only if the source still had them";

    /** Returns the gaps that an approval would have now, by source. */
    Map<String, String> current() {
        return current(pipelines.list());
    }

    private Map<String, String> current(List<PipelineRun> some) {
        return new AbsentColumns(context, datasets).in(some, it -> !key.excludes(it));
    }

    /** Returns the gaps of an approval, given the tables whose values it could not read. */
    List<Erasure.Left> ofApproval(Map<String, String> unread) {
        return Stream.concat(current().entrySet().stream(), unread.entrySet().stream())
                .map(it -> Erasure.Left.unsearched(it.getKey(), it.getValue() + "; then " + AGAIN))
                .toList();
    }

    /**
     * Returns the gaps that the person's last finished erasure has left in each herd. A herd
     * without one has the current gaps.
     */
    Map<String, String> unresolved(List<Erasure> erasures) {
        Map<String, Erasure> last = new TreeMap<>();
        erasures.stream()
                .filter(it -> it.approved() != null && it.finished() != null)
                .filter(it -> pipelines.herds().contains(it.herd()))
                .sorted(Comparator.comparing(it -> Objects.requireNonNull(it.finished())))
                .forEach(it -> last.put(it.herd(), it));
        List<PipelineRun> unchecked =
                pipelines.list().stream().filter(it -> !last.containsKey(it.run().herd())).toList();
        Map<String, String> gaps = new TreeMap<>(current(unchecked));
        for (Erasure erasure : last.values()) {
            String reason = "erasure " + erasure.id() + " did not search text for all its values; ";
            erasure.left().stream()
                    .filter(it -> it.why().contains(AGAIN))
                    .forEach(it -> gaps.put(it.dataset(), reason + AGAIN));
        }
        return gaps;
    }

    /** Describes the gaps that count as resolved because the erasure was repeated. */
    Map<String, String> assumed(List<Erasure> erasures, Set<String> unresolved) {
        return erasures.stream()
                .filter(it -> pipelines.herds().contains(it.herd()))
                .flatMap(it -> it.left().stream())
                .filter(it -> it.why().contains(AGAIN) && !unresolved.contains(it.dataset()))
                .map(it -> "text with values of " + it.dataset())
                .distinct()
                .collect(Collectors.toMap(it -> it, _ -> REPEATED));
    }
}
