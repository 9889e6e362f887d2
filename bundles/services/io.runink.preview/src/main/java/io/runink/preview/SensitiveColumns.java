package io.runink.preview;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.RemoteUri;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.herd.Connection;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.FileFormats;
import io.runink.api.run.Bindings;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.ProgramOutput;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.EnvironmentFiles;
import io.runink.servicekit.file.TextFile;
import io.runink.spi.connector.ColumnNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the columns of a dataset that the workspace's scenarios mark as personal or masked. If a
 * scenario refers to the dataset and does not compile, this fails, because its masks are unknown.
 */
final class SensitiveColumns {

    /** Scenarios are rarely nested more than two directories deep. */
    private static final int DEPTH_MAX = 4;

    /** Separates the alternative names of a field in the source option {@code hide}. */
    private static final String OR = "\t";

    /** The source options that locate the column names. */
    private static final Set<String> LAYOUT = Set.of("header-line", "range", "sheet", "rows");

    private final ServiceContext context;
    private final Supplier<EnvironmentReader> environmentReader;

    SensitiveColumns(ServiceContext context, Supplier<EnvironmentReader> environmentReader) {
        this.context = context;
        this.environmentReader = environmentReader;
    }

    /**
     * The sensitive columns of a dataset.
     *
     * @param hidden the value of the source option {@code hide}
     * @param layout the layout options of a source that reads these columns
     */
    record Found(List<String> hidden, Map<String, List<String>> layout) {

        /**
         * Adds the source's layout, unless the options specify one. Detection could mistake a row
         * of personal data for the header.
         */
        Map<String, List<String>> options(Map<String, List<String>> given) {
            Map<String, List<String>> options = new TreeMap<>(given);
            if (Collections.disjoint(given.keySet(), LAYOUT)) {
                options.putAll(layout);
            }
            return options;
        }

        /** Returns whether a column has a sensitive name. */
        boolean matches(String column) {
            return hidden.stream()
                    .flatMap(it -> Stream.of(it.split(OR, -1)))
                    .anyMatch(it -> ColumnNames.fold(it).equals(ColumnNames.fold(column)));
        }
    }

    Found of(ResolvedDataset address) {
        List<Dag> dags = new ArrayList<>();
        Path workspace = context.workspace().root();
        if (address instanceof ResolvedDataset.InFile it
                && !it.uri().path().startsWith(workspace)
                && environments().stream()
                        .flatMap(all -> all.values().stream())
                        .allMatch(one -> one.match(it.toString(), workspace).isEmpty())) {
            return new Found(List.of(), Map.of());
        }
        for (Path scenario : scenarios(workspace.resolve("features"), address)) {
            String named = workspace.relativize(scenario).toString();
            DagCompiler compiler = context.compiler();
            DagCompiler.Request all = new DagCompiler.Request(named, "", List.of(), "", workspace);
            for (String name : compiler.order(all).orThrow()) {
                DagCompiler.Request one =
                        new DagCompiler.Request(named, name, List.of(), "", workspace);
                Dag dag = compiler.compile(one).orThrow().dag();
                dags.add(dag);
                if (dag.format() >= Dag.BOUND) {
                    environments().forEach(it -> dags.add(Bindings.connect(dag, it)));
                }
            }
        }
        SortedSet<String> hidden = new TreeSet<>();
        Map<String, List<String>> layout = new TreeMap<>();
        dags.forEach(it -> collect(it, address, hidden, layout));
        return new Found(List.copyOf(hidden), layout);
    }

    /**
     * Returns the connections of every herd and environment file, since a dataset is sensitive
     * whichever reads it. An environment with a server is not stored in this home.
     */
    private List<Map<String, Connection>> environments() {
        List<Map<String, Connection>> all = new ArrayList<>();
        context.platformBarn().image().herds().values().forEach(it -> all.add(it.connections()));
        if (context.workspace().local()) {
            for (String name : EnvironmentFile.names(context.workspace().root())) {
                all.add(
                        new EnvironmentFiles(
                                        context.caller(),
                                        context.plugins(),
                                        environmentReader.get())
                                .read(name)
                                .environment()
                                .connections());
            }
        }
        return all.stream().filter(it -> !it.isEmpty()).distinct().toList();
    }

