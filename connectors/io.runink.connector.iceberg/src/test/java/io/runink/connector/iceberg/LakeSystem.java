package io.runink.connector.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.connector.s3.ObjectStore;
import io.runink.tck.RemoteSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Adapts the test server to the test kit. */
record LakeSystem(CatalogServer server) implements RemoteSystem {

    private static final Schema SCHEMA =
            new Schema(
                    Types.NestedField.optional(1, "id", Types.LongType.get()),
                    Types.NestedField.optional(2, "name", Types.StringType.get()));

    /**
     * By manifest list. Planning every snapshot again after each step would take quadratic time.
     */
    private static final Map<String, Keys> SNAPSHOTS = new ConcurrentHashMap<>();

    /** The objects of a snapshot. */
    private record Keys(Set<String> metadata, Set<String> data) {
        static Keys of(Table table, Snapshot snapshot) {
            Keys keys = new Keys(new HashSet<>(), new HashSet<>());
            keys.metadata.add(StoreFiles.key(snapshot.manifestListLocation()));
            snapshot.allManifests(table.io())
                    .forEach(it -> keys.metadata.add(StoreFiles.key(it.path())));
            for (FileScanTask it : DuckEngine.tasks(table, snapshot)) {
                keys.data.add(StoreFiles.key(it.file().location()));
                it.deletes().forEach(of -> keys.data.add(StoreFiles.key(of.location())));
            }
            return keys;
        }
    }

    private Table table(String dataset) {
        return server.table(dataset.substring(dataset.lastIndexOf('.') + 1));
    }

    @Override
    public String create() {
        return server.address(
                "sales." + server.create(SCHEMA, PartitionSpec.unpartitioned(), Map.of()));
    }

    @Override
    public void add(String dataset, List<List<@Nullable String>> rows) {
        Table table = table(dataset);
        String values =
                rows.stream()
                        .map(it -> "(%s, %s)".formatted(it.getFirst(), literal(it.getLast())))
                        .collect(Collectors.joining(", "));
        table.newAppend()
                .appendFile(
                        DuckEngine.write(
                                table,
                                "SELECT id::BIGINT AS id, name::VARCHAR AS name FROM (VALUES "
                                        + values
                                        + ") AS new(id, name)"))
                .commit();
    }

    private static String literal(@Nullable String text) {
        return text == null ? "NULL" : "'" + text.replace("'", "''") + "'";
    }

    @Override
    public List<List<@Nullable String>> rows(String dataset) {
        return DuckEngine.read(table(dataset), "SELECT id, name FROM FILES");
    }

    /** Data files that no snapshot has. */
    @Override
    public List<String> leftovers(String dataset) {
        Table table = table(dataset);
        Set<String> used = new HashSet<>();
        Set<String> metadata =
                Set.copyOf(
                        ObjectStore.shared().keys(StoreFiles.key(table.location()) + "/metadata/"));
        for (Snapshot each : table.snapshots()) {
            Keys keys =
                    SNAPSHOTS.computeIfAbsent(
                            each.manifestListLocation(), _ -> Keys.of(table, each));
            assertThat(metadata).containsAll(keys.metadata());
            used.addAll(keys.data());
        }
        String folder = StoreFiles.key(table.location()) + "/data/";
        List<String> left = new ArrayList<>(ObjectStore.shared().keys(folder));
        left.removeAll(used);
        left.addAll(ObjectStore.shared().uploads(folder));
        return left;
    }
}
