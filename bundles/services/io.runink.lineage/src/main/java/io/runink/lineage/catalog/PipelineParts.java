package io.runink.lineage.catalog;

import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.api.task.TaskPart;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetId;
import io.runink.service.run.RunSummary;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.PartDatasets;
import io.runink.servicekit.history.ReportedParts;
import io.runink.support.home.FileKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Finds the datasets that the task of a pipeline has last reported. They replace a declaration, and
 * include the outputs of skipped parts, which have no record. Thread-safe.
 */
final class PipelineParts {

    /** Identifies the parts of an ended run. An erasure can still change their datasets. */
    private record Report(Path lineage, String run, PartDatasets datasets) {}

    /** An entry takes about 100 bytes for each output. */
    private static final int REPORTS_MAX = 1000;

    private final PartDatasets.Cache cache = new PartDatasets.Cache();
    private final Map<Report, Map<String, List<String>>> links = new ConcurrentHashMap<>();

    /** Omits the inputs that the task writes itself, which would look like cycles. */
    List<Use> of(ServiceContext context, PipelineState pipeline, String node) {
        Path lineage = FileKind.LINEAGE.in(context.kernel().home());
        Map<String, String> inputs = new LinkedHashMap<>();
        Map<String, String> outputs = new LinkedHashMap<>();
        Map<String, List<String>> upstream = new HashMap<>();
        for (RunSummary run : runs(pipeline).reversed()) {
            PartDatasets parts = cache.in(lineage, run.run());
            if (!parts.isEmpty()) {
                upstream.putAll(links(new Report(lineage, run.run(), parts)));
                String deployment = deployed(pipeline, run);
                parts.inputs().forEach(it -> inputs.put(it, deployment));
                parts.outputs().forEach(it -> outputs.put(it, deployment));
            }
        }
        inputs.keySet().removeAll(outputs.keySet());
        inputs.putAll(outputs);
        Schemes schemes = context.plugins().schemes();
        List<Use> uses = new ArrayList<>();
        inputs.forEach((uri, deployment) ->
                Dataset.of(pipeline.herd, uri, schemes)
                        .map(it ->
                                new Use(
                                        it,
                                        uri,
                                        pipeline.name,
                                        node,
                                        outputs.containsKey(uri),
                                        Use.Basis.CURRENT,
                                        null,
                                        deployment,
                                        upstream.get(uri)))
                        .ifPresent(uses::add));
        return uses;
    }

    /** Returns the outputs that the parts of a run have built. */
    Set<DatasetId> built(ServiceContext context, String herd, String run) {
        Schemes schemes = context.plugins().schemes();
        return cache.in(FileKind.LINEAGE.in(context.kernel().home()), run).built().stream()
                .flatMap(it -> Dataset.of(herd, it, schemes).stream())
                .map(Dataset::id)
                .collect(Collectors.toSet());
    }

    private static String deployed(PipelineState pipeline, RunSummary run) {
        return pipeline.deployments.stream()
                .map(Deployment::name)
                .filter(it -> it.equals(run.deployment()))
                .findFirst()
                .orElse("");
    }

    /** Returns the inputs of each output, including those of skipped parts. */
    private Map<String, List<String>> links(Report report) {
        if (links.size() >= REPORTS_MAX) {
            links.clear();
        }
        try {
            return links.computeIfAbsent(report, PipelineParts::read);
        } catch (RuninkException _) {
            // The outputs then depend on all inputs of the task.
            return Map.of();
        }
    }

    private static Map<String, List<String>> read(Report report) {
        Map<String, List<String>> inputs = new HashMap<>();
        for (TaskPart part : ReportedParts.in(report.lineage(), report.run())) {
            TaskPart.Output output = part.output();
            if (output != null) {
                List<String> from =
                        inputs.computeIfAbsent(output.uri().intern(), _ -> new ArrayList<>());
                part.inputs().stream()
                        .filter(it -> !it.equals(output.uri()))
                        .forEach(it -> from.add(it.intern()));
            }
        }
        return inputs;
    }

    /** Returns the ended runs since the last completed one of each deployment, newest first. */
    private static List<RunSummary> runs(PipelineState pipeline) {
        PipelineRuns.Execution latest = pipeline.runs.latest();
        if (latest == null || !latest.task()) {
            return List.of();
        }
        Set<String> open = new HashSet<>();
        open.add(Objects.requireNonNullElse(latest.run().deployment(), ""));
        pipeline.deployments.forEach(it -> open.add(it.name()));
        List<RunSummary> known = new ArrayList<>(pipeline.runs.recent());
        Optional.ofNullable(pipeline.runs.published()).ifPresent(it -> known.add(it.run()));
        List<RunSummary> runs = new ArrayList<>();
        for (RunSummary run : known) {
            String deployment = Objects.requireNonNullElse(run.deployment(), "");
            RunStatus status = RunStatus.valueOf(run.status().toUpperCase(Locale.ROOT));
            if (status.ended() && (open.contains(deployment) || runs.isEmpty())) {
                runs.add(run);
                if (status == RunStatus.COMPLETED) {
                    open.remove(deployment);
                }
            }
        }
        return List.copyOf(runs);
    }
}
