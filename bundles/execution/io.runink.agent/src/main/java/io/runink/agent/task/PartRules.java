package io.runink.agent.task;

import io.runink.api.barn.BarnImage;
import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.scheme.Schemes;
import io.runink.api.task.TaskPart;
import io.runink.support.run.DatasetTriggers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what a retry may reuse, and what the parts of a task trigger. Has no effects. */
record PartRules(BarnImage image, RunRecord run, Schemes schemes) {

    static Stream<String> datasets(TaskPart part) {
        return Stream.concat(
                part.inputs().stream(), Stream.ofNullable(part.output()).map(TaskPart.Output::uri));
    }

    /**
     * Returns the parts of an earlier attempt. Those whose datasets another run may have changed
     * since count as skipped, because the states of datasets assume that this run has read the
     * current data.
     *
     * @param stored returns the parts of a run
     */
    List<TaskPart> inherited(String attempt, Function<String, List<TaskPart>> stored) {
        List<TaskPart> parts = stored.apply(attempt);
        RunRecord earlier = image.runs().get(attempt);
        if (parts.isEmpty() || earlier == null) {
            return parts.stream().map(PartRules::outdated).toList();
        }
        Instant since =
                Optional.ofNullable(earlier.span())
                        .map(RunRecord.Span::from)
                        .orElse(earlier.started());
        Set<String> changed =
                image.runs().values().stream()
                        .filter(it -> !it.status().ended() || until(it).isAfter(since))
                        .filter(it -> !image.taskKey(it.run()).equals(image.taskKey(attempt)))
                        .flatMap(it ->
                                Stream.concat(
                                        writes(it),
                                        stored.apply(it.run()).stream()
                                                .flatMap(part -> part.written().stream())
                                                .map(TaskPart.Output::uri)))
                        .collect(Collectors.toSet());
        Set<String> stale =
                parts.stream()
                        .flatMap(PartRules::datasets)
                        .distinct()
                        .filter(uri ->
                                changed.contains(uri)
                                        || changed.stream()
                                                .anyMatch(it ->
                                                        DatasetOverlap.exists(it, uri, schemes)))
                        .collect(Collectors.toSet());
        return parts.stream()
                .map(it -> datasets(it).anyMatch(stale::contains) ? outdated(it) : it)
                .toList();
    }

    private static Instant until(RunRecord ended) {
        return Optional.ofNullable(ended.span())
                .map(RunRecord.Span::until)
                .orElseGet(() ->
                        ended.started()
                                .plusMillis(
                                        Optional.ofNullable(ended.report())
                                                .map(RunReport::millis)
                                                .orElse(0L)));
    }

    private static TaskPart outdated(TaskPart part) {
        return part.with(TaskPart.Status.SKIPPED);
    }

    private Stream<String> writes(RunRecord other) {
        return DatasetTriggers.outputs(image, other.run(), other.report());
    }

    /** Returns the datasets of triggers, as those spell them, that contain any of these outputs. */
    List<String> triggering(List<String> outputs, Consumer<Problem> warnings) {
        List<String> uris = new ArrayList<>();
        for (String uri : awaited(outputs)) {
            if (DatasetTriggers.closesCycle(image, run, uri, schemes)) {
                warnings.accept(
                        TaskError.NOT_TRIGGERED.problem(
                                "'" + uri + "' triggers nothing, because it would start a cycle",
                                "run one deployment of the cycle on a schedule instead"));
            } else {
                uris.add(uri);
            }
        }
        return uris;
    }

    private List<String> awaited(List<String> outputs) {
        return image.automation().deployments().values().stream()
                .flatMap(it -> it.deployment().trigger().datasets().stream())
                .distinct()
                .filter(uri ->
                        outputs.stream().anyMatch(it -> DatasetTriggers.fires(it, uri, schemes)))
                .toList();
    }
}
