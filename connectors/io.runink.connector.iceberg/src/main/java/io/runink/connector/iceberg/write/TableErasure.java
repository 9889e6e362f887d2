package io.runink.connector.iceberg.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.Field;
import io.runink.connector.iceberg.compare.RemovedRows;
import io.runink.connector.iceberg.read.TableRows;
import io.runink.connector.iceberg.read.TableRows.Part;
import io.runink.connector.iceberg.schema.TableSchemas;
import io.runink.connector.iceberg.table.IcebergError;
import io.runink.connector.iceberg.table.RestCatalogClient;
import io.runink.connector.iceberg.table.Workers;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.ReadableRows;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Erases a person from a table. A delete file would only hide the rows, so the data files that
 * contain them are rewritten, and the snapshots that refer to those files are expired.
 */
public final class TableErasure implements ReadableRows {

    private final TableSink sink;
    private final List<List<KeyValue>> anyOf;
    private final RestCatalogClient catalogue;

    /** The files that are known not to contain the person. Files are immutable. */
    private final Set<String> clean = new HashSet<>();

    /** The failure that followed a committed deletion, which {@link #count} reports. */
    private @Nullable RuntimeException failure;

    /** Values of which a row must have all, and a column to search for each. */
    private record Key(List<KeyValue> values, List<NestedField> columns) {}

    public TableErasure(SinkContext context, List<List<KeyValue>> anyOf) {
        this.sink = new TableSink(context);
        this.anyOf = List.copyOf(anyOf);
        this.catalogue = RestCatalogClient.open(sink.access());
    }

    @Override
    public Count count() {
        if (failure != null) {
            throw failure;
        }
        return sink.explained(() -> {
            Optional<BaseTable> found = catalogue.find();
            return found.isEmpty() ? new Count(0, "") : count(found.get());
        });
    }

    private Count count(BaseTable table) throws IOException {
        long rows = 0;
        Set<String> counted = new HashSet<>();
        boolean ambiguous = false;
        for (Part part : current(table)) {
            int visible = matches(table, part, keys(table.schema()));
            rows += visible;
            if (visible == matches(table, Part.whole(table, part.file()), allKeys(table))) {
                counted.add(part.file().location());
            }
            ambiguous |= ambiguous(table, part);
        }
        if (ambiguous) {
            return new Count(
                    rows,
                    "a renamed or dropped column that had the key's name still contains the"
                            + " person; fill in the key of those rows or delete them with another"
                            + " engine, then request the erasure again");
        }
        SnapshotFiles files = new SnapshotFiles(table);
        if (!counted.containsAll(containing(table, files))) {
            return new Count(
                    rows,
                    "earlier snapshots, tags, branches or deleted rows still contain the person;"
                            + " remove tags and branches that refer to them, check that"
                            + " 'gc.enabled' is not false, then request the erasure again");
        }
        for (DataFile file : files.unreferenced()) {
            if (contains(table, new Part(file, PartitionSpec.unpartitioned(), List.of()))) {
                return new Count(
                        rows,
                        "files outside the table's snapshots still contain the person; discard"
                                + " held runs, erase tables in the same location, and remove files"
                                + " that no table uses, then request the erasure again");
            }
        }
        if (files.purging()) {
            return new Count(rows, "files of expired snapshots remain; request the erasure again");
        }
        return new Count(rows, "");
    }

    @Override
    public void read(List<Field> columns, Consumer<List<String>> visitor) {
        read(columns, true, visitor);
    }

    @Override
    public void readOthers(List<Field> columns, Consumer<List<String>> visitor) {
        read(columns, false, visitor);
    }

    private void read(List<Field> fields, boolean matching, Consumer<List<String>> visitor) {
        sink.explained(catalogue::find)
                .ifPresent(table -> {
                    int _ = sink.explained(() -> read(table, fields, matching, visitor));
                });
    }

