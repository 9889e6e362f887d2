package io.runink.connector.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.change.ChangeReceiver;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.group.SourceGroup;
import io.runink.tck.sharing.Rows;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads tables through a change log and stores their positions, as consecutive runs do. */
final class Capture implements AutoCloseable {

    final String consumer;
    final Map<String, Contract> tables = new LinkedHashMap<>();
    final Map<String, String> bookmarks = new HashMap<>();
    final List<String> reported = new ArrayList<>();
    final List<String> doubts = new ArrayList<>();
    final List<String> options = new ArrayList<>();
    PostgresServer server;
    Duration wait = Duration.ZERO;
    int limit = Integer.MAX_VALUE;
    boolean backlog;
    private ChangeLog log;

    Capture(PostgresServer server, String consumer) {
        this.server = server;
        this.consumer = consumer;
        this.log = Datasets.CONNECTOR.changes(consumer);
        options.add("changes=latest");
    }

    /** Adds a table whose key is the first column. */
    void table(String name, String... columns) {
        List<Field> fields =
                Datasets.contract(
                                Stream.of(columns).map(it -> it + " string").toArray(String[]::new))
                        .fields();
        tables.put(
                name,
                new Contract(
                        "Sample",
                        "sample",
                        "1.0.0",
                        "",
                        "Sample",
                        fields,
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(columns[0]),
                        new TreeMap<>()));
    }

    List<SourceContext> members() {
        return tables.entrySet().stream()
                .map(it ->
                        Datasets.source(
                                server.address(it.getKey()),
                                it.getValue(),
                                Datasets.options(options.toArray(String[]::new)),
                                bookmarks.getOrDefault(it.getKey(), "")))
                .map(this::recording)
                .toList();
    }

    /** Records the headers and warnings of a member. */
    private SourceContext recording(SourceContext it) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (method.getName().equals("header")) {
                        reported.add(arguments[0].toString());
                    } else if (arguments != null
                            && arguments[0] instanceof Problem problem
                            && problem.code().equals("RNK-POSTGRES-040")) {
                        doubts.add(problem.message());
                    } else if (method.getName().equals("warn")) {
                        reported.add(
                                ((Problem) arguments[0]).message().replaceFirst(".*, but ", ""));
                    }
                    return method.invoke(it.columns(), arguments);
                };
        Class<?>[] types = {SourceColumns.class};
        return new SourceContext(
                it.uri(),
                it.input(),
                it.contract(),
                it.configuration(),
                it.secrets(),
                it.network(),
                it.options(),
                (SourceColumns) Proxy.newProxyInstance(getClass().getClassLoader(), types, handler),
                it.bookmark());
    }

    ChangeConnector.Status inspect() {
        return Datasets.CONNECTOR.inspect(consumer, members());
    }

    /** Returns lines such as {@code INSERT t 1|a}. The rows of snapshots come last. */
    List<String> run() throws IOException {
        List<SourceContext> members = members();
        List<String> names = List.copyOf(tables.keySet());
        List<Map.Entry<String, Rows>> events = new ArrayList<>();
        ChangeLog.End end =
                log.read(
                        members,
                        wait,
                        new ChangeReceiver() {
                            private String last = "";

                            @Override
                            public void begin(String position) {
                                assertThat(position).isGreaterThan(last);
                                last = position;
                            }

                            @Override
                            public RowBatch row(int member, Kind kind) {
                                Rows row =
                                        new Rows(members.get(member).contract().fields().size(), 1);
                                events.add(Map.entry(kind + " " + names.get(member) + " ", row));
                                return row;
                            }

                            @Override
                            public void truncated(int member) {
                                Rows row = new Rows(0, 1);
                                row.end();
                                events.add(Map.entry("TRUNCATE " + names.get(member), row));
                            }

                            @Override
                            public boolean full() {
                                return events.size() >= limit;
                            }
                        });
        try (SourceGroup snapshot = end.snapshot()) {
            for (int i = 0; i < names.size(); i++) {
                SourceContext member = members.get(i);
                if (member.bookmark().isEmpty()) {
                    try (SplitSource source = Objects.requireNonNull(snapshot).open(member)) {
                        events.add(
                                Map.entry(
                                        "READ " + names.get(i) + " ",
                                        Datasets.splits(source, member.contract())));
                    }
                }
                bookmarks.put(names.get(i), end.positionOf(i));
            }
        }
        backlog = end.behind() != null;
        return events.stream()
                .flatMap(it -> it.getValue().all().stream().map(it.getKey()::concat))
                .toList();
    }

    void reconnect() {
        log.close();
        log = Datasets.CONNECTOR.changes(consumer);
    }

    @Override
    public void close() {
        log.close();
    }
}
