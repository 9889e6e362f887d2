package io.runink.synth.row;

import io.runink.synth.generator.ValueGenerator;
import io.runink.synth.random.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Columns whose values are chosen together: a single column, a unique key, or a foreign key. */
public final class ColumnGroup {

    /** Maximum attempts to find a key whose values satisfy the columns' constraints. */
    private static final int TRIES = 64;

    private final List<Integer> indexes;
    private final List<Column> columns;
    private final @Nullable Tuples tuples;
    private final boolean unique;
    private final long rows;
    private final Seed seed;

    /** The number of values used from each column. */
    private final long[] radices;

    private final long size;

    private ColumnGroup(
            List<Integer> indexes,
            List<Column> columns,
            @Nullable Tuples tuples,
            boolean unique,
            long rows,
            Seed seed) {
        this.indexes = List.copyOf(indexes);
        this.columns = List.copyOf(columns);
        this.tuples = tuples;
        this.unique = unique;
        this.rows = rows;
        this.seed = seed;
        this.radices = new long[columns.size()];
        long all = 1;
        // Start with the columns that have few values, so that all of those values are used.
        List<Integer> ascending =
                IntStream.range(0, radices.length)
                        .boxed()
                        .sorted(Comparator.comparingLong(it -> values(columns.get(it))))
                        .toList();
        for (int i : ascending) {
            radices[i] =
                    Math.max(1, Math.min(values(columns.get(i)), ValueGenerator.SIZE_MAX / all));
            all *= radices[i];
        }
        this.size = all;
    }

    private static long values(Column column) {
        return column.generator().map(ValueGenerator::size).orElse(1L);
    }

    /** Creates a group for a single column, whose values may repeat. */
    public static ColumnGroup of(int ordinal, Column column) {
        return new ColumnGroup(List.of(ordinal), List.of(column), null, false, 0, column.seed());
    }

    /** Creates a group for a key that is unique across the given number of rows. */
    public static ColumnGroup key(
            List<Integer> indexes, List<Column> columns, long rows, Seed seed) {
        return new ColumnGroup(indexes, columns, null, true, rows, seed);
    }

    /** Creates a group for a foreign key, whose columns use the values of an existing key. */
    public static ColumnGroup reference(
            List<Integer> indexes, List<Column> columns, Tuples tuples, Seed seed) {
        return new ColumnGroup(indexes, columns, tuples, false, 0, seed);
    }

    public List<Integer> indexes() {
        return indexes;
    }

    public List<Column> columns() {
        return columns;
    }

    public boolean unique() {
        return unique;
    }

    /** Whether the group's values cannot be changed individually. */
    public boolean keyed() {
        return unique || tuples != null || columns.getFirst().inner().isPresent();
    }

    /** Returns the size of the key space. */
    public long size() {
        return size;
    }

    /**
     * Chooses the values for a row.
     *
     * @param attempt the zero-based attempt; no two rows get the same key in any attempt
     * @return the attempt that succeeded, which is the given one or a later one
     */
    public int fill(long row, int attempt, @Nullable String[] into) {
        if (unique) {
            return fillUnique(row, attempt, into);
        }
        SplittableRandom random = seed.at(row, attempt);
        Column first = columns.getFirst();
        boolean always = columns.stream().noneMatch(Column::optional);
        if (!always && !first.present(row, attempt, random)) {
            indexes.forEach(it -> into[it] = null);
        } else if (tuples == null) {
            into[indexes.getFirst()] = first.any(row, attempt, random);
        } else {
            set(tuples.draw(random), into);
        }
        return attempt;
    }

    private void set(List<String> values, @Nullable String[] into) {
        for (int i = 0; i < values.size(); i++) {
            into[indexes.get(i)] = values.get(i);
        }
    }

    private int fillUnique(long row, int attempt, @Nullable String[] into) {
        String rejected = "";
        Column rejecting = columns.getFirst();
        for (int i = attempt; i < attempt + TRIES && i < size / rows; i++) {
            List<String> values = valuesAt(place(row + i * rows));
            boolean accepted = true;
            for (int j = 0; j < values.size(); j++) {
                if (!columns.get(j).accepts(values.get(j))) {
                    accepted = false;
                    rejected = values.get(j);
                    rejecting = columns.get(j);
                }
            }
            if (accepted) {
                set(values, into);
                dropOptional(row, i, into);
                return i;
            }
        }
        throw rejecting.unmet(rejected);
    }

    private void dropOptional(long row, int attempt, @Nullable String[] into) {
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            if (column.optional()
                    && !column.present(row, attempt, column.seed().at(row, attempt))) {
                into[indexes.get(i)] = null;
            }
        }
    }

    /**
     * Permutes the key space. The first two rows get the first and last keys; the rest are random.
     */
    private long place(long ordinal) {
        long place = swapped(seed.permute(ordinal, size), seed.permute(0, size), 0);
        if (size > 1) {
            long second = swapped(seed.permute(1, size), seed.permute(0, size), 0);
            place = swapped(place, second, size - 1);
        }
        return place;
    }

    private static long swapped(long place, long one, long other) {
        if (place == one) {
            return other;
        }
        return place == other ? one : place;
    }

    /** Returns the values at a position, read as a mixed-radix number with one digit per column. */
    private List<String> valuesAt(long place) {
        List<String> values = new ArrayList<>();
        long rest = place;
        for (int i = 0; i < columns.size(); i++) {
            ValueGenerator generator = columns.get(i).generator().orElseThrow();
            values.add(generator.at(rest % radices[i]));
            rest /= radices[i];
        }
        return values;
    }
}
