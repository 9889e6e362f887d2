package io.runink.audit.check;

import io.runink.api.access.Policy;
import io.runink.api.dag.Dag;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.parameter.Parameter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds names in configuration files that match nothing in the workspace. They only cause warnings,
 * because a server or another project may define them.
 *
 * @param herds the herds that have a file
 * @param dags all scenarios of the workspace
 */
record UnmatchedNames(Set<String> herds, Collection<EnvironmentFile> environments, List<Dag> dags) {

    List<Problem> ofEnvironment(EnvironmentFile file) {
        List<String> declared =
                dags.stream().flatMap(it -> it.parameters().stream()).map(Parameter::name).toList();
        List<Problem> warnings = new ArrayList<>();
        for (String name : file.environment().parameters().keySet()) {
            warnings.addAll(
                    unmatched(
                            file.file(),
                            name,
                            declared,
                            "no scenario declares the parameter '%s', so its value is not used"));
        }
        // A herd needs no file, but a file that nothing uses suggests that it was meant.
        Set<String> unused = new TreeSet<>(herds);
        unused.removeAll(used());
        if (!herds.contains(file.herd()) && !unused.isEmpty()) {
            warnings.addAll(
                    unmatched(
                            file.file(),
                            file.herd(),
                            unused,
                            "no file defines the herd '%s', so it gets the default policy if it"
                                    + " is new"));
        }
        return warnings;
    }

    List<Problem> ofPolicy(String file, String herd) {
        Set<String> known = used();
        known.addAll(herds);
        known.addAll(List.of(Policy.ALL, "default"));
        return unmatched(
                file,
                herd,
                known,
                "the workspace has no herd '%s', so the policy applies to none of its runs");
    }

    private Set<String> used() {
        Set<String> used = new TreeSet<>();
        environments.forEach(it -> used.add(it.herd()));
        dags.forEach(it -> used.add(it.herd()));
        return used;
    }

    private static List<Problem> unmatched(
            String file, String name, Collection<String> known, String problem) {
        String remedy =
                EditDistance.nearest(name, known)
                        .map(it -> "did you mean '" + it + "'?")
                        .orElse("correct or remove the name");
        return known.contains(name)
                ? List.of()
                : List.of(
                        CheckError.UNMATCHED.at(
                                Location.of(file), problem.replace("%s", name), remedy));
    }
}
