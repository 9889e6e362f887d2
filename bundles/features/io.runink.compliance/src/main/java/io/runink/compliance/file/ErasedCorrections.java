package io.runink.compliance.file;

import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.Repairs;
import io.runink.api.slice.RowLookup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Removes what the corrections of a replay have about some rejected rows. Those of other rows must
 * remain, because later runs apply them.
 *
 * @param rows the positions of the erased rows
 * @param key tests whether a value that corrects a column of a source is the person's key
 * @param personal tests whether an assignment, by column and expression, may contain a value of the
 *     person
 */
public record ErasedCorrections(
        Set<Position> rows,
        BiPredicate<String, Repairs.Value> key,
        BiPredicate<String, String> personal) {

    /** The position of a rejected row, which all replays of it retain. */
    public record Position(String source, String file, long line) {

        public static Position of(JsonRow row) {
            return new Position(
                    row.text("source"),
                    row.text("file"),
                    row.member("line").json().value() instanceof Number it ? it.longValue() : 0);
        }
    }

    /** Returns the rest; empty if other rows share an assignment that cannot be retained. */
    public Optional<RepairedSources> from(RepairedSources all) {
        SortedMap<String, Repairs> rest = new TreeMap<>();
        for (Map.Entry<String, Repairs> entry : all.bySource().entrySet()) {
            String source = entry.getKey();
            Repairs repairs = entry.getValue();
            // Even an empty change stays, because a replay's own change is found by its index.
            List<Repairs.Change> changes = new ArrayList<>();
            for (Repairs.Change change : repairs.changes()) {
                Repairs.Rows others = others(source, change.rows());
                boolean applied = count(others) < count(change.rows());
                if (applied
                        && count(others) > 0
                        && change.set().entrySet().stream()
                                .anyMatch(it -> personal.test(it.getKey(), it.getValue()))) {
                    return Optional.empty();
                }
                changes.add(
                        new Repairs.Change(
                                change.corrections().stream()
                                        .filter(it -> !erased(source, it))
                                        .toList(),
                                others,
                                applied && count(others) == 0 ? new TreeMap<>() : change.set()));
            }
            RowLookup lookup = repairs.lookup();
            rest.put(
                    source,
                    new Repairs(
                            repairs.files(),
                            repairs.only(),
                            repairs.without(),
                            changes,
                            lookup == null ? null : others(source, lookup)));
        }
        return Optional.of(new RepairedSources(rest));
    }

    private boolean erased(String source, Repairs.Correction row) {
        return erased(source, row.file(), row.line())
                || row.values().stream().anyMatch(it -> key.test(source, it));
    }

    private boolean erased(String source, String file, long line) {
        return rows.contains(new Position(source, file, line));
    }

    private Repairs.Rows others(String source, Repairs.Rows all) {
        SortedMap<String, long[]> rest = new TreeMap<>();
        all.lines()
                .forEach((file, lines) ->
                        rest.put(
                                file,
                                Arrays.stream(lines)
                                        .filter(it -> !erased(source, file, it))
                                        .toArray()));
        return new Repairs.Rows(rest);
    }

    /** The fingerprints of a lookup contain short values in plain text. */
    private RowLookup others(String source, RowLookup all) {
        List<RowLookup.Group> groups =
                all.groups().stream()
                        .map(group ->
                                new RowLookup.Group(
                                        group.match(),
                                        group.rows().stream()
                                                .filter(it -> !erased(source, "", it.line()))
                                                .toList()))
                        .toList();
        return new RowLookup(all.run(), groups, all.all(), all.required(), all.ignored());
    }

    private static int count(Repairs.Rows rows) {
        return rows.lines().values().stream().mapToInt(it -> it.length).sum();
    }
}
