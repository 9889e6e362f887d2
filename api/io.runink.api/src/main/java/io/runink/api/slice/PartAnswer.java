package io.runink.api.slice;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.RuleFigures;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What came of a part.
 *
 * @param problems why its rows cannot be published; nothing else counts then but the lines
 * @param broken how often rules were broken up to there
 * @param prepared what a slice says that has brought all rows through; null if it has not
 * @param edges the files of rows that left, by the index of their edge in the DAG
 * @param keys the file of what it has for other tasks: its keys, or rows; empty if it has nothing
 * @param digest of these keys
 * @param first the line of the first row that was seen
 * @param next the line of the first row behind the part
 * @param states what rules over whole datasets have seen
 * @param seen how many rows each node held against its rules
 * @param raw what became of the text of its malformed rows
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

    /**
     * The text of malformed rows is masked from where a source has an undeclared column.
     *
     * @param masked whether it is at the end of the part, and so in all later parts of the source
     * @param shown whether the part has shown some before
     */
    public record RawText(boolean masked, boolean shown) {

        /** Of rows that were not parsed from a source. */
        public static final RawText NONE = new RawText(false, false);
    }

    public PartAnswer {
        problems = List.copyOf(problems);
        broken = List.copyOf(broken);
        states = List.copyOf(states);
        edges = new TreeMap<>(edges);
        seen = new TreeMap<>(seen);
    }

    /** What came of a part whose rows cannot be published. */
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
