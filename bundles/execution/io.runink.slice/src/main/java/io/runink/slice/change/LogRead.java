package io.runink.slice.change;

import io.runink.api.error.Problem;
import io.runink.slice.error.SliceError;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.change.LogBookmark;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.group.SourceGroup;
import io.runink.spi.spill.Spill;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One run's read of a change log, which takes place when the first member is opened. */
final class LogRead implements SourceGroup {

    /** Fits next to the keyed rules of a default slice, and holds about 100,000 narrow rows. */
    private static final long MEMORY_BYTES = 12 << 20;

    private final BiConsumer<String, ChangeLog> release;
    private final Consumer<Problem> holds;
    private final List<LogBookmark> from;
    private final List<ChangeColumns> members;
    private final String consumer;
    private final ChangeBuffer buffer;

    /** Null once the log was released or closed. */
    private final AtomicReference<@Nullable ChangeLog> log;

    private volatile @Nullable SourceGroup snapshot;
    private List<LogBookmark> ends = List.of();
    private int opened;

    /** Creates the read, given the functions that take and return the log of a consumer. */
    LogRead(
            Function<String, ChangeLog> take,
            BiConsumer<String, ChangeLog> release,
            List<SourceContext> sources,
            Spill spill,
            Consumer<Problem> holds) {
        this.release = release;
        this.holds = holds;
        this.from =
                sources.stream().flatMap(it -> LogBookmark.parse(it.bookmark()).stream()).toList();
        if (from.size() < sources.size()) {
            throw SliceError.CHANGES_UNFIT.exception(
                    "only some sources of a group can read their log in this run",
                    "omit --input, or add --output for every sink");
        }
        this.members = sources.stream().map(ChangeColumns::new).toList();
        this.consumer = from.getFirst().consumer();
        this.buffer = new ChangeBuffer(members, MEMORY_BYTES, spill);
        this.log = new AtomicReference<>(take.apply(consumer));
    }

    @Override
    public SplitSource open(SourceContext member) throws IOException {
        if (ends.isEmpty()) {
            ends =
                    read(
                            Duration.ofMillis(
                                    Long.parseLong(
                                            member.option(ChangeConnector.WAIT).orElse("0"))));
        }
        int index = opened++;
        LogBookmark reached = ends.get(index);
        ChangeColumns columns = members.get(index);
        columns.connect(member.columns());
        if (from.get(index).position().isEmpty()) {
            SourceGroup tables = Objects.requireNonNull(snapshot, "the log has no snapshot");
            return new SnapshotRows(tables.open(columns.context("")), columns, reached.text());
        }
        if (reached.backlog()) {
            columns.deferred(
                    SliceError.LOG_BACKLOG.problem(
                            "its log has more changes than one run takes",
                            "run the scenario again"));
        }
        if (buffer.wasTruncated(index)) {
            holds.accept(
                    SliceError.TRUNCATED.problem(
                            "table '" + member.uri() + "' was truncated",
                            "publish the run to empty its targets too; after a mistake, pause its"
                                    + " deployment, discard the run, restore the table, and use"
                                    + " 'runi run --again'"));
        }
        return new Changes(buffer.reader(index), reached.text());
    }

    private List<LogBookmark> read(Duration wait) throws IOException {
        ChangeLog open = log.get();
        if (open == null) {
            throw new CancellationException();
        }
        List<SourceContext> contexts =
                IntStream.range(0, members.size())
                        .mapToObj(it -> members.get(it).context(from.get(it).position()))
                        .toList();
        ChangeLog.End end = open.read(contexts, wait, buffer);
        snapshot = end.snapshot();
        if (end.snapshot() == null && log.compareAndSet(open, null)) {
            release.accept(consumer, open);
        } else if (log.get() == null) {
            close();
            throw new CancellationException();
        }
        Instant complete =
                Instant.now().minus(Objects.requireNonNullElse(end.behind(), Duration.ZERO));
        return IntStream.range(0, members.size())
                .mapToObj(it ->
                        new LogBookmark(
                                consumer,
                                complete,
                                end.behind() != null,
                                end.retainedBytes(),
                                end.positionOf(it)))
                .toList();
    }

    @Override
    public void close() throws IOException {
        try (ChangeLog _ = log.getAndSet(null);
                SourceGroup _ = snapshot) {
            buffer.close();
        }
    }

    /** The buffered changes of one member, which can be read only once. */
    private record Changes(SourceReader reader, String bookmark) implements SplitSource {
        @Override
        public int splits() {
            return 1;
        }

        @Override
        public boolean reopens() {
            return false;
        }

        @Override
        public SourceReader open(int split) {
            return reader;
        }

        @Override
        public void close() {}
    }
}
