package io.runink.compile;

import io.runink.api.contract.AnnotationTerms;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractReader;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.QueryAnalyzer;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.api.scenario.WorkflowStep;
import io.runink.compile.archive.DagArchiveWriter;
import io.runink.compile.archive.ShortNames;
import io.runink.compile.authority.RuntimeLocks;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.lowering.DagBuilder;
import io.runink.compile.parameter.ParameterTags;
import io.runink.compile.reference.Producers;
import io.runink.compile.reference.SourceReferences;
import io.runink.compile.scenario.HerdRequirements;
import io.runink.compile.scenario.Reference;
import io.runink.compile.scenario.ScenarioFile;
import io.runink.compile.scenario.ScenarioOrder;
import io.runink.compile.scenario.WorkflowTags;
import io.runink.compile.task.TaskTags;
import io.runink.support.task.TaskCompiler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compiles a scenario and its contract files to a DAG, or reports all errors. */
final class ScenarioCompiler {

    private final ScenarioReader scenarios;
    private final ContractReader contracts;
    private final Plugins plugins;
    private final Triggers triggers;
    private final HerdReader herds;
    private final QueryAnalyzer analyzer;
    private final Function<String, Optional<TaskCompiler>> tools;
    private final CompilationCache cache;
    private final Producers producers;

    ScenarioCompiler(
            ScenarioReader scenarios,
            ContractReader contracts,
            Plugins plugins,
            Triggers triggers,
            HerdReader herds,
            QueryAnalyzer analyzer,
            Function<String, Optional<TaskCompiler>> tools) {
        this.scenarios = scenarios;
        this.contracts = contracts;
        this.plugins = plugins;
        this.triggers = triggers;
        this.herds = herds;
        this.analyzer = analyzer;
        this.tools = tools;
        this.cache = new CompilationCache(this::compile, plugins);
        this.producers = new Producers(scenarios, this::cached);
    }

    /** Like {@link #compile}, but reuses an earlier result if its inputs are unchanged. */
    Outcome<DagCompiler.Compiled> cached(DagCompiler.Request request) {
        return Producers.searching(() -> cache.compile(request));
    }

    Outcome<DagCompiler.Compiled> compile(DagCompiler.Request request) {
        return Producers.searching(() -> compileFiles(request));
    }

    private Outcome<DagCompiler.Compiled> compileFiles(DagCompiler.Request request) {
        Problems problems = new Problems();
        Optional<String> text =
                Optional.ofNullable(request.unsaved().get(request.scenario()))
                        .or(() ->
                                ScenarioFile.read(
                                        request.scenario(), request.workspace(), problems));
        Optional<List<Scenario>> all =
                text.flatMap(it -> problems.take(scenarios.read(request.scenario(), it)));
        Optional<Scenario> scenario = all.flatMap(it -> chosen(request, it, problems));
        List<String> files = contractFiles(request, scenario, problems);
        Optional<ContractFile> file = declarations(files, scenario, request.workspace(), problems);
        Optional<ScenarioCompilation.Result> result = Optional.empty();
        WorkflowStep step = null;
        String herd = scenario.map(it -> herd(request, it, problems)).orElse("");
        if (scenario.isPresent()) {
            result = lower(request, scenario.get(), text.orElseThrow(), file, herd, problems);
            if (result.isEmpty()) {
                RuntimeLocks.check(scenario.get(), request.workspace(), problems);
            }
            ScenarioOrder.required(all.orElseThrow(), scenario.get(), problems);
            SourcePositions places = new SourcePositions(request.scenario(), text.orElseThrow());
            step =
                    WorkflowTags.of(
                            all.get(),
                            scenario.get(),
                            ParameterTags.of(scenario.get(), new Problems()),
                            request.workspace(),
                            places,
                            problems);
        }
        SortedMap<String, String> locks =
                RuntimeLocks.of(
                        result.map(ScenarioCompilation.Result::nodes).orElse(List.of()),
                        request.workspace(),
                        problems);
        AnnotationTerms terms = file.map(AnnotationTerms::of).orElse(AnnotationTerms.of(files));
        if (!problems.none() || result.isEmpty()) {
            return Outcome.refused(terms.translate(sorted(problems.errors(), request.scenario())));
        }
        return new Outcome.Done<>(
                compiled(request, text.get(), file.get(), result.get(), locks, herd, step),
                terms.translate(problems.warnings()));
    }

    private Optional<ScenarioCompilation.Result> lower(
            DagCompiler.Request request,
            Scenario scenario,
            String text,
            Optional<ContractFile> file,
            String herd,
            Problems problems) {
        // Always read the herd file first, so that its errors are reported.
        boolean masked =
                HerdRequirements.masked(herd, request.workspace(), herds, problems)
                        || request.masked();
        SourceReferences references = new SourceReferences(producers, plugins, request, scenario);
        return references
                .lower(problems)
                .flatMap(it -> TaskTags.lower(it, plugins, request.workspace(), problems))
                .flatMap(it ->
                        new ScenarioCompilation(
                                        request,
                                        it.scenario(),
                                        text,
                                        references,
                                        plugins,
                                        triggers,
                                        masked,
                                        problems)
                                .compile(
                                        file.map(it::addedTo).map(references::addedTo),
                                        analyzer,
                                        tools));
    }

    /**
     * Reads the contract files. Tasks and references need none, because they bring their columns.
     */
    private Optional<ContractFile> declarations(
            List<String> files, Optional<Scenario> scenario, Path workspace, Problems problems) {
        if (files.isEmpty()
                && scenario.stream()
                        .flatMap(it -> it.tags().stream())
                        .anyMatch(it -> it.name().equals("task") || Reference.of(it).isPresent())) {
            return Optional.of(
                    new ContractFile(
                            List.of(), List.of(), Map.of(), new TreeMap<>(), new TreeMap<>()));
        }
        return !files.isEmpty() || problems.none()
                ? problems.take(contracts.read(files, workspace))
                : Optional.empty();
    }

