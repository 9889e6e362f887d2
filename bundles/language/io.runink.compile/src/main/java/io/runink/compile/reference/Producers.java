package io.runink.compile.reference;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.scenario.Reference;
import io.runink.compile.scenario.ScenarioFile;
import io.runink.support.Sha256;
import io.runink.support.task.WorkspaceTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the sinks of a workspace, and compiles the scenarios that write them. */
public final class Producers {

    /** Each level needs a few dozen stack frames. No real project has a chain of this length. */
    private static final int DEPTH_MAX = 200;

    /** More files than a workspace has. */
    private static final int PARSED_MAX = 5_000;

    private static final ScopedValue<Search> CURRENT = ScopedValue.newInstance();

    /**
     * A sink that a reference can match.
     *
     * @param file the scenario's file; empty for a deployed pipeline
     * @param tagged whether the scenario needs no contract files other than those that it names
     */
    record Sink(String file, String scenario, String name, String uri, boolean tagged) {}

    /** The sinks of a file, the contract files that it names, and its first syntax error. */
    private record Parsed(List<Sink> sinks, List<String> contracts, @Nullable Problem error) {}

    /** The state that a compilation shares with its producers, so that nothing is done twice. */
    private static final class Search {
        final List<Dag> deployed;
        final Map<String, String> texts = new HashMap<>();
        final Map<String, Parsed> files = new TreeMap<>();
        final Map<List<String>, Outcome<Dag>> compiled = new HashMap<>();
        final List<List<String>> open = new ArrayList<>();
        @Nullable WorkspaceTree tree;

        Search(List<Dag> deployed) {
            this.deployed = deployed;
        }
    }

    private final ScenarioReader reader;
    private final Function<DagCompiler.Request, Outcome<DagCompiler.Compiled>> compiler;

    /** By file name and digest, because each reader of a workspace needs all of its files. */
    private final Map<String, Parsed> parsed = new ConcurrentHashMap<>();

    public Producers(
            ScenarioReader reader,
            Function<DagCompiler.Request, Outcome<DagCompiler.Compiled>> compiler) {
        this.reader = reader;
        this.compiler = compiler;
    }

    /** Runs a compilation in a new search, unless it is that of a producer. */
    public static <T> T searching(Supplier<T> compilation) {
        return CURRENT.isBound() ? compilation.get() : searching(List.of(), compilation);
    }

    /** Runs a compilation whose references can also match the sinks of deployed pipelines. */
    public static <T> T searching(List<Dag> deployed, Supplier<T> compilation) {
        return ScopedValue.where(CURRENT, new Search(deployed)).call(compilation::get);
    }

    /** Returns all sinks that store their rows. */
    List<Sink> sinks(DagCompiler.Request request) {
        List<Sink> all = new ArrayList<>();
        files(request).values().forEach(it -> all.addAll(it.sinks()));
        for (Dag dag : CURRENT.get().deployed) {
            dag.nodes(Node.Sink.class)
                    .forEach(
                            it -> all.add(new Sink("", dag.scenario(), it.name(), it.uri(), true)));
        }
        all.removeIf(it -> DatasetUri.parse(it.uri()).filter(uri -> !uri.discards()).isEmpty());
        return all;
    }

    /** Returns the syntax error of a file that may have the sink of a reference. */
    Optional<Problem> unparsed(DagCompiler.Request request, Reference reference) {
        return files(request).entrySet().stream()
                .filter(it ->
                        CURRENT.get()
                                .texts
                                .getOrDefault(it.getKey(), "")
                                .contains(reference.text()))
                .flatMap(it -> Optional.ofNullable(it.getValue().error()).stream())
                .findFirst();
    }

    /** Returns the name of a request's file, as a search of the workspace spells it. */
    static String file(DagCompiler.Request request) {
        Path root = request.workspace().toAbsolutePath().normalize();
        return root.relativize(root.resolve(request.scenario()).normalize()).toString();
    }

    private static WorkspaceTree tree(Path workspace) {
        Search search = CURRENT.get();
        if (search.tree == null) {
            // An unreadable directory can only hide a producer, which is then reported as missing.
            search.tree = WorkspaceTree.of(workspace, (_, _) -> {});
        }
        return search.tree;
    }

