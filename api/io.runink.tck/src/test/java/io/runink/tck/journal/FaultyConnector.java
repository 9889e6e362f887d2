package io.runink.tck.journal;

import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.change.ChangeReceiver;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.group.SourceGroup;
import io.runink.tck.RemotePromises;
import io.runink.tck.sharing.Rows;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;

/** The journal's connector with one fault. */
@ConnectorPlugin(
        scheme = "journal",
        directions = "source",
        address = ConnectorPlugin.HOST,
        port = 7071,
        sourceOptions = ChangeConnector.OPTION)
record FaultyConnector(Fault fault, Journal journal) implements ChangeConnector {
    /** How long a fault waits for a concurrent commit, which makes its race certain. */
    private static final Duration RACE = Duration.ofSeconds(30);

    @Override
    public String scheme() {
        return "journal";
    }

    @Override
    public SourceReader source(SourceContext context) {
        boolean empty = fault == Fault.IGNORES_ROWS_WITH_THE_OPTION;
        return JournalSnapshot.reader(context, empty ? 0 : journal.last());
    }

    @Override
    public Status inspect(String consumer, List<SourceContext> members) {
        if (fault == Fault.REGISTERS_IN_INSPECT) {
            journal.register(consumer);
        } else if (fault == Fault.DOES_NOT_WIPE_SECRET) {
            var _ = members.getFirst().secrets().open("password");
        }
        return new JournalConnector().inspect(consumer, members);
    }

    @Override
    public void release(String consumer, SourceContext member) throws IOException {
        if (fault == Fault.FAILS_SECOND_RELEASE && !journal.consumers().contains(consumer)) {
            throw new IOException("unknown consumer");
        }
        if (fault == Fault.RELEASES_ALL_CONSUMERS) {
            journal.consumers().forEach(journal::unregister);
        } else if (fault != Fault.DOES_NOT_RELEASE) {
            journal.unregister(consumer);
        }
    }

    @Override
    public ChangeLog changes(String consumer) {
        return new Log(consumer, this);
    }

    private static final class Log implements ChangeLog {
        private final String consumer;
        private final Fault fault;
        private final Journal journal;
        private final ChangeLog correct;
        private int reads;

        Log(String consumer, FaultyConnector connector) {
            this.consumer = consumer;
            this.fault = connector.fault();
            this.journal = connector.journal();
            this.correct = new JournalLog(consumer);
        }

        @Override
        public End read(List<SourceContext> members, Duration wait, ChangeReceiver receiver)
                throws IOException {
            long early = journal.last();
            // The suite loads only groups of two tables during a snapshot.
            boolean loaded = members.size() == 2 && members.getFirst().bookmark().isEmpty();
            if (fault == Fault.TAKES_POSITION_EARLY && loaded) {
                journal.awaitAfter(early, RACE, () -> false);
            }
            End end =
                    correct.read(
                            members.stream().map(it -> member(it, members)).toList(),
                            switch (fault) {
                                case DOES_NOT_WAIT -> Duration.ZERO;
                                case WAITS_TOO_LONG -> wait.multipliedBy(100);
                                default -> wait;
                            },
                            new Receiver(fault, receiver, members.getFirst()));
            reads++;
            long position = Long.parseLong(end.position());
            boolean snapshot = end.snapshot() != null;
            if (fault
                    == (snapshot
                            ? Fault.ACKNOWLEDGES_SNAPSHOT
                            : Fault.ACKNOWLEDGES_WHAT_IT_READS)) {
                journal.acknowledge(consumer, position);
            } else if (fault == Fault.TAKES_POSITION_LATE && loaded) {
                journal.awaitAfter(position, RACE, () -> false);
                position = journal.last();
            } else if (fault == Fault.TAKES_POSITION_EARLY && loaded) {
                position = early;
            }
            return new End(
                    Long.toString(position),
                    fault == Fault.HIDES_BACKLOG ? null : end.behind(),
                    -1,
                    fault == Fault.TAKES_SNAPSHOT_LATE && snapshot
                            ? new Present(journal)
                            : end.snapshot());
        }