    /** Returns the names of the file's scenarios in dependency order. */
    Outcome<List<String>> order(DagCompiler.Request request) {
        Problems problems = new Problems();
        Optional<List<String>> order =
                ScenarioFile.read(request.scenario(), request.workspace(), problems)
                        .flatMap(it -> problems.take(scenarios.read(request.scenario(), it)))
                        .map(all -> ScenarioOrder.of(all, request.workspace(), problems));
        return !problems.none() || order.isEmpty()
                ? Outcome.refused(sorted(problems.errors(), request.scenario()))
                : new Outcome.Done<>(order.get(), problems.warnings());
    }

    private DagCompiler.Compiled compiled(
            DagCompiler.Request request,
            String text,
            ContractFile file,
            ScenarioCompilation.Result result,
            SortedMap<String, String> locks,
            String herd,
            @Nullable WorkflowStep step) {
        SortedMap<String, String> given = new TreeMap<>(file.sources());
        given.put(request.scenario(), text);
        SortedMap<String, String> shortNames = ShortNames.of(given.keySet());
        SortedMap<String, String> texts = new TreeMap<>(locks);
        SortedMap<String, String> digests = new TreeMap<>(result.programs());
        given.forEach((name, source) -> texts.put(shortNames.getOrDefault(name, name), source));
        texts.forEach((name, source) ->
                digests.put(
                        name, DagArchiveWriter.sha256(source.getBytes(StandardCharsets.UTF_8))));
        Dag dag =
                new DagBuilder(
                                result.scenario(),
                                result.contracts(),
                                result.nodes(),
                                result.open(),
                                plugins)
                        .build(
                                herd,
                                digests,
                                result.policy().with(step),
                                result.authorities(),
                                result.proposed(),
                                result.placement(),
                                !EnvironmentFile.names(request.workspace()).isEmpty())
                        .withParameters(result.parameters());
        byte[] jar = DagArchiveWriter.write(dag, file.classes(), texts);
        return new DagCompiler.Compiled(
                dag, file, jar, "sha256:" + DagArchiveWriter.sha256(jar), result.explanations());
    }

    private static Optional<Scenario> chosen(
            DagCompiler.Request request, List<Scenario> all, Problems problems) {
        String wanted = request.scenarioName();
        Optional<Scenario> found =
                wanted.isEmpty()
                        ? all.stream().filter(_ -> all.size() == 1).findFirst()
                        : all.stream().filter(it -> it.name().equals(wanted)).findFirst();
        if (found.isEmpty()) {
            String names =
                    all.stream().map(it -> "'" + it.name() + "'").collect(Collectors.joining(", "));
            problems.add(
                    CompileError.SCENARIO_CHOICE,
                    Location.of(request.scenario()),
                    wanted.isEmpty()
                            ? "the file contains several scenarios: " + names
                            : "the file does not contain scenario '" + wanted + "'",
                    wanted.isEmpty() ? "specify the one to compile" : "specify one of " + names);
        }
        return found;
    }

    /**
     * Returns the request's contract files, followed by the scenario's files that they do not
     * override.
     */
    private static List<String> contractFiles(
            DagCompiler.Request request, Optional<Scenario> scenario, Problems problems) {
        Set<String> files = new LinkedHashSet<>(request.contracts());
        Set<String> replaced = new TreeSet<>();
        request.contracts().forEach(it -> replaced.add(lastPart(it)));
        for (Tag tag : scenario.map(it -> it.tags("contract").toList()).orElse(List.of())) {
            String file = tag.text().orElse("");
            if (replaced.contains(lastPart(file))) {
                continue;
            }
            if (isFile(request.workspace(), file)) {
                files.add(file);
            } else {
                problems.add(
                        CompileError.CONTRACT_FILE,
                        tag.place(),
                        "contract file '" + file + "' does not exist",
                        "correct the path, which is relative to '"
                                + request.workspace().toAbsolutePath()
                                + "'");
            }
        }
        return List.copyOf(files);
    }

    private static String lastPart(String file) {
        return file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
    }

    private static boolean isFile(Path workspace, String file) {
        try {
            return Files.isRegularFile(workspace.resolve(file));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static String herd(DagCompiler.Request request, Scenario scenario, Problems problems) {
        Optional<Tag> tag = scenario.tags("herd").findFirst();
        String herd = request.herd().isEmpty() ? tag.flatMap(Tag::text).orElse("") : request.herd();
        boolean stated = !request.herd().isEmpty() || tag.isPresent();
        if (stated && !Herd.validName(herd)) {
            problems.add(
                    CompileError.HERD,
                    request.herd().isEmpty() ? tag.map(Tag::place).orElse(null) : null,
                    "'"
                            + herd
                            + "' is not a valid herd name, expected 1 to 63 characters from a-z,"
                            + " 0-9 and -, starting with a letter and not ending with a hyphen",
                    "correct the name");
        }
        return herd;
    }

    /** Sorts problems in source order, with the scenario file before other files. */
    private static List<Problem> sorted(List<Problem> problems, String scenario) {
        List<Problem> sorted = new ArrayList<>(problems);
        Comparator<Location> byPlace =
                Comparator.<Location, Boolean>comparing(it -> !it.file().equals(scenario))
                        .thenComparing(Location::file)
                        .thenComparingInt(Location::line)
                        .thenComparingInt(Location::column);
        sorted.sort(
                Comparator.comparing(
                        problem -> {
                            Location place = problem.place();
                            return place == null ? Location.of("") : place;
                        },
                        byPlace));
        return sorted;
    }
}
