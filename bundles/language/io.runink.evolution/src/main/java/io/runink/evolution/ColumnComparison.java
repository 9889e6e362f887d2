package io.runink.evolution;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Example;
import io.runink.api.evolution.Kept;
import io.runink.api.evolution.VersionStep;
import io.runink.evolution.value.ContractField;
import io.runink.evolution.value.Values;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the columns of two versions, including their types and nested fields. */
final class ColumnComparison {

    private final Versions versions;
    private final List<Change> changes = new ArrayList<>();
    private final Set<String> told = new LinkedHashSet<>();

    ColumnComparison(Versions versions) {
        this.versions = versions;
        fields(versions.before().fields(), versions.after().fields(), Optional.empty());
    }

    List<Change> changes() {
        return changes;
    }

    /** Returns the added and removed paths. Each also covers its nested fields. */
    Set<String> told() {
        return told;
    }

    /** Compares columns, or the members of one struct. */
    private void fields(List<Field> before, List<Field> after, Optional<FieldPath> inside) {
        for (Field now : after) {
            FieldPath path = path(inside, now);
            Optional<Field> old = named(before, now.name());
            if (old.isPresent()) {
                both(path, old.get(), now);
                continue;
            }
            told.add(path.toString());
            Optional<Field> former = former(now, before, after);
            former.ifPresentOrElse(
                    it -> renamed(path(inside, it), it, path, now), () -> added(path, now));
        }
        for (Field old : before) {
            FieldPath path = path(inside, old);
            if (named(after, old.name()).isEmpty() && told.add(path.toString())) {
                changes.add(
                        Versions.change(
                                Change.Kind.COLUMN,
                                path.toString(),
                                old.type().toString(),
                                "",
                                Verdict.YES,
                                versions.judge(false, path, required(false, path))));
            }
        }
    }

    private static FieldPath path(Optional<FieldPath> inside, Field field) {
        return inside.map(it -> it.member(field.name()))
                .orElseGet(() -> FieldPath.of(field.name()));
    }

