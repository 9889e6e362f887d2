package io.runink.evolution.row;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Proves syntactically that a condition follows from others. Each of its {@code &&} operands must
 * either appear among theirs or compare the same column with a looser limit. Other cases are left
 * to the counterexample search.
 */
public final class Implication {

    private static final Pattern BOUND =
            Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)(<=?|>=?)(-?[0-9]+(?:\\.[0-9]+)?)");

    private Implication() {}

    /** Returns whether every row that a contract accepts provably satisfies a condition. */
    public static boolean holds(Contract contract, Rule condition) {
        List<String> known =
                contract.rules().stream()
                        .filter(it -> it.kind().equals("cel") && it.action().rejects())
                        .flatMap(it -> parts(it.value("value")))
                        .toList();
        return parts(condition.value("value"))
                .allMatch(part -> known.stream().anyMatch(it -> implies(it, part)));
    }

    /**
     * Splits a condition into operands without whitespace. A condition with quotes or brackets is
     * not split.
     */
    private static Stream<String> parts(String condition) {
        boolean plain = !condition.matches("(?s).*(\\|\\||\\?|['\"(\\[{]).*");
        return plain
                ? Arrays.stream(condition.split("&&", -1)).map(it -> it.replaceAll("\\s", ""))
                : Stream.of(condition.strip());
    }

    private static boolean implies(String known, String part) {
        if (known.equals(part)) {
            return true;
        }
        Matcher one = BOUND.matcher(known);
        Matcher other = BOUND.matcher(part);
        if (!one.matches()
                || !other.matches()
                || !one.group(1).equals(other.group(1))
                || one.group(2).charAt(0) != other.group(2).charAt(0)) {
            return false;
        }
        int order = new BigDecimal(other.group(3)).compareTo(new BigDecimal(one.group(3)));
        int outwards = one.group(2).startsWith("<") ? order : -order;
        return outwards > 0
                || (outwards == 0 && (one.group(2).length() == 1 || other.group(2).length() == 2));
    }
}
