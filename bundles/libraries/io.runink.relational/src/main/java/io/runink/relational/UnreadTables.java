package io.runink.relational;

import io.runink.api.table.TablePattern;
import io.runink.spi.connector.SourceContext;
import io.runink.support.run.StoredSentences;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Warns about tables that a replication should copy, but for which its group has no source. */
public record UnreadTables(SourceContext context, TableUri source) {

    /** The number of names in a warning. */
    private static final int SHOWN_MAX = 20;

    /** Returns whether the source has asked for the warning. */
    public boolean wanted() {
        return context.options().containsKey(SourceOptions.EXPECTED_NAME)
                && !context.columns().preview();
    }

    /**
     * Issues the warning, if it applies.
     *
     * @param tables the plain name of each table that no source reads, by its name in a URI
     */
    public void report(SortedMap<String, String> tables) {
        List<String> unread =
                tables.entrySet().stream()
                        .filter(it -> !it.getValue().startsWith(StagingNames.PREFIX))
                        .filter(it -> lists(SourceOptions.EXPECTED_NAME, it))
                        .filter(it -> !lists(SourceOptions.IGNORED_NAME, it))
                        .map(Map.Entry::getKey)
                        .toList();
        if (!unread.isEmpty()) {
            String problem =
                    StoredSentences.notCopied(
                            unread.stream().limit(SHOWN_MAX).toList(), unread.size() - SHOWN_MAX);
            String remedy = "add a source and a sink for each, or list them in 'ignored-tables'";
            context.columns().warn(source.code(SqlError.TABLES_UNREAD).problem(problem, remedy));
        }
    }

    private boolean lists(String option, Map.Entry<String, String> table) {
        return context.options().getOrDefault(option, List.of()).stream()
                .anyMatch(it -> new TablePattern(it).matches(table.getKey(), table.getValue()));
    }
}
