package io.runink.slice.source;

import static io.runink.slice.source.SourceWarnings.shown;
import static java.util.function.Predicate.not;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.discover.Discovery;
import io.runink.api.error.Problem;
import io.runink.api.table.ReadGaps;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import io.runink.support.run.StoredSentences;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Matches a source's column names against its contract, for every format. An incompatible header
 * fails the run. If rows carry their own names, the check happens at the end of the source. Other
 * undeclared or missing columns cause a warning.
 */
public final class SourceNames implements SourceColumns {

    /** The limit on cached names; data that uses keys as member names could have millions. */
    private static final int REMEMBERED_MAX = 10_000;

    private final String source;
    private final Contract contract;
    private final boolean confidential;
    private final SourceWarnings warnings;
    private final ColumnNames names;
    private final List<String> required;
    private final OverwrittenColumns overwritten;

    private final Map<String, Integer> found = new HashMap<>();
    private final SequencedSet<String> unknown = new LinkedHashSet<>();
    private final boolean[] seen;

    /** The differences of headers that are reported at the end; null if they are not deferred. */
    private @Nullable Set<Difference> deferred;

    private List<String> optional = List.of();
    private boolean declared;
    private boolean shared;
    private boolean elsewhere;

    private record Difference(List<String> missing, List<String> others) {}

    /**
     * Creates the matcher for a source.
     *
     * @param source the source node's name, for messages
     * @param confidential whether the contract has sensitive columns; an unrecognized header is
     *     then not shown, nor are the names of unread sheets and members, since they may be data
     * @param overwritten the columns whose absence would erase stored values
     * @param warnings the receiver of warnings about differences
     */
    public SourceNames(
            String source,
            Contract contract,
            boolean confidential,
            OverwrittenColumns overwritten,
            Consumer<Problem> warnings) {
        this.source = source;
        this.contract = contract;
        this.confidential = confidential;
        this.overwritten = overwritten;
        this.warnings = new SourceWarnings("source '" + source + "'", warnings);
        this.names = new ColumnNames(contract.fields());
        this.seen = new boolean[contract.fields().size()];
        this.required =
                contract.rules().stream()
                        .filter(it -> it.kind().equals("required"))
                        .filter(it -> it.action().rejects())
                        .map(Rule::columns)
                        .filter(it -> it.size() == 1)
                        .map(List::getFirst)
                        .flatMap(it -> contract.field(it).stream())
                        .map(ColumnNames::sourceName)
                        .toList();
    }

    /**
     * Reports missing columns only in {@link #end}, because another file may have them.
     *
     * @param columns those that some files may lack without a warning
     */
    public void ofSeveralFiles(List<String> columns) {
        deferred = new LinkedHashSet<>();
        optional = columns;
    }

    @Override
    public int known(List<String> all) {
        return names.match(all).known();
    }

    @Override
    public List<String> positions(int count) {
        return names.all();
    }

    @Override
    public int[] header(List<String> all) {
        // A column without a name of its own is read if the contract has the name from a preview.
        List<String> labels = AllColumns.labels(all);
        for (int i = 0; i < labels.size(); i++) {
            if (names.find(labels.get(i)) == NONE) {
                labels.set(i, all.get(i));
            }
        }
        ColumnNames.Match match = names.match(labels);
        if (!match.twice().isEmpty()) {
            throw SourceError.COLUMN_TWICE.exception(
                    "source '"
                            + source
                            + "' has several columns that match the same column of contract '"
                            + contract.name()
                            + "': "
                            + shown(match.twice().stream().distinct().toList()),
                    "rename one in the file, or specify the exact name with @Name(\"…\")");
        }
        check(match.known(), match.missing(), all);
        checkOverwritten(match.missing());
        List<String> others = match.unknown().stream().filter(it -> !it.isBlank()).toList();
        if (deferred == null) {
            differ(match.missing(), others);
        } else {
            deferred.add(new Difference(match.missing(), others));
            Arrays.stream(match.columns()).filter(it -> it != NONE).forEach(it -> seen[it] = true);
        }
        warnings.padding(all);
        declared = true;
        unknown.addAll(match.unknown());
        return match.columns();
    }

