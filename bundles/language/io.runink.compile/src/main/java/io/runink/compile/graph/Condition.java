package io.runink.compile.graph;

import io.runink.compile.diagnostic.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A condition that a row must satisfy to pass along an edge.
 *
 * @param cel the CEL expression
 * @param written the source text; empty if the condition is derived from others
 */
public record Condition(String cel, Optional<SourceText> written) {

    public static Condition of(SourceText written) {
        return new Condition(written.text(), Optional.of(written));
    }

    /** Returns a condition that is true when all the others are false or null. */
    static Condition otherwise(List<Condition> others) {
        return new Condition(
                others.stream()
                        .map(it -> inner(it.cel()))
                        .map(it -> "(!" + it + " || " + it + " == null)")
                        .collect(Collectors.joining(" && ")),
                Optional.empty());
    }

    /** Returns the conjunction of the conditions, or an empty string if there are none. */
    public static String all(List<Condition> conditions) {
        return conditions.size() == 1
                ? conditions.getFirst().cel()
                : conditions.stream()
                        .map(it -> inner(it.cel()))
                        .collect(Collectors.joining(" && "));
    }

    /**
     * Adds parentheses. Without the line break, a trailing comment would swallow the closing
     * parenthesis.
     */
    private static String inner(String cel) {
        return "(" + cel + (cel.contains("//") ? "\n)" : ")");
    }
}
