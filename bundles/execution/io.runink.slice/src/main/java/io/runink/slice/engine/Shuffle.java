package io.runink.slice.engine;

import io.runink.api.slice.Claim;
import io.runink.api.slice.KeySample;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.ShuffleWork;
import io.runink.api.slice.ShuffleWork.Phase;
import io.runink.slice.pipeline.EdgeIndex;
import io.runink.slice.shuffle.KeyedStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Executes a keyed step on an engine. Rows with the same key are sent to the same part. If the step
 * preserves input order, its output is then shuffled back into that order.
 */
final class Shuffle {

    /** With more parts, blocks would have only a few rows: each task writes to every part. */
    private static final int PARTS_MAX = 2_000;

    private final EngineTasks tasks;
    private final Claim claim;
    private final String node;
    private final KeyedStep step;
    private final List<Integer> edges;

    /**
     * Creates the shuffle for a step.
     *
     * @param claim the claim for all nodes on the engine
     */
    Shuffle(EngineTasks tasks, Claim claim, String node) {
        this.tasks = tasks;
        this.claim = claim;
        this.node = node;
        this.step = KeyedStep.of(claim.dag(), node);
        this.edges = EdgeIndex.of(claim.dag()).into(node);
    }

    /**
     * The result of a shuffle.
     *
     * @param answers the results of the step's tasks
     * @param rows the files with the step's output, in row order
     */
    record Outcome(List<PartAnswer> answers, List<String> rows) {}

    /** Executes the step on the output of the preceding stages. */
    Outcome run(List<PartAnswer> before) throws IOException {
        List<List<String>> inputs = edges.stream().map(it -> files(before, it)).toList();
        int files = inputs.stream().mapToInt(List::size).sum();
        int parts = Math.min(PARTS_MAX, inputs.stream().mapToInt(List::size).max().orElse(1));
        List<KeySample> samples =
                step.placed()
                        ? List.of()
                        : tasks.each(
                                work(Phase.SAMPLE, inputs, parts, List.of()),
                                files,
                                KeySample.class);
        List<String> split =
                tasks.each(work(Phase.SPLIT, inputs, parts, samples), files, String.class);
        tasks.remove(inputs.stream().flatMap(List::stream).toList());

        int places = Math.min(PARTS_MAX, inputs.getFirst().size());
        List<PartAnswer> answers =
                tasks.route(
                        split,
                        work(Phase.WORK, inputs, places, List.of()),
                        parts,
                        PartAnswer.class);
        tasks.remove(split);
        EngineTasks.refuse(answers);
        if (!step.placed()) {
            return new Outcome(answers, files(answers, edges.getFirst()));
        }
        List<String> unordered = answers.stream().map(PartAnswer::keys).toList();
        List<PartAnswer> ordered =
                tasks.route(
                        unordered,
                        work(Phase.ORDER, inputs, places, List.of()),
                        places,
                        PartAnswer.class);
        tasks.remove(unordered);
        EngineTasks.refuse(ordered);
        return new Outcome(answers, files(ordered, edges.getFirst()));
    }

    private static List<String> files(List<PartAnswer> answers, int edge) {
        return answers.stream().flatMap(it -> Stream.ofNullable(it.edges().get(edge))).toList();
    }

    private ShuffleWork work(
            Phase phase, List<List<String>> inputs, int parts, List<KeySample> samples) {
        return new ShuffleWork(
                phase,
                claim,
                node,
                tasks.folder(),
                inputs,
                parts,
                bounds(samples, parts),
                latest(samples));
    }

    /** Returns, for each file, the latest timestamp in the files before it. */
    private static List<Long> latest(List<KeySample> samples) {
        List<Long> latest = new ArrayList<>();
        long before = Long.MIN_VALUE;
        for (KeySample sample : samples) {
            latest.add(before);
            before = Math.max(before, sample.latest());
        }
        return latest;
    }

    /** Returns the boundary keys that divide the rows into ranges of about equal size. */
    static List<byte[]> bounds(List<KeySample> samples, int parts) {
        List<Sampled> all = new ArrayList<>();
        samples.forEach(it -> it.keys().forEach(key -> all.add(new Sampled(key, it.rows()))));
        all.sort(Comparator.comparing(Sampled::key, Arrays::compareUnsigned));
        long rows = all.stream().mapToLong(Sampled::rows).sum();
        List<byte[]> bounds = new ArrayList<>();
        long before = 0;
        for (Sampled one : all) {
            while (bounds.size() + 1 < parts && before >= rows * (bounds.size() + 1) / parts) {
                bounds.add(one.key());
            }
            before += one.rows();
        }
        return bounds;
    }

    /** A sampled key and the number of rows that it represents. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Sampled(byte[] key, long rows) {}
}
