package io.runink.connector.iceberg.write;

import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.connector.iceberg.compare.Comparison;
import io.runink.connector.iceberg.compare.VersionTimes;
import io.runink.connector.iceberg.schema.SchemaChange;
import io.runink.connector.iceberg.schema.TableSchemas;
import io.runink.connector.iceberg.schema.TargetColumns;
import io.runink.connector.iceberg.table.IcebergError;
import io.runink.connector.iceberg.table.RestCatalogClient;
import io.runink.connector.iceberg.table.TableFiles;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TableShape;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.group.ParallelWriter;
import io.runink.spi.step.KeptRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestWriter;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Phase one of the commit: writes data files that no snapshot references, and their manifest. A
 * slice can have hundreds of sinks, so no connection stays open between prepare and review.
 */
public final class StagingWriter implements ParallelWriter {

    private final TableSink sink;
    private @Nullable Contract contract;
    private @Nullable RestCatalogClient catalogue;
    private @Nullable Load load;
    private @Nullable Staged staged;
    private @Nullable DataFileWriter kept;
    private List<String> added = List.of();
    private List<Problem> warnings = List.of();
    private List<DataFile> adopted = List.of();

    /** The load that this writer has joined; null on the node. */
    private @Nullable String shared;

    private String attempt = "";

    /** The state from the first batch until prepare. Only counted runs have a filter. */
    private record Load(
            BaseTable table,
            LoadPlan plan,
            @Nullable RowFilter filter,
            TargetColumns columns,
            StagingDirectory folder,
            TableWriter writer) {}

    /** The state after prepare. */
    private record Staged(
            PreparedCommit commit, LoadPlan plan, TargetColumns columns, List<DataFile> files) {}

    public StagingWriter(SinkContext context) {
        this.sink = new TableSink(context);
    }

    @Override
    public void describe(Contract described, List<OtherSink> others) {
        contract = described;
    }

    private RestCatalogClient catalogue() {
        if (catalogue == null) {
            catalogue = RestCatalogClient.open(sink.access());
        }
        return catalogue;
    }

    @Override
    public String share() throws IOException {
        return new SharedLoad(started().plan(), started().folder().location()).text();
    }

    @Override
    public void join(String description, String name) {
        shared = description;
        attempt = name;
    }

    @Override
    public void adopt(List<String> parts) {
        adopted =
                sink.explained(
                        () -> SharedLoad.adopt(started().table(), started().folder(), parts));
    }

    private Load started() {
        if (load == null) {
            throw new IllegalStateException("no batch was written, not even an empty one");
        }
        return load;
    }

    /** Uses the node's plan, so that all files have the same field IDs. */
    private Load joined(LoadPlan plan, List<Field> fields) throws IOException {
        BaseTable table = planned(plan);
        List<String> names =
                plan.roles().written().stream().map(plan.schema()::findColumnName).toList();
        return sink.options().counted()
                ? counted(table, plan, names, fields)
                : load(table, plan, null, fields);
    }

    private Load load(List<Field> fields) throws IOException {
        if (shared != null) {
            return joined(SharedLoad.parse(shared).plan(), fields);
        }
        TableOptions options = sink.options();
        Optional<BaseTable> found =
                options.schema() == TableOptions.SchemaPolicy.CHECK
                        ? Optional.of(catalogue().table())
                        : catalogue().find();
        found.ifPresent(it -> check(it, options));
        if (!options.counted()) {
            BaseTable table = found.orElseThrow();
            return load(table, LoadPlan.of(table, options, sink.place()), null, fields);
        }
        TableShape shape = shape(found, options, fields);
        PinnedTable pinned = found.map(it -> evolved(it, shape)).orElseGet(() -> created(shape));
        LoadPlan plan = LoadPlan.of(pinned, shape, sink.place());
        return counted(pinned.table(), plan, shape.names(), fields);
    }

