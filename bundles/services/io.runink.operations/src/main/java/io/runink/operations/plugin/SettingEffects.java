package io.runink.operations.plugin;

import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.run.RunReport;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the effects of a setting in the reports of repeated runs. */
final class SettingEffects {

    private SettingEffects() {}

    /** Returns the checks and steps of a plugin that received no rows in a run. */
    static List<String> unused(Plugin plugin, Dag dag, RunReport run) {
        Set<String> reached =
                run.steps().stream()
                        .filter(it -> it.rowsIn() + it.rowsOut() + it.rejected() > 0)
                        .map(RunReport.StepFigures::step)
                        .collect(Collectors.toSet());
        Set<String> steps = new HashSet<>();
        Set<String> contracts = new HashSet<>();
        for (Node node : dag.nodes().stream().filter(it -> reached.contains(it.name())).toList()) {
            if (node instanceof Node.Source it && it.enforced()) {
                contracts.add(it.contract());
            }
            if (node instanceof Node.Step it && it.enforced()) {
                contracts.add(it.output());
            }
            if (node instanceof Node.Step it && it.work() instanceof Node.Work.Plug plug) {
                steps.add(plug.step());
            }
        }
        Set<String> checks =
                contracts.stream()
                        .flatMap(it -> dag.contract(it).rules().stream())
                        .map(Rule::kind)
                        .collect(Collectors.toSet());
        return Stream.concat(
                        plugin.checks().stream()
                                .map(CheckDescriptor::kind)
                                .filter(it -> !checks.contains(it)),
                        plugin.steps().stream()
                                .map(StepDescriptor::name)
                                .filter(it -> !steps.contains(it)))
                .toList();
    }

    /** Describes the counts that differ. A warning or a rejection need not change any output. */
    static List<String> differences(RunReport before, RunReport after) {
        Map<String, Long> old = counts(before);
        Map<String, Long> now = counts(after);
        return Stream.concat(old.keySet().stream(), now.keySet().stream())
                .distinct()
                .sorted()
                .filter(it -> !old.getOrDefault(it, 0L).equals(now.getOrDefault(it, 0L)))
                .map(it ->
                        it + ": " + old.getOrDefault(it, 0L) + " vs. " + now.getOrDefault(it, 0L))
                .toList();
    }

    private static Map<String, Long> counts(RunReport run) {
        Map<String, Long> counts = new HashMap<>(Map.of("rejected rows", run.rows().quarantined()));
        run.rules().forEach(it -> counts.merge("violations of " + it.rule(), it.rows(), Long::sum));
        return counts;
    }

    /** Names the sinks of a plugin, which a repetition does not use. */
    static List<String> sinks(Plugin plugin) {
        return plugin.connectors().stream()
                .filter(it -> it.directions().contains("sink"))
                .map(it -> it.scheme() + " as a sink")
                .toList();
    }
}
