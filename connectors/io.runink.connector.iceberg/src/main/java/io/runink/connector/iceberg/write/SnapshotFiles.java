package io.runink.connector.iceberg.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.connector.iceberg.table.Workers;
import io.runink.spi.storage.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.InternalData;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types;

/**
 * The files that the snapshots of a table refer to. Once a snapshot has expired, nothing refers to
 * its files, so they are listed in the object store beforehand. The next erasure completes a purge
 * that was interrupted.
 */
final class SnapshotFiles {

    /** The status and location of a manifest entry, with the IDs of the table specification. */
    private static final Schema ENTRY =
            new Schema(
                    Types.NestedField.required(0, "status", Types.IntegerType.get()),
                    Types.NestedField.required(
                            2, "data_file", Types.StructType.of(DataFile.FILE_PATH)));

    private static final int STATUS_DELETED = 2;

    private final BaseTable table;
    private final Map<String, DataFile> data = new HashMap<>();

    /** The locations of the data and delete files in each manifest. */
    private final Map<String, List<String>> manifests = new HashMap<>();

    /** The removed data files whose bounds and partition values each manifest still has. */
    private final Map<String, List<String>> removed = new HashMap<>();

    SnapshotFiles(BaseTable table) throws IOException {
        this.table = table;
        for (Snapshot snapshot : table.snapshots()) {
            for (ManifestFile manifest : snapshot.allManifests(table.io())) {
                if (!manifests.containsKey(manifest.path())) {
                    manifests.put(manifest.path(), read(manifest));
                    if (manifest.content() == ManifestContent.DATA && manifest.hasDeletedFiles()) {
                        removed.put(manifest.path(), readRemoved(manifest));
                    }
                }
            }
        }
    }

    private List<String> read(ManifestFile manifest) throws IOException {
        List<String> locations = new ArrayList<>();
        try (ManifestReader<? extends ContentFile<?>> files =
                manifest.content() == ManifestContent.DATA
                        ? ManifestFiles.read(manifest, table.io(), table.specs())
                        : ManifestFiles.readDeleteManifest(manifest, table.io(), table.specs())) {
            for (ContentFile<?> file : files) {
                locations.add(file.location());
                if (manifest.content() == ManifestContent.DATA) {
                    data.putIfAbsent(file.location(), ((DataFile) file).copyWithoutStats());
                }
            }
        }
        return locations;
    }

    /** Reads the entries that {@link ManifestReader} skips. */
    private List<String> readRemoved(ManifestFile manifest) throws IOException {
        List<String> locations = new ArrayList<>();
        try (CloseableIterable<StructLike> entries =
                InternalData.read(FileFormat.AVRO, table.io().newInputFile(manifest))
                        .project(ENTRY)
                        .build()) {
            for (StructLike entry : entries) {
                if (entry.get(0, Integer.class) == STATUS_DELETED) {
                    locations.add(entry.get(1, StructLike.class).get(0, Object.class).toString());
                }
            }
        }
        return locations;
    }

    private List<String> removed(ManifestFile manifest) {
        return removed.getOrDefault(manifest.path(), List.of());
    }

    /** Returns those of the files that the manifests of a snapshot describe as removed. */
    private Set<String> removed(Snapshot snapshot, Set<String> files) {
        return snapshot.dataManifests(table.io()).stream()
                .flatMap(it -> removed(it).stream())
                .filter(files::contains)
                .collect(Collectors.toSet());
    }

    /**
     * Rewrites the current manifests that describe one of the files as removed. Returns whether
     * there were any. The table must be pinned.
     */
    boolean rewriteManifests(Set<String> files) {
        Snapshot current = table.currentSnapshot();
        if (current == null || removed(current, files).isEmpty()) {
            return false;
        }
        // Outside a transaction, the library looks for the new snapshot in the pinned state.
        Transaction all = table.newTransaction();
        Workers.of(all.rewriteManifests())
                .clusterBy(_ -> "")
                .rewriteIf(it -> !Collections.disjoint(files, removed(it)))
                .commit();
        all.commitTransaction();
        return true;
    }

