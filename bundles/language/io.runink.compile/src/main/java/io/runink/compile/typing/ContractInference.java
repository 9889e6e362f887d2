package io.runink.compile.typing;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.compile.contract.Contracts;
import io.runink.compile.contract.NestedMasks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Infers a contract without rules for a step that does not specify one. Derived columns inherit the
 * personal data and masking marks of their origins.
 */
final class ContractInference {

    private static final String SUFFIX = ".rows";

    private final Contracts contracts;

    ContractInference(Contracts contracts) {
        this.contracts = contracts;
    }

    /** Infers a contract and registers it. */
    Contract infer(String node, List<OutputColumn> columns, Set<String> masked) {
        String name = node + SUFFIX;
        List<Field> fields = new ArrayList<>();
        for (OutputColumn column : columns) {
            Field field = field(column);
            fields.add(
                    masked.contains(column.name())
                            ? new Field(
                                    field.name(),
                                    field.component(),
                                    field.type(),
                                    field.pii(),
                                    null,
                                    null)
                            : field);
        }
        Contract contract =
                new Contract(name, name, "1.0.0", "", "", fields, List.of(), null, null, null);
        contracts.infer(contract);
        return contract;
    }

    private Field field(OutputColumn column) {
        // One column cannot declare the JSON of two contracts.
        boolean same =
                column.same()
                        && column.origins().stream()
                                        .map(it -> it.field().jsonOf())
                                        .filter(Objects::nonNull)
                                        .distinct()
                                        .count()
                                <= 1;
        boolean pii = false;
        Masking masking = null;
        String key = null;
        String to = null;
        Set<String> reveal = null;
        String jsonOf = null;
        for (OutputColumn.Origin origin : column.origins()) {
            Field from = origin.field();
            boolean holds = contracts.heldMarked(from, new HashSet<>()).isPresent();
            pii |= from.pii() || (holds && !same) || personal(from.type());
            if (same && from.jsonOf() != null) {
                jsonOf = from.jsonOf();
            }
            Masking own = masking(from, holds && !same);
            if (own != null) {
                boolean kept =
                        masking == null
                                || (masking == own
                                        && Objects.equals(key, from.maskKey())
                                        && Objects.equals(to, from.maskTo()));
                masking = kept && same ? own : Masking.REDACT;
                key = masking.keyed() ? from.maskKey() : null;
                to = masking == Masking.GENERALIZE ? from.maskTo() : null;
                Set<String> roles = new HashSet<>(from.reveal());
                if (reveal != null) {
                    roles.retainAll(reveal);
                }
                reveal = roles;
            }
        }
        return new Field(
                column.name(),
                column.name(),
                column.type(),
                pii,
                masking,
                jsonOf,
                Optional.ofNullable(reveal)
                        .map(it -> it.stream().sorted().toList())
                        .orElse(List.of()),
                List.of(),
                key,
                null,
                to);
    }

    private static @Nullable Masking masking(Field from, boolean holdsMarked) {
        return from.masking() == null && (holdsMarked || NestedMasks.nested(from.type()))
                ? Masking.REDACT
                : from.masking();
    }

    private static boolean personal(DataType type) {
        return NestedMasks.members(type).anyMatch(Field::pii);
    }
}
