package io.runink.servicekit.history;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.history.EndedRun;
import io.runink.service.history.IrregularReads;
import io.runink.service.history.RunGroup;
import io.runink.service.history.Timeline;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunDefinition;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The last completed run of the first release that wrote some outputs. Such a run recorded neither
 * its workspace nor its options, so it belongs to no {@link RunGroup}.
 */
public record FirstReleaseRuns(String herd, String scenario, String dag, EndedRun last) {

    static final RunAggregate<String, FirstReleaseRuns> ALL =
            new RunAggregate<>(
                    "first-release-1",
                    String.class,
                    FirstReleaseRuns.class,
                    FirstReleaseRuns::entry,
                    BinaryOperator.maxBy(
                            Comparator.comparing(FirstReleaseRuns::last, EndedRun.BY_END)));

    private static Optional<Map.Entry<String, FirstReleaseRuns>> entry(RunRecord run) {
        RunReport report = run.report();
        if (run.origin() != null || report == null || run.status() != RunStatus.COMPLETED) {
            return Optional.empty();
        }
        EndedRun last = EndedRun.of(run, report);
        return Optional.of(
                Map.entry(
                        run.herd() + " " + run.dagDigest() + " " + new TreeMap<>(last.outputs()),
                        new FirstReleaseRuns(run.herd(), run.scenario(), run.dagDigest(), last)));
    }

    /**
     * Reconstructs its group. The workspace follows from an output that has the relative path of
     * its sink. Without one, the sources with relative paths are unknown, and are omitted.
     */
    RunGroup group(Optional<Dag> compiled) {
        SortedMap<String, String> replaced = new TreeMap<>();
        String workspace = "";
        for (Node.Sink sink : compiled.stream().flatMap(it -> it.nodes(Node.Sink.class)).toList()) {
            String reported = last.outputs().getOrDefault(sink.name(), "");
            DatasetUri declared = DatasetUri.parse(sink.uri()).orElse(null);
            if (declared != null && reported.startsWith("file:")) {
                Path written = Path.of(URI.create(reported));
                replaced.put(sink.name(), declared.scheme() + "://" + written);
                Path relative = declared.path().normalize();
                if (!relative.isAbsolute() && written.endsWith(relative)) {
                    String text = written.toString();
                    workspace = text.substring(0, text.length() - relative.toString().length());
                }
            }
        }
        if (workspace.isEmpty()) {
            workspace = "/";
            compiled.stream()
                    .flatMap(it -> it.nodes(Node.Source.class))
                    .filter(it -> RemoteUri.parse(it.uri()).isEmpty() && !it.uri().contains(":///"))
                    .forEach(it -> replaced.put(it.name(), "file://" + DatasetUri.DISCARD));
        }
        Bindings bindings = new Bindings("", new TreeMap<>(), new TreeMap<>(), replaced);

        Map<String, Instant> changed = new HashMap<>();
        last.outputs().keySet().forEach(it -> changed.put(it, last.until()));
        return new RunGroup(
                new RunDefinition(herd, scenario, "", dag, workspace, bindings, false),
                last,
                null,
                changed,
                RunGroup.NEVER,
                last.from(),
                Timeline.EMPTY,
                Timeline.EMPTY,
                Timeline.EMPTY,
                Timeline.EMPTY,
                IrregularReads.NONE,
                false);
    }
}