    @Override
    public int unnamed(int index) {
        String name = ColumnNames.unnamed(index);
        int column = find(name);
        if (column == NONE) {
            warnings.warn(
                    SourceError.UNNAMED,
                    "has values in column " + (index + 1) + ", which has no name and is not read",
                    "to read them, declare column '" + name + "' in the contract");
        }
        return column;
    }

    @Override
    public void unread(Part part, List<String> parts, String remedy) {
        // These names can be data, as in a workbook with one sheet per employee.
        if (confidential && (part == Part.MEMBERS || part == Part.SHEETS)) {
            warnings.unreadCount(part, parts.size(), remedy);
        } else if (part == Part.ROWS && parts.contains(AFTER_ROWS)) {
            incomplete(
                    SourceError.UNREAD.problem("the content after the array is not read", remedy));
        } else {
            warnings.unread(part, parts, remedy);
        }
    }

    @Override
    public void missingMembers(List<String> paths) {
        differ(paths, List.of());
    }

    /** Warns that a nested column has a value that the source's formats would read differently. */
    void ambiguous(String column) {
        warnings.warn(
                SourceError.AMBIGUOUS,
                "has a value in '%s' that is read as it stands, although".formatted(column)
                        + " 'decimal', 'dates' or 'missing' would change it at the top level",
                "declare that member as a String and convert it in a step, or replace 'missing'"
                        + " with @Missing on the columns and members");
    }

    @Override
    public int find(String name) {
        Integer column = found.get(name);
        if (column == null) {
            column = names.find(name);
            if (found.size() < REMEMBERED_MAX) {
                found.put(name, column);
                if (column == NONE) {
                    unknown.add(name);
                }
            }
        }
        if (column != NONE) {
            seen[column] = true;
        }
        return column;
    }

    /**
     * Returns a view for concurrent readers. A reader cannot know what the others will find, so
     * undeclared columns are assumed until a header provides the names.
     */
    public SourceColumns shared() {
        shared = true;
        return new SourceColumns() {
            @Override
            public int[] header(List<String> all) {
                synchronized (SourceNames.this) {
                    return SourceNames.this.header(all);
                }
            }

            @Override
            public int find(String name) {
                synchronized (SourceNames.this) {
                    return SourceNames.this.find(name);
                }
            }

            @Override
            public int known(List<String> all) {
                return SourceNames.this.known(all);
            }

            @Override
            public List<String> positions(int count) {
                return SourceNames.this.positions(count);
            }

            @Override
            public int unnamed(int index) {
                synchronized (SourceNames.this) {
                    return SourceNames.this.unnamed(index);
                }
            }

            @Override
            public void unread(Part part, List<String> parts, String remedy) {
                SourceNames.this.unread(part, parts, remedy);
            }

            @Override
            public void missingMembers(List<String> paths) {
                SourceNames.this.missingMembers(paths);
            }

            @Override
            public void warn(Problem warning) {
                SourceNames.this.warn(warning);
            }

            @Override
            public void incomplete(Problem cause) {
                SourceNames.this.incomplete(cause);
            }

            @Override
            public void deferred(Problem cause) {
                SourceNames.this.deferred(cause);
            }
        };
    }

    @Override
    public void warn(Problem warning) {
        warnings.warn(warning);
    }

    @Override
    public void incomplete(Problem cause) {
        warn(ReadGaps.mark(source, cause));
    }

    @Override
    public void deferred(Problem cause) {
        warn(ReadGaps.markDeferred(source, cause));
    }

    /** Records that a part read by another task has undeclared columns. */
    public synchronized void undeclaredElsewhere() {
        elsewhere = true;
    }

    /** Returns whether the source has undeclared columns. */
    public synchronized boolean undeclared() {
        return elsewhere || !unknown.isEmpty() || (shared && !declared);
    }

