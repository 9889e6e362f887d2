package io.runink.connector.iceberg.read;

import io.runink.connector.iceberg.table.IcebergError;
import io.runink.connector.iceberg.table.Workers;
import io.runink.spi.connector.SourceContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.util.SnapshotUtil;
import org.jspecify.annotations.Nullable;

/**
 * The part of a table that a run reads.
 *
 * @param schema the schema of the snapshot
 * @param files the files, in the order in which they were added
 * @param bookmark the position at which the next run resumes, or empty if every run reads all rows
 * @param snapshot the ID of the snapshot; irrelevant if there are no files
 */
record Selection(Schema schema, List<FileScanTask> files, String bookmark, long snapshot) {

    static Selection of(Table table, SourceContext context, String place) {
        boolean since = context.option("since").isPresent();
        Optional<String> at = context.option("at");
        Optional<String> id = context.option("snapshot");
        if ((since ? 1 : 0) + (at.isPresent() ? 1 : 0) + (id.isPresent() ? 1 : 0) > 1) {
            throw IcebergError.OPTION.exception(
                    "the source specifies more than one of 'since', 'at' and 'snapshot'",
                    "specify only one of them");
        }
        Snapshot snapshot =
                at.map(it -> at(table, it, place))
                        .or(() -> id.map(it -> named(table, Long.parseLong(it), place)))
                        .orElse(table.currentSnapshot());
        Optional<Bookmark> before = since ? Bookmark.parse(context.bookmark()) : Optional.empty();
        before.ifPresent(it -> it.requireAppended(table, place, snapshot));
        if (snapshot == null) {
            return new Selection(table.schema(), List.of(), "", 0);
        }
        long last = snapshot.snapshotId();
        Schema schema =
                at.isPresent() || id.isPresent()
                        ? SnapshotUtil.schemaFor(table, last)
                        : table.schema();
        String next = since ? new Bookmark(table.uuid().toString(), last).toString() : "";
        return new Selection(schema, plan(table, before, last), next, last);
    }

    private static List<FileScanTask> plan(Table table, Optional<Bookmark> before, long last) {
        if (before.isEmpty()) {
            return files(table.newScan().planWith(Workers.POOL).useSnapshot(last).planFiles());
        }
        return before.get().snapshot() == last
                ? List.of()
                : files(
                        table.newIncrementalAppendScan()
                                .planWith(Workers.POOL)
                                .fromSnapshotExclusive(before.get().snapshot())
                                .toSnapshot(last)
                                .planFiles());
    }

    /** Describes a range of the files for an engine's task. */
    List<String> share(int from, int to) {
        return List.of(
                Integer.toString(from),
                Integer.toString(to),
                Long.toString(snapshot),
                Integer.toString(schema.schemaId()));
    }

    /** Selects the files of a {@link #share}, even if the table has changed since. */
    static Selection shared(Table table, SourceContext context, List<String> share) {
        int from = Integer.parseInt(share.get(0));
        int to = Integer.parseInt(share.get(1));
        long snapshot = Long.parseLong(share.get(2));
        Schema schema = table.schemas().get(Integer.valueOf(share.get(3)));
        if (schema == null || (from < to && table.snapshot(snapshot) == null)) {
            throw missing("'" + context.uri() + "' no longer has snapshot '" + snapshot + "'");
        }
        Optional<Bookmark> before =
                context.option("since").flatMap(_ -> Bookmark.parse(context.bookmark()));
        return new Selection(
                schema,
                from == to ? List.of() : plan(table, before, snapshot).subList(from, to),
                "",
                snapshot);
    }

    private static Snapshot at(Table table, String text, String place) {
        Instant time;
        try {
            time = OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw IcebergError.OPTION.exception(
                    "'at' is '" + text + "', expected a time with a time zone",
                    "write it like at=\"2026-01-31T12:00:00Z\"");
        }
        Long id = SnapshotUtil.nullableSnapshotIdAsOfTime(table, time.toEpochMilli());
        if (id == null) {
            throw missing(place + " has no snapshot at or before '" + text + "'");
        }
        return named(table, id, place);
    }

    private static Snapshot named(Table table, long id, String place) {
        @Nullable Snapshot found = table.snapshot(id);
        if (found == null) {
            throw missing(place + " has no snapshot '" + id + "'");
        }
        return found;
    }

    private static RuntimeException missing(String what) {
        return IcebergError.SNAPSHOT.exception(
                what + "; it may have expired", "specify a later snapshot");
    }

    /** Sorts the planned files. Their order is arbitrary, but row order must be repeatable. */
    private static List<FileScanTask> files(CloseableIterable<FileScanTask> planned) {
        try (planned) {
            List<FileScanTask> files = new ArrayList<>();
            planned.forEach(files::add);
            files.sort(
                    Comparator.comparingLong((FileScanTask it) ->
                                    Objects.requireNonNullElse(it.file().dataSequenceNumber(), 0L))
                            .thenComparing(it -> it.file().location()));
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
