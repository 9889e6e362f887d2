package io.runink.delivery.drift;

import io.runink.api.dag.Dag;
import io.runink.api.error.Outcome;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.service.Workspace;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.file.WorkspaceSearch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The source files of a scenario in the workspace.
 *
 * @param contracts the files that its {@code @contract} tags name
 * @param alone whether it is the only scenario in its file
 */
record ScenarioSources(String file, String name, List<String> contracts, boolean alone) {

    /** Lists the scenarios that can be parsed. */
    static List<ScenarioSources> all(Workspace workspace, Supplier<ScenarioReader> scenarioReader) {
        Path root = workspace.root();
        List<ScenarioSources> all = new ArrayList<>();
        for (String file : WorkspaceSearch.find(root).scenarios()) {
            if (scenarioReader.get().read(file, TextFile.read(root.resolve(file), file))
                    instanceof Outcome.Done<List<Scenario>> done) {
                for (Scenario scenario : done.value()) {
                    List<String> contracts =
                            scenario.tags("contract")
                                    .flatMap(it -> it.text().stream())
                                    .distinct()
                                    .toList();
                    all.add(
                            new ScenarioSources(
                                    file, scenario.name(), contracts, done.value().size() == 1));
                }
            }
        }
        return all;
    }

    /** Finds the scenario of a DAG by its name and, if several have that name, by its file. */
    static Optional<ScenarioSources> of(
            Workspace workspace, Supplier<ScenarioReader> scenarioReader, Dag dag) {
        List<ScenarioSources> named =
                all(workspace, scenarioReader).stream()
                        .filter(it -> it.name().equals(dag.scenario()))
                        .toList();
        List<ScenarioSources> found =
                named.stream().filter(it -> named.size() == 1 || compiled(dag, it.file())).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Returns the contract files that the DAG has although no tag names any. */
    List<String> untagged(Workspace workspace, Dag dag) {
        if (!contracts.isEmpty()) {
            return List.of();
        }
        return WorkspaceSearch.find(workspace.root()).contracts().stream()
                .filter(it -> compiled(dag, it))
                .toList();
    }

    /** A DAG records only the end of each path. */
    private static boolean compiled(Dag dag, String file) {
        return dag.sources().keySet().stream().anyMatch(Path.of(file)::endsWith);
    }
}
