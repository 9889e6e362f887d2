package io.runink.control.partition;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunRequest;
import io.runink.api.table.Tables;
import io.runink.control.error.ControlError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Rejects deployments whose partitions would overwrite each other's data. */
public final class PartitionCheck {

    private PartitionCheck() {}

    /**
     * Checks a pipeline against the rules that it is deployed with.
     *
     * @throws RuninkException listing every problem
     */
    public static void check(RunRequest request, Rules rules, Plugins plugins) {
        if (rules.partition() == Partition.NONE) {
            RunRequest _ = PartitionFiller.fill(request);
            return;
        }
        PartitionKey one = PartitionKey.SAMPLE.first(rules.partition().unit());
        RunRequest _ = PartitionFiller.fill(request.partitioned(one.text()));
        List<Problem> problems = new ArrayList<>();
        if (rules.overlap() == Rules.Overlap.TOGETHER) {
            problems.add(
                    ControlError.PARTITIONS_MEET.problem(
                            "the overlap rule is 'together', but runs that are partitioned by '"
                                    + rules.partition().text()
                                    + "' must run one at a time",
                            "omit '--overlap together'; to process several partitions at once,"
                                    + " use 'runi backfill --together'"));
        }
        Dag dag = request.archive().dag();
        Map<String, String> readingOn = IncrementalFlow.of(dag.nodes(), dag.edges(), plugins);
        for (Node node : dag.nodes()) {
            if (node instanceof Node.Source && readingOn.containsKey(node.name())) {
                problems.add(
                        ControlError.READS_ON.problem(
                                "source '"
                                        + node.name()
                                        + "' is incremental, so it cannot read a single partition",
                                "remove 'since' and filter on the partition in a condition, or"
                                        + " deploy without '--partition'"));
            } else if (shared(node, request, one)) {
                problems.add(
                        ControlError.SHARED_OUTPUT.problem(
                                "'"
                                        + node.name()
                                        + "' has the same URI for every "
                                        + rules.partition().text()
                                        + ", so each run would replace the output of the previous"
                                        + " one",
                                "add {"
                                        + rules.partition().text()
                                        + "} to its URI, or make it append"));
            }
        }
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    /** Returns whether a node replaces a dataset that the next partition's run also writes. */
    private static boolean shared(Node node, RunRequest request, PartitionKey one) {
        boolean keeps =
                switch (node) {
                    case Node.Sink sink ->
                            sink.appends()
                                    || Tables.keyed(sink)
                                    || varies(Tables.replacedPart(sink), one);
                    case Node.Dlq dlq -> dlq.appends();
                    case Node.Source _, Node.Step _ -> true;
                };
        String uri = request.outputs().getOrDefault(node.name(), Placeholders.uri(node));
        boolean nowhere =
                uri.isEmpty() || DatasetUri.parse(uri).filter(DatasetUri::discards).isPresent();
        return !keeps && !nowhere && !varies(uri, one);
    }

    private static boolean varies(String text, PartitionKey one) {
        return !one.fill(text).equals(one.plus(1).fill(text));
    }
}
