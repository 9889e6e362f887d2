package io.runink.support.run;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.scheme.Schemes;
import io.runink.api.table.Tables;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which outputs fire a dataset trigger. All URIs are absolute. */
public final class DatasetTriggers {

    private DatasetTriggers() {}

    /**
     * Returns whether a write fires a trigger; see {@link DatasetOverlap#reaches}. The {@linkplain
     * DatasetOverlap#extent extent} of a partitioned sink fires the same triggers as its directory.
     */
    public static boolean fires(String written, String awaited, Schemes schemes) {
        String output = written.endsWith("/**") ? written.replaceFirst("\\*\\*$", "") : written;
        // The leader asks this for every trigger, and most local paths need no parsing.
        boolean plain = awaited.contains(":///") && !awaited.contains("{") && !output.contains("*");
        return firesLiterally(written, awaited)
                || (!plain
                        && DatasetOverlap.reaches(output, PartitionKey.pattern(awaited), schemes));
    }

    /**
     * Returns whether a sink appends or writes by key. One whose connector is not installed is
     * assumed to append.
     */
    public static boolean onlyAdds(Node.Sink sink, Plugins plugins) {
        List<String> mode = sink.options().getOrDefault("mode", List.of());
        return Tables.keyed(sink)
                || DatasetUri.parse(sink.uri())
                        .flatMap(it -> plugins.descriptor(it.scheme(), "sink"))
                        .filter(it -> it.replaces(sink.uri(), mode))
                        .isEmpty();
    }

    /** Returns the URI of a reported output in the form of other dataset URIs. */
    public static String uri(RunReport.Output output) {
        String uri = output.uri();
        return uri.startsWith("file:") ? "file://" + URI.create(uri).getPath() : uri;
    }

    /**
     * Returns whether the Barn's state machine fires a trigger, on nodes of every version and even
     * in a cycle. The leader adds the other cases of {@link #fires}, except those that close one.
     */
    public static boolean firesLiterally(String output, String awaited) {
        return (place(output) + "/").startsWith(place(awaited) + "/");
    }

    private static String place(String uri) {
        String path = uri.substring(uri.indexOf("://") + 3);
        return path.startsWith("/") ? path : uri;
    }

    /** Returns what a run has written according to its report and its task. */
    public static Stream<String> outputs(BarnImage image, String run, @Nullable RunReport report) {
        return Stream.concat(
                Optional.ofNullable(report).stream()
                        .flatMap(it -> it.outputs().stream())
                        .map(DatasetTriggers::uri),
                image.task(run).stream().flatMap(it -> it.writes().stream()));
    }

    /**
     * Returns whether a dataset leads back to a run's deployment. The outputs of other deployments
     * are known from their runs, so a new cycle can complete one round.
     */
    public static boolean closesCycle(
            BarnImage image, RunRecord run, String dataset, Schemes schemes) {
        List<Deployment> all =
                image.automation().deployments().values().stream()
                        .map(Deployed::deployment)
                        .toList();
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(dataset));
        while (!open.isEmpty()) {
            String output = open.pop();
            for (Deployment next : all) {
                if (next.trigger().datasets().stream().anyMatch(it -> fires(output, it, schemes))
                        && reached.add(next.key())) {
                    outputs(image, next).forEach(open::add);
                }
            }
        }
        return reached.contains(deployment(run));
    }

    /** Returns what the recorded runs of a deployment's current pipelines have written. */
    public static Stream<String> outputs(BarnImage image, Deployment deployment) {
        return image.runs().values().stream()
                .filter(it -> deployment(it).equals(deployment.key()))
                .filter(it ->
                        deployment.members().stream()
                                .anyMatch(member -> member.dagDigest().equals(it.dagDigest())))
                .flatMap(it -> outputs(image, it.run(), it.report()))
                .distinct();
    }

    /** Returns the key of a run's deployment; that of a manual run matches none. */
    public static String deployment(RunRecord run) {
        return Deployment.key(
                run.herd(),
                Optional.ofNullable(run.origin()).map(RunOrigin::deployment).orElse(""));
    }
}
