package io.runink.tck.change;

import static io.runink.tck.fixture.Claims.require;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.group.SourceGroup;
import io.runink.tck.ConnectorSuite;
import io.runink.tck.fixture.TableRun;
import io.runink.tck.fixture.Trial;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One consumer of a log, which reads it and stores its bookmarks as consecutive runs do. */
final class Subscriber {
    final String name = "tck_" + UUID.randomUUID().toString().replace("-", "");
    final List<Table> members;
    final Map<Table, String> bookmarks = new HashMap<>();

    private final LogBench bench;
    private final String changes;
    private final Contract contract;
    private volatile @Nullable ChangeLog log;

    Subscriber(LogBench bench, String changes, List<Field> columns, List<Table> members) {
        this.bench = bench;
        this.changes = changes;
        this.members = new ArrayList<>(members);
        List<Field> fields = new ArrayList<>(columns);
        if (changes.equals("all")) {
            // The platform supplies this column, which the table does not have.
            DataType text = DataType.of(DataType.Kind.STRING);
            fields.add(
                    new Field(
                            "changeKind",
                            "changeKind",
                            text,
                            false,
                            null,
                            null,
                            List.of(),
                            List.of(),
                            null,
                            ChangeConnector.KIND,
                            null,
                            null));
        }
        contract = TableRun.contract(1, fields);
    }

    /** Reads to the end of the log, and stores the bookmarks. */
    Recording run() throws IOException {
        return run(Recording.unlimited());
    }

    Recording run(Recording receiver) throws IOException {
        bookmarks.putAll(read(receiver, Duration.ZERO, () -> {}).bookmarks);
        return receiver;
    }

    /** Reads to the end of the log in a run that is not committed. */
    Recording discard() throws IOException {
        Recording read = read(Recording.unlimited(), Duration.ZERO, () -> {});
        disconnect();
        return read;
    }

    /**
     * Reads the log and any snapshots, without storing the bookmarks.
     *
     * @param meanwhile runs after the log was read, and before a snapshot is
     */
    Recording read(Recording receiver, Duration wait, Trial meanwhile) throws IOException {
        receiver.members = List.copyOf(members);
        boolean reusable = false;
        try {
            ChangeLog.End end = connect().read(contexts(receiver), wait, receiver);
            try (SourceGroup snapshot = end.snapshot()) {
                receiver.finish();
                receiver.behind = end.behind() != null;
                meanwhile.run();
                for (int i = 0; i < members.size(); i++) {
                    conclude(members.get(i), end.positionOf(i), snapshot, receiver);
                }
                // As in the platform, a connection serves the next run unless it took a snapshot.
                reusable = snapshot == null;
            }
            return receiver;
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the test cannot change its table", e);
        } finally {
            if (!reusable) {
                disconnect();
            }
        }
    }

    private void conclude(
            Table table, String position, @Nullable SourceGroup snapshot, Recording receiver)
            throws IOException {
        require(!position.isEmpty(), "the position is empty, which would request a snapshot");
        receiver.bookmarks.put(table, position);
        if (bookmarks.containsKey(table)) {
            return;
        }
        if (snapshot == null) {
            throw new AssertionError("a member has no bookmark, but the result has no snapshot");
        }
        try (SplitSource source = snapshot.open(context(table, receiver))) {
            for (int split = 0; split < source.splits(); split++) {
                receiver.snapshot.addAll(rows(table, source.open(split)));
            }
        }
    }

    /** Reads and closes a reader of a table. */
    List<String> rows(Table table, SourceReader reader) throws IOException {
        try (reader) {
            return ConnectorSuite.readAll(reader, contract, Integer.MAX_VALUE).rows().stream()
                    .map(it -> table.row(it.values().get(0), it.values().get(1)))
                    .toList();
        }
    }

    List<SourceContext> contexts(Recording receiver) {
        return members.stream().map(it -> context(it, receiver)).toList();
    }

    private SourceContext context(Table table, Recording receiver) {
        SourceContext plain =
                bench.contexts.source(
                        table.dataset(),
                        bookmarks.getOrDefault(table, ""),
                        contract,
                        Map.of("changes", List.of(changes)));
        return new SourceContext(
                plain.uri(),
                plain.input(),
                contract,
                plain.configuration(),
                plain.secrets(),
                plain.network(),
                plain.options(),
                new Columns(plain.columns(), () -> receiver.described.add(table)),
                plain.bookmark());
    }

    /** Reports the calls of {@link #header}. */
    private record Columns(SourceColumns names, Runnable described) implements SourceColumns {
        @Override
        public int[] header(List<String> found) {
            described.run();
            return names.header(found);
        }

        @Override
        public int find(String name) {
            return names.find(name);
        }

        @Override
        public int known(List<String> found) {
            return names.known(found);
        }

        @Override
        public List<String> positions(int count) {
            return names.positions(count);
        }
    }

    /** Returns the log of the last run, or else that of a new process. */
    ChangeLog connect() {
        ChangeLog open = log;
        if (open == null) {
            open = bench.connector().changes(name);
            log = open;
        }
        return open;
    }

    void disconnect() {
        ChangeLog open = log;
        log = null;
        if (open != null) {
            open.close();
        }
    }

    /** Releases the consumer, which then needs a new snapshot. */
    void release() throws IOException {
        disconnect();
        bookmarks.clear();
        bench.connector().release(name, contexts(Recording.unlimited()).getFirst());
    }
}
