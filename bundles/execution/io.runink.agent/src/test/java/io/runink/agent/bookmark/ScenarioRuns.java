package io.runink.agent.bookmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.RunPolicy;
import io.runink.api.error.Problem;
import io.runink.api.herd.Connection;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.parameter.Parameter;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plan.Plan;
import io.runink.api.plan.RowReplay;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.run.BookmarkMode;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs of variants of one scenario, with the bookmarks and run records that they leave. */
final class ScenarioRuns {

    final SortedMap<String, String> bookmarks = new TreeMap<>();

    /** The codes of the last run's warnings. */
    List<String> warnings = List.of();

    private final SortedMap<String, RunRecord> completed = new TreeMap<>();

    /** A run whose scenario appends to these sinks. */
    Run into(String... sinks) {
        return new Run(List.of(sinks));
    }

    final class Run {
        private final String id = "run" + (completed.size() + 1);
        private final List<String> sinks;
        private final SortedMap<String, List<String>> options =
                new TreeMap<>(Map.of("since", List.of("at")));
        private final SortedMap<String, String> inputs = new TreeMap<>();
        private final SortedMap<String, String> outputs = new TreeMap<>();
        private final SortedMap<String, Connection> connections = new TreeMap<>();
        private final SortedMap<String, String> values = new TreeMap<>();
        private SortedMap<String, String> again = new TreeMap<>();
        private String name = "in";
        private String source = "store://db:5000/orders";
        private String deployment = "";
        private String partition = "";
        private String sinkMode = "append";
        private BookmarkMode mode = BookmarkMode.CONTINUE;
        private @Nullable RowReplay replay;

        private Run(List<String> sinks) {
            this.sinks = sinks;
        }

        Run named(String node) {
            name = node;
            return this;
        }

        Run from(String uri) {
            source = uri;
            return this;
        }

        Run connection(String named, String address) {
            connections.put(
                    named,
                    new Connection(address, new TreeMap<>(Map.of("user", List.of("reader")))));
            return this;
        }

        Run option(String key, String value) {
            options.put(key, List.of(value));
            return this;
        }

        Run parameter(String named, String value) {
            values.put(named, value);
            return this;
        }

        Run input(String uri) {
            inputs.put(name, uri);
            return this;
        }

        /** Redirects the first sink. */
        Run output(String uri) {
            outputs.put("out0", uri);
            return this;
        }

        Run deployment(String named) {
            deployment = named;
            return this;
        }

        Run partition(String day) {
            partition = day;
            return this;
        }

        Run mode(BookmarkMode other) {
            mode = other;
            return this;
        }

        Run capturing() {
            options.remove("since");
            return option("changes", "all");
        }

        Run internal() {
            again = InternalPurpose.COMPARISON.addedTo(again);
            return this;
        }

        Run upserting() {
            sinkMode = "upsert";
            return this;
        }

        Run replaying(RowReplay rows) {
            replay = rows;
            return this;
        }

        /** Reads up to a position and commits; returns the position that it started from. */
        String to(String position) {
            SourceBookmarks start = start();
            warnings = start.check().stream().map(Problem::code).toList();
            start.moved(Map.of(name, position))
                    .forEach((entry, change) -> {
                        String key = BarnImage.bookmarkKey("h", "s", entry);
                        assertThat(change.from()).isEqualTo(bookmarks.getOrDefault(key, ""));
                        bookmarks.compute(
                                key, (_, _) -> change.to().isEmpty() ? null : change.to());
                    });
            completed.put(id, record(RunStatus.COMPLETED));
            return start.from().getOrDefault(name, "");
        }

        /** Commits in the format of versions that stored one bookmark per source. */
        void inEarlierVersion(String position) {
            bookmarks.put(BarnImage.bookmarkKey("h", "s", name), position);
            completed.put(id, record(RunStatus.COMPLETED));
        }