    private static Optional<Field> named(List<Field> fields, String name) {
        return fields.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    /** Returns the {@code required} rule of the validating version, or null. */
    private @Nullable Rule required(boolean backward, FieldPath path) {
        return ContractField.of(versions.by(backward), path).stream()
                .flatMap(it -> it.rules().stream())
                .filter(it -> it.kind().equals("required"))
                .findFirst()
                .orElse(null);
    }

    private void added(FieldPath path, Field now) {
        changes.add(
                Versions.change(
                        Change.Kind.COLUMN,
                        path.toString(),
                        "",
                        now.type().toString(),
                        versions.judge(true, path, required(true, path)),
                        Verdict.YES));
    }

    /**
     * Finds a removed column that a new one may be a rename of, because it had the same type and
     * neighbors. A false match costs only a version number, whereas a missed rename can lose all of
     * the column's values.
     */
    private static Optional<Field> former(Field now, List<Field> before, List<Field> after) {
        int place = after.indexOf(now);
        return before.stream()
                .filter(old -> named(after, old.name()).isEmpty())
                .filter(old -> old.type().equals(now.type()))
                .filter(old -> neighbour(before, old, -1).equals(name(after, place - 1)))
                .filter(old -> neighbour(before, old, 1).equals(name(after, place + 1)))
                .findFirst();
    }

    private static String neighbour(List<Field> fields, Field field, int by) {
        return name(fields, fields.indexOf(field) + by);
    }

    private static String name(List<Field> fields, int place) {
        return place < 0 || place >= fields.size() ? "" : fields.get(place).name();
    }

    private void renamed(FieldPath former, Field old, FieldPath path, Field now) {
        told.add(former.toString());
        Verdict backward = versions.judge(true, path, required(true, path));
        Verdict forward = versions.judge(false, former, required(false, former));
        boolean exposes = old.sensitive() && !now.sensitive();
        changes.add(
                new Change(
                        Change.Kind.COLUMN,
                        path.toString(),
                        former.toString(),
                        path.toString(),
                        Kept.NO,
                        Kept.NO,
                        VersionStep.MAJOR,
                        exposes
                                ? "'" + former + "' was personal, and '" + path + "' is not marked"
                                : "",
                        "it appears to be '"
                                + former
                                + "' renamed, so neither version finds the column that the other"
                                + " writes",
                        examples(former, path, backward, forward)));
    }

    /** Returns a rejected row for each direction or, failing that, a row that loses its value. */
    private List<Example> examples(
            FieldPath former, FieldPath path, Verdict backward, Verdict forward) {
        return Stream.of(
                        backward.example().or(() -> lost(true, former)),
                        forward.example().or(() -> lost(false, path)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Example> lost(boolean backward, FieldPath path) {
        ContractField place = ContractField.of(versions.from(backward), path).orElseThrow();
        List<String> some = Values.some(place, List.of(), 1);
        return some.isEmpty()
                ? Optional.empty()
                : versions.rows(backward)
                        .with(Map.of(path.toString(), Optional.of(some.getFirst())))
                        .map(it -> new Example(backward, "", List.of(it)));
    }

    private void both(FieldPath path, Field old, Field now) {
        if (!path.nested() && !Objects.equals(old.sourceName(), now.sourceName())) {
            sourceName(path, old, now);
        }
        types(path, old.type(), now.type());
        missing(path, old, now);
        new PrivacyComparison(path.toString(), old, now).change().ifPresent(changes::add);
        if (!Objects.equals(old.jsonOf(), now.jsonOf())) {
            Verdict unknown = Verdict.undecided("compare the contracts of the embedded JSON");
            changes.add(
                    Versions.change(
                            Change.Kind.TYPE,
                            path.toString(),
                            holds(old),
                            holds(now),
                            unknown,
                            unknown));
        }
    }

    private static String holds(Field field) {
        return field.jsonOf() == null ? "text" : "JSON of " + field.jsonOf();
    }

    /**
     * Records a changed source name, which can prevent one version from finding the other's column.
     */
    private void sourceName(FieldPath path, Field old, Field now) {
        changes.add(
                Versions.change(
                        Change.Kind.COLUMN,
                        path.toString(),
                        "'" + ColumnNames.sourceName(old) + "' in sources",
                        "'" + ColumnNames.sourceName(now) + "' in sources",
                        found(true, path, old),
                        found(false, path, now)));
    }

    private Verdict found(boolean backward, FieldPath path, Field field) {
        String name = ColumnNames.sourceName(field);
        List<Field> others = versions.by(backward).fields();
        int column = new ColumnNames(others).find(name);
        if (column != SourceColumns.NONE && others.get(column).name().equals(path.column())) {
            return Verdict.YES;
        }
        Rule required = required(backward, path);
        ContractField place = ContractField.of(versions.from(backward), path).orElseThrow();
        List<String> some = Values.some(place, List.of(), 1);
        Optional<Example> example =
                some.isEmpty()
                        ? Optional.empty()
                        : versions.rows(backward)
                                .with(Map.of(path.toString(), Optional.of(some.getFirst())))
                                .map(it ->
                                        new Example(
                                                backward,
                                                required == null ? "" : required.id(),
                                                List.of(it)));
        return new Verdict(Kept.NO, example, "the source column '" + name + "' is no longer found");
    }

    private void types(FieldPath path, DataType old, DataType now) {
        DataType element = old.element();
        DataType other = now.element();
        if (old.kind() == DataType.Kind.STRUCT && now.kind() == DataType.Kind.STRUCT) {
            fields(old.fields(), now.fields(), Optional.of(path));
        } else if (element != null && other != null && old.kind() == now.kind()) {
            boolean list = old.kind() == DataType.Kind.LIST;
            types(list ? path.elements() : path.values(), element, other);
        } else if (!old.equals(now)) {
            changes.add(
                    Versions.change(
                            Change.Kind.TYPE,
                            path.toString(),
                            old.toString(),
                            now.toString(),
                            versions.judge(true, path, type(true, path)),
                            versions.judge(false, path, type(false, path))));
        }
    }

    private @Nullable Rule type(boolean backward, FieldPath path) {
        return versions.by(backward).rules().stream()
                .filter(it -> it.kind().equals("type"))
                .filter(it -> it.columns().equals(List.of(path.toString())))
                .findFirst()
                .orElse(null);
    }

    private void missing(FieldPath path, Field old, Field now) {
        if (!Set.copyOf(old.missing()).equals(Set.copyOf(now.missing()))) {
            MissingValueMarkers texts = new MissingValueMarkers(versions, path);
            changes.add(
                    Versions.change(
                            Change.Kind.MISSING,
                            path.toString(),
                            String.join(", ", old.missing()),
                            String.join(", ", now.missing()),
                            texts.judge(true),
                            texts.judge(false)));
        }
    }
}
