package io.runink.relational.table;

import io.runink.api.contract.DataType;
import io.runink.relational.table.TableOptions.SchemaPolicy;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The differences between an existing table and the one that a sink needs. Planning has no side
 * effects, and a table to which a plan was applied yields an empty plan.
 *
 * @param changes the changes to make, in order; none drops or narrows anything
 * @param conflicts the changes that only a user may make; the sink must refuse if there are any
 */
public record SchemaPlan(List<Change> changes, List<Change> conflicts) {

    public static final SchemaPlan NONE = new SchemaPlan(List.of(), List.of());

    /** A change of a table. */
    public sealed interface Change {}

    /** Renames a column. Later changes use the new name. */
    public record Rename(String from, String to) implements Change {}

    /** Adds a column, which is nullable because existing rows have no value for it. */
    public record Add(TableColumn column) implements Change {}

    /** Changes the type of a column. It is a conflict unless the new type is wider. */
    public record Retype(TableColumn column) implements Change {}

    /** Allows nulls in a column. */
    public record Relax(String column) implements Change {}

    /** Replaces the primary key. It is always a conflict. */
    public record Rekey(List<String> key) implements Change {}

    /**
     * A column of the table.
     *
     * @param required whether it is NOT NULL
     * @param defaulted whether the database supplies a value if a row has none
     */
    public record Existing(String name, boolean required, boolean defaulted) {}

    /** How the type of an existing column relates to the one that is needed. */
    public enum Fit {
        /** The column stores the values. */
        FITS,
        /** The column can be changed to the needed type without a loss. */
        WIDEN,
        INCOMPATIBLE
    }

    /**
     * Compares a table with a shape. Without {@code schema="evolve"}, changes are conflicts, and
     * NOT NULL and narrow columns remain, so that rows that do not fit are rejected.
     *
     * @param keys the table's unique keys, with the primary key first
     * @param fit compares a needed column with the existing column of the given name
     */
    public static SchemaPlan of(
            TableShape shape,
            List<Existing> table,
            List<List<String>> keys,
            BiFunction<TableColumn, String, Fit> fit) {
        boolean evolve = shape.options().schema() == SchemaPolicy.EVOLVE;
        SchemaPlan plan = new SchemaPlan(new ArrayList<>(), new ArrayList<>());
        List<Change> allowed = evolve ? plan.changes : plan.conflicts;
        Map<String, Existing> unused = new LinkedHashMap<>();
        table.forEach(it -> unused.put(it.name(), it));
        Map<String, Existing> matched = match(shape, unused, allowed);
        SchemaPlan renames = new SchemaPlan(allowed, List.of());
        List<List<String>> renamed =
                keys.stream().map(it -> it.stream().map(renames::after).toList()).toList();
        List<String> primary = renamed.isEmpty() ? List.of() : renamed.getFirst();
        for (TableColumn column : shape.all()) {
            Existing old = matched.get(column.name());
            if (old == null) {
                allowed.add(new Add(column));
                continue;
            }
            Fit found = fit.apply(column, old.name());
            if (found != Fit.FITS) {
                (found == Fit.WIDEN ? allowed : plan.conflicts).add(new Retype(column));
            }
            if (evolve
                    && old.required()
                    && !column.required()
                    && !primary.contains(column.name())) {
                plan.changes.add(new Relax(column.name()));
            }
        }
        boolean rekey =
                shape.options().keyed()
                        && !shape.key().isEmpty()
                        && renamed.stream()
                                .map(HashSet::new)
                                .noneMatch(Set.copyOf(shape.primaryKey())::equals);
        for (Existing old : unused.values()) {
            if (old.required() && !old.defaulted()) {
                rekey |= primary.contains(old.name());
                allowed.add(new Relax(old.name()));
            }
        }
        if (rekey) {
            plan.conflicts.add(new Rekey(shape.primaryKey()));
        }
        return plan;
    }

    /** Takes the existing column of each needed one from {@code unused}, and adds renames. */
    private static Map<String, Existing> match(
            TableShape shape, Map<String, Existing> unused, List<Change> allowed) {
        Map<String, Existing> matched = new LinkedHashMap<>();
        for (TableColumn column : shape.all()) {
            Optional.ofNullable(unused.remove(column.name()))
                    .ifPresent(it -> matched.put(column.name(), it));
        }
        for (TableColumn column : shape.all()) {
            Existing old = earlier(column, unused).orElse(null);
            if (old != null && matched.putIfAbsent(column.name(), old) == null) {
                unused.remove(old.name());
                allowed.add(new Rename(old.name(), column.name()));
            }
        }
        return matched;
    }

    private static Optional<Existing> earlier(TableColumn column, Map<String, Existing> unused) {
        return column.was().stream()
                .map(ColumnNames::fold)
                .flatMap(was ->
                        unused.values().stream()
                                .filter(it -> ColumnNames.fold(it.name()).equals(was)))
                .findFirst();
    }

    /** Returns the name that an existing column has after the changes. */
    public String after(String column) {
        for (Change change : changes) {
            if (change instanceof Rename(String from, String to) && from.equals(column)) {
                return to;
            }
        }
        return column;
    }

    /** Returns the name that a column has before the changes. */
    public String before(String column) {
        for (Change change : changes) {
            if (change instanceof Rename(String from, String to) && to.equals(column)) {
                return from;
            }
        }
        return column;
    }

    /** Returns the names of the added columns. */
    public List<String> added() {
        return changes.stream()
                .filter(Add.class::isInstance)
                .map(it -> ((Add) it).column().name())
                .toList();
    }

    /** Describes the conflicts for an error message. */
    public String problem() {
        List<String> problems = new ArrayList<>();
        for (Change conflict : conflicts) {
            problems.add(
                    switch (conflict) {
                        case Rename it -> "'%s' is now '%s'".formatted(it.from(), it.to());
                        case Add it -> "'" + it.column().name() + "' is missing";
                        case Retype(TableColumn it) ->
                                "'%s' cannot store every '%s'".formatted(it.name(), it.type());
                        case Relax it -> "'" + it.column() + "' requires a value";
                        case Rekey it ->
                                it.key().isEmpty()
                                        ? "its key has a column that is not written"
                                        : "its key is not " + it.key();
                    });
        }
        return String.join(", ", problems);
    }

    /** Returns whether a numeric type stores every value of another one, and more. */
    public static boolean widens(DataType from, DataType to) {
        return !from.equals(to)
                && switch (to.kind()) {
                    case INT16, INT32, INT64 -> digits(from) > 0 && digits(from) < digits(to);
                    case FLOAT64 -> from.kind() == DataType.Kind.FLOAT32;
                    case DECIMAL ->
                            (digits(from) > 0 || from.kind() == DataType.Kind.DECIMAL)
                                    && to.scale() >= from.scale()
                                    && to.precision() - to.scale()
                                            >= digits(from) + from.precision() - from.scale();
                    default -> false;
                };
    }

    /** Returns the maximum number of digits of an integer type, or 0 for another type. */
    private static int digits(DataType type) {
        return switch (type.kind()) {
            case INT8 -> 3;
            case INT16 -> 5;
            case INT32 -> 10;
            case INT64 -> 19;
            default -> 0;
        };
    }
}
