package io.runink.control;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.files.FileSelection.Doubt;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.run.ExpectedInput;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunRequest;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.FileEncoding;
import io.runink.control.error.ControlError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Resolves the URIs of a run's datasets: the scenario's, or those that the request overrides. */
final class DatasetResolver {

    private DatasetResolver() {}

    /**
     * Returns the absolute URI of each node. An output URI that ends in '/' is a directory, to
     * which the run adds a file named after its ID.
     *
     * @param plugins the plugins, whose connectors interpret the URIs
     * @throws RuninkException listing every problem: unknown nodes, missing sources, a dataset that
     *     is written twice, or a file that is both read and written
     */
    static SortedMap<String, String> resolve(RunRequest request, Plugins plugins) {
        return resolve(request, plugins, true);
    }

    /**
     * Returns the absolute URI of each node.
     *
     * @param now whether the sources are read now; otherwise, their files need not exist yet
     */
    static SortedMap<String, String> resolve(RunRequest request, Plugins plugins, boolean now) {
        Dag dag = request.archive().dag();
        List<Problem> problems = new ArrayList<>();
        unknown(dag, request.inputs(), Node.Source.class, "input", problems);
        for (String name : request.outputs().keySet()) {
            boolean known =
                    dag.nodes().stream()
                            .filter(it -> it instanceof Node.Sink || it instanceof Node.Dlq)
                            .anyMatch(it -> it.name().equals(name));
            if (!known) {
                problems.add(noNode("output", name, dag));
            }
        }
        SortedMap<String, DatasetUri> uris = new TreeMap<>();
        SortedMap<String, String> texts = new TreeMap<>();
        Set<String> folders = new HashSet<>();
        for (Node node : dag.nodes()) {
            String written = written(node, request);
            if (request.inputs().containsKey(node.name())
                    || request.outputs().containsKey(node.name())) {
                written = Bindings.expand(written, request.connections());
            }
            DatasetUri uri = DatasetUri.parse(written).orElse(null);
            Optional<ConnectorDescriptor> connector =
                    Optional.ofNullable(uri)
                            .flatMap(it -> plugins.descriptor(it.scheme(), direction(node)))
                            .filter(ConnectorDescriptor::remote);
            if (uri != null && connector.isPresent() && !uri.discards()) {
                remote(request, node, written, connector.get(), problems)
                        .ifPresent(it -> texts.put(node.name(), it.toString()));
            } else if (uri != null && uri.program()) {
                program(node, uri).ifPresent(problems::add);
                texts.put(node.name(), uri.toString());
            } else if (uri != null) {
                uris.put(node.name(), uri.resolve(request.workspace()));
                if (node.appends() && DatasetUri.folder(written)) {
                    folders.add(node.name());
                }
            } else if (!written.isEmpty()) {
                problems.add(noUri(written, node.name(), "json://folder/file.json"));
            }
        }
        remoteTwice(dag, texts, problems);
        files(dag, uris, folders, now, problems);
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        uris.forEach((node, uri) -> texts.put(node, uri + (folders.contains(node) ? "/" : "")));
        return texts;
    }

    /** Returns the scenario's options for a dataset, which apply even if its URI is overridden. */
    private static Map<String, List<String>> options(Node node) {
        return switch (node) {
            case Node.Source it -> it.options();
            case Node.Sink it -> it.options();
            case Node.Dlq it -> it.connectorOptions();
            case Node.Step _ -> Map.of();
        };
    }

    private static String direction(Node node) {
        return node instanceof Node.Source ? "source" : "sink";
    }

    private static Problem noUri(String written, String node, String example) {
        return ControlError.URI.problem(
                "'" + written + "' of '" + node + "' is not a URI of the form scheme://path",
                "use a URI such as '" + example + "'");
    }

    /** Rejects an override with a program, which would receive the secrets of another. */
    private static Optional<Problem> program(Node node, DatasetUri uri) {
        return DatasetUri.parse(Placeholders.uri(node)).equals(Optional.of(uri))
                ? Optional.empty()
                : Optional.of(
                        ControlError.URI.problem(
                                "'%s' cannot be replaced with the program '%s'"
                                        .formatted(node.name(), uri),
                                "specify the program in the scenario"));
    }

