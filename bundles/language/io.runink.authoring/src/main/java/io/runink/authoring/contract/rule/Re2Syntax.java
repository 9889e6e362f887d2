package io.runink.authoring.contract.rule;

import io.runink.api.contract.PatternLimits;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Checks that a regular expression uses RE2 syntax, which matches in linear time. The pattern check
 * accepts only RE2, so unsupported constructs (backreferences, lookaround, possessive quantifiers)
 * are reported when the contract is read.
 */
final class Re2Syntax {

    private static final String REMEDY = "remove that construct, because patterns use RE2 syntax";

    /** Escapes that java.util.regex supports and RE2 does not. */
    private static final String NO_RE2 = "GXRhHvVNcZ";

    private static final int SHOWN_MAX = 60;

    private Re2Syntax() {}

    /** Returns the first error in the expression, if any. */
    static Optional<ParameterValidator.Fault> fault(String expression) {
        Optional<String> excess = PatternLimits.excess(expression);
        if (excess.isPresent()) {
            return Optional.of(
                    new ParameterValidator.Fault(
                            "'" + shortened(expression) + "' " + excess.get(),
                            "simplify the pattern"));
        }
        try {
            Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            return Optional.of(
                    new ParameterValidator.Fault(
                            "'"
                                    + expression
                                    + "' is not a valid regular expression: "
                                    + e.getDescription()
                                    + (e.getIndex() < 0 ? "" : " near index " + e.getIndex()),
                            "correct the expression"));
        }
        return unsupported(expression);
    }

    private static String shortened(String expression) {
        return expression.length() <= SHOWN_MAX
                ? expression
                : expression.substring(0, SHOWN_MAX) + "…";
    }

    private static Optional<ParameterValidator.Fault> unsupported(String expression) {
        int classes = 0;
        for (int i = 0; i < expression.length(); i++) {
            char c = expression.charAt(i);
            if (c == '\\') {
                i++;
                char escaped = i < expression.length() ? expression.charAt(i) : ' ';
                if (escaped == 'Q') {
                    int end = expression.indexOf("\\E", i);
                    i = end < 0 ? expression.length() : end + 1;
                } else if (classes == 0 && ((escaped >= '1' && escaped <= '9') || escaped == 'k')) {
                    return fault(expression, "has a backreference", i - 1);
                } else if (NO_RE2.indexOf(escaped) >= 0) {
                    return fault(expression, "has '\\" + escaped + "'", i - 1);
                }
            } else if (c == '[') {
                classes++;
                if (classes > 1 && !expression.startsWith("[:", i)) {
                    return fault(expression, "has a nested character class", i);
                }
                // A closing bracket at the start of a character class is a literal.
                i += expression.startsWith("^", i + 1) ? 1 : 0;
                i += expression.startsWith("]", i + 1) ? 1 : 0;
            } else if (c == ']' && classes > 0) {
                classes--;
            } else if (classes > 0) {
                if (expression.startsWith("&&", i)) {
                    return fault(expression, "has a character class intersection", i);
                }
            } else if (c == '(' && look(expression, i)) {
                return fault(expression, "has a lookaround or an atomic group", i);
            } else if (c == '+' && i > 0 && quantifier(expression, i - 1)) {
                return fault(expression, "has a possessive quantifier", i - 1);
            }
        }
        return Optional.empty();
    }

    private static boolean look(String expression, int at) {
        return expression.startsWith("(?=", at)
                || expression.startsWith("(?!", at)
                || expression.startsWith("(?>", at)
                || expression.startsWith("(?<=", at)
                || expression.startsWith("(?<!", at);
    }

    /** Returns whether the character is an unescaped quantifier. */
    private static boolean quantifier(String expression, int at) {
        int backslashes = 0;
        while (at - backslashes > 0 && expression.charAt(at - backslashes - 1) == '\\') {
            backslashes++;
        }
        return "*+?}".indexOf(expression.charAt(at)) >= 0 && backslashes % 2 == 0;
    }

    private static Optional<ParameterValidator.Fault> fault(
            String expression, String what, int at) {
        return Optional.of(
                new ParameterValidator.Fault(
                        "'"
                                + expression
                                + "' "
                                + what
                                + " at index "
                                + at
                                + ", which cannot be matched in linear time",
                        REMEDY));
    }
}
