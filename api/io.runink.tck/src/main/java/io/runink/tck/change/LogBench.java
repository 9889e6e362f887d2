package io.runink.tck.change;

import io.runink.api.contract.Field;
import io.runink.spi.change.ChangeConnector;
import io.runink.tck.RemotePromises;
import io.runink.tck.fixture.BenchSystem;
import io.runink.tck.fixture.RemoteBench;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tables, transactions and consumers of one trial, which are ended or released with it. */
final class LogBench implements AutoCloseable {
    final LoggedSystem system;
    final RemoteBench contexts;
    private final Supplier<? extends ChangeConnector> connectors;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final List<Edits> open = new ArrayList<>();

    /** The bench only supplies contexts, so it never looks at the rows of a table. */
    private record Tables(LoggedSystem system) implements BenchSystem {
        @Override
        public String create() throws Exception {
            return system.create();
        }

        @Override
        public List<List<@Nullable String>> rows(String dataset) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> leftovers(String dataset) {
            return List.of();
        }

        @Override
        public boolean relayed() {
            return false;
        }
    }

    LogBench(
            Supplier<? extends ChangeConnector> connectors,
            LoggedSystem system,
            RemoteBench.Grants grants) {
        this.connectors = connectors;
        this.system = system;
        this.contexts = new RemoteBench(connectors, new Tables(system), grants);
    }

    ChangeConnector connector() {
        return connectors.get();
    }

    /** Creates a table, which messages call by the given name. */
    Table table(String name) throws Exception {
        return new Table(name, contexts.create());
    }

    /** Creates a consumer that has not read anything yet. */
    Subscriber subscriber(String changes, Table... tables) {
        return subscriber(changes, RemotePromises.CONTRACT.fields(), tables);
    }

    /** Creates a consumer whose contract has the given columns. */
    Subscriber subscriber(String changes, List<Field> columns, Table... tables) {
        subscribers.add(new Subscriber(this, changes, columns, List.of(tables)));
        return subscribers.getLast();
    }

    /** Creates a consumer of all changes that has taken its snapshot. */
    Subscriber started(Table... tables) throws IOException {
        Subscriber subscriber = subscriber("all", tables);
        var _ = subscriber.run();
        return subscriber;
    }

    Edits begin() throws Exception {
        Edits edits = new Edits(system.begin());
        synchronized (open) {
            open.add(edits);
        }
        return edits;
    }

    /** Commits one transaction for each ID, and returns their changes. */
    List<List<String>> insert(Table table, long first, long last) throws Exception {
        List<List<String>> transactions = new ArrayList<>();
        for (long id = first; id <= last; id++) {
            transactions.add(begin().insert(table, id).commit());
        }
        return transactions;
    }

    @Override
    public void close() throws IOException {
        try (contexts) {
            synchronized (open) {
                for (Edits edits : open) {
                    edits.abandon();
                }
            }
            for (Subscriber subscriber : subscribers) {
                subscriber.release();
            }
        }
    }
}