    private Load counted(BaseTable table, LoadPlan plan, List<String> names, List<Field> fields)
            throws IOException {
        VersionTimes versions =
                sink.options().at().isEmpty()
                        ? null
                        : new VersionTimes(table, sink.parquet(), plan.roles(), sink.keyBytes());
        List<Field> named = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            named.add(new Field(names.get(i), fields.get(i).getFieldType(), List.of()));
        }
        return load(table, plan, new RowFilter(plan, versions), named);
    }

    private Load load(
            BaseTable table, LoadPlan plan, @Nullable RowFilter filter, List<Field> fields)
            throws IOException {
        TargetColumns columns =
                TargetColumns.of(
                        table.schema(), fields, Set.copyOf(plan.roles().managed()), sink.place());
        StagingDirectory folder;
        if (shared == null) {
            folder = StagingDirectory.of(table, sink.context().run());
            folder.begin();
        } else {
            folder =
                    new StagingDirectory(
                            (TableFiles) table.io(), SharedLoad.parse(shared).location());
        }
        return new Load(
                table,
                plan,
                filter,
                columns,
                folder,
                sink.writer(table, columns, folder.location() + attempt));
    }

    private void check(BaseTable table, TableOptions options) {
        if (sink.context().option("mode").isEmpty() && holdsRows(table.currentSnapshot())) {
            throw IcebergError.OPTION.exception(
                    sink.place() + " already contains rows, so 'mode' is required",
                    "add mode=\"append\" or \"replace\"");
        }
        int version = table.operations().current().formatVersion();
        if (version != 2 && (options.keyed() || !options.where().isEmpty())) {
            throw IcebergError.UNSUPPORTED.exception(
                    "%s has format version %d, but deleting rows requires version 2"
                            .formatted(sink.place(), version),
                    "set the table's property format-version to 2, or write to a version 2 table");
        }
    }

    private TableShape shape(Optional<BaseTable> found, TableOptions options, List<Field> fields) {
        Schema schema = found.map(BaseTable::schema).orElseGet(() -> new Schema(List.of()));
        Contract rows = contract;
        if (rows == null) {
            var all = fields.stream().map(TableSchemas::field).toList();
            rows = new Contract("Rows", "rows", "1.0.0", "", "", all, List.of(), null, null, null);
        }
        TableShape shape =
                TableShape.of(
                        rows,
                        options,
                        schema.columns().stream().map(NestedField::name).toList(),
                        IcebergError.OPTION);
        return shape.key().isEmpty()
                ? shape.keyedBy(List.copyOf(schema.identifierFieldNames()))
                : shape;
    }

    private PinnedTable created(TableShape shape) {
        // A catalog assigns the location of a new table only in an existing namespace.
        catalogue().createNamespace();
        return LoadPlan.staged(catalogue().stage(TableSchemas.create(shape), null));
    }

    private PinnedTable evolved(BaseTable table, TableShape shape) {
        String name = sink.access().address().table().toString();
        Schema schema = TableSchemas.evolve(table, shape, name, sink.place());
        boolean replaced =
                shape.options().mode() == Mode.REPLACE && shape.options().where().isEmpty();
        if (holdsRows(table.currentSnapshot()) && !replaced) {
            added =
                    shape.names().stream()
                            .map(schema.asStruct()::field)
                            .filter(it -> table.schema().findField(it.fieldId()) == null)
                            .map(NestedField::name)
                            .toList();
        }
        PinnedTable pinned = PinnedTable.of(table);
        if (schema.sameSchema(table.schema())) {
            return pinned;
        }
        TableMetadata changed = SchemaChange.apply(pinned.current(), schema);
        warnings = SchemaChange.warnings(table.schema(), changed, sink.place());
        return pinned.with(changed);
    }

    @Override
    public List<Problem> warnings() {
        return warnings;
    }

    private static boolean holdsRows(@Nullable Snapshot current) {
        return current != null
                && !"0".equals(current.summary().get(SnapshotSummary.TOTAL_RECORDS_PROP));
    }

    @Override
    public void write(VectorSchemaRoot rows) throws IOException {
        writeFitting(
                rows,
                (_, column, expected) -> {
                    throw IcebergError.COLUMNS.exception(
                            "a row cannot be written to %s: column '%s' requires %s"
                                    .formatted(
                                            sink.place(),
                                            rows.getVector(column).getName(),
                                            expected),
                            "reject such rows with a rule in the contract");
                });
    }

    @Override
    public void writeFitting(VectorSchemaRoot rows, Refusals refused) throws IOException {
        if (load == null) {
            load = sink.explained(() -> load(rows.getSchema().getFields()));
        }
        RowFilter filter = load.filter();
        boolean[] rejected = filter == null ? null : filter.reject(rows, refused);
        if (rejected == null) {
            load.columns().requireValues(rows, sink.place());
            load.writer().write(rows);
            return;
        }
        try (VectorSchemaRoot rest =
                new KeptRows(rows.getVector(0).getAllocator())
                        .keep(rows.getSchema(), rows.getFieldVectors(), rejected)) {
            load.writer().write(rest);
        }
    }

    @Override
    public String prepare() throws IOException {
        Load all = started();
        List<DataFile> files = new ArrayList<>(all.writer().finish());
        if (shared != null) {
            return SharedLoad.describe(all.table(), files);
        }
        files.addAll(adopted);
        if (sink.options().keyed()) {
            new Comparison(sink.input(all.table(), all.plan(), files, List.of()), null)
                    .requireUnique();
        }
        PreparedCommit commit =
                new PreparedCommit(
                        sink.explained(() -> manifest(all, files)),
                        sink.options().counted() ? all.plan() : null);
        staged = new Staged(commit, all.plan(), all.columns(), files);
        close();
        return commit.toString();
    }

    private static ManifestFile manifest(Load all, List<DataFile> files) throws IOException {
        ManifestWriter<DataFile> manifest =
                ManifestFiles.write(
                        all.table().operations().current().formatVersion(),
                        all.table().spec(),
                        all.table().io().newOutputFile(all.folder().manifest()),
                        PreparedCommit.NO_SNAPSHOT);
        try (manifest) {
            files.forEach(manifest::add);
        }
        return manifest.toManifestFile();
    }

    private BaseTable planned(LoadPlan plan) {
        return sink.explained(
                () -> plan.apply(catalogue(), plan.find(catalogue()), sink.place()).table());
    }

    @Override
    public void keep(VectorSchemaRoot keys) throws IOException {
        Staged run = Objects.requireNonNull(staged, "the run is not prepared");
        TargetColumns columns = run.columns().only(run.plan().roles().key());
        if (kept == null) {
            StagingDirectory folder = StagingDirectory.of(planned(run.plan()), run.commit());
            String location = folder.keys();
            kept =
                    new DataFileWriter(
                            location,
                            folder.files().storage(location).create(TableFiles.name(location)),
                            sink.parquet().small(),
                            columns);
        }
        try (VectorSchemaRoot numbered = columns.all(keys)) {
            kept.write(numbered);
        }
    }

    @Override
    public Review review(String prepared, Coverage coverage) throws IOException {
        Staged run = Objects.requireNonNull(staged, "the run is not prepared");
        if (coverage == Coverage.PARTIAL || !sink.options().followsDeletes()) {
            close();
            return new Review(prepared, 0, 0, false, added);
        }
        PartitionSpec none = PartitionSpec.unpartitioned();
        List<DataFile> keys =
                kept == null
                        ? List.of()
                        : List.of(kept.finish(none, new PartitionKey(none, none.schema())));
        long present = 0;
        long missing = 0;
        if (!run.plan().base().isEmpty()) {
            Comparison.Input input = sink.input(planned(run.plan()), run.plan(), run.files(), keys);
            Comparison.Result found = sink.explained(() -> new Comparison(input, null).run(true));
            present = found.present();
            missing = found.missing();
        }
        close();
        return new Review(
                new PreparedCommit(run.commit().manifest(), run.plan(), coverage, missing, keys)
                        .toString(),
                present,
                missing,
                sink.options().limit().exceeded(missing, present),
                added);
    }

    @Override
    public void close() throws IOException {
        try (RestCatalogClient _ = catalogue;
                DataFileWriter _ = kept;
                TableWriter _ = load == null ? null : load.writer()) {
            catalogue = null;
            kept = null;
            load = null;
        }
    }
}
