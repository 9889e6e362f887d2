package io.runink.servicekit.deploy;

import io.runink.api.access.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Trigger;
import io.runink.api.parameter.Parameters;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.service.ServiceError;
import io.runink.service.registry.DagRegistry.ResolvedDatasets;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Carries the overrides of a deployment over to its next version. */
public final class Overrides {

    private Overrides() {}

    /**
     * Returns the URIs that are specified now, and the earlier ones of all other datasets.
     *
     * @throws io.runink.api.error.RuninkException if the DAG lacks a dataset with an earlier URI
     */
    public static ResolvedDatasets merged(Deployment before, ResolvedDatasets now, Dag dag) {
        return new ResolvedDatasets(
                merged(
                        "--input",
                        before.inputs(),
                        now.inputs(),
                        dag,
                        Node.Source.class::isInstance),
                merged(
                        "--output",
                        before.outputs(),
                        now.outputs(),
                        dag,
                        it -> it instanceof Node.Sink || it instanceof Node.Dlq));
    }

    private static Map<String, String> merged(
            String option,
            Map<String, String> before,
            Map<String, String> now,
            Dag dag,
            Predicate<Node> kind) {
        List<String> names = dag.nodes().stream().filter(kind).map(Node::name).toList();
        before.forEach((name, uri) -> {
            // The dataset may have been renamed, and would then use the URI of the scenario.
            if (!names.contains(name)) {
                throw ServiceError.DATASET_UNKNOWN.exception(
                        "the deployment has '%s %s=%s', but this DAG has only %s"
                                .formatted(option, name, uri, String.join(", ", names)),
                        "add --proposed, and specify all options that still apply");
            }
        });
        Map<String, String> merged = new TreeMap<>(before);
        merged.putAll(now);
        return merged;
    }

    /** Returns the values that are specified now, and the earlier ones that the DAG declares. */
    public static SortedMap<String, String> parameters(
            @Nullable Deployment before, List<String> now, Dag dag) {
        SortedMap<String, String> values =
                Parameters.declared(
                        dag.parameters(), before == null ? Map.of() : before.parameters());
        values.putAll(Parameters.parse(now));
        return values;
    }

    /**
     * Rejects the URIs of a remote caller unless they are in external systems. Like uploading a DAG
     * with these URIs, specifying them requires {@code contract.write}.
     */
    public static void requireExternal(
            ServiceContext context, ResolvedDatasets datasets, String herd) {
        Map.of("source", datasets.inputs(), "sink", datasets.outputs())
                .forEach((direction, uris) -> {
                    for (String uri : uris.values()) {
                        context.require(Action.CONTRACT_WRITE, context.herd(herd));
                        if (DatasetUri.parse(uri)
                                .flatMap(it -> context.plugins().descriptor(it.scheme(), direction))
                                .filter(ConnectorDescriptor::remote)
                                .isEmpty()) {
                            context.workspace().requireLocal("a path");
                        }
                    }
                });
    }

    /** Returns whether an input or output is in the file system of the server. */
    public static boolean hasLocalFiles(Deployment deployment) {
        return Stream.of(deployment.inputs(), deployment.outputs())
                .flatMap(it -> it.values().stream())
                .anyMatch(it -> RemoteUri.parse(it).isEmpty());
    }

    /** Returns the options that the earlier version had and the new one lacks. */
    public static List<String> removed(Deployment before, Deployment now) {
        List<String> removed = new ArrayList<>();
        addRemoved("--input", before.inputs(), now.inputs(), removed);
        addRemoved("--output", before.outputs(), now.outputs(), removed);
        addRemoved("--set", before.parameters(), now.parameters(), removed);
        if (!before.engine().isEmpty() && now.engine().isEmpty()) {
            removed.add("--on " + before.engine());
        }
        return removed;
    }

    /** Returns the options of {@link #removed}, and the trigger and rules that were set by hand. */
    public static List<String> discarded(Deployment before, Deployment now) {
        List<String> discarded = removed(before, now);
        Trigger trigger = before.given().trigger();
        if (trigger != null && now.given().trigger() == null) {
            discarded.add(trigger.text());
        }
        before.given()
                .texts()
                .forEach((rule, value) -> {
                    if (!now.given().texts().containsKey(rule)) {
                        discarded.add("--" + rule + " " + value);
                    }
                });
        return discarded;
    }

    private static void addRemoved(
            String option,
            Map<String, String> before,
            Map<String, String> now,
            List<String> removed) {
        before.forEach((name, uri) -> {
            if (!now.containsKey(name)) {
                removed.add(option + " " + name + "=" + uri);
            }
        });
    }
}