    private List<Path> scenarios(Path folder, ResolvedDataset address) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        Predicate<String> named =
                switch (address) {
                    case ResolvedDataset.InFile it -> it::mayBeReferencedBy;
                    case ResolvedDataset.InSystem it -> {
                        List<String> starts = beginnings(it.uri());
                        yield text -> starts.stream().anyMatch(text::contains);
                    }
                    case ProgramOutput it -> text -> text.contains(it.scheme() + "://");
                };
        try (Stream<Path> files = Files.walk(folder, DEPTH_MAX)) {
            return files.filter(it -> it.toString().endsWith(".dsl"))
                    .filter(it -> named.test(TextFile.read(it, it.toString())))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw AtomicFile.unreadable(folder.toString(), e);
        }
    }

    /** Returns how the URIs of a server can begin, also for another connector. */
    private List<String> beginnings(RemoteUri uri) {
        List<String> all = new ArrayList<>(List.of(uri.scheme() + "://", "://" + uri.host()));
        for (Map<String, Connection> connections : environments()) {
            connections.forEach((name, it) -> {
                if (it.address().contains("://" + uri.host())) {
                    all.add("://{" + name + "}");
                }
            });
        }
        return all;
    }

    /** Returns the sensitive columns of a contract, as the source option {@code hide}. */
    static List<String> of(Contract contract) {
        return contract.fields().stream()
                .filter(ColumnMarks::mayBePersonal)
                .map(SensitiveColumns::names)
                .toList();
    }

    private static String names(Field field) {
        return ColumnNames.fold(field.name())
                + OR
                + ColumnNames.fold(ColumnNames.sourceName(field));
    }

    private void collect(
            Dag dag,
            ResolvedDataset address,
            Set<String> hidden,
            Map<String, List<String>> layout) {
        ColumnLabels labels = ColumnLabels.of(dag);
        for (Node node : dag.nodes()) {
            switch (node) {
                case Node.Source it when refersTo(dag, it.uri(), address) -> {
                    List<String> own = of(dag.contract(it.contract()));
                    hidden.addAll(own);
                    if (!own.isEmpty() && layout.isEmpty() && sameFormat(it, address)) {
                        layout.putAll(it.options());
                        layout.keySet().retainAll(LAYOUT);
                    }
                }
                case Node.Sink it when refersTo(dag, it.uri(), address) ->
                        hidden.addAll(of(labels.marked(it.name(), dag.contract(it.contract()))));
                default -> {}
            }
        }
    }

    private static boolean sameFormat(Node.Source source, ResolvedDataset address) {
        return address instanceof ResolvedDataset.InFile
                ? source.uri().startsWith(address.scheme() + ":")
                : FileFormats.of(source.uri(), source.options())
                        .filter(address.format()::equals)
                        .isPresent();
    }

    private boolean refersTo(Dag dag, String written, ResolvedDataset address) {
        String uri = ParameterBinding.every(dag, written);
        return switch (address) {
            case ResolvedDataset.InFile it ->
                    DatasetUri.parse(PartitionKey.every(uri))
                            .map(other -> other.resolve(context.workspace().root()))
                            .filter(it::overlaps)
                            .isPresent();
            case ProgramOutput it -> DatasetUri.parse(uri).filter(it::overlaps).isPresent();
            case ResolvedDataset.InSystem it ->
                    // A DAG has absolute URIs.
                    DatasetOverlap.possible(
                                    it.toString(),
                                    PartitionKey.every(uri),
                                    context.plugins().schemes().or(dag.schemes()))
                            || RemoteUri.parse(uri)
                                    .filter(other -> other.scheme().equals(it.scheme()))
                                    .map(other -> new ResolvedDataset.InSystem(other, uri))
                                    .filter(other ->
                                            it.overlaps(other)
                                                    // A URI with placeholders can match any table.
                                                    || (!PartitionKey.every(uri).equals(written)
                                                            && other.uri()
                                                                    .endpoint()
                                                                    .equals(it.uri().endpoint())))
                                    .isPresent();
        };
    }
}
