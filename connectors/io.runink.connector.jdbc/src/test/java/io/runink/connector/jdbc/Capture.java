package io.runink.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.change.ChangeReceiver;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.group.SourceGroup;
import io.runink.tck.sharing.Rows;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Follows tables as the platform does: it moves the bookmarks only after a successful read. */
final class Capture implements ChangeReceiver {
    final MariadbServer server;
    final ChangeConnector connector;
    final Map<String, List<String>> options = Datasets.options("changes=latest");
    final Map<String, String> bookmarks = new HashMap<>();
    final List<String> reported = new ArrayList<>();
    final List<String> positions = new ArrayList<>();
    final List<Rows> rows = new ArrayList<>();
    String endpoint;
    int capacity = Integer.MAX_VALUE;
    @Nullable Duration behind;
    private final Map<String, Contract> tables = new LinkedHashMap<>();
    private final List<String> labels = new ArrayList<>();

    Capture(String scheme) throws IOException {
        this(scheme, MariadbServer.logging(scheme));
    }

    Capture(String scheme, MariadbServer server) {
        this.server = server;
        this.connector = scheme.equals("mysql") ? new MysqlConnector() : new MariadbConnector();
        this.endpoint = "localhost:" + server.port();
    }

    /** Creates the table {@code captured} with one row, and takes its snapshot. */
    static Capture started(String scheme) throws Exception {
        Capture capture = new Capture(scheme);
        capture.create("captured", "(id int PRIMARY KEY, v varchar(200))")
                .sql("INSERT INTO captured VALUES (1, 'a')");
        assertThat(capture.read()).containsExactly("0 SNAPSHOT 1|a");
        return capture;
    }

    Capture create(String table, String definition) throws SQLException {
        sql("DROP TABLE IF EXISTS " + table + "; CREATE TABLE " + table + " " + definition);
        return add(table, "id int32", "v string");
    }

    Capture add(String table, String... columns) {
        tables.put(
                table,
                new Contract(
                        "T",
                        "t",
                        "1.0.0",
                        "",
                        "",
                        Datasets.contract(columns).fields(),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of("id"),
                        new TreeMap<>()));
        return this;
    }

    void sql(String script) throws SQLException {
        server.execute(script.split(";\\s", -1));
    }

    List<SourceContext> members() {
        return tables.entrySet().stream()
                .map(it ->
                        Datasets.source(
                                connector.scheme() + "://" + endpoint + "/shop/" + it.getKey(),
                                it.getValue(),
                                options,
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

    List<String> problems() throws IOException {
        return connector.inspect("test", members()).problems().stream().map(Problem::text).toList();
    }

    void fails(String... parts) {
        assertThatThrownBy(this::read).hasMessageContainingAll(parts);
    }

    List<String> read() throws IOException {
        return read(Duration.ZERO);
    }

    /** Returns the member, kind and values of each row. */
    List<String> read(Duration wait) throws IOException {
        labels.clear();
        rows.clear();
        List<SourceContext> members = members();
        try (ChangeLog log = connector.changes("test")) {
            ChangeLog.End end = log.read(members, wait, this);
            try (SourceGroup snapshot = end.snapshot()) {
                for (int i = 0; i < members.size(); i++) {
                    SourceContext member = members.get(i);
                    if (member.bookmark().isEmpty()) {
                        try (SplitSource source = Objects.requireNonNull(snapshot).open(member);
                                SourceReader reader = source.open(0)) {
                            labels.add(i + " SNAPSHOT ");
                            rows.add(Datasets.all(reader, member.contract()));
                        }
                    }
                }
            }
            behind = end.behind();
            List<String> names = List.copyOf(tables.keySet());
            names.forEach(it -> bookmarks.put(it, end.positionOf(names.indexOf(it))));
        }
        return IntStream.range(0, rows.size())
                .boxed()
                .flatMap(i -> rows.get(i).all().stream().map(it -> labels.get(i) + it))
                .toList();
    }

    @Override
    public void begin(String position) {
        positions.add(position);
    }

    @Override
    public RowBatch row(int member, Kind kind) {
        labels.add(member + " " + kind + " ");
        rows.add(new Rows(List.copyOf(tables.values()).get(member).fields().size(), 1));
        return rows.getLast();
    }

    @Override
    public void truncated(int member) {
        labels.add(member + " TRUNCATE");
        rows.add(new Rows(0, 1));
        rows.getLast().end();
    }

    @Override
    public boolean full() {
        return rows.size() >= capacity;
    }
}
