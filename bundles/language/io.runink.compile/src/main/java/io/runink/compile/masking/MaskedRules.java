package io.runink.compile.masking;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Generalization;
import io.runink.api.contract.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Determines which rules masked values can violate. */
final class MaskedRules {

    private MaskedRules() {}

    /** Returns the IDs of the rules that need not hold after the given columns are masked. */
    static List<String> broken(Contract contract, Map<String, Masking> marked) {
        List<String> broken = new ArrayList<>();
        for (Rule rule : contract.rules()) {
            boolean reads = rule.columns().stream().anyMatch(it -> marked.containsKey(top(it)));
            boolean holds =
                    rule.kind().equals("type")
                            || (rule.kind().equals("required") && present(rule, contract, marked));
            if (reads && !holds) {
                broken.add(rule.id());
            }
        }
        return broken;
    }

    /** Returns the top-level column of a rule's path. */
    private static String top(String path) {
        int end = 0;
        while (end < path.length() && path.charAt(end) != '.' && path.charAt(end) != '[') {
            end++;
        }
        return path.substring(0, end);
    }

    /** Returns whether the rule's columns still have values after masking. */
    private static boolean present(Rule rule, Contract contract, Map<String, Masking> masked) {
        return rule.columns().stream()
                .flatMap(it -> contract.field(top(it)).stream())
                .allMatch(it -> present(it.type(), masked.get(it.name())));
    }

    /**
     * Returns whether a masked value is non-null. Strings have a masked form; most other types
     * become null.
     */
    private static boolean present(DataType type, @Nullable Masking masking) {
        boolean general =
                masking == Masking.GENERALIZE && Generalization.standard(type).isPresent();
        return masking != Masking.NULL && (type.kind() == DataType.Kind.STRING || general);
    }
}