    /** Returns the number of files that were read. */
    private int read(
            BaseTable table, List<Field> fields, boolean matching, Consumer<List<String>> visitor) {
        List<Key> keys = keys(table.schema());
        List<NestedField> wanted = fields.stream().map(it -> required(table.schema(), it)).toList();
        List<NestedField> columns =
                Stream.concat(wanted.stream(), keys.stream().flatMap(it -> it.columns().stream()))
                        .distinct()
                        .toList();
        int[] indexes = wanted.stream().mapToInt(columns::indexOf).toArray();
        Predicate<byte[] @Nullable []> person = person(keys, columns);
        TableRows reader = new TableRows(table, sink.parquet(), columns);
        List<Part> parts = TableRows.plan(table, Expressions.alwaysTrue());
        for (Part part : parts) {
            reader.read(
                    part,
                    (_, row) -> {
                        if (person.test(row) == matching) {
                            visitor.accept(
                                    Arrays.stream(indexes).mapToObj(it -> text(row, it)).toList());
                        }
                    });
        }
        return parts.size();
    }

    private static String text(byte[] @Nullable [] row, int index) {
        byte[] value = row[index];
        return value == null ? "" : new String(value, UTF_8);
    }

    @Override
    public Deletion delete() {
        failure = null;
        if (sink.explained(catalogue::find).isEmpty()) {
            return new Deletion(0, "");
        }
        long rows = sink.explained(() -> PinnedTable.retried(() -> rewrite(pinned())));
        try {
            sink.explained(this::removeCopies);
        } catch (RuntimeException e) {
            // The rows are gone, so no later attempt could count them.
            failure = e;
        }
        return new Deletion(rows, "");
    }

    private PinnedTable pinned() {
        return PinnedTable.of(catalogue.table());
    }

    /** Removes the replaced files and their statistics. Returns the number of expired snapshots. */
    private int removeCopies() throws IOException {
        PinnedTable.retried(() -> {
            BaseTable table = pinned().table();
            SnapshotFiles files = new SnapshotFiles(table);
            return files.rewriteManifests(containing(table, files));
        });
        int expired =
                PinnedTable.retried(() -> {
                    PinnedTable table = pinned();
                    SnapshotFiles files = new SnapshotFiles(table.table());
                    return files.expire(table, containing(table.table(), files));
                });
        new SnapshotFiles(catalogue.table()).purge();
        return expired;
    }

    /** Replaces the current files that contain the person. Returns the number of rows removed. */
    private long rewrite(PinnedTable pinned) throws IOException {
        BaseTable table = pinned.table();
        // A copy lacks dropped columns, without which ambiguous rows could not be found again.
        List<Part> parts = current(table).stream().filter(it -> !ambiguous(table, it)).toList();
        if (parts.isEmpty()) {
            return 0;
        }
        List<NestedField> columns = table.schema().columns();
        TableSchemas.requireCopies(columns, sink.place());
        Predicate<byte[] @Nullable []> person = person(keys(table.schema()), columns);
        TableRows reader = new TableRows(table, sink.parquet(), columns);
        String prefix = StagingDirectory.of(table, "erased-" + UUID.randomUUID()).location();
        OverwriteFiles update = Workers.of(table.newOverwrite());
        long rows = 0;
        List<DataFile> written;
        try (RowCopier copier = sink.copier(table, prefix)) {
            for (Part part : parts) {
                rows += matches(table, part, keys(table.schema()));
                reader.read(
                        part,
                        (_, row) -> {
                            if (!person.test(row)) {
                                copier.add(row);
                            }
                        });
                update.deleteFile(part.file());
            }
            written = copier.finish();
        }
        written.forEach(update::addFile);
        try {
            update.commit();
        } catch (PinnedTable.Conflict e) {
            written.forEach(it -> table.io().deleteFile(it.location()));
            throw e;
        }
        return rows;
    }

    /** Returns the current files that contain the person, even if only in deleted rows. */
    private List<Part> current(BaseTable table) {
        List<Key> _ = keys(table.schema());
        return TableRows.plan(table, Expressions.alwaysTrue()).stream()
                .filter(it -> contains(table, Part.whole(table, it.file())))
                .toList();
    }

    private Set<String> containing(BaseTable table, SnapshotFiles files) {
        Set<String> found = new HashSet<>();
        for (DataFile file : files.data()) {
            if (contains(table, Part.whole(table, file))) {
                found.add(file.location());
            }
        }
        return found;
    }

    private boolean contains(BaseTable table, Part whole) {
        String location = whole.file().location();
        if (!clean.contains(location) && matches(table, whole, allKeys(table)) == 0) {
            clean.add(location);
        }
        return !clean.contains(location);
    }

