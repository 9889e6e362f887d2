package io.runink.spi.storage;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.error.Problem;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.contract.ValueText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;

/**
 * Combines a file's columns with the partition columns in its path. If both define a column, the
 * path wins, as in Spark and DuckDB. Used by one thread.
 */
final class PartitionColumns implements SourceColumns {

    private final SourceColumns columns;
    private final Contract contract;
    private final String file;

    private final StoredRows.Values values;

    /** Whether the scenario has chosen the values of the directories, so they cause no warning. */
    private final boolean chosen;

    /** Whether a run reads a local file, to which release 1.1.0 added no columns. */
    private final boolean local;

    private final List<Partition> partitions = new ArrayList<>();

    /** Whether the partition columns have been declared. */
    private boolean declared;

    /** Whether the file has no header, and only its first records show that it has all columns. */
    private boolean assumed;

    private static final class Partition {
        private final String name;
        private final @Nullable Field field;
        private final byte @Nullable [] value;
        private int column = NONE;

        /** Whether the file has this column too, and its values are compared. */
        private boolean stored;

        /** Whether the file has given the current row a value. */
        private boolean given;

        /** The file's latest value that is the directory's, perhaps in another format. */
        private byte[] agreed;

        private boolean warned;

        Partition(String name, @Nullable Field field, @Nullable String value) {
            this.name = name;
            this.field = field;
            this.value = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
            this.agreed = this.value == null ? new byte[0] : this.value;
        }

        String text() {
            return value == null ? "" : new String(value, StandardCharsets.UTF_8);
        }
    }

    /** Receives a column's value. */
    interface Value {
        void of(int column, byte[] utf8);
    }

    /**
     * Creates the columns of one file.
     *
     * @param file the part of its path whose directories supply columns
     */
    PartitionColumns(
            SourceColumns columns,
            Contract contract,
            String file,
            StoredRows.Values values,
            boolean chosen,
            boolean local) {
        this.columns = columns;
        this.contract = contract;
        this.file = file;
        this.values = values;
        this.chosen = chosen;
        this.local = local && !columns.preview();
        Partitions.of(file)
                .forEach((name, value) -> {
                    if (columns.known(List.of(name)) > 0) {
                        Field field = field(name);
                        partitions.add(new Partition(name, field, spelled(name, field, value)));
                    }
                });
    }

    /** Returns a directory's value in the source's formats, which the batch applies to all text. */
    private @Nullable String spelled(String name, @Nullable Field field, @Nullable String value) {
        if (field == null || value == null) {
            return value;
        }
        String spelled = values.spelled(field, value);
        // Release 1.1.0 applied the formats to the directories of remote files.
        if (!local && !chosen && !values.same(field, value, spelled)) {
            columns.warn(
                    StorageError.CANONICAL.problem(
                            ("directories named '%s=…' have values that are read as they stand,"
                                            + " although 'decimal' or 'dates' would change them in"
                                            + " a file")
                                    .formatted(name),
                            "if that is right, add columns-below=\".\" to the source; otherwise"
                                    + " declare the column as a String and convert it in a step"));
        }
        return spelled;
    }

    /** Returns the contract's field for a name; null if it has none, and in a preview. */
    private @Nullable Field field(String name) {
        int column = columns.preview() ? NONE : new ColumnNames(contract.fields()).find(name);
        return column == NONE ? null : contract.fields().get(column);
    }

    /** Supplies the partition values, which are the same for every row. */
    void values(Value each) {
        declare();

        for (Partition partition : partitions) {
            if (partition.column != NONE && partition.value != null) {
                each.of(partition.column, partition.value);
            }
        }
    }

    /** Returns an offer that fills in the partition values. */
    RowBatch.Vectors addTo(RowBatch.Vectors offer) {
        declare();
        RowBatch.Vectors filled = offer;
        for (Partition partition : partitions) {
            if (partition.column != NONE && partition.value != null) {
                filled = filled.withConstant(partition.column, partition.value);
            }
        }
        RowBatch.Vectors next = filled;
        return next.through((lines, vectors) -> {
            for (Partition partition : partitions) {
                if (partition.stored) {
                    try (FieldVector own = vectors[partition.column]) {
                        vectors[partition.column] = null;
                        compare(partition, own, lines.length);
                    }
                }
            }
            next.add(lines, vectors);
        });
    }

    /** Returns whether a directory overrides a value of the file, which must then be discarded. */
    boolean overrides(int column, byte[] utf8, int offset, int length) {
        for (Partition partition : partitions) {
            if (partition.stored && partition.column == column) {
                partition.given = true;
                compare(partition, utf8, offset, length);
                return true;
            }
        }
        return false;
    }

    /** Ends a row, in which the file's values that were not given are null. */
    void endRow() {
        for (Partition partition : partitions) {
            if (partition.stored && !partition.given) {
                compare(partition, new byte[0], 0, 0);
            }
            partition.given = false;
        }
    }

