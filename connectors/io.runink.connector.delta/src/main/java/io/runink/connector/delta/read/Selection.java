package io.runink.connector.delta.read;

import io.delta.kernel.CommitRange;
import io.delta.kernel.Snapshot;
import io.delta.kernel.data.ColumnarBatch;
import io.delta.kernel.data.Row;
import io.delta.kernel.exceptions.KernelException;
import io.delta.kernel.internal.DeltaLogActionUtils.DeltaAction;
import io.delta.kernel.internal.actions.AddFile;
import io.delta.kernel.internal.actions.RemoveFile;
import io.delta.kernel.types.StructType;
import io.delta.kernel.utils.CloseableIterator;
import io.runink.api.error.RuninkException;
import io.runink.connector.delta.table.DeltaError;
import io.runink.connector.delta.table.DeltaTable;
import io.runink.connector.delta.table.Snapshots;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The version that a source reads, and those of its files that the run has not read before. */
record Selection(Snapshot snapshot, List<DataFile> files) {

    static Selection of(DeltaTable table, SourceContext context) throws IOException {
        Snapshot snapshot = version(table, context);
        List<DataFile> files = new ArrayList<>();
        if (context.option("since").isEmpty() || context.bookmark().isEmpty()) {
            table.scan(snapshot, it -> files.add(DataFile.of(it, table)));
        } else {
            appended(table, context.bookmark(), snapshot, files);
        }
        files.sort(DataFile.ORDER);
        return new Selection(snapshot, files);
    }

    /** Identifies the version. The ID distinguishes a table from one that replaced it. */
    String position() {
        return snapshot.getVersion() + " " + Snapshots.tableId(snapshot);
    }

    private static Snapshot version(DeltaTable table, SourceContext context) {
        List<String> share = context.options().get(SplitSource.SHARE);
        if (share != null) {
            return table.at(
                    number(table, share.getLast(), table.find().orElseThrow(table::missing)));
        }
        Optional<String> version = context.option("version");
        if (version.isEmpty()) {
            return table.find().orElseThrow(table::missing);
        }
        if (!version.get().matches("[0-9]{1,18}") || context.option("since").isPresent()) {
            throw DeltaError.OPTION.exception(
                    "'version' must be a whole number, and cannot be combined with 'since'",
                    "specify either version=\"12\" or since=\"version\"");
        }
        return table.at(Long.parseLong(version.get()));
    }

    /** Returns the version of a {@link #position}, which must be in the history of a snapshot. */
    private static long number(DeltaTable table, String position, Snapshot latest) {
        String[] parts = position.split(" ", 2);
        if (!parts[0].matches("[0-9]{1,18}")
                || !position.equals(parts[0] + " " + Snapshots.tableId(latest))
                || Long.parseLong(parts[0]) > latest.getVersion()) {
            throw notAppended(
                    table.place() + " was replaced by another table after it was last read");
        }
        return Long.parseLong(parts[0]);
    }

    private static void appended(
            DeltaTable table, String bookmark, Snapshot latest, List<DataFile> files)
            throws IOException {
        long first = number(table, bookmark, latest) + 1;
        if (first > latest.getVersion()) {
            return;
        }
        CommitRange commits;
        try {
            commits = table.commits(first, latest.getVersion());
        } catch (KernelException e) {
            throw notAppended(
                    "the log of " + table.place() + " no longer has all versions from " + first);
        }
        try (CloseableIterator<ColumnarBatch> batches =
                commits.getActions(table.engine(), Set.of(DeltaAction.ADD, DeltaAction.REMOVE))) {
            while (batches.hasNext()) {
                batches.next().getRows().toInMemoryList().forEach(it -> action(table, it, files));
            }
        }
    }

    /** Compaction moves rows to other files, and marks its actions as changing no data. */
    private static void action(DeltaTable table, Row action, List<DataFile> files) {
        StructType schema = action.getSchema();
        int remove = schema.indexOf("remove");
        if (!action.isNullAt(remove) && new RemoveFile(action.getStruct(remove)).getDataChange()) {
            throw notAppended(
                    "version %d of %s removed or changed rows"
                            .formatted(action.getLong(schema.indexOf("version")), table.place()));
        }
        int add = schema.indexOf("add");
        if (!action.isNullAt(add)) {
            AddFile added = new AddFile(action.getStruct(add));
            if (added.getDataChange()) {
                files.add(DataFile.of(added, table));
            }
        }
    }

    private static RuninkException notAppended(String problem) {
        return DeltaError.NOT_APPENDED.exception(
                problem + ", so the new rows cannot be determined",
                "read the whole table again with 'runi run --again', or remove 'since'");
    }
}
