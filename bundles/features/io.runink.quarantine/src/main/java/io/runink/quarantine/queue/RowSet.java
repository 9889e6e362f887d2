package io.runink.quarantine.queue;

import io.runink.service.ServiceError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.regex.Pattern;

/** A compact set of rows of a dead-letter queue. */
public sealed interface RowSet {

    /**
     * Returns whether the set contains a row.
     *
     * @param row its number in the queue
     * @param rules the rules that it violated
     */
    boolean has(long row, Set<String> rules);

    /** Returns the stored form, which {@link #parse} reads. */
    String text();

    /** Returns a lower bound of the row numbers. */
    default long first() {
        return 1;
    }

    /** Returns an upper bound of the row numbers. */
    default long last() {
        return Long.MAX_VALUE;
    }

    /** Every row. */
    record All() implements RowSet {

        @Override
        public boolean has(long row, Set<String> rules) {
            return true;
        }

        @Override
        public String text() {
            return "all";
        }
    }

    /** The rows that violated a rule. */
    record OfRule(String rule) implements RowSet {

        private static final String PREFIX = "rule ";

        @Override
        public boolean has(long row, Set<String> rules) {
            return rules.contains(rule);
        }

        @Override
        public String text() {
            return PREFIX + rule;
        }
    }

    /** The rows in ascending ranges of numbers. */
    record Numbered(List<Range> ranges) implements RowSet {

        public Numbered {
            ranges = List.copyOf(ranges);
        }

        @Override
        public boolean has(long row, Set<String> rules) {
            int from = 0;
            int to = ranges.size();
            while (from < to) {
                int middle = (from + to) >>> 1;
                Range range = ranges.get(middle);
                if (row < range.first()) {
                    to = middle;
                } else if (row > range.last()) {
                    from = middle + 1;
                } else {
                    return true;
                }
            }
            return false;
        }

        @Override
        public long first() {
            return ranges.getFirst().first();
        }

        @Override
        public long last() {
            return ranges.getLast().last();
        }

        @Override
        public String text() {
            StringBuilder text = new StringBuilder();
            for (Range range : ranges) {
                text.append(text.isEmpty() ? "" : ",").append(range.first());
                if (range.last() > range.first()) {
                    text.append('-').append(range.last());
                }
            }
            return text.toString();
        }
    }

    /** Consecutive rows, including both ends. */
    record Range(long first, long last) {}

    /** One element of a list such as {@code 3} or {@code 1-5,9}. */
    Pattern NUMBERS = Pattern.compile("[1-9][0-9]{0,17}(-[1-9][0-9]{0,17})?(,(?!$)|$)");

    /** Returns the rows with these numbers. */
    static RowSet of(SortedSet<Long> rows) {
        List<Range> ranges = new ArrayList<>();
        for (long row : rows) {
            Range last = ranges.isEmpty() ? null : ranges.getLast();
            if (last != null && last.last() + 1 == row) {
                ranges.set(ranges.size() - 1, new Range(last.first(), row));
            } else {
                ranges.add(new Range(row, row));
            }
        }
        return new Numbered(ranges);
    }

    /** Parses the row numbers of a request; an empty string means all rows. */
    static RowSet option(String rows) {
        if (rows.isEmpty()) {
            return new All();
        }
        try {
            return parse(rows.replace(" ", ""));
        } catch (IllegalArgumentException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--rows' is '" + rows + "', expected row numbers",
                    "use the form --rows 3 or --rows 1-5,9");
        }
    }

    /**
     * Parses {@link #text()}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    static RowSet parse(String text) {
        if (text.equals("all")) {
            return new All();
        }
        if (text.startsWith(OfRule.PREFIX)) {
            return new OfRule(text.substring(OfRule.PREFIX.length()));
        }
        if (!text.matches("(" + NUMBERS.pattern() + ")++")) {
            throw new IllegalArgumentException("invalid row numbers: " + text);
        }
        List<Range> ranges =
                Arrays.stream(text.split(","))
                        .map(it -> it.split("-"))
                        .map(it ->
                                new Range(Long.parseLong(it[0]), Long.parseLong(it[it.length - 1])))
                        .sorted((one, other) -> Long.compare(one.first(), other.first()))
                        .toList();
        for (int i = 0; i < ranges.size(); i++) {
            Range range = ranges.get(i);
            if (range.last() < range.first()
                    || (i > 0 && range.first() <= ranges.get(i - 1).last())) {
                throw new IllegalArgumentException("overlapping row numbers: " + text);
            }
        }
        return new Numbered(ranges);
    }
}
