package io.runink.slice.deadletter;

import java.util.Arrays;

/**
 * A row's violation of a rule.
 *
 * @param elements the ascending indexes of the violating values among those that the rule's path
 *     selects; just 0 for columns and single-valued paths
 */
public record Violation(ViolatedRule rule, int[] elements) {

    private static final int[] FIRST = {0};

    /** Creates a violation that is not of a contract rule, such as an unparsable value. */
    public static Violation of(String rule, String column, String expected) {
        return new Violation(ViolatedRule.of(rule, column, expected), FIRST);
    }

    /** Returns whether the value at an index violates the rule. */
    boolean at(int element) {
        return Arrays.binarySearch(elements, element) >= 0;
    }
}
