package io.runink.compile.masking;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.typing.OutputColumn;
import io.runink.compile.typing.OutputColumn.Origin;
import io.runink.compile.typing.TypedVertex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks the protection that an unmasked column owes to the columns that it is computed from. Its
 * contract cannot express this, because any step can put other values into a declared column.
 */
final class InheritedProtection {

    /**
     * The least protection of a column.
     *
     * @param roles the only roles that may see it unmasked
     * @param mask the weakest acceptable method
     */
    private record Limit(List<String> roles, Masking mask) {

        Limit and(Limit other) {
            return new Limit(
                    roles.stream().filter(other.roles::contains).toList(),
                    MaskedPaths.stronger(mask, other.mask));
        }
    }

    private static final Masking ANY = Masking.GENERALIZE;

    private final Contracts contracts;
    private final Problems problems;
    private final Map<String, Map<String, Limit>> byVertex = new HashMap<>();

    InheritedProtection(Contracts contracts, Problems problems) {
        this.contracts = contracts;
        this.problems = problems;
    }

    /** Records the limits of a vertex's output, and reports masks that are too weak. */
    void trace(TypedVertex node, MaskedPaths masked, LabelFlow labels) {
        Predicate<Origin> marked = it -> MaskedPaths.marks(contracts, it.field());
        // Without lineage, a column is taken to come from the input columns of the same name.
        Map<String, Limit> limits = node.columns().isEmpty() ? incoming(node) : new HashMap<>();
        for (OutputColumn column : node.columns()) {
            List<Origin> origins =
                    column.origins().stream()
                            .filter(it -> masked.of(node, List.of(it)).isEmpty())
                            .filter(it -> marked.test(it) || labels.clear(node, it))
                            .toList();
            for (Origin origin : origins) {
                Limit before = by(node, origin.input()).get(origin.field().name());
                if (before != null) {
                    limits.merge(column.name(), before, Limit::and);
                }
            }
            if (origins.stream().anyMatch(marked)) {
                owed(node, column, origins)
                        .ifPresent(it -> limits.merge(column.name(), it, Limit::and));
            }
        }
        limits.keySet().removeAll(masked.after(node).keySet());
        for (Field field : contracts.get(node.output()).fields()) {
            limits.computeIfPresent(field.name(), (_, limit) -> check(node, field, limit));
        }
        byVertex.put(node.vertex().name(), limits);
    }

    /**
     * Returns what a column owes to its origins. If it has only one, another contract may declare
     * another method for it, and other roles if it keeps its name.
     */
    private static Optional<Limit> owed(TypedVertex node, OutputColumn to, List<Origin> origins) {
        Origin first = origins.getFirst();
        boolean single = origins.size() == 1;
        if (single && first.field().name().equals(to.name())) {
            return Optional.empty();
        }
        boolean redeclared = single && !node.inputs().get(first.input()).equals(node.output());
        return origins.stream()
                .map(Origin::field)
                .map(it ->
                        new Limit(
                                it.reveal(),
                                redeclared || it.masking() == null ? ANY : it.masking()))
                .reduce(Limit::and);
    }

    /** Reports a mask that is too weak, and returns the limit that later steps have to meet. */
    private Limit check(TypedVertex node, Field field, Limit limit) {
        Masking mask = field.masking();
        // A redacted value shows no more than a null.
        if (mask == null || mask == Masking.REDACT || mask.compareTo(limit.mask()) <= 0) {
            return limit;
        }
        problems.add(
                CompileError.UNMASKED,
                node.vertex().tag().place(),
                "column '%s' of '%s' is derived from data that requires the mask '%s', and '%s'"
                                .formatted(
                                        field.name(),
                                        node.vertex().name(),
                                        limit.mask().text(),
                                        node.output())
                        + " declares the weaker mask '"
                        + mask.text()
                        + "'",
                "mask that data first, or declare the stronger mask in " + node.output());
        return new Limit(limit.roles(), ANY);
    }

    /**
     * Returns those of a sink's columns that it may not receive unmasked.
     *
     * @param role the sink's role; empty if it has none
     */
    List<Field> hidden(TypedVertex sink, List<Field> columns, Optional<String> role) {
        Map<String, Limit> limits = incoming(sink);
        return columns.stream()
                .filter(field -> {
                    Limit own = new Limit(field.reveal(), ANY);
                    List<String> roles = own.and(limits.getOrDefault(field.name(), own)).roles();
                    return role.filter(roles::contains).isEmpty();
                })
                .toList();
    }

    private Map<String, Limit> by(TypedVertex node, int inflow) {
        return byVertex.getOrDefault(node.vertex().upstream().get(inflow), Map.of());
    }

    private Map<String, Limit> incoming(TypedVertex node) {
        Map<String, Limit> all = new HashMap<>();
        for (int i = 0; i < node.vertex().inflows().size(); i++) {
            by(node, i).forEach((column, limit) -> all.merge(column, limit, Limit::and));
        }
        return all;
    }
}
