package io.runink.slice.erasure;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.plan.ErasureWork.Versions;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.ReadableRows;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Extends the rows that have a person's key to the other versions of those rows. An equal row key
 * does not prove that a version is the person's: a key can be reused, and an order can move to
 * another customer. A version is therefore the person's, another person's, or undecided.
 */
final class RowVersions {

    /** Each row key becomes a parameter of one statement. */
    static final int KEYS_MAX = 10_000;

    /** Opens rows of one table. */
    interface Table {
        ReadableRows open(List<List<KeyValue>> anyOf) throws IOException;
    }

    /**
     * The rows to count and delete.
     *
     * @param undecided why some of them may belong to another person, so that none may be deleted;
     *     empty if all are the person's
     * @param certain those that are known to be the person's
     */
    record Selection(List<List<KeyValue>> anyOf, String undecided, List<List<KeyValue>> certain) {

        static Selection of(List<KeyValue> values) {
            return undecided(values, "");
        }

        static Selection undecided(List<KeyValue> values, String why) {
            return new Selection(KeyValue.anyOf(values), why, KeyValue.anyOf(values));
        }
    }

    /** The values of a version, in the columns of {@link Versions}. */
    private record Version(
            List<String> key,
            List<String> subject,
            List<String> personal,
            List<String> period,
            String change,
            List<String> searched) {

        /** Omits the values. */
        @Override
        public String toString() {
            return "Version";
        }
    }

    private final Table table;
    private final Versions columns;
    private final List<KeyValue> values;
    private final List<Field> searched;
    private final Set<Version> matches = new LinkedHashSet<>();
    private final Map<List<String>, List<Version>> byKey = new LinkedHashMap<>();

    /** The subject keys of the matching rows. */
    private final Set<List<String>> subjects = new HashSet<>();

    /** The subject keys that also occur under a row key that the person never had. */
    private final Set<List<String>> known = new HashSet<>();

    RowVersions(Table table, Versions columns, List<KeyValue> values) {
        this.table = table;
        this.columns = columns;
        this.values = values;
        this.searched = values.stream().map(KeyValue::column).distinct().toList();
    }

