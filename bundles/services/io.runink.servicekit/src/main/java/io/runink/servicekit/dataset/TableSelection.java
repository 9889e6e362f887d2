package io.runink.servicekit.dataset;

import io.runink.api.contract.DataType;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.table.TablePattern;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import io.runink.spi.connector.Catalogue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tables to replicate, and the choice of their keys and cursors. Has no side effects.
 *
 * @param skipped the names of the datasets that match but are omitted, with their kinds
 */
public record TableSelection(List<ExternalDataset> tables, List<String> skipped) {

    /** The kinds of datasets that a pattern selects. */
    private static final Set<String> COPIED = Set.of("table", "topic");

    private static final Pattern QUALIFIED =
            Pattern.compile("(\"(?:[^\"]|\"\")+\"|[^\".]+)\\.(.+)");

    /** Matches the usual names of a row's last change time. A creation time would miss updates. */
    private static final Pattern CHANGED =
            Pattern.compile(
                    "(?i)(last|date|row)?_?(updated?|modified|changed?)_?(at|on|date|time|ts)?");

    /** Selects tables by pattern. A view is selected only by its exact name. */
    public static TableSelection of(
            List<ExternalDataset> all, List<String> wanted, List<String> excluded) {
        for (List<String> patterns : List.of(wanted, excluded)) {
            for (String pattern : patterns) {
                // A misspelled exclusion would copy what the user wants to withhold.
                if (all.stream().noneMatch(it -> matches(pattern, it))) {
                    throw ServiceError.WRONG_USAGE.exception(
                            "'" + pattern + "' matches no table that the user can read",
                            "list the tables with 'runi discover'");
                }
            }
        }
        List<ExternalDataset> tables = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (ExternalDataset it : all) {
            List<String> matching = wanted.stream().filter(one -> matches(one, it)).toList();
            if ((matching.isEmpty() && !wanted.isEmpty())
                    || excluded.stream().anyMatch(one -> matches(one, it))) {
                continue;
            }
            if (!addressable(it.name())) {
                skipped.add(it.name() + " (name not valid in a URI)");
            } else if (COPIED.contains(it.kind())
                    || (!it.kind().equals(Catalogue.UNREADABLE)
                            && matching.stream().anyMatch(one -> one.matches("[^*?]+")))) {
                tables.add(it);
            } else {
                skipped.add(it.name() + " (" + it.kind() + ")");
            }
        }
        if (tables.isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "there is no table to replicate",
                    "check the user's privileges, or name a view with --table");
        }
        return new TableSelection(tables, skipped);
    }

    /** Returns whether a URI can contain the name of a table. */
    public static boolean addressable(String name) {
        return !name.matches("(?s).*([{}\\p{Cntrl}]|\\.\\.).*");
    }

    /** Fails if none of the selected tables has the key that change capture requires. */
    public static void requireKeyed(Collection<?> keyed) {
        if (keyed.isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no selected table has a key, which change capture requires",
                    "add primary keys, or omit --changes");
        }
    }

    private static boolean matches(String pattern, ExternalDataset dataset) {
        return new TablePattern(pattern).matches(dataset.name(), table(dataset.name()));
    }

    /** Returns the schema of a qualified name; empty if it has none. */
    public static String schema(String name) {
        Matcher parts = QUALIFIED.matcher(name);
        return parts.matches() ? parts.group(1) : "";
    }

    public static String table(String name) {
        Matcher parts = QUALIFIED.matcher(name);
        return parts.matches() ? parts.group(2) : name;
    }

    /** Makes a unique and required column the key, if the table has no usable primary key. */
    public static List<DeclaredColumn> keyed(ExternalDataset table, List<DeclaredColumn> columns) {
        long readable = columns.stream().filter(it -> it.keyPosition() > 0).count();
        if (readable > 0 && readable >= table.key().size()) {
            return columns;
        }
        Optional<DeclaredColumn> key =
                columns.stream()
                        .filter(it -> it.unique() && it.required() && !it.type().nested())
                        .findFirst();
        return columns.stream()
                .map(it ->
                        new DeclaredColumn(
                                it.name(),
                                it.type(),
                                it.nativeType(),
                                it.local(),
                                it.required(),
                                key.filter(it::equals).isPresent() ? 1 : 0,
                                it.unique(),
                                it.length(),
                                it.values(),
                                it.comment()))
                .toList();
    }

    /** Returns the required column with the time of a row's last change; empty if there is none. */
    public static String cursor(ExternalDataset table, List<DeclaredColumn> columns) {
        return columns.stream()
                .filter(it -> it.required() && it.type().kind() == DataType.Kind.TIMESTAMP)
                .map(DeclaredColumn::name)
                .filter(it -> table.since().contains(it) && CHANGED.matcher(it).matches())
                .findFirst()
                .orElse("");
    }
}