    /** Parses the URI of an external dataset, whose host the scenario must declare. */
    private static Optional<RemoteUri> remote(
            RunRequest request,
            Node node,
            String written,
            ConnectorDescriptor connector,
            List<Problem> problems) {
        Optional<RemoteUri> uri = connector.remote(written, options(node));
        if (node instanceof Node.Dlq && uri.filter(it -> queue(request, node, it)).isEmpty()) {
            problems.add(
                    ControlError.URI.problem(
                            "the dead-letter queue must be a file, or"
                                    + " a directory of an S3 connection",
                            "use a URI such as 'json://folder/rejected.json'"));
            return Optional.empty();
        }
        if (uri.isEmpty()) {
            String example = connector.scheme() + "://host:port/name";
            problems.add(noUri(written.replaceFirst("://[^/]*@", "://…@"), node.name(), example));
            return Optional.empty();
        }
        List<String> hosts = request.archive().dag().authority(node.name()).hosts();
        if (!hosts.contains(uri.get().endpoint())) {
            problems.add(
                    ControlError.HOST_UNDECLARED.problem(
                            "'"
                                    + node.name()
                                    + "' uses host '"
                                    + uri.get().endpoint()
                                    + "', but its scenario declares "
                                    + (hosts.isEmpty() ? "no hosts" : String.join(", ", hosts)),
                            "add hosts=[\"" + uri.get().endpoint() + "\"] to the scenario"));
            return Optional.empty();
        }
        return uri;
    }

    /** The compiler has checked the scenario's own URI, but a request may override it. */
    private static boolean queue(RunRequest request, Node node, RemoteUri uri) {
        return request.archive().dag().schemes().of(uri.scheme()).has(ConnectorTrait.DEAD_LETTERS)
                && uri.name().endsWith("/")
                && node.appends()
                && (!request.outputs().containsKey(node.name())
                        || request.connections().values().stream()
                                .anyMatch(it -> it.contains(uri.toString())));
    }

    private static void remoteTwice(
            Dag dag, SortedMap<String, String> remote, List<Problem> problems) {
        Map<String, String> written = new HashMap<>();
        remote.forEach((node, uri) -> {
            String other =
                    dag.node(node) instanceof Node.Source ? null : written.putIfAbsent(uri, node);
            if (other != null) {
                problems.add(same(uri, other, node));
            }
        });
    }

    private static String written(Node node, RunRequest request) {
        return switch (node) {
            case Node.Source source -> request.inputs().getOrDefault(source.name(), source.uri());
            case Node.Step step -> "";
            case Node.Sink sink ->
                    request.dryRun()
                            ? discard(sink.uri())
                            : request.outputs().getOrDefault(sink.name(), sink.uri());
            case Node.Dlq dlq -> {
                Path rejections = request.rejections();
                if (request.dryRun()) {
                    yield rejections == null
                            ? ""
                            : FileEncoding.JSON.uri(rejections.toAbsolutePath());
                }
                String uri = dlq.uri();
                yield request.outputs().getOrDefault(dlq.name(), uri == null ? "" : uri);
            }
        };
    }

    private static String discard(String uri) {
        return DatasetUri.parse(uri)
                .map(it -> new DatasetUri(it.scheme(), DatasetUri.DISCARD).toString())
                .orElse(uri);
    }

    private static void unknown(
            Dag dag,
            Map<String, String> given,
            Class<? extends Node> kind,
            String option,
            List<Problem> problems) {
        for (String name : given.keySet()) {
            if (dag.nodes(kind).noneMatch(it -> it.name().equals(name))) {
                problems.add(noNode(option, name, dag));
            }
        }
    }

    private static Problem noNode(String option, String name, Dag dag) {
        List<String> names =
                dag.nodes().stream()
                        .filter(it ->
                                option.equals("input")
                                        ? it instanceof Node.Source
                                        : it instanceof Node.Sink || it instanceof Node.Dlq)
                        .map(Node::name)
                        .toList();
        return ControlError.NODE_UNKNOWN.problem(
                "--" + option + " specifies '" + name + "', expected one of " + names,
                "see 'runi explain --dag'");
    }

