package io.runink.compile.masking;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import io.runink.compile.contract.Contracts;
import io.runink.compile.contract.NestedMasks;
import io.runink.compile.typing.OutputColumn;
import io.runink.compile.typing.TypedVertex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Tracks the masked output columns of each vertex and their masking methods. */
final class MaskedPaths {

    private final Map<String, Map<String, Masking>> byVertex = new HashMap<>();

    /** Returns whether a column or one of its members declares a mask. */
    static boolean marked(Field field) {
        return field.masking() != null || NestedMasks.nested(field.type());
    }

    /** Returns whether a column requires a mask, if only for the JSON that it contains. */
    static boolean marks(Contracts contracts, Field field) {
        return marked(field) || contracts.heldMarked(field, new HashSet<>()).isPresent();
    }

    void put(TypedVertex node, Map<String, Masking> masked) {
        byVertex.put(node.vertex().name(), Map.copyOf(masked));
    }

    /** Returns the masked output columns of a vertex. */
    Map<String, Masking> after(TypedVertex node) {
        return byVertex.getOrDefault(node.vertex().name(), Map.of());
    }

    /** Returns the masked columns of one input. */
    Map<String, Masking> by(TypedVertex node, int inflow) {
        return byVertex.getOrDefault(node.vertex().upstream().get(inflow), Map.of());
    }

    /** Returns the columns masked in every input, each with its weakest mask. */
    Map<String, Masking> byAll(TypedVertex node) {
        Map<String, Masking> all = new HashMap<>();
        for (int i = 0; i < node.vertex().inflows().size(); i++) {
            Map<String, Masking> one = by(node, i);
            if (i == 0) {
                all.putAll(one);
            }
            all.keySet().retainAll(one.keySet());
            one.forEach((column, how) -> all.computeIfPresent(column, (_, it) -> weaker(it, how)));
        }
        return all;
    }

    /** Returns the columns masked in any input, each with its strongest mask. */
    Map<String, Masking> bySome(TypedVertex node) {
        Map<String, Masking> some = new HashMap<>();
        for (int i = 0; i < node.vertex().inflows().size(); i++) {
            by(node, i).forEach((column, how) -> some.merge(column, how, MaskedPaths::stronger));
        }
        return some;
    }

    /** Returns the masks of those origin columns that arrive masked. */
    List<Masking> of(TypedVertex node, List<OutputColumn.Origin> origins) {
        List<Masking> came = new ArrayList<>();
        for (OutputColumn.Origin origin : origins) {
            Masking how = by(node, origin.input()).get(origin.field().name());
            if (how != null) {
                came.add(how);
            }
        }
        return came;
    }

    /** Relies on the masking constants being declared from strongest to weakest. */
    static Masking weaker(Masking one, Masking other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    static Masking stronger(Masking one, Masking other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