        private SourceContext member(SourceContext it, List<SourceContext> all) {
            if (it.bookmark().isEmpty()) {
                return it;
            }
            long own = Long.parseLong(it.bookmark());
            boolean snapshot = all.getLast().bookmark().isEmpty();
            long from =
                    switch (fault) {
                        case OMITS_LOG_BEFORE_SNAPSHOT -> snapshot ? journal.last() : own;
                        case USES_FIRST_BOOKMARK_FOR_ALL ->
                                Long.parseLong(all.getFirst().bookmark());
                        case REPEATS_LAST_COMMIT -> Math.max(0, own - 1);
                        case RESUMES_AT_PRESENT_WHEN_NEW -> reads == 0 ? journal.last() : own;
                        case SKIPS_LOST_LOG -> Math.max(own, journal.discarded());
                        default -> own;
                    };
            boolean cached = fault == Fault.DECLARES_COLUMNS_ONCE && reads > 0;
            return new SourceContext(
                    it.uri(),
                    it.input(),
                    it.contract(),
                    it.configuration(),
                    it.secrets(),
                    it.network(),
                    it.options(),
                    cached ? SourceColumns.of(it.contract()) : columns(it),
                    Long.toString(from));
        }

        private SourceColumns columns(SourceContext member) {
            if (fault != Fault.IGNORES_THE_HEADER) {
                return member.columns();
            }
            var _ = member.columns().header(JournalSnapshot.COLUMNS);
            return SourceColumns.of(RemotePromises.CONTRACT);
        }

        @Override
        public void close() {
            if (fault != Fault.IGNORES_CLOSE) {
                correct.close();
            }
        }
    }

    /** Reads each table as it is when it is opened. */
    private record Present(Journal journal) implements SourceGroup {
        @Override
        public SplitSource open(SourceContext member) {
            return new JournalSnapshot(journal.last()).open(member);
        }

        @Override
        public void close() {}
    }

    private static final class Receiver implements ChangeReceiver {
        private final Fault fault;
        private final ChangeReceiver target;
        private final SourceContext member;
        private final long started = System.nanoTime();
        private String transaction = "";
        private int rows;

        Receiver(Fault fault, ChangeReceiver target, SourceContext member) {
            this.fault = fault;
            this.target = target;
            this.member = member;
        }

        @Override
        public void begin(String position) {
            transaction = position;
            target.begin(
                    switch (fault) {
                        case DOES_NOT_PAD_POSITIONS -> position.replaceFirst("^0+", "");
                        case NUMBERS_POSITIONS_BY_READ -> started + position;
                        case PUTS_SECRET_IN_POSITIONS ->
                                position
                                        + new String(
                                                member.secrets().open("password"),
                                                StandardCharsets.UTF_8);
                        default -> position;
                    });
        }

        @Override
        public RowBatch row(int index, Kind kind) {
            if ((fault == Fault.OMITS_OLD_KEYS && kind == Kind.BEFORE)
                    || (fault == Fault.OMITS_DELETIONS && kind == Kind.DELETE)) {
                return new Rows(2, 1);
            }
            if (fault == Fault.SPLITS_TRANSACTIONS) {
                target.begin(transaction + "-%09d".formatted(++rows));
            }
            RowBatch batch;
            try {
                batch = target.row(index, kind);
            } catch (RuntimeException e) {
                if (fault != Fault.IGNORES_FAILED_RECEIVER) {
                    throw e;
                }
                return new Rows(2, 1);
            }
            if (fault == Fault.OMITS_OLD_VALUES && kind == Kind.DELETE) {
                return withoutName(batch, _ -> true);
            }
            return fault == Fault.OMITS_LARGE_UNCHANGED_VALUES && kind == Kind.UPDATE
                    ? withoutName(batch, length -> length > 8000)
                    : batch;
        }

        private static RowBatch withoutName(RowBatch batch, IntPredicate length) {
            InvocationHandler handler =
                    (_, method, arguments) ->
                            method.getName().equals("set")
                                            && arguments[0].equals(1)
                                            && length.test((Integer) arguments[3])
                                    ? true
                                    : method.invoke(batch, arguments);
            Class<?>[] types = {RowBatch.class};
            return (RowBatch)
                    Proxy.newProxyInstance(RowBatch.class.getClassLoader(), types, handler);
        }

        @Override
        public void truncated(int index) {
            if (fault != Fault.OMITS_TRUNCATIONS) {
                target.truncated(index);
            }
        }

        @Override
        public boolean full() {
            return fault != Fault.IGNORES_FULL_RECEIVER && target.full();
        }
    }
}
