package io.runink.discover;

import io.runink.api.discover.ColumnProfile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The statements about the columns of a proposal. Equal ones are combined, for wide datasets. */
final class Doubts {

    private static final int NAMED_MAX = 12;

    private final Map<String, List<String>> columns = new LinkedHashMap<>();
    private String renamed = "";

    /** Adds a predicate about a column, unless it is empty. */
    void add(String column, String predicate) {
        if (!predicate.isEmpty()) {
            columns.computeIfAbsent(predicate, _ -> new ArrayList<>()).add("'" + column + "'");
        }
    }

    /**
     * Adds what a user who asked for masks must know about a column.
     *
     * @param samples the profile of its values, if there is one
     * @param masked whether it gets a mask if it is personal
     */
    void masking(String column, List<ColumnProfile> samples, boolean personal, boolean masked) {
        if (personal && !masked) {
            add(column, ProposedMask.DOUBT);
        } else if (!personal && PersonalColumnNames.uncertain(column)) {
            add(column, PersonalColumnNames.DOUBT);
        } else {
            samples.forEach(it -> add(column, PersonalValues.doubt(it, personal)));
        }
    }

    /** Records the name that sinks write for a column or member of the dataset. */
    void name(String source, String written) {
        if (renamed.isEmpty() && !source.equals(written)) {
            renamed =
                    "Columns and members are renamed in the output: for example, '"
                            + source
                            + "' is written as '"
                            + written
                            + "'.";
        }
    }

    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        columns.forEach((predicate, names) -> {
            String others =
                    names.stream().skip(1).limit(NAMED_MAX).collect(Collectors.joining(", "));
            int more = names.size() - 1 - NAMED_MAX;
            sentences.add(
                    "Column "
                            + names.getFirst()
                            + " "
                            + predicate
                            + "."
                            + (others.isEmpty()
                                    ? ""
                                    : " The same applies to "
                                            + others
                                            + (more > 0 ? " and " + more + " more." : ".")));
        });
        if (!renamed.isEmpty()) {
            sentences.add(renamed);
        }
        return sentences;
    }
}