    /** Checks the names found in the rows, at the end of the source. */
    public void end() {
        if (deferred != null) {
            report(deferred);
        }
        if (declared || found.isEmpty()) {
            return;
        }
        List<String> missing = new ArrayList<>();
        List<String> all = new ArrayList<>();
        for (int i = 0; i < seen.length; i++) {
            (seen[i] ? all : missing).add(ColumnNames.sourceName(contract.fields().get(i)));
        }
        int known = all.size();
        all.addAll(unknown);
        check(known, missing, all);
        // Writers of JSON often omit null members. Only an unknown name suggests a renamed one.
        if (!unknown.isEmpty()) {
            checkOverwritten(missing);
        }
        if (!contract.referenced()) {
            differ(missing, List.copyOf(unknown));
        }
    }

    private void report(Set<Difference> differences) {
        Set<String> present = new HashSet<>();
        List<String> partial = new ArrayList<>();
        for (int i = 0; i < seen.length; i++) {
            Field field = contract.fields().get(i);
            String name = ColumnNames.sourceName(field);
            if (seen[i]) {
                present.add(name);
                if (!optional.contains(name)
                        && !optional.contains(field.name())
                        && differences.stream().anyMatch(it -> it.missing().contains(name))) {
                    partial.add(name);
                }
            }
        }
        for (Difference it : differences) {
            differ(it.missing().stream().filter(not(present::contains)).toList(), it.others());
        }
        if (!partial.isEmpty()) {
            warnings.warn(
                    SourceError.COLUMNS_DIFFER,
                    "has " + shown(partial) + " only in some files; the rows of others have null",
                    "if that is expected, list these columns in "
                            + OverwrittenColumns.OPTIONAL
                            + "=[…] at the source");
        }
    }

    private void check(int known, List<String> missing, List<String> all) {
        List<String> lacking = required.stream().filter(missing::contains).toList();
        if (known > 0 && lacking.isEmpty()) {
            return;
        }
        boolean headed = known > 0 || !confidential;
        throw SourceError.COLUMNS_MISSING.exception(
                "source '"
                        + source
                        + "' has "
                        + (known == 0
                                ? "no column of contract '" + contract.name() + "'"
                                : "no column "
                                        + shown(lacking)
                                        + ", which contract '"
                                        + contract.name()
                                        + "' requires")
                        + "; it has "
                        + (headed ? shown(all) : all.size() + " others")
                        + ", expected "
                        + shown(names.all()),
                known == 0
                        ? "specify the file's layout on the source (CSV: separator=\";\","
                                + " header-line=2; workbook: sheet=\"…\", range=\"A3\"), or map"
                                + " its column names with @Name(\"…\")"
                        : "map the file's column name with @Name(\"…\"), or contact the sender of"
                                + " the file");
    }

    private void checkOverwritten(List<String> missing) {
        List<String> lacking = overwritten.columns().stream().filter(missing::contains).toList();
        if (!lacking.isEmpty()) {
            throw SourceError.COLUMN_DISAPPEARED.exception(
                    "source '"
                            + source
                            + "' has no column "
                            + shown(lacking)
                            + ", so sink '"
                            + overwritten.sink()
                            + "' would overwrite stored values with null",
                    "if the column was renamed, declare its new name with @Name(source=\"…\");"
                            + " if it was dropped, remove it from the contract; to write null,"
                            + " list it in "
                            + OverwrittenColumns.OPTIONAL
                            + "=[…] at the source");
        }
    }

    private void differ(List<String> missing, List<String> others) {
        if (contract.referenced()) {
            // A table can have columns that its sink does not write, and that no reference can
            // read.
            if (!missing.isEmpty()) {
                warnings.warn(
                        SourceError.COLUMNS_DIFFER.problem(
                                StoredSentences.columnsDiffer(
                                        source, shown(missing), shown(List.of())),
                                "run the present version of the scenario that writes it"));
            }
        } else if (!missing.isEmpty() || !others.isEmpty()) {
            warnings.warn(
                    SourceError.COLUMNS_DIFFER.problem(
                            StoredSentences.columnsDiffer(source, shown(missing), shown(others)),
                            "if a column has a different name in the source, map it with"
                                    + " @Name(\"…\")"
                                    + adoption(others)));
        }
    }

    private String adoption(List<String> others) {
        if (others.isEmpty() || !Discovery.Schema.followedBy(contract)) {
            return "";
        }
        return "; to copy new columns, run 'runi contract drift %s --run ID --adopt'"
                .formatted(contract.id());
    }
}
