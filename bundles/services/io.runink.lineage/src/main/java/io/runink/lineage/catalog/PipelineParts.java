package io.runink.lineage.catalog;

import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskPart;
import io.runink.service.catalog.PipelineCatalog.DatasetUse;
import io.runink.service.run.RunSummary;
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
import java.util.function.Function;

/** Finds the datasets that the task of a pipeline has reported. Thread-safe. */
final class PipelineParts {
    /** The use of a dataset by the task. */
    record Use(String uri, boolean writes, DatasetUse use) {}

    /** Identifies the parts of an ended run. An erasure can still change their datasets. */
    private record Report(Path lineage, String run, PartDatasets datasets) {}

    /** An entry takes about 100 bytes for each output. */
    private static final int REPORTS_MAX = 1000;

    private final PartDatasets.Cache cache = new PartDatasets.Cache();
    private final Map<Report, Map<String, List<String>>> links = new ConcurrentHashMap<>();

    /** Omits the inputs that the task writes itself, which would look like cycles. */
    List<Use> of(
            KernelInfo kernel,
            PipelineState pipeline,
            Function<String, Optional<String>> taskNodes) {
        Path lineage = FileKind.LINEAGE.in(kernel.home());
        Map<String, DatasetUse> inputs = new LinkedHashMap<>();
        Map<String, DatasetUse> outputs = new LinkedHashMap<>();
        Map<String, List<String>> upstream = new HashMap<>();
        for (RunSummary run : runs(pipeline).reversed()) {
            PartDatasets parts = cache.in(lineage, run.run());
            if (!parts.isEmpty()) {
                upstream.putAll(links(new Report(lineage, run.run(), parts)));
                String node = taskNodes.apply(run.dag()).orElse(null);
                Function<String, DatasetUse> used =
                        uri ->
                                new DatasetUse(
                                        pipeline.name,
                                        run.dag(),
                                        node,
                                        uri,
                                        run.run(),
                                        run.started(),
                                        null);
                parts.inputs().forEach(it -> inputs.put(it, used.apply(it)));
                parts.built().forEach(it -> outputs.put(it, used.apply(it)));
                for (String uri : parts.outputs()) {
                    outputs.putIfAbsent(
                            uri,
                            new DatasetUse(pipeline.name, run.dag(), node, uri, null, null, null));
                }
            }
        }
        inputs.keySet().removeAll(outputs.keySet());
        List<Use> uses = new ArrayList<>();
        inputs.forEach((uri, use) -> uses.add(new Use(uri, false, use)));
        upstream.forEach(
                (uri, from) -> outputs.computeIfPresent(uri, (_, it) -> it.withInputs(from)));
        outputs.forEach((uri, use) -> uses.add(new Use(uri, true, use)));
        return uses;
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
        RunOrigin origin = latest == null ? null : latest.origin();
        if (origin == null || origin.task() == null) {
            return List.of();
        }
        Set<String> open = new HashSet<>(Set.of(origin.deployment()));
        pipeline.deployments.forEach(it -> open.add(it.name()));
        List<RunSummary> known = new ArrayList<>(pipeline.runs.recent());
        pipeline.runs.writers().forEach(it -> known.add(it.run()));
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
        return runs;
    }
}
