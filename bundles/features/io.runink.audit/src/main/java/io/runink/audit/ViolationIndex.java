package io.runink.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records which lines violate which rules, using eight bytes per violation. */
final class ViolationIndex {

    /** A line and the rules that it violates. */
    record Line(long line, List<String> rules) {}

    private static final int RULE_BITS = 16;

    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<String> names = new ArrayList<>();
    private long[] marks = new long[1024];
    private int size;

    /** Records that a line violates a rule. */
    void add(long line, String rule) {
        Integer known = numbers.get(rule);
        int number = known == null ? names.size() : known;
        if (known == null) {
            if (number >= 1 << RULE_BITS) {
                throw new IllegalStateException("too many rules to index");
            }
            numbers.put(rule, number);
            names.add(rule);
        }
        if (size == marks.length) {
            marks = Arrays.copyOf(marks, size * 2);
        }
        marks[size++] = line << RULE_BITS | number;
    }

    /** Sorts the index and returns a cursor over its lines. */
    Cursor cursor() {
        Arrays.sort(marks, 0, size);
        return new Cursor();
    }

    /** Iterates over the lines in ascending order, for a merge join of two indexes. */
    final class Cursor {
        private int at;

        /** Returns the next line number, or {@code Long.MAX_VALUE} at the end. */
        long line() {
            return at < size ? marks[at] >>> RULE_BITS : Long.MAX_VALUE;
        }

        /** Consumes the next line and returns it with its distinct rules, sorted. */
        Line take() {
            long line = line();
            List<String> rules = new ArrayList<>();
            while (at < size && marks[at] >>> RULE_BITS == line) {
                String rule = names.get((int) (marks[at] & ((1 << RULE_BITS) - 1)));
                if (!rules.contains(rule)) {
                    rules.add(rule);
                }
                at++;
            }
            rules.sort(null);
            return new Line(line, rules);
        }
    }
}