    /**
     * Returns whether a row matches only in a column that used to have a key's name. Such a row is
     * reported and not deleted, because that column may have had another meaning.
     */
    private boolean ambiguous(BaseTable table, Part part) {
        List<Key> keys = keys(table.schema());
        List<Key> all = allKeys(table);
        return all.size() > keys.size() && matches(table, part, all) > matches(table, part, keys);
    }

    private int matches(BaseTable table, Part part, List<Key> keys) {
        List<NestedField> columns =
                keys.stream().flatMap(it -> it.columns().stream()).distinct().toList();
        List<NestedField> known = new ArrayList<>(table.schema().columns());
        columns.stream().filter(it -> !known.contains(it)).forEach(known::add);
        RemovedRows rows = new RemovedRows(part);
        rows.add(
                new TableRows(table, new Schema(known), sink.parquet(), columns),
                person(keys, columns));
        return rows.positions().cardinality();
    }

    /** Returns the table's column for each value. */
    private List<Key> keys(Schema schema) {
        return anyOf.stream()
                .map(all ->
                        new Key(
                                all,
                                all.stream().map(it -> required(schema, it.column())).toList()))
                .toList();
    }

    private NestedField required(Schema schema, Field field) {
        NestedField column = column(schema, field);
        if (column == null) {
            throw IcebergError.COLUMNS.exception(
                    sink.place() + " has no column '" + field.name() + "'",
                    "restore the column's name, or erase the rows with another engine");
        }
        return column;
    }

    /** Returns every column that has or had the name of a key. Files identify columns by ID. */
    private List<Key> allKeys(BaseTable table) {
        // The latest definition of a column has its widest type.
        Map<Integer, NestedField> latest = new TreeMap<>();
        for (Schema schema : new TreeMap<>(table.schemas()).values()) {
            for (NestedField it : schema.columns()) {
                String name = "runink_dropped_" + it.fieldId();
                latest.put(it.fieldId(), NestedField.optional(it.fieldId(), name, it.type()));
            }
        }
        table.schema().columns().forEach(it -> latest.put(it.fieldId(), it));
        Set<Key> keys = new LinkedHashSet<>();
        for (List<KeyValue> all : anyOf) {
            for (Schema schema : table.schemas().values()) {
                List<NestedField> columns =
                        all.stream()
                                .flatMap(it -> Stream.ofNullable(column(schema, it.column())))
                                .map(it -> latest.getOrDefault(it.fieldId(), it))
                                .toList();
                if (columns.size() == all.size()) {
                    keys.add(new Key(all, columns));
                }
            }
        }
        return List.copyOf(keys);
    }

    private static @Nullable NestedField column(Schema schema, Field field) {
        List<String> names = schema.columns().stream().map(NestedField::name).toList();
        int[] matched = new ColumnNames(List.of(field)).match(names).columns();
        int index = names.indexOf(field.name());
        for (int i = 0; index < 0 && i < matched.length; i++) {
            index = matched[i] == 0 ? i : index;
        }
        return index < 0 ? null : schema.columns().get(index);
    }

    private static Predicate<byte[] @Nullable []> person(List<Key> keys, List<NestedField> read) {
        List<int[]> indexes =
                keys.stream()
                        .map(it -> it.columns().stream().mapToInt(read::indexOf).toArray())
                        .toList();
        return row -> {
            for (int i = 0; i < keys.size(); i++) {
                if (has(row, keys.get(i), indexes.get(i))) {
                    return true;
                }
            }
            return false;
        };
    }

    private static boolean has(byte[] @Nullable [] row, Key key, int[] indexes) {
        for (int i = 0; i < indexes.length; i++) {
            byte[] value = row[indexes[i]];
            if (value == null
                    || !same(key.values().get(i), key.columns().get(i), new String(value, UTF_8))) {
                return false;
            }
        }
        return true;
    }

    private static boolean same(KeyValue wanted, NestedField column, String stored) {
        boolean number =
                switch (column.type().typeId()) {
                    case INTEGER, LONG, DECIMAL -> wanted.column().type().kind().numeric();
                    default -> false;
                };
        if (number) {
            return new BigDecimal(stored).compareTo(new BigDecimal(wanted.text())) == 0;
        }
        return wanted.ignoreCase()
                ? stored.strip().equalsIgnoreCase(wanted.text().strip())
                : stored.strip().equals(wanted.text().strip());
    }

    @Override
    public void close() throws IOException {
        catalogue.close();
    }
}