    private Map<String, Parsed> files(DagCompiler.Request request) {
        Search search = CURRENT.get();
        if (search.files.isEmpty()) {
            List<String> names = new ArrayList<>(tree(request.workspace()).scenarios());
            names.add(file(request));
            for (String file : names) {
                Optional.ofNullable(request.unsaved().get(file))
                        .or(() -> ScenarioFile.read(file, request.workspace(), new Problems()))
                        .ifPresent(it -> search.texts.put(file, it));
            }
            if (parsed.size() > PARSED_MAX) {
                parsed.clear();
            }
            search.texts.forEach((file, text) ->
                    search.files.put(
                            file,
                            parsed.computeIfAbsent(
                                    file + Sha256.hex(text), _ -> parse(file, text))));
        }
        return search.files;
    }

    private Parsed parse(String file, String text) {
        Problems problems = new Problems();
        List<Sink> sinks = new ArrayList<>();
        List<String> contracts = new ArrayList<>();
        for (Scenario scenario : problems.take(reader.read(file, text)).orElse(List.of())) {
            boolean tagged =
                    scenario.tags("contract").findAny().isPresent() || scenario.infersContracts();
            scenario.tags("contract")
                    .flatMap(it -> it.text().stream())
                    .forEach(it -> contracts.add(it.replaceFirst("^(\\./)+", "")));
            List<Tag> tags = scenario.tags("sink").toList();
            for (int i = 0; i < tags.size(); i++) {
                String name = tags.get(i).text("name").orElse(i == 0 ? "sink" : "sink-" + (i + 1));
                String uri = tags.get(i).text().orElse("");
                sinks.add(new Sink(file, scenario.name(), name, uri, tagged));
            }
        }
        return new Parsed(sinks, contracts, problems.none() ? null : problems.errors().getFirst());
    }

    /** Compiles the scenario of a sink. A cycle is reported at the given place. */
    Outcome<Dag> compile(DagCompiler.Request request, Sink sink, Location place) {
        Search search = CURRENT.get();
        if (sink.file().isEmpty()) {
            return Outcome.done(
                    search.deployed.stream()
                            .filter(it -> it.scenario().equals(sink.scenario()))
                            .filter(dag ->
                                    dag.nodes(Node.Sink.class)
                                            .anyMatch(it -> it.name().equals(sink.name())))
                            .findFirst()
                            .orElseThrow());
        }
        List<String> key = List.of(sink.file(), sink.scenario());
        if (search.open.contains(key) || search.open.size() == DEPTH_MAX) {
            return Outcome.refused(cycle(search.open, key, place));
        }
        Outcome<Dag> outcome = search.compiled.get(key);
        if (outcome == null) {
            search.open.add(key);
            outcome =
                    switch (compiler.apply(producing(request, sink))) {
                        case Outcome.Done<DagCompiler.Compiled> it ->
                                Outcome.done(it.value().dag());
                        case Outcome.Refused<DagCompiler.Compiled> it ->
                                Outcome.refused(it.problems());
                    };
            search.open.removeLast();
            search.compiled.put(key, outcome);
        }
        return outcome;
    }

    /** Returns whether the current compilation is that of a producer. */
    static boolean nested() {
        return !CURRENT.get().open.isEmpty();
    }

    private static Problem cycle(List<List<String>> open, List<String> key, Location place) {
        String problem =
                open.contains(key)
                        ? open.stream()
                                .skip(open.indexOf(key))
                                .map(it -> "'" + it.getLast() + "' reads from ")
                                .collect(
                                        Collectors.joining(
                                                "",
                                                "the references form a cycle: ",
                                                "'" + key.getLast() + "'"))
                        : "the chain of references has more than " + DEPTH_MAX + " scenarios";
        return CompileError.REFERENCE_CYCLE.at(
                place, problem, "read one of these datasets with its URI and a contract");
    }

    private DagCompiler.Request producing(DagCompiler.Request request, Sink sink) {
        List<String> contracts =
                sink.file().equals(file(request)) && !request.contracts().isEmpty()
                        ? request.contracts()
                        : sink.tagged() ? List.of() : unnamed(request);
        // The cache is used only for a request without unsaved files.
        Map<String, String> unsaved = new HashMap<>(request.unsaved());
        unsaved.entrySet()
                .removeIf(it ->
                        ScenarioFile.read(it.getKey(), request.workspace(), new Problems())
                                .equals(Optional.of(it.getValue())));
        return new DagCompiler.Request(
                        sink.file(), sink.scenario(), contracts, "", request.workspace())
                .editing(unsaved);
    }

    /** Returns the contract files that no tag names, as {@code runi check} finds them. */
    private List<String> unnamed(DagCompiler.Request request) {
        Set<String> named =
                files(request).values().stream()
                        .flatMap(it -> it.contracts().stream())
                        .collect(Collectors.toSet());
        return tree(request.workspace()).contracts().stream()
                .filter(it -> !named.contains(it))
                .toList();
    }
}