        SourceBookmarks start() {
            BarnImage none = BarnImage.EMPTY;
            BarnImage image =
                    new BarnImage(
                            1,
                            none.herds(),
                            none.contracts(),
                            none.dags(),
                            completed,
                            none.assignments(),
                            none.recorded(),
                            none.governance(),
                            bookmarks,
                            none.progress(),
                            none.automation(),
                            none.nodes());
            Plan plan = new Plan("d", "h", IsolationLevel.NONE, List.of(), List.of());
            Assignment assignment =
                    new Assignment(id, "local", plan, 1)
                            .resolved(uris(), "/w")
                            .rereading(mode.addedTo(Map.of()))
                            .partitioned(partition)
                            .replaying(replay)
                            .binding(new Assignment.Bound(connections, values, new TreeMap<>()));
            return SourceBookmarks.of(
                    image, record(RunStatus.RUNNING), assignment, dag(), new Connectors(), "barn");
        }

        private Dag dag() {
            SortedMap<String, List<String>> append =
                    new TreeMap<>(Map.of("mode", List.of(sinkMode)));
            List<Node> nodes =
                    new ArrayList<>(List.of(new Node.Source(name, source, "C", true, options)));
            List<Edge> edges = new ArrayList<>();
            for (int i = 0; i < sinks.size(); i++) {
                nodes.add(new Node.Sink("out" + i, sinks.get(i), "C", append));
                edges.add(new Edge(name, "out" + i, Edge.Kind.ROWS, "C"));
            }
            SortedMap<String, Authority> unbound = new TreeMap<>();
            nodes.stream()
                    .filter(it -> Placeholders.uri(it).startsWith("store://{"))
                    .forEach(it ->
                            unbound.put(it.name(), new Authority(List.of(), List.of("{db}"))));
            return new Dag(
                            connections.isEmpty() ? Dag.FORMAT : Dag.BOUND,
                            "s",
                            "h",
                            new TreeMap<>(),
                            List.of(),
                            nodes,
                            edges,
                            List.of(),
                            new TreeMap<>(),
                            RunPolicy.NONE,
                            unbound)
                    .withParameters(
                            values.keySet().stream()
                                    .map(it -> new Parameter(it, "string", null, "", List.of()))
                                    .toList());
        }

        private SortedMap<String, String> uris() {
            SortedMap<String, String> uris = new TreeMap<>();
            uris.put(name, inputs.getOrDefault(name, source));
            for (int i = 0; i < sinks.size(); i++) {
                uris.put("out" + i, outputs.getOrDefault("out" + i, sinks.get(i)));
            }
            uris.replaceAll((_, uri) ->
                    resolved(Bindings.expand(uri, connections).replace("{day}", partition)));
            return uris;
        }

        private String resolved(String uri) {
            if (RemoteUri.parse(uri).isPresent()) {
                return uri;
            }
            DatasetUri file = DatasetUri.parse(uri).orElseThrow().resolve(Path.of("/w"));
            return (DatasetUri.folder(uri) ? file.added(id) : file).toString();
        }

        private RunRecord record(RunStatus status) {
            List<RunRecord.Publication> published =
                    uris().entrySet().stream()
                            .filter(it -> !it.getKey().equals(name))
                            .map(it -> it.getValue().replace("csv://", ""))
                            .map(it -> new RunRecord.Publication("", it, ""))
                            .toList();
            RunOrigin origin =
                    new RunOrigin(
                            deployment, partition, "", "/w", inputs, outputs, null, again, "");
            Instant started = Instant.ofEpochSecond(completed.size());
            return new RunRecord(
                    id, "h", "s", "d", List.of(), started, status, published, null, origin);
        }
    }

    /** Has one file connector. The store's plugin is not installed. */
    private static final class Connectors implements Plugins {

        @Override
        public List<Plugin> installed() {
            ConnectorDescriptor csv =
                    new ConnectorDescriptor("csv", List.of("source", "sink"), "csv", List.of());
            return List.of(
                    new Plugin("csv", "1.0.0", "00", Path.of("csv.jar"), List.of(csv), List.of()));
        }

        @Override
        public List<Plugin> catalogue() {
            return installed();
        }

        @Override
        public Plugin install(String nameOrFile) {
            throw new UnsupportedOperationException(nameOrFile);
        }

        @Override
        public Plugin remove(String name) {
            throw new UnsupportedOperationException(name);
        }

        @Override
        public Map<String, String> configuration(String plugin) {
            return Map.of();
        }

        @Override
        public void configure(String plugin, String key, String value) {
            throw new UnsupportedOperationException(plugin);
        }
    }
}
