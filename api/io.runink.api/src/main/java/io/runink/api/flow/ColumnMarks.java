package io.runink.api.flow;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the marks that a contract gives one column. They do not follow its values, so take the
 * contract from {@link ColumnLabels#marked} wherever a step may have produced the column.
 */
public final class ColumnMarks {

    private ColumnMarks() {}

    /** Returns whether a column, or a member of it, is marked as personal or masked. */
    public static boolean personal(Field column) {
        return parts(column).anyMatch(Field::sensitive);
    }

    /**
     * Returns whether a column, a member of it, or the JSON in either is personal or masked.
     *
     * @param contracts those of the pipeline, which describe embedded JSON
     */
    public static boolean personal(Field column, Collection<Contract> contracts) {
        return personal(column, contracts, new HashSet<>());
    }

    private static boolean personal(Field column, Collection<Contract> all, Set<String> seen) {
        if (personal(column)) {
            return true;
        }
        List<String> embedded =
                parts(column)
                        .flatMap(it -> Stream.ofNullable(it.jsonOf()))
                        .filter(seen::add)
                        .toList();
        return !embedded.isEmpty()
                && all.stream()
                        .filter(it -> embedded.contains(it.name()))
                        .flatMap(it -> it.fields().stream())
                        .anyMatch(it -> personal(it, all, seen));
    }

    /**
     * Returns the paths from a column to its innermost personal parts. A member's mark also marks
     * what encloses it, so the outer marks are ignored.
     */
    public static List<List<Field>> paths(Field column, Collection<Contract> contracts) {
        return paths(List.of(column), contracts);
    }

    private static List<List<Field>> paths(List<Field> path, Collection<Contract> all) {
        Field last = path.getLast();
        if (!personal(last, all)) {
            return List.of();
        }
        // Embedded JSON can refer to its own contract.
        Stream<Field> members =
                last.jsonOf() == null || last.sensitive() || path.indexOf(last) < path.size() - 1
                        ? item(last.type()).fields().stream()
                        : all.stream()
                                .filter(it -> it.name().equals(last.jsonOf()))
                                .flatMap(it -> it.fields().stream());
        List<List<Field>> inner =
                members.map(it -> Stream.concat(path.stream(), Stream.of(it)).toList())
                        .flatMap(it -> paths(it, all).stream())
                        .toList();
        return inner.isEmpty() ? List.of(path) : inner;
    }

    private static DataType item(DataType type) {
        DataType element = type.element();
        return element != null ? item(element) : type;
    }

    /** Returns whether any column of one of a pipeline's contracts is personal or masked. */
    public static boolean anyPersonal(Contract contract, Collection<Contract> contracts) {
        return contract.fields().stream().anyMatch(it -> personal(it, contracts));
    }

    /** Returns whether a column is personal, or has embedded JSON, whose contract is not known. */
    public static boolean mayBePersonal(Field column) {
        return parts(column).anyMatch(it -> it.sensitive() || it.jsonOf() != null);
    }

    /**
     * Returns whether a column is stored and shown exactly as it was read. Nested values and
     * embedded JSON are not, because they may have personal or undeclared members.
     */
    public static boolean plain(Field column) {
        return !column.sensitive() && column.jsonOf() == null && !column.type().nested();
    }

    /**
     * Returns the mask of a column in rejected rows; empty if it is shown. A partial mask is
     * preserved. Others become a redaction, because only masking steps have the keys.
     */
    public static Optional<Masking> inRejectedRows(Field column, Collection<Contract> contracts) {
        if (column.masking() == Masking.PARTIAL && !column.type().nested()) {
            return Optional.of(Masking.PARTIAL);
        }
        return Optional.of(Masking.REDACT).filter(_ -> personal(column, contracts));
    }

    /** Returns a column that is marked as personal, if it was not. */
    static Field asPersonal(Field it) {
        return it.sensitive()
                ? it
                : new Field(
                        it.name(),
                        it.component(),
                        it.type(),
                        true,
                        null,
                        it.jsonOf(),
                        it.reveal(),
                        it.missing(),
                        null,
                        it.sourceName(),
                        null,
                        it.was());
    }

    /** Returns a type whose members remain marked as personal, but require no masks. */
    public static DataType withoutMasks(DataType type) {
        DataType element = type.element();
        if (element != null) {
            return type.kind() == DataType.Kind.LIST
                    ? DataType.list(withoutMasks(element))
                    : DataType.map(withoutMasks(element));
        }
        return type.nested()
                ? DataType.struct(type.fields().stream().map(ColumnMarks::withoutMasks).toList())
                : type;
    }

    /** Masked values remain marked, because pseudonyms and partial values are personal data. */
    public static Field withoutMasks(Field field) {
        return new Field(
                field.name(),
                field.component(),
                withoutMasks(field.type()),
                mayBePersonal(field),
                null,
                null,
                List.of(),
                field.missing(),
                null,
                field.sourceName(),
                null,
                field.was());
    }

    private static Stream<Field> parts(Field column) {
        return Stream.concat(Stream.of(column), members(column.type()));
    }

    private static Stream<Field> members(@Nullable DataType type) {
        return type == null || !type.nested()
                ? Stream.empty()
                : Stream.concat(
                        members(type.element()),
                        type.fields().stream().flatMap(ColumnMarks::parts));
    }
}