    private static void files(
            Dag dag,
            SortedMap<String, DatasetUri> uris,
            Set<String> folders,
            boolean now,
            List<Problem> problems) {
        Map<Path, String> read = new HashMap<>();
        Map<Path, String> written = new HashMap<>();
        uris.forEach((node, uri) -> {
            if (dag.node(node) instanceof Node.Source source) {
                List<Path> files = DatasetFiles.of(uri.path());
                files.forEach(it -> read.put(it, node));
                // An empty inbox just has no new files, but a missing one is an error.
                boolean missing =
                        files.isEmpty()
                                && !(source.readsNewFiles() && DatasetFiles.empty(uri.path()));
                if (now && (missing || !files.stream().allMatch(Files::isReadable))) {
                    problems.add(unreadable(node, uri.path()));
                }
            } else if (!uri.discards()) {
                String other = written.putIfAbsent(uri.path(), node);
                if (other != null) {
                    problems.add(same(uri.path().toString(), other, node));
                } else {
                    target(dag.node(node), uri.path(), folders.contains(node))
                            .ifPresent(problems::add);
                }
            }
        });
        written.forEach((path, node) -> {
            String reader = read.get(path);
            if (reader != null) {
                problems.add(same(path.toString(), reader, node));
            }
        });
        folders.forEach(it -> growing(dag, uris, it, problems));
    }

    /** Returns a problem if an output path is a file instead of a directory, or vice versa. */
    private static Optional<Problem> target(Node node, Path path, boolean folder) {
        if (folder && Files.exists(path) && !Files.isDirectory(path)) {
            return Optional.of(
                    ControlError.NO_FOLDER.problem(
                            "output '%s' adds a file to '%s', which is a file, not a directory"
                                    .formatted(node.name(), path),
                            "specify another directory, or move the file"));
        }
        if (!folder && Files.isDirectory(path)) {
            return Optional.of(
                    ControlError.FOLDER.problem(
                            "output '%s' is '%s', which is a directory, not a file"
                                    .formatted(node.name(), path),
                            node.appends()
                                    ? "append '/' to add a file to the directory, or specify a"
                                            + " file in it"
                                    : "specify a file in the directory"));
        }
        return Optional.empty();
    }

    /** Rejects a run that reads a directory it appends to, since it would reread its own rows. */
    private static void growing(
            Dag dag, SortedMap<String, DatasetUri> uris, String output, List<Problem> problems) {
        DatasetUri folder = Objects.requireNonNull(uris.get(output));
        Path added = folder.added(RunIds.ANY).path();
        uris.forEach((node, uri) -> {
            if (dag.node(node) instanceof Node.Source && DatasetFiles.means(uri.path(), added)) {
                problems.add(same(folder.path().toString(), node, output));
            }
        });
    }

    private static Problem unreadable(String node, Path path) {
        boolean pattern = DatasetFiles.pattern(path);
        DatasetFiles.Found found = DatasetFiles.find(path);
        return ControlError.SOURCE.problem(
                "source '"
                        + node
                        + "' is '"
                        + path
                        + "', expected "
                        + (pattern ? "a pattern that matches at least one file" : "a readable file")
                        + (found.files().isEmpty() ? found.unread().clause() : ""),
                remedy(found));
    }

    private static String remedy(DatasetFiles.Found found) {
        if (!found.files().isEmpty() || found.unread().files().isEmpty()) {
            return "check the path, or generate a file with 'runi synth'";
        }
        Doubt doubt = found.doubt();
        return doubt == null
                ? "check the path; '**/' in a pattern includes subdirectories"
                : doubt.remedy();
    }

    private static Problem same(String path, String use, String conflict) {
        return ControlError.SAME_FILE.problem(
                "'"
                        + path
                        + "' is used as both '"
                        + use
                        + "' and '"
                        + conflict
                        + "', which must be different datasets",
                "use a different path for one of them");
    }

    /** Returns the expected size of the local inputs, as uncompressed text. */
    static long inputBytes(Dag dag, SortedMap<String, String> uris) {
        return dag.nodes(Node.Source.class)
                .map(node -> uris.getOrDefault(node.name(), ""))
                .mapToLong(uri -> ExpectedInput.ofFiles(uri, fileBytes(uri), dag.schemes()))
                .sum();
    }

    private static long fileBytes(String uri) {
        return DatasetUri.file(uri).stream()
                .flatMap(it -> DatasetFiles.of(it.path()).stream())
                .mapToLong(file -> file.toFile().length())
                .sum();
    }
}
