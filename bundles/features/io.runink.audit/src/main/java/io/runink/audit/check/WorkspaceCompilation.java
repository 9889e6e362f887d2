package io.runink.audit.check;

import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.service.workspace.WorkspaceCompiler.CompiledWorkspace;
import io.runink.service.workspace.WorkspaceCompiler.WorkspaceScenario;
import io.runink.service.workspace.WorkspaceFiles;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.file.WorkspaceSearch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compiles all scenarios below a directory. DAGs are not cached, so none can be stale: the contract
 * reader and the query analyzer cache the expensive stages by content.
 */
public final class WorkspaceCompilation {

    private final ScenarioReader reader;
    private final DagCompiler compiler;
    private final Path root;
    private final boolean masked;
    private final List<Problem> problems = new ArrayList<>();

    public WorkspaceCompilation(
            ScenarioReader reader, DagCompiler compiler, Path root, boolean masked) {
        this.reader = reader;
        this.compiler = compiler;
        this.root = root;
        this.masked = masked;
    }

    public CompiledWorkspace compile() {
        WorkspaceFiles files = WorkspaceSearch.find(root);
        if (files.scenarios().isEmpty()) {
            problems.add(
                    CheckError.NO_SCENARIO.problem(
                            "workspace '" + root + "' contains no scenario file (*.dsl)",
                            "run the command in the root of the workspace, or create a scenario"
                                    + " with 'runi new'"));
        }
        Map<String, List<Scenario>> parsed = new LinkedHashMap<>();
        files.scenarios().forEach(file -> parsed.put(file, parse(file)));
        List<Scenario> all = parsed.values().stream().flatMap(List::stream).toList();
        requireUniqueNames(all);
        List<String> unnamed = unnamed(files.contracts(), all);
        List<WorkspaceScenario> scenarios = new ArrayList<>();
        parsed.forEach(
                (file, some) -> some.forEach(it -> scenarios.add(compile(file, it, unnamed))));
        return new CompiledWorkspace(files, List.copyOf(scenarios), List.copyOf(problems));
    }

    private List<Scenario> parse(String file) {
        List<Problem> errors =
                compiler.order(new DagCompiler.Request(file, "", List.of(), "", root))
                                instanceof Outcome.Refused<List<String>> refused
                        ? refused.problems()
                        : List.of();
        problems.addAll(errors);
        // An error without a line is about the whole file, such as its size.
        if (errors.stream().map(Problem::place).anyMatch(it -> it != null && it.line() == 0)) {
            return List.of();
        }
        try {
            return reader.read(file, TextFile.read(root.resolve(file), file)).orThrow();
        } catch (RuninkException e) {
            problems.addAll(errors.isEmpty() ? e.problems() : List.of());
            return List.of();
        }
    }

    /** Bookmarks and deployments belong to a herd and a scenario name. */
    private void requireUniqueNames(List<Scenario> all) {
        Map<List<String>, Scenario> seen = new HashMap<>();
        for (Scenario scenario : all) {
            String herd = scenario.tags("herd").findFirst().flatMap(Tag::text).orElse("");
            Scenario first = seen.putIfAbsent(List.of(herd, scenario.name()), scenario);
            if (first != null) {
                problems.add(
                        CheckError.NAME_TAKEN.at(
                                scenario.place(),
                                "scenario '%s' is already defined at %s"
                                        .formatted(scenario.name(), first.place()),
                                "rename one of them"));
            }
        }
    }

    /** Returns the contract files that no {@code @contract} tag names. */
    static List<String> unnamed(List<String> contracts, List<Scenario> all) {
        Set<String> named =
                all.stream()
                        .flatMap(it -> it.tags("contract"))
                        .flatMap(it -> it.text().stream())
                        .map(it -> it.replaceFirst("^(\\./)+", ""))
                        .collect(Collectors.toSet());
        return contracts.stream().filter(it -> !named.contains(it)).toList();
    }

    private WorkspaceScenario compile(String file, Scenario scenario, List<String> unnamed) {
        boolean tagged =
                scenario.tags("contract").findAny().isPresent() || scenario.infersContracts();
        List<String> contracts = tagged ? List.of() : unnamed;
        Outcome<DagCompiler.Compiled> outcome =
                tagged || !unnamed.isEmpty() || scenario.tags("task").findAny().isPresent()
                        ? compiler.compile(
                                new DagCompiler.Request(
                                        file, scenario.name(), contracts, "", root, false, masked))
                        : Outcome.refused(
                                CheckError.NO_CONTRACT.at(
                                        scenario.place(),
                                        "scenario '" + scenario.name() + "' names no contract file",
                                        "add @contract(\"FILE\") to it"));
        return switch (outcome) {
            case Outcome.Done<DagCompiler.Compiled> it ->
                    new WorkspaceScenario(
                            file, scenario, contracts, it.value(), List.of(), it.warnings());
            case Outcome.Refused<DagCompiler.Compiled> it ->
                    new WorkspaceScenario(
                            file, scenario, contracts, null, it.problems(), List.of());
        };
    }
}
