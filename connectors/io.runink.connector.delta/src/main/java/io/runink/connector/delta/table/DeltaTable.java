package io.runink.connector.delta.table;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.delta.kernel.CommitRange;
import io.delta.kernel.CommitRangeBuilder.CommitBoundary;
import io.delta.kernel.Operation;
import io.delta.kernel.Snapshot;
import io.delta.kernel.SnapshotBuilder;
import io.delta.kernel.TableManager;
import io.delta.kernel.Transaction;
import io.delta.kernel.TransactionCommitResult;
import io.delta.kernel.data.Row;
import io.delta.kernel.engine.Engine;
import io.delta.kernel.exceptions.KernelException;
import io.delta.kernel.exceptions.TableNotFoundException;
import io.delta.kernel.exceptions.UnsupportedTableFeatureException;
import io.delta.kernel.hook.PostCommitHook;
import io.delta.kernel.internal.InternalScanFileUtils;
import io.delta.kernel.internal.TableConfig;
import io.delta.kernel.internal.actions.AddFile;
import io.delta.kernel.internal.actions.DeletionVectorDescriptor;
import io.delta.kernel.internal.deletionvectors.DeletionVectorUtils;
import io.delta.kernel.internal.deletionvectors.RoaringBitmapArray;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.types.StructType;
import io.delta.kernel.utils.CloseableIterable;
import io.delta.kernel.utils.CloseableIterator;
import io.runink.api.error.RuninkException;
import io.runink.spi.objectstore.ConditionalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileAlreadyExistsException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A connection to a table, which need not exist. Call Kernel inside {@link #explained}. */
public final class DeltaTable implements Closeable {

    private static final String ENGINE = "Runink";
    private static final int MESSAGE_MAX = 200;

    /** The reader features that the connector implements. Variants are rejected by column. */
    private static final Set<String> READABLE =
            Set.of(
                    "columnMapping",
                    "deletionVectors",
                    "timestampNtz",
                    "v2Checkpoint",
                    "vacuumProtocolCheck",
                    "variantType");

    private final ConditionalStorage storage;
    private final TableFiles files;
    private final StoreEngine engine;
    private final String place;

    /** Code that calls Kernel. */
    public interface Work<T> {
        T run() throws IOException;
    }

    public DeltaTable(TableAccess access) {
        this.storage = access.storage();
        this.files = new TableFiles(storage, access.uri().name());
        this.engine = new StoreEngine(files, new ParquetFiles(access.granted("parquet")), 0, false);
        this.place = "'" + access.uri().name() + "'";
    }

    public ConditionalStorage storage() {
        return storage;
    }

    public TableFiles files() {
        return files;
    }

    public ParquetFiles parquet() {
        return engine.parquet();
    }

    public Engine engine() {
        return engine;
    }

    /** Returns the quoted name of the table, for messages. */
    public String place() {
        return place;
    }

    /** Loads the latest version, if the table exists. */
    public Optional<Snapshot> find() {
        files.forget();
        try {
            return Optional.of(load(TableManager.loadSnapshot(TableFiles.ROOT)));
        } catch (TableNotFoundException e) {
            return Optional.empty();
        }
    }

    /** Returns the error for a table that does not exist. */
    public RuninkException missing() {
        return DeltaError.TABLE_MISSING.exception(
                "there is no Delta table at " + place,
                "specify the directory that contains _delta_log, or create the"
                        + " table; a sink does with schema=\"create\"");
    }

    /** Loads the given version. */
    public Snapshot at(long version) {
        try {
            return load(TableManager.loadSnapshot(TableFiles.ROOT).atVersion(version));
        } catch (KernelException e) {
            if (e instanceof UnsupportedTableFeatureException) {
                throw e;
            }
            throw DeltaError.VERSION_MISSING.exception(
                    "the log of %s does not have version %d; its latest is %d"
                            .formatted(
                                    place, version, find().orElseThrow(this::missing).getVersion()),
                    "specify a version that exists and has not expired");
        }
    }

    private Snapshot load(SnapshotBuilder builder) {
        Snapshot snapshot;
        try {
            snapshot = builder.build(engine);
        } catch (RuntimeException e) {
            // Kernel has no exception type for a table whose latest commits are in a catalog.
            throw String.valueOf(e.getMessage()).contains("catalogManaged")
                    ? unsupported(List.of("catalogManaged"))
                    : e;
        }
        Set<String> unknown = new TreeSet<>(Snapshots.protocol(snapshot).getReaderFeatures());
        unknown.removeAll(READABLE);
        // This writer feature also means that the log directory may lack the latest commits.
        Snapshots.protocol(snapshot).getWriterFeatures().stream()
                .filter(it -> it.startsWith("coordinatedCommits"))
                .forEach(unknown::add);
        if (!unknown.isEmpty()) {
            throw unsupported(unknown);
        }
        return snapshot;
    }

    /** Returns the error for table features that the connector does not implement. */
    public RuninkException unsupported(Collection<String> features) {
        return DeltaError.UNSUPPORTED.exception(
                place
                        + " uses '"
                        + String.join("', '", features)
                        + "', which is not supported here",
                "use another engine for this table, or remove the feature from it");
    }

    /** Visits the data files of a version. */
    public void scan(Snapshot snapshot, Consumer<AddFile> visitor) throws IOException {
        try (CloseableIterator<Row> rows =
                Utils.intoRows(snapshot.getScanBuilder().build().getScanFiles(engine))) {
            rows.forEachRemaining(it ->
                    visitor.accept(
                            new AddFile(it.getStruct(InternalScanFileUtils.ADD_FILE_ORDINAL))));
        }
    }

    /** Returns the commits from one version to another, inclusive. */
    public CommitRange commits(long first, long last) {
        return TableManager.loadCommitRange(TableFiles.ROOT, CommitBoundary.atVersion(first))
                .withEndBoundary(CommitBoundary.atVersion(last))
                .build(engine);
    }

    /** Loads a deletion vector, and verifies its checksum. */
    public RoaringBitmapArray deleted(DeletionVectorDescriptor vector) {
        return DeletionVectorUtils.loadNewDvAndBitmap(engine, TableFiles.ROOT, vector)._2;
    }

    /** Starts the transaction that creates the table. */
    public Transaction creation(StructType schema) {
        return TableManager.buildCreateTableTransaction(TableFiles.ROOT, schema, ENGINE)
                .withMaxRetries(0)
                .build(engine);
    }

    /** Starts the transaction that follows a version. Kernel does not move it to a later one. */
    public Transaction update(Snapshot base) {
        return base.buildUpdateTableTransaction(ENGINE, Operation.WRITE)
                .withMaxRetries(0)
                .build(engine);
    }

    /**
     * Creates the next log file.
     *
     * @param blind whether the actions do not depend on the table's rows. Other engines then need
     *     not fail their concurrent transactions
     * @return empty if it exists. It may be this commit's own, if a response was lost
     */
    public Optional<TransactionCommitResult> commit(
            Transaction transaction, List<Row> actions, boolean blind) {
        try {
            return Optional.of(
                    transaction.commit(
                            new StoreEngine(files, parquet(), 0, blind),
                            CloseableIterable.inMemoryIterable(
                                    Utils.toCloseableIterator(actions.iterator()))));
        } catch (RuntimeException e) {
            if (causes(e).anyMatch(FileAlreadyExistsException.class::isInstance)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Writes a checkpoint, unless the table requires statistics that Kernel would discard. */
    public void checkpoint(PostCommitHook hook, Map<String, String> properties) throws IOException {
        if (!Boolean.parseBoolean(properties.get("delta.checkpoint.writeStatsAsStruct"))
                && !"false".equalsIgnoreCase(properties.get("delta.checkpoint.writeStatsAsJson"))) {
            long retention = TableConfig.TOMBSTONE_RETENTION.fromMetadata(properties);
            hook.threadSafeInvoke(
                    new StoreEngine(
                            files, parquet(), System.currentTimeMillis() - retention, false));
        }
    }

    /** Runs calls of Kernel, and translates their failures. */
    public <T> T explained(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (RuntimeException e) {
            for (Throwable cause : causes(e).toList()) {
                switch (cause) {
                    case RuninkException known -> throw known;
                    case UnsupportedTableFeatureException it ->
                            throw unsupported(new TreeSet<>(it.getUnsupportedFeatures()));
                    // The parser's message quotes the log, which contains values of rows.
                    case JsonProcessingException _ -> throw damaged("invalid JSON");
                    case URISyntaxException _ -> throw unescaped();
                    case IOException failure -> throw failure;
                    default -> {}
                }
            }
            throw damaged(describe(e));
        }
    }

    /** Only Kernel's own exceptions have messages that are known to quote no statistics. */
    public String describe(RuntimeException failure) {
        if (!(failure instanceof KernelException)) {
            return causes(failure).toList().getLast().getClass().getSimpleName();
        }
        String line =
                String.valueOf(failure.getMessage())
                        .replace(TableFiles.ROOT, place)
                        .lines()
                        .findFirst()
                        .orElse("");
        return line.substring(0, Math.min(line.length(), MESSAGE_MAX));
    }

    /** The protocol requires URIs, but delta-rs does not escape the names of partition columns. */
    private RuninkException unescaped() {
        return DeltaError.DAMAGED.exception(
                "the log of "
                        + place
                        + " has a path that is not a valid URI, as when delta-rs"
                        + " partitions by a column with a space in its name",
                "rewrite the table with a partition column whose name has only letters, digits"
                        + " and underscores");
    }

    private RuninkException damaged(String reason) {
        return DeltaError.DAMAGED.exception(
                "the log of " + place + " cannot be used (" + reason + ")",
                "check that another engine can read the table, and"
                        + " restore its missing or damaged files");
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