    /** Returns the data files of all snapshots. */
    Collection<DataFile> data() {
        return data.values();
    }

    private Set<String> locations(Iterable<Snapshot> snapshots) {
        Set<String> all = new HashSet<>();
        for (Snapshot snapshot : snapshots) {
            if (snapshot.manifestListLocation() != null) {
                all.add(snapshot.manifestListLocation());
            }
            for (ManifestFile manifest : snapshot.allManifests(table.io())) {
                if (all.add(manifest.path())) {
                    all.addAll(manifests.getOrDefault(manifest.path(), List.of()));
                }
            }
        }
        return all;
    }

    /** Returns the Parquet files that Runink wrote and that no snapshot refers to. */
    List<DataFile> unreferenced() throws IOException {
        Set<String> used = locations(table.snapshots());
        StagingDirectory any = StagingDirectory.of(table, "");
        String prefix = any.location().substring(0, any.location().length() - 1);
        List<DataFile> found = new ArrayList<>();
        for (Map.Entry<String, StoredFile> it : any.list(prefix).entrySet()) {
            if (it.getKey().endsWith(".parquet") && !used.contains(it.getKey())) {
                found.add(StagingDirectory.file(it.getKey(), it.getValue().size(), 0));
            }
        }
        for (String list : lists()) {
            for (String location : listed(list)) {
                if (location.endsWith(".parquet")
                        && !location.startsWith(prefix)
                        && !used.contains(location)
                        && table.io().newInputFile(location).exists()) {
                    long size = table.io().newInputFile(location).getLength();
                    found.add(StagingDirectory.file(location, size, 0));
                }
            }
        }
        return found;
    }

    /**
     * Expires the snapshots that refer to one of the files or describe it as removed, except for
     * tags and the heads of branches. Returns their number.
     */
    int expire(PinnedTable pinned, Set<String> files) throws IOException {
        TableMetadata now = pinned.current();
        Set<Long> named =
                now.refs().values().stream().map(it -> it.snapshotId()).collect(Collectors.toSet());
        // While a tag or branch has the bounds of a file, only the file shows whose they can be.
        Set<String> kept = new HashSet<>();
        named.forEach(it -> kept.addAll(removed(now.snapshot(it), files)));
        List<Snapshot> expired =
                now.snapshots().stream()
                        .filter(it -> !named.contains(it.snapshotId()))
                        .filter(it -> refers(it, files) || !removed(it, files).isEmpty())
                        .filter(it -> !refers(it, kept))
                        .toList();
        if (expired.isEmpty() || !collects()) {
            return 0;
        }
        String list = listDirectory().location() + UUID.randomUUID() + ".txt";
        try (OutputStream out = table.io().newOutputFile(list).create()) {
            out.write(String.join("\n", locations(expired)).getBytes(UTF_8));
        }
        pinned.commit(now, now.removeSnapshotsIf(expired::contains));
        return expired.size();
    }

    private boolean refers(Snapshot snapshot, Set<String> files) {
        return !Collections.disjoint(locations(List.of(snapshot)), files);
    }

    /** Returns false if the table shares its files with another table. */
    private boolean collects() {
        return table.operations().current().propertyAsBoolean(TableProperties.GC_ENABLED, true);
    }

    /** Deletes the files of expired snapshots that no other snapshot refers to. */
    void purge() throws IOException {
        Set<String> used = locations(table.snapshots());
        for (String list : collects() ? lists() : Set.<String>of()) {
            listed(list).stream().filter(it -> !used.contains(it)).forEach(table.io()::deleteFile);
            table.io().deleteFile(list);
        }
    }

    /** Returns whether a purge is incomplete. */
    boolean purging() throws IOException {
        return !lists().isEmpty();
    }

    /** The lists include live files, which a table in the same location must not delete. */
    private StagingDirectory listDirectory() {
        return StagingDirectory.of(table, "expired-" + table.operations().current().uuid());
    }

    private Set<String> lists() throws IOException {
        StagingDirectory folder = listDirectory();
        return folder.list(folder.location()).keySet();
    }

    private List<String> listed(String list) throws IOException {
        try (InputStream in = table.io().newInputFile(list).newStream()) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }
}