    private void compare(Partition partition, @Nullable FieldVector own, int rows) {
        ValueText text = new ValueText();
        for (int row = 0; row < rows && !partition.warned; row++) {
            if (own == null || own.isNull(row)) {
                compare(partition, text.bytes(), 0, 0);
            } else {
                text.load(own, row);
                compare(partition, text.bytes(), 0, text.length());
            }
        }
    }

    /** Reports the loss of a file's own value, once for each file. */
    private void compare(Partition partition, byte[] utf8, int offset, int length) {
        byte[] agreed = partition.agreed;
        if (partition.warned
                || Arrays.equals(agreed, 0, agreed.length, utf8, offset, offset + length)) {
            return;
        }
        String own = new String(utf8, offset, length, StandardCharsets.UTF_8);
        if (values.same(partition.field, own, partition.text())) {
            partition.agreed = Arrays.copyOfRange(utf8, offset, offset + length);
            return;
        }
        partition.warned = true;
        if (!local && assumed) {
            warn(StorageError.FIELDS_AMBIGUOUS.problem(doubt() + outcome(true), layoutRemedy()));
            return;
        }
        String column = "that column" + (preview() ? "" : " of contract '" + contract.name() + "'");
        warn(
                StorageError.OVERRIDDEN.problem(
                        "directories named '%s=…' override different values that files have in %s"
                                .formatted(partition.name, column),
                        "to read the values of the files, add columns-below=\"none\" to the"
                                + " source; to keep those of the directories, add"
                                + " columns-below=\".\""));
    }

    private void declare() {
        if (!declared) {
            declared = true;
            partitions.forEach(it -> it.column = columns.find(it.name));
        }
    }

    /** Returns the partition that supplies a file's column, or null. */
    private @Nullable Partition partition(String name) {
        String folded = ColumnNames.fold(name);
        for (Partition it : partitions) {
            // A contract can have separate columns for two spellings of a name.
            if (it.name.equals(name)
                    || (ColumnNames.fold(it.name).equals(folded)
                            && (preview() || same(name, it)))) {
                return it;
            }
        }
        return null;
    }

    @Override
    public int[] header(List<String> names) {
        List<String> all = new ArrayList<>();
        int[] places = new int[names.size()];
        for (int i = 0; i < places.length; i++) {
            places[i] = partition(names.get(i)) != null ? NONE : all.size();
            if (places[i] != NONE) {
                all.add(names.get(i));
            }
        }
        int own = all.size();
        partitions.forEach(it -> all.add(it.name));
        int[] found = columns.header(all);
        for (int i = 0; i < partitions.size(); i++) {
            partitions.get(i).column = found[own + i];
        }
        declared = true;
        return IntStream.range(0, places.length)
                .map(i -> places[i] == NONE ? stored(names.get(i)) : found[places[i]])
                .toArray();
    }

    @Override
    public int find(String name) {
        return partition(name) != null ? stored(name) : columns.find(name);
    }

    /** Returns the column that receives a file's own values of a partition column. */
    private int stored(String name) {
        Partition partition = partition(name);
        if (partition == null || chosen) {
            return NONE;
        }
        declare();
        partition.stored = partition.column != NONE;
        return partition.column;
    }

    @Override
    public int unnamed(int index) {
        return columns.unnamed(index);
    }

    @Override
    public boolean preview() {
        return columns.preview();
    }

    @Override
    public int expected() {
        return columns.expected();
    }

    @Override
    public void declare(List<DeclaredColumn> all) {
        columns.declare(all.stream().filter(it -> partition(it.name()) == null).toList());
    }

    @Override
    public void propose(String option, String value, String reason) {
        columns.propose(option, value, reason);
    }

    @Override
    public void unread(Part part, List<String> names, String remedy) {
        columns.unread(part, names, remedy);
    }

    @Override
    public void missingMembers(List<String> paths) {
        columns.missingMembers(paths);
    }

    @Override
    public void warn(Problem warning) {
        columns.warn(warning);
    }

    @Override
    public void incomplete(Problem cause) {
        columns.incomplete(cause);
    }

    @Override
    public void deferred(Problem cause) {
        columns.deferred(cause);
    }

    @Override
    public int known(List<String> names) {
        return columns.known(names);
    }

    /**
     * Returns the columns of a file without a header: all, as in the files of a partitioned sink,
     * or those that no directory supplies. If the count does not decide, a local file has all and a
     * remote one does not, as in release 1.1.0.
     */
    @Override
    public List<String> positions(int count) {
        List<String> all = columns.positions(Math.max(count, columns.expected()));
        List<String> own = all.stream().filter(it -> !supplied(it)).toList();
        if (count == all.size() || count == own.size()) {
            return count == all.size() ? all : own;
        }
        if (columns.preview()) {
            return columns.positions(count);
        }
        return local ? all : own;
    }

