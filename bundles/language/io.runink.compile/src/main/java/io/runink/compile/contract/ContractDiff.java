package io.runink.compile.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the column differences between contracts for error messages. */
public final class ContractDiff {

    private static final int SHOWN_MAX = 20;

    private ContractDiff() {}

    /** Describes each expected column that is missing or has a different type. */
    public static String between(Contract found, Contract expected) {
        List<String> differences = new ArrayList<>();
        for (Field field : expected.fields()) {
            Optional<Field> other = found.field(field.name());
            if (other.isEmpty()) {
                differences.add(missing(field));
            } else if (!other.get().type().equals(field.type())) {
                differences.add(type(field, other.get()));
            }
        }
        return differences.isEmpty()
                ? "the columns match, but these are different contracts with separate rules"
                : listed(differences);
    }

    /**
     * Describes each column that prevents conversion to the target contract. Returns an empty
     * string if conversion is possible.
     */
    public static String unobtainable(Contract found, Contract wanted) {
        List<String> differences = new ArrayList<>();
        for (Field field : wanted.fields()) {
            Optional<Field> other = found.field(field.name());
            if (other.isEmpty()) {
                differences.add(missing(field));
            } else if (!other.get().type().castableTo(field.type())) {
                differences.add(type(field, other.get()));
            }
        }
        return listed(differences);
    }

    private static String missing(Field field) {
        return "column '" + field.name() + "' (" + field.type() + ") is missing";
    }

    private static String type(Field expected, Field found) {
        return "column '"
                + expected.name()
                + "' has type '"
                + found.type()
                + "', expected '"
                + expected.type()
                + "'";
    }

    private static String listed(List<String> differences) {
        int more = differences.size() - SHOWN_MAX;
        return more <= 0
                ? String.join(", ", differences)
                : String.join(", ", differences.subList(0, SHOWN_MAX)) + " and " + more + " more";
    }
}
