package io.runink.audit.check;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractReader;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.service.workspace.WorkspaceFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Contract files that are compiled together.
 *
 * @param herd the herd that their scenario specifies; empty for none
 * @param used whether a scenario uses them
 */
record ContractSet(String herd, List<String> files, boolean used, Outcome<ContractFile> outcome) {

    /** Returns the distinct sets of the scenarios, and one for each file that none of them uses. */
    static List<ContractSet> of(
            ContractReader reader, Path root, WorkspaceFiles found, List<Scenario> scenarios) {
        List<String> unnamed = WorkspaceCompilation.unnamed(found.contracts(), scenarios);
        Map<String, ContractSet> sets = new LinkedHashMap<>();
        Set<String> unused = new TreeSet<>(unnamed);
        for (Scenario scenario : scenarios) {
            String herd = scenario.tags("herd").findFirst().flatMap(Tag::text).orElse("");
            List<String> named =
                    scenario.tags("contract").flatMap(it -> it.text().stream()).distinct().toList();
            List<String> files = named.isEmpty() ? unnamed : named;
            files.forEach(unused::remove);
            if (!files.isEmpty()) {
                sets.computeIfAbsent(
                        herd + files,
                        _ -> new ContractSet(herd, files, true, reader.read(files, root)));
            }
        }
        List<ContractSet> all = new ArrayList<>(sets.values());
        for (String file : unused) {
            Outcome<ContractFile> alone = reader.read(List.of(file), root);
            // It may refer to contracts in other files.
            Outcome<ContractFile> outcome =
                    alone instanceof Outcome.Refused<ContractFile>
                                    && reader.read(found.contracts(), root)
                                            instanceof Outcome.Done<ContractFile> together
                            ? together
                            : alone;
            all.add(new ContractSet("", List.of(file), false, outcome));
        }
        return all;
    }

    Optional<ContractFile> compiled() {
        return outcome instanceof Outcome.Done<ContractFile> done
                ? Optional.of(done.value())
                : Optional.empty();
    }

    List<Problem> errors() {
        return outcome instanceof Outcome.Refused<ContractFile> refused
                ? refused.problems()
                : List.of();
    }

    /** Returns the contracts that its own files declare. */
    List<Contract> contracts() {
        return compiled().stream()
                .flatMap(it -> it.contracts().stream())
                .filter(it -> used || files.contains(place(it).file()))
                .toList();
    }

    Location place(Contract contract) {
        return compiled()
                .map(it -> it.places().get(contract.name()))
                .orElse(Location.of(files.getFirst()));
    }
}
