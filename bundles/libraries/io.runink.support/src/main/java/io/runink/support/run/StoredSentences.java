package io.runink.support.run;

import io.runink.api.deploy.RunCause;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes and reads the facts that exist only as sentences: the formats of reports and trigger
 * events have no field for them, and stored runs, older nodes and pinned plugins use these words.
 * The sentences are therefore a format, and must not be reworded. Give a new fact a typed field.
 */
public final class StoredSentences {

    private static final String COLUMNS_DIFFER = "RNK-SOURCE-003";
    private static final String SUPPRESSED = "RNK-SLICE-053";
    private static final String COLUMN_WIDER = "RNK-POSTGRES-031";
    private static final Set<String> TABLES_UNREAD = Set.of("RNK-POSTGRES-029", "RNK-JDBC-031");

    private static final String LACKS = "lacks ";
    private static final String NULL = ", which will be null";
    private static final String NOT_COPIED =
            "these tables match 'expected-tables', but are not copied: ";
    private static final Pattern MORE = Pattern.compile(" and \\d+ more$");

    /** An event that triggers a deployment. */
    public enum Event {
        DATASET(RunCause.Kind.DATASET, " changed"),
        FILE(RunCause.Kind.FILE, " arrived"),
        HOOK(RunCause.Kind.HOOK, "'"),
        STALE(RunCause.Kind.STALE, " is becoming stale");

        private final RunCause.Kind kind;
        private final String ending;

        Event(RunCause.Kind kind, String ending) {
            this.kind = kind;
            this.ending = ending;
        }

        public String of(String subject) {
            return subject + ending;
        }

        /** Returns the kind of the last of some events; without events, the schedule. */
        public static RunCause.Kind last(String events) {
            return Stream.of(values())
                    .filter(it -> events.endsWith(it.ending))
                    .map(it -> it.kind)
                    .findFirst()
                    .orElse(events.isEmpty() ? RunCause.Kind.SCHEDULE : RunCause.Kind.UNKNOWN);
        }
    }

    private StoredSentences() {}

    /**
     * Describes how the columns of a source differ from its contract.
     *
     * @param missing the quoted names; empty for none
     * @param undeclared the quoted names; empty for none
     */
    public static String columnsDiffer(String source, String missing, String undeclared) {
        return source(source)
                + (missing.isEmpty() ? "" : LACKS + missing + NULL)
                + (missing.isEmpty() || undeclared.isEmpty() ? "" : " and ")
                + (undeclared.isEmpty()
                        ? ""
                        : "has " + undeclared + ", which the contract does not declare");
    }

    /** Returns whether a source lacked columns, including all of these. A long list is cut. */
    public static boolean lacked(RunReport report, String source, List<String> columns) {
        String start = source(source) + LACKS;
        return messages(report, Set.of(COLUMNS_DIFFER), start)
                .map(it -> it.substring(start.length()).split(NULL, 2)[0])
                .anyMatch(it -> columns.stream().allMatch(name -> it.contains("'" + name + "'")));
    }

    /** Begins a warning about what a node has done with the rows of erased persons. */
    public static String erasedRowsOf(String node) {
        return "'" + node + "' ";
    }

    public static boolean suppressedRows(RunReport report, String node) {
        return messages(report, Set.of(SUPPRESSED), erasedRowsOf(node)).findAny().isPresent();
    }

    /** Describes a column whose type is wider than its contract's. */
    public static String wider(String column, String details) {
        return "column '" + column + "' " + details;
    }

    /** Returns the warning that a column is wider than its contract. */
    public static Optional<String> widening(RunReport report, String column) {
        return messages(report, Set.of(COLUMN_WIDER), wider(column, "")).findFirst();
    }

    /** Describes the tables that a replication lacks, of which {@code more} are not named. */
    public static String notCopied(List<String> tables, int more) {
        return NOT_COPIED + String.join(", ", tables) + (more > 0 ? " and " + more + " more" : "");
    }

    public static Stream<String> tablesNotCopied(RunReport report) {
        return messages(report, TABLES_UNREAD, NOT_COPIED)
                .map(it -> MORE.matcher(it.substring(NOT_COPIED.length())).replaceFirst(""))
                .flatMap(it -> Stream.of(it.split(", ", -1)));
    }

    private static String source(String name) {
        return "source '" + name + "' ";
    }

    private static Stream<String> messages(RunReport report, Set<String> codes, String start) {
        return report.warnings().stream()
                .filter(it -> codes.contains(it.code()))
                .map(Problem::message)
                .filter(it -> it.startsWith(start));
    }
}
