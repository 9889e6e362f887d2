package io.runink.control;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployment;
import io.runink.api.run.Priority;
import io.runink.api.scheme.Schemes;
import io.runink.control.error.ControlError;
import io.runink.support.run.DatasetTriggers;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Follows datasets from the deployments that write them to the deployments that they trigger. */
final class DownstreamDeployments {

    private final List<Deployment> awaiting;
    private final Function<Deployment, Collection<String>> outputs;
    private final Schemes schemes;

    /**
     * Creates the consumer graph of the given deployments.
     *
     * @param outputs the absolute URIs that a deployment writes; called only for reached ones
     */
    DownstreamDeployments(
            Collection<Deployment> deployments,
            Function<Deployment, Collection<String>> outputs,
            Schemes schemes) {
        this.schemes = schemes;
        this.awaiting =
                deployments.stream().filter(it -> !it.trigger().datasets().isEmpty()).toList();
        this.outputs = outputs;
    }

    /** Returns the deployments that are triggered by datasets, which are usually few. */
    static Map<String, Deployment> awaiting(BarnImage image) {
        Map<String, Deployment> all = new LinkedHashMap<>();
        image.automation()
                .deployments()
                .forEach((key, it) -> {
                    if (!it.deployment().trigger().datasets().isEmpty()) {
                        all.put(key, it.deployment());
                    }
                });
        return all;
    }

    /** Returns the deployments that these datasets trigger, transitively, nearest first. */
    List<Deployment> of(Collection<String> datasets) {
        return reached(datasets, any((it, uri) -> DatasetTriggers.fires(uri, it, schemes)));
    }

    /** Follows the deployments whose datasets pass a test against all that has been written. */
    private List<Deployment> reached(
            Collection<String> datasets, BiPredicate<List<String>, Set<String>> starts) {
        Map<String, Deployment> reached = new LinkedHashMap<>();
        Set<String> written = new HashSet<>();
        Deque<Collection<String>> open = new ArrayDeque<>(List.of(datasets));
        while (!open.isEmpty()) {
            written.addAll(open.removeFirst());
            for (Deployment each : awaiting) {
                if (!reached.containsKey(each.key())
                        && starts.test(each.trigger().datasets(), written)) {
                    reached.put(each.key(), each);
                    open.addLast(outputs.apply(each));
                }
            }
        }
        return List.copyOf(reached.values());
    }

    private static BiPredicate<List<String>, Set<String>> any(BiPredicate<String, String> match) {
        return (awaited, written) ->
                awaited.stream()
                        .anyMatch(it -> written.stream().anyMatch(uri -> match.test(it, uri)));
    }

    /**
     * Rejects these deployments if any of them is in a cycle of triggers that name the outputs, or
     * would trigger itself forever through outputs in subdirectories.
     */
    void refuseCycles(Collection<Deployment> deployments) {
        for (Deployment each : deployments) {
            if (each.trigger().datasets().isEmpty()) {
                continue;
            }
            Collection<String> own = outputs.apply(each);
            List<Deployment> reached = reached(own, any(TriggerDatasets::names));
            if (!reached.contains(each)) {
                reached =
                        reached(
                                own,
                                (awaited, written) ->
                                        awaited.stream()
                                                .allMatch(
                                                        it -> TriggerDatasets.fired(it, written)));
            }
            if (reached.contains(each)) {
                throw ControlError.LOOP.exception(
                        "deployment '%s' would trigger itself in a cycle through '%s'"
                                .formatted(
                                        each.name(),
                                        reached.stream()
                                                .filter(it -> !it.equals(each))
                                                .map(Deployment::name)
                                                .collect(Collectors.joining("', '"))),
                        "run one of these deployments on a schedule, or trigger it on another"
                                + " dataset");
            }
        }
    }

    /**
     * Applies priority inheritance: a live run becomes urgent if an urgent deployment depends on
     * its datasets. A backfill run retains its priority.
     */
    Priority priority(Priority own, Collection<String> datasets) {
        return own == Priority.LIVE
                        && of(datasets).stream()
                                .anyMatch(it -> it.rules().priority() == Priority.URGENT)
                ? Priority.URGENT
                : own;
    }
}
