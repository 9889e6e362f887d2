package io.runink.api.slice;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.RuleFigures;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of one part.
 *
 * @param problems the reasons why its rows cannot be published; if there are any, only the line
 *     numbers are meaningful
 * @param broken the violation counts up to that point
 * @param prepared the message that a slice would send after processing all rows; null if it did not
 * @param edges the files of emitted rows, by edge index in the DAG
 * @param keys the file of keys or rows for other tasks; empty if there is none
 * @param digest the digest of those keys
 * @param first the line of the first row read
 * @param next the line of the first row after the part
 * @param states the states of dataset rules
 * @param seen the number of rows that each node validated
 * @param raw the masking state of malformed rows' text
 */
public record PartAnswer(
        List<Problem> problems,
        List<RuleFigures> broken,
        @Nullable SliceMessage prepared,
        SortedMap<Integer, String> edges,
        String keys,
        long digest,
        long first,
        long next,
        List<CheckState> states,
        SortedMap<String, Long> seen,
        RawText raw) {

    /** The key in {@link #edges} of the file with the origins of the rows that sinks wrote. */
    public static final int ORIGINS = -1;

    /**
     * Returns the key in {@link #edges} of the file for a local sink, given its index in the DAG.
     */
    public static int output(int sink) {
        return ORIGINS - 1 - sink;
    }

    /**
     * The masking state of malformed rows, whose text is masked once a source has an undeclared
     * column.
     *
     * @param masked whether masking is on at the end of the part, and so in all later parts of the
     *     source
     * @param shown whether the part emitted unmasked text before that
     */
    public record RawText(boolean masked, boolean shown) {

        /** The state for rows that were not parsed from a source. */
        public static final RawText NONE = new RawText(false, false);
    }

    public PartAnswer {
        problems = List.copyOf(problems);
        broken = List.copyOf(broken);
        states = List.copyOf(states);
        edges = new TreeMap<>(edges);
        seen = new TreeMap<>(seen);
    }

    /** Returns the result of a part whose rows cannot be published. */
    public static PartAnswer failed(
            List<Problem> problems, List<RuleFigures> broken, long first, long next) {
        return new PartAnswer(
                problems,
                broken,
                null,
                new TreeMap<>(),
                "",
                0,
                first,
                next,
                List.of(),
                new TreeMap<>(),
                RawText.NONE);
    }
}
