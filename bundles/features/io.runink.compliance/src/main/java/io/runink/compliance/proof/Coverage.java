package io.runink.compliance.proof;

import io.runink.dataset.Content;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scope of an erasure. Every item is unproven until it has evidence. */
public final class Coverage {

    /** Whether every item has evidence. */
    public sealed interface Verdict permits Complete, Gaps {}

    /** The proof that a certificate requires. */
    public static final class Complete implements Verdict {
        private Complete() {}
    }

    /** At least one item has no evidence. */
    public static final class Gaps implements Verdict {

        private final List<Item> open;

        private Gaps(List<Item> open) {
            this.open = open;
        }

        List<Item> open() {
            return open;
        }
    }

    private final Set<Item> items = new LinkedHashSet<>();

    private Coverage() {}

    /** Takes the scope from the records. What a search has met elsewhere can only extend it. */
    static Coverage of(Findings findings) {
        Coverage coverage = new Coverage();
        PersonalDatasets scope = findings.scope();
        Set<DatasetId> used = usedSources(scope);
        Set<Object> assigned = new HashSet<>();
        for (DatasetRecord record : scope.selected()) {
            List<Object> met = new ArrayList<>(findings.failures(record));
            met.addAll(findings.rows(record));
            // A source that no scenario names any longer matters only while its outputs remain.
            if (!record.layers().isEmpty()
                    || !met.isEmpty()
                    || used.contains(record.id())
                    || !findings.searches().results(record.id()).isEmpty()) {
                coverage.items.addAll(Item.of(record));
                assigned.addAll(met);
            }
        }
        Stream.of(
                        Searches.HOME.stream(),
                        findings.pipelines().missing().stream(),
                        findings.failures().stream()
                                .filter(it -> !assigned.contains(it))
                                .map(Searches.Failure::place),
                        findings.searches().rows().stream()
                                .filter(it -> it.erasable() && !assigned.contains(it))
                                .map(Searches.Rows::place))
                .flatMap(it -> it)
                .forEach(it -> coverage.items.add(Item.of(it)));
        return coverage;
    }

    private static Set<DatasetId> usedSources(PersonalDatasets scope) {
        return scope.selected().stream()
                .filter(it -> !scope.absent(it))
                .flatMap(it -> it.layers().stream())
                .filter(it -> scope.content(it).kind() != Content.Kind.REJECTED)
                .flatMap(it -> it.inputs().stream())
                .collect(Collectors.toSet());
    }

    List<Item> items() {
        return List.copyOf(items);
    }

    Verdict close(Collection<Evidence> evidence) {
        Set<Item> open = new LinkedHashSet<>(items);
        evidence.forEach(it -> open.remove(it.item()));
        return open.isEmpty() ? new Complete() : new Gaps(List.copyOf(open));
    }
}