    /** Reads the versions and decides. Call once. */
    Selection select() throws IOException {
        read(
                KeyValue.anyOf(values),
                it -> {
                    if (!it.key().contains("") && byKey.size() <= KEYS_MAX) {
                        matches.add(it);
                        subjects.add(it.subject());
                        byKey.putIfAbsent(it.key(), new ArrayList<>());
                    }
                });
        if (byKey.size() > KEYS_MAX) {
            return Selection.undecided(
                    values,
                    "more than 10,000 rows match, so their versions were not searched; delete"
                            + " all versions of those rows");
        }
        read(
                byKey.keySet().stream().map(it -> equal(columns.key(), it)).toList(),
                it -> byKey.getOrDefault(it.key(), new ArrayList<>()).add(it));
        if (!byKey.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toSet())
                .containsAll(matches)) {
            return Selection.undecided(
                    values,
                    "the rows changed during the search, or their keys cannot be compared;"
                            + " repeat it");
        }
        findKnownSubjects();
        return decide();
    }

    private Selection decide() {
        List<List<KeyValue>> certain = new ArrayList<>(KeyValue.anyOf(values));
        List<List<KeyValue>> undecided = new ArrayList<>();
        byKey.forEach((key, all) -> {
            Set<Version> own = own(all);
            if (own.containsAll(all)) {
                // The key also selects the versions that only earlier snapshots have.
                certain.add(equal(columns.key(), key));
                return;
            }
            all.stream()
                    .filter(it -> !matches.contains(it))
                    .distinct()
                    .forEach(it -> {
                        if (own.contains(it)) {
                            certain.add(selector(it));
                        } else if (!foreign(it, own)) {
                            undecided.add(selector(it));
                        }
                    });
        });
        return new Selection(
                Stream.concat(certain.stream(), undecided.stream()).toList(),
                undecided.isEmpty() ? "" : reason(),
                certain);
    }

    /** The matching rows must stay too, because only they lead a later search to these versions. */
    private String reason() {
        return ("a row has versions with the same '%s' that may belong to another person, so no"
                        + " row was deleted; erase the person by the current value if it has"
                        + " changed, or delete the person's versions of such rows yourself and"
                        + " request the erasure again")
                .formatted(
                        columns.key().stream()
                                .map(Field::name)
                                .collect(Collectors.joining("', '")));
    }

    private void findKnownSubjects() throws IOException {
        if (columns.stable() || columns.period().isEmpty()) {
            return;
        }
        read(
                byKey.values().stream()
                        .flatMap(List::stream)
                        .map(Version::subject)
                        .filter(it -> !subjects.contains(it) && !blank(it))
                        .distinct()
                        .map(it -> equal(columns.subject(), it))
                        .toList(),
                it -> {
                    if (!byKey.containsKey(it.key())) {
                        known.add(it.subject());
                    }
                });
    }

    /** Returns those versions of one row that are the person's. */
    private Set<Version> own(List<Version> all) {
        Set<Version> own = new HashSet<>(all);
        own.retainAll(matches);
        if (columns.period().isEmpty()) {
            // Without an order, a value that two subjects have had could be either's.
            if (subjects.size() == 1 && !reinserted(all)) {
                all.stream()
                        .filter(it -> !blank(it.subject()) && subjects.contains(it.subject()))
                        .forEach(own::add);
            }
            return own;
        }
        // A later version has given the value up. Its source row, which the search does not find,
        // would restore it, and the value may now be another person's.
        Map<String, Version> byEnd = new HashMap<>();
        all.forEach(it -> byEnd.put(it.period().getLast(), it));
        byEnd.remove("");
        Deque<Version> open = new ArrayDeque<>(own);
        while (!open.isEmpty()) {
            Version later = open.pop();
            Version earlier = byEnd.get(later.period().getFirst());
            if (earlier != null && continues(earlier, later) && own.add(earlier)) {
                open.push(earlier);
            }
        }
        return own;
    }

    /** Returns whether the source has deleted the row and may have reused its key. */
    private static boolean reinserted(List<Version> all) {
        List<String> kinds = all.stream().map(Version::change).toList();
        return kinds.contains("delete")
                && Collections.frequency(kinds, "insert") + (kinds.contains("snapshot") ? 1 : 0)
                        > 1;
    }

    /** Returns whether two consecutive versions describe the same person. */
    private boolean continues(Version earlier, Version later) {
        if (!blank(later.subject()) && earlier.subject().equals(later.subject())) {
            return true;
        }
        return !columns.stable()
                && !known.contains(earlier.subject())
                && !blank(later.personal())
                && earlier.personal().equals(later.personal());
    }

    /** Returns whether a version has nothing of the person. */
    private boolean foreign(Version version, Set<Version> own) {
        if (blank(version.subject())) {
            return blank(version.personal()) && blank(version.searched());
        }
        return columns.stable()
                && own.stream()
                        .noneMatch(it ->
                                it.subject().equals(version.subject())
                                        || share(it.personal(), version.personal()));
    }

    private static boolean share(List<String> some, List<String> others) {
        return IntStream.range(0, some.size())
                .anyMatch(it -> !some.get(it).isEmpty() && some.get(it).equals(others.get(it)));
    }

    private static boolean blank(List<String> values) {
        return values.stream().allMatch(String::isEmpty);
    }

    private List<KeyValue> selector(Version it) {
        return Stream.of(
                        equal(columns.key(), it.key()),
                        equal(columns.subject(), it.subject()),
                        equal(columns.period(), it.period()))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the comparisons with the values that are not null. */
    private static List<KeyValue> equal(List<Field> fields, List<String> values) {
        return IntStream.range(0, fields.size())
                .filter(it -> !values.get(it).isEmpty())
                .mapToObj(it -> new KeyValue(comparable(fields.get(it)), values.get(it), false))
                .toList();
    }

    /** Connectors compare numbers by value, and all other types by their text. */
    private static Field comparable(Field it) {
        return it.type().kind().numeric()
                ? it
                : new Field(
                                it.name(),
                                it.component(),
                                DataType.of(DataType.Kind.STRING),
                                false,
                                null,
                                null)
                        .withNames(it.sourceName(), it.was());
    }

    private void read(List<List<KeyValue>> anyOf, Consumer<Version> visitor) throws IOException {
        if (anyOf.isEmpty()) {
            return;
        }
        Field kind = columns.change();
        List<Field> change = kind == null ? List.of() : List.of(kind);
        List<Field> all =
                Stream.of(
                                columns.key(),
                                columns.subject(),
                                columns.personal(),
                                columns.period(),
                                change,
                                searched)
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        try (ReadableRows rows = table.open(anyOf)) {
            rows.read(
                    all,
                    row -> {
                        Function<List<Field>, List<String>> part =
                                fields ->
                                        fields.stream()
                                                .map(it -> row.get(all.indexOf(it)).strip())
                                                .toList();
                        visitor.accept(
                                new Version(
                                        part.apply(columns.key()),
                                        part.apply(columns.subject()),
                                        part.apply(columns.personal()),
                                        part.apply(columns.period()),
                                        String.join("", part.apply(change)),
                                        part.apply(searched)));
                    });
        }
    }
}
