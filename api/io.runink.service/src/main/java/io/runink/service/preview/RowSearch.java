package io.runink.service.preview;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.origin.InputFile;
import io.runink.service.Caller;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the rows of a source that have a value in a column. The value may be personal, so it is
 * never stored: a slice compares digests and returns positions.
 */
public interface RowSearch {

    /** The usual limit. A value that more rows have is not a key. */
    int ROWS_MAX = 10;

    /**
     * The dataset that a source reads.
     *
     * @param workspace the base of relative paths
     * @param uri recorded by the server, never one that a remote caller specified
     */
    record Source(Path workspace, Node.Source node, String uri) {}

    /**
     * A search.
     *
     * @param value in the notation of contracts or of the source
     */
    record Search(
            String herd,
            Source source,
            Contract contract,
            Field column,
            String value,
            int rowsMax) {
        /** Omits the value. */
        @Override
        public String toString() {
            return "Search[" + source.uri() + ", " + column.name() + "]";
        }
    }

    /**
     * The position of a row.
     *
     * @param file in its state at the time of the search
     * @param line the row number if the format has no lines
     */
    record Found(InputFile file, long line) {}

    /**
     * The result of a search, in source order.
     *
     * @param otherCase rows whose value differs only in case
     * @param malformed the number of rows that could not be parsed, and so were not compared
     */
    record Matches(List<Found> exact, List<Found> otherCase, long malformed) {}

    /**
     * Whether a source can be searched.
     *
     * @param file false for an external system, whose rows have no position
     * @param present whether at least one of its files exists
     */
    record SourceState(boolean file, boolean present) {}

    Matches find(Caller caller, Search search);

    SourceState state(Caller caller, Source source);

    /** Returns the options of a source, without those that omit rows or depend on its contract. */
    static Map<String, List<String>> options(Node.Source source) {
        Map<String, List<String>> options = new TreeMap<>(source.options());
        options.keySet().removeAll(List.of("missing", "take", "since", "lag", "optional-columns"));
        return options;
    }

    /** Folds case as the search does. Upper case comes first so that 'ß' equals 'SS'. */
    static String foldCase(String text) {
        return text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    }

    /** Quotes a string for Java source. Escapes are octal: a Unicode escape could end the line. */
    static String literal(String text) {
        StringBuilder literal = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                literal.append('\\').append(c);
            } else if (Character.isISOControl(c)) {
                literal.append(String.format("\\%03o", (int) c));
            } else {
                literal.append(c);
            }
        }
        return literal.append('"').toString();
    }
}
