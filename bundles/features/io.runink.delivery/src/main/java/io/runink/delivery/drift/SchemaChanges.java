package io.runink.delivery.drift;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.discover.Discovery;
import io.runink.api.evolution.DriftDetector.Arrived;
import io.runink.api.flow.ColumnMarks;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Separates schema changes from invalid rows. Adopting a new column of one source must not remove a
 * rule that a bad row of any source happens to violate.
 */
final class SchemaChanges {

    private SchemaChanges() {}

    /** Returns the observation without the violations that no schema change explains. */
    static Arrived of(Contract contract, Arrived arrived) {
        SortedMap<String, Long> broken = new TreeMap<>(arrived.broken());
        contract.rules().stream()
                .filter(it -> !explained(contract, it, arrived))
                .forEach(it -> broken.remove(it.id()));
        return new Arrived(
                arrived.rows(),
                arrived.malformed(),
                arrived.columns(),
                broken,
                arrived.inferred().stream().map(SchemaChanges::masked).toList(),
                List.of(),
                arrived.accepted(),
                arrived.declared());
    }

    private static boolean explained(Contract contract, Rule rule, Arrived arrived) {
        Contract table = arrived.declared();
        if (table != null) {
            // Wider types are taken from the definition, regardless of the rows.
            return Discovery.Schema.followedBy(contract)
                    || (Set.of("length", "one-of").contains(rule.name())
                            && table.rules().stream().anyMatch(it -> it.id().equals(rule.id())));
        }
        return rule.kind().equals("type")
                && Stream.of(contract.fields(), arrived.inferred())
                        .map(FieldPath.parse(rule.columns().getFirst())::in)
                        .allMatch(field ->
                                field.filter(it -> it.type().kind().numeric()).isPresent());
    }

    /** A new personal column is not copied before a user decides so, whatever the herd's policy. */
    private static Field masked(Field field) {
        return ColumnMarks.personal(field) && !field.type().nested()
                ? new Field(
                        field.name(),
                        field.component(),
                        field.type(),
                        true,
                        Masking.REDACT,
                        null,
                        List.of(),
                        field.missing(),
                        null,
                        field.sourceName())
                : field;
    }
}
