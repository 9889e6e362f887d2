package io.runink.slice.engine;

import io.runink.api.dag.Node;
import io.runink.api.slice.Claim;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.api.slice.SourcePart;
import io.runink.slice.pipeline.EdgeIndex;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Executes the nodes of a slice stage by stage. Within a stage, parts are independent. Where a step
 * needs rows from several parts, a {@link Shuffle} repartitions them.
 */
final class EngineStages {

    private final EngineTasks tasks;
    private final Claim claim;

    /**
     * Creates the executor.
     *
     * @param claim the claim for all nodes on the engine, without budgets
     */
    EngineStages(EngineTasks tasks, Claim claim) {
        this.tasks = tasks;
        this.claim = claim;
    }

    /**
     * Returns the results of all parts, in row order within each stage.
     *
     * @param snapshots closed as soon as the sources have been read
     */
    List<PartAnswer> run(List<SourcePart> sources, Closeable snapshots) throws IOException {
        List<PartAnswer> all = new ArrayList<>();
        for (Map.Entry<String, List<String>> stage : EngineDag.stages(claim).entrySet()) {
            all.addAll(
                    stage.getKey().equals(EngineDag.SOURCES)
                            ? new PartRounds(tasks, claim, stage.getValue(), sources).run()
                            : behind(stage.getKey(), stage.getValue(), all));
            snapshots.close();
        }
        if (claim.dag().node(claim.slice().nodes().getLast()) instanceof Node.Dlq queue) {
            all.addAll(rejected(queue.name(), all));
        }
        return all;
    }

    /** Writes the rows that keyed steps have rejected, since their tasks have no sinks. */
    private List<PartAnswer> rejected(String queue, List<PartAnswer> before) throws IOException {
        List<String> files =
                before.stream()
                        .filter(it ->
                                it.prepared() instanceof Prepared part
                                        && part.nodes().stream()
                                                .anyMatch(node -> node.rejected() > 0))
                        .flatMap(it -> it.edges().entrySet().stream())
                        .filter(it -> it.getKey() > PartAnswer.ORIGINS)
                        .filter(it -> claim.dag().edges().get(it.getKey()).to().equals(queue))
                        .map(Map.Entry::getValue)
                        .toList();
        return new PartRounds(tasks, claim, List.of(queue), parts(queue, files)).run();
    }

    private List<SourcePart> parts(String node, List<String> files) throws IOException {
        List<SourcePart> parts = new ArrayList<>();
        for (String file : files) {
            long bytes = tasks.files().staging().size(tasks.own(file));
            parts.add(SourcePart.whole(node, parts.size(), "rows://" + file, bytes, null));
        }
        return parts;
    }

    /** Executes a keyed step and its downstream nodes. */
    private List<PartAnswer> behind(String step, List<String> nodes, List<PartAnswer> before)
            throws IOException {
        Shuffle.Outcome met = new Shuffle(tasks, claim, step).run(before);
        List<SourcePart> parts = parts(step, met.rows());
        List<PartAnswer> answers =
                new PartRounds(tasks, EngineDag.behind(claim, step), nodes, parts).run();
        tasks.remove(met.rows());
        StepTotals totals = new StepTotals(step, EdgeIndex.of(claim.dag()).into(step));
        totals.agree(met.answers(), answers);
        List<PartAnswer> both = new ArrayList<>(totals.ofStep(met.answers()));
        both.addAll(totals.ofRules(answers));
        return both;
    }
}
