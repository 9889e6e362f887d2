package io.runink.compliance.erasure;

import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.ComplianceError;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Keeps the erasure of customer 42 from deleting employee 42. */
final class SubjectKinds {

    private SubjectKinds() {}

    /** Restricts a key to kinds of subject. A misspelled kind would find nothing, so it fails. */
    static SubjectKey select(SubjectKey key, String kinds, VisiblePipelines all) {
        SubjectKey selected = key.among(kinds);
        Set<String> known = declared(key, all);
        for (String kind : selected.subjects()) {
            if (!known.contains(kind)) {
                throw ComplianceError.SUBJECT_UNCLEAR.exception(
                        "no contract with a column to compare has the subjects '" + kind + "'",
                        known.isEmpty()
                                ? "add the label 'subjects' to the contracts, or omit --subjects"
                                : "specify one of: " + String.join(", ", known));
            }
        }
        return selected;
    }

    /**
     * Returns the person's kinds of subject, so that a later person of another kind can have the
     * same key. Fails if the key matches rows of several kinds, and none was specified.
     */
    static Set<String> requireOne(
            SubjectKey key, VisiblePipelines all, Function<SubjectKey, SubjectRows> search) {
        Set<String> kinds = declared(key, all);
        if (!key.subjects().isEmpty() || kinds.size() < 2) {
            return key.subjects().isEmpty() ? kinds : key.subjects();
        }
        Map<String, Set<DatasetName>> byKind = new TreeMap<>();
        Set<DatasetName> found = new HashSet<>();
        for (String kind : kinds) {
            Set<DatasetName> datasets =
                    search.apply(key.among(kind)).datasets().stream()
                            .map(SubjectLocations.Location::dataset)
                            .collect(Collectors.toSet());
            byKind.put(kind, datasets);
            found.addAll(datasets);
        }
        if (!byKind.containsValue(found)) {
            List<String> matching =
                    kinds.stream().filter(it -> !Set.of().equals(byKind.get(it))).toList();
            throw ComplianceError.SUBJECT_UNCLEAR.exception(
                    "the key matches several kinds of subject: " + String.join(", ", matching),
                    "specify the person's kind, as in --subjects '" + matching.getFirst() + "'");
        }
        byKind.values().removeIf(it -> !it.equals(found));
        return byKind.keySet();
    }

    private static SortedSet<String> declared(SubjectKey key, VisiblePipelines all) {
        return all.versions().stream()
                .flatMap(it -> it.dag().contracts().stream())
                .filter(it -> !key.columns(it).isEmpty())
                .flatMap(it -> SubjectScope.subjects(it).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