    /**
     * Decides by the file's records of the usual length. If they fit both layouts, that of release
     * 1.1.0 applies. The choice is silent only if no other layout fits, and the values agree.
     */
    @Override
    public List<String> positions(int count, Sample sample) throws IOException {
        List<String> all = columns.positions(columns.expected() > 0 ? columns.expected() : count);
        List<String> own = all.stream().filter(it -> !supplied(it)).toList();
        List<List<String>> first = own.equals(all) ? List.of() : sample.records();
        if (first.isEmpty()) {
            return positions(count);
        }
        List<List<String>> records = usual(first);
        boolean repeats = repeats(records, all);
        boolean fitsAll = fit(records, all);
        boolean fitsOwn = fit(records, own);
        if (all.subList(0, own.size()).equals(own)) {
            // The directories supply the last columns, so no value can move.
            return fitsOwn || records.getFirst().size() < all.size() ? own : all;
        }
        boolean whole;
        boolean doubtful;
        if (fitsAll) {
            whole = !fitsOwn || local;
            // A local file's different values have a separate warning.
            doubtful = fitsOwn || (!repeats && !local);
        } else if (fitsOwn) {
            whole = repeats && first.stream().anyMatch(it -> whole(List.of(it), all, own));
            doubtful = repeats && !whole;
        } else {
            // These records are rejected in either layout, but a few others may be read.
            whole = repeats || local;
            doubtful = false;
        }
        List<String> layout = whole ? all : own;
        if (doubtful && !preview()) {
            if (exposes(repeats ? all : own, layout)) {
                throw StorageError.FIELDS_AMBIGUOUS.exception(
                        doubt() + ", so personal data could reach another column", layoutRemedy());
            }
            warn(StorageError.FIELDS_AMBIGUOUS.problem(doubt() + outcome(whole), layoutRemedy()));
            // That warning covers a remote file's different values.
            partitions.forEach(it -> it.warned = !local);
        }
        assumed = whole && !doubtful && !preview();
        return layout;
    }

    /**
     * Returns whether records of one length have these columns, and otherwise only empty fields.
     */
    private static boolean fit(List<List<String>> records, List<String> names) {
        return records.getFirst().size() >= names.size()
                && records.stream()
                        .flatMap(it -> it.stream().skip(names.size()))
                        .allMatch(String::isEmpty);
    }

    /** Returns whether records certainly have all columns. */
    private boolean whole(List<List<String>> records, List<String> all, List<String> own) {
        return fit(records, all) && !fit(records, own) && repeats(records, all);
    }

    /** Returns the records of the most frequent length; on a tie, the longer ones. */
    private static List<List<String>> usual(List<List<String>> records) {
        return records.stream()
                .collect(Collectors.groupingBy(List::size, TreeMap::new, Collectors.toList()))
                .reversed()
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    /** Returns whether records have the directories' values where the contract has the columns. */
    private boolean repeats(List<List<String>> records, List<String> all) {
        boolean compared = false;
        for (int i = 0; i < Math.min(all.size(), records.getFirst().size()); i++) {
            for (Partition partition : partitions) {
                if (same(all.get(i), partition)) {
                    int field = i;
                    if (!records.stream().allMatch(it -> repeats(it.get(field), partition))) {
                        return false;
                    }
                    compared = true;
                }
            }
        }
        return compared;
    }

    private boolean repeats(String text, Partition partition) {
        return values.same(partition.field, text.strip(), partition.text().strip());
    }

    /**
     * Returns whether reading a file in one layout puts a personal value into an unprotected
     * column, if it has the layout that its values suggest.
     */
    private boolean exposes(List<String> suggested, List<String> layout) {
        return IntStream.range(0, Math.min(suggested.size(), layout.size()))
                // A field in the place of a directory's column is discarded.
                .filter(i -> !supplied(layout.get(i)))
                .anyMatch(i -> sensitive(suggested.get(i)) && !sensitive(layout.get(i)));
    }

    private boolean sensitive(String name) {
        int column = columns.find(name);
        return column != NONE && contract.fields().get(column).sensitive();
    }

    private String doubt() {
        return ("'%s' has no header, and it is unclear whether it has a column of contract '%s'"
                        + " that its directory supplies")
                .formatted(file, contract.name());
    }

    private static String outcome(boolean whole) {
        return ", and it is read as if it " + (whole ? "has" : "lacks") + " it";
    }

    private static String layoutRemedy() {
        return "if the file lacks that column, declare the column last in the contract; otherwise"
                + " add columns-below=\"none\" to the source";
    }

    private boolean supplied(String name) {
        return partitions.stream().anyMatch(it -> same(name, it));
    }

    /** Returns whether a name means the same column as a partition, in whatever spelling. */
    private boolean same(String name, Partition partition) {
        return columns.known(List.of(name, partition.name)) < 2;
    }
}
