package io.runink.compliance.proof;

import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskPart;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RunUse;
import io.runink.dataset.TaskUse;
import io.runink.service.provenance.Erasure;
import io.runink.service.run.RunFilter;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.history.ReportedParts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The writes since an erasure. A layer has only the times of its first and last write, so only the
 * history shows when each partition was first rebuilt. An expired run can only make that later.
 */
final class RecentWrites {

    /**
     * @param completed whether its {@link DatasetWrite#rewrite} has taken effect
     */
    record Write(DatasetWrite rows, Instant from, Instant until, boolean completed) {}

    private final Findings findings;
    private final Erasure erasure;
    private @Nullable Map<DatasetId, List<Write>> writes;

    RecentWrites(Findings findings, Erasure erasure) {
        this.findings = findings;
        this.erasure = erasure;
    }

    /** Returns the writes to a dataset, oldest first. */
    List<Write> of(DatasetId dataset) {
        if (writes == null) {
            writes = read();
        }
        return writes.getOrDefault(dataset, List.of());
    }

    private Map<DatasetId, List<Write>> read() {
        Map<List<Object>, List<DatasetWrite>> sinks = new HashMap<>();
        return new PastRuns(findings.context())
                .select(
                        RunFilter.ALL
                                .withoutInternal()
                                .where(it -> it.herd().equals(erasure.herd())))
                .filter(it -> it.status().ended() && RunPurpose.of(it) != RunPurpose.TRIAL)
                .filter(it -> until(it).isAfter(erasure.asked()))
                .flatMap(run ->
                        writes(run, sinks).stream()
                                .map(it ->
                                        new Write(
                                                it,
                                                from(run),
                                                until(run),
                                                run.status() == RunStatus.COMPLETED)))
                .sorted(Comparator.comparing(Write::until))
                .collect(Collectors.groupingBy(it -> it.rows().dataset().id()));
    }

    /** A run without a span may be a retry that has reused an earlier result. */
    private static Instant from(RunRecord run) {
        return Optional.ofNullable(run.span()).map(RunRecord.Span::from).orElse(Instant.MIN);
    }

    private static Instant until(RunRecord run) {
        return Optional.ofNullable(run.span()).map(RunRecord.Span::until).orElse(run.started());
    }

    private List<DatasetWrite> writes(RunRecord run, Map<List<Object>, List<DatasetWrite>> sinks) {
        PipelineUse pipeline = findings.searches().pipeline(run).orElse(null);
        if (pipeline == null) {
            return List.of();
        }
        RunUse use = new RunUse(pipeline, Bindings.of(run), findings.records(), _ -> "");
        List<DatasetWrite> all =
                new ArrayList<>(
                        sinks.computeIfAbsent(
                                List.of(pipeline, run.partition()), _ -> ofSinks(use)));
        TaskNode.of(use.dag())
                .filter(it -> !Bindings.of(run).replaced().containsKey(it.node()))
                .ifPresent(it ->
                        all.addAll(
                                new TaskUse(use, it, parts(run))
                                        .writes(part -> part.run().equals(run.run()), true)));
        return List.copyOf(all);
    }

    private static List<DatasetWrite> ofSinks(RunUse use) {
        RunUse.Extent extent = new RunUse.Extent(false, _ -> false, Set.of(), _ -> true);
        return use.dag()
                .nodes(Node.Sink.class)
                .flatMap(it -> use.write(it, extent).stream())
                .toList();
    }

    private List<TaskPart> parts(RunRecord run) {
        try {
            return ReportedParts.of(findings.context().kernel(), run.run());
        } catch (RuninkException _) {
            // Damaged parts are a separate item.
            return List.of();
        }
    }
}
