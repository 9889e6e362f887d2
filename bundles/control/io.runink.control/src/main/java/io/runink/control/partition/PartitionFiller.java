package io.runink.control.partition;

import io.runink.api.barn.Barn;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.run.RunRequest;
import io.runink.control.error.ControlError;
import io.runink.support.partition.Window;
import io.runink.support.run.RunAttributes;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Fills the placeholders of a request, and rejects it if any remain unresolved. */
public final class PartitionFiller {

    private static final String OPTION =
            "'--partition 2027-03-28' (hour: 2027-03-28T06, month: 2027-03)";

    private PartitionFiller() {}

    /**
     * Returns a request in the time zone of its deployment, unless it specifies a zone.
     *
     * @param barn the Barn, which is awaited only for a partition
     */
    public static RunRequest zoned(RunRequest request, Supplier<Barn> barn, Supplier<String> herd) {
        if (request.partition().isEmpty()
                || request.deployment().isEmpty()
                || RunAttributes.of(request).hasZone()) {
            return request;
        }
        Deployed deployed =
                barn.get()
                        .image()
                        .automation()
                        .deployments()
                        .get(Deployment.key(herd.get(), request.deployment()));
        return deployed == null
                ? request
                : request.inZone(ZoneId.of(deployed.deployment().trigger().zone()));
    }

    /**
     * Returns the request with its partition substituted into URIs and conditions.
     *
     * @throws io.runink.api.error.RuninkException if a placeholder remains unresolved
     */
    public static RunRequest fill(RunRequest request) {
        Optional<PartitionKey> partition = PartitionKey.parse(request.partition());
        if (partition.isEmpty() && !request.partition().isEmpty()) {
            throw ControlError.BAD_PARTITION.exception(
                    "partition '" + request.partition() + "' is not a day, an hour or a month",
                    "use a value such as '2027-03-28', '2027-03-28T06' or '2027-03'");
        }
        RunRequest filled = partition.map(it -> filled(request, it)).orElse(request);
        Optional<String> open = filled.openPlaceholder();
        if (open.isPresent()) {
            throw ControlError.NO_PARTITION.exception(
                    "scenario '"
                            + request.archive().dag().scenario()
                            + "' has the placeholder "
                            + open.get()
                            + partition
                                    .map(it -> ", which partition '" + it + "' does not fill")
                                    .orElse(", but no partition was specified"),
                    request.deployment().isEmpty()
                            ? "specify one with " + OPTION + ", or deploy with '--partition day'"
                            : "specify the partition of deployment '%s' to run with %s"
                                    .formatted(request.deployment(), OPTION));
        }
        return filled;
    }

    private static RunRequest filled(RunRequest request, PartitionKey partition) {
        DagArchive archive = request.archive().filled(partition, request.zone());
        UnaryOperator<String> fill = it -> partition.fill(it, request.zone());
        return RunAttributes.of(request)
                .withHours(hours(request, partition))
                .applyTo(request)
                .filled(archive, filled(request.inputs(), fill), filled(request.outputs(), fill));
    }

    private static Map<String, String> filled(
            Map<String, String> uris, UnaryOperator<String> fill) {
        Map<String, String> filled = new TreeMap<>(uris);
        filled.replaceAll((_, uri) -> fill.apply(uri));
        return filled;
    }

    /** Returns the hours of the sinks and the task that write others than the partition's own. */
    private static Map<String, TimeWindow> hours(RunRequest request, PartitionKey partition) {
        Dag dag = request.archive().dag();
        Map<String, Window> windows = new HashMap<>();
        dag.nodes(Node.Sink.class)
                .forEach(it ->
                        windows.put(
                                it.name(),
                                Window.written(
                                        dag,
                                        it,
                                        request.outputs().getOrDefault(it.name(), it.uri()))));
        TaskNode.of(dag)
                .ifPresent(it ->
                        windows.put(
                                it.node(),
                                Window.written(
                                        dag,
                                        it.source(),
                                        String.join(" ", it.values(TaskNode.WRITES)))));
        Map<String, TimeWindow> hours = new HashMap<>();
        windows.forEach((node, window) -> hours.put(node, window.of(partition, request.zone())));
        hours.values().removeIf(TimeWindow.of(partition, request.zone())::equals);
        return hours;
    }
}
