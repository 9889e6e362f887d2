package io.runink.control;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployment;
import io.runink.api.run.Priority;
import io.runink.control.error.ControlError;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Follows datasets from the deployments that write them to the deployments that they trigger. */
final class DownstreamDeployments {

    private final List<Deployment> awaiting;
    private final Function<Deployment, Collection<String>> outputs;

    /**
     * Creates the consumer graph of the given deployments.
     *
     * @param outputs the absolute URIs that a deployment writes; called only for reached ones
     */
    DownstreamDeployments(
            Collection<Deployment> deployments, Function<Deployment, Collection<String>> outputs) {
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
        Map<String, Deployment> reached = new LinkedHashMap<>();
        Deque<Collection<String>> open = new ArrayDeque<>(List.of(datasets));
        while (!open.isEmpty()) {
            Collection<String> written = open.removeFirst();
            for (Deployment each : awaiting) {
                if (awaits(each, written) && reached.putIfAbsent(each.key(), each) == null) {
                    open.addLast(outputs.apply(each));
                }
            }
        }
        return List.copyOf(reached.values());
    }

    /** Rejects these deployments if any of them would trigger itself. */
    void refuseCycles(Collection<Deployment> deployments) {
        for (Deployment each : deployments) {
            List<Deployment> reached =
                    each.trigger().datasets().isEmpty() ? List.of() : of(outputs.apply(each));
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

    private static boolean awaits(Deployment deployment, Collection<String> written) {
        return deployment.trigger().datasets().stream()
                .anyMatch(it -> written.stream().anyMatch(uri -> TriggerDatasets.isAmong(uri, it)));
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
