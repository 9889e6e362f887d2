package io.runink.agent.report;

import io.runink.agent.error.AgentError;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.api.table.ReadGaps;
import io.runink.api.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the sinks that would remove rows although a source has a gap. Has no side effects. */
final class UnprovenRemovals {

    private UnprovenRemovals() {}

    /** Returns a reason to hold the run for each such sink. */
    static List<Problem> of(Dag dag, ReadGaps gaps, Map<String, Written> outputs) {
        List<Problem> holds = new ArrayList<>();
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            Written output = outputs.get(sink.name());
            if (output == null || output.prepared() == null) {
                continue;
            }
            Long missing = output.missing();
            if (Tables.followsDeletes(sink) && (missing == null || missing > 0)) {
                String effect =
                        missing == null
                                ? "may delete rows"
                                : "would delete " + missing + (missing == 1 ? " row" : " rows");
                gaps.before(sink.name()).stream()
                        .findFirst()
                        .ifPresent(it -> holds.add(hold(sink, effect, it)));
            } else if (sink.options().getOrDefault("mode", List.of()).contains("replace")) {

                gaps.before(sink.name()).stream()
                        .filter(it -> blocksReplacement(it, output))
                        .findFirst()
                        .ifPresent(it -> holds.add(hold(sink, "would replace its rows", it)));
            }
        }
        return holds;
    }

    /** Many programs write an empty file for a part without rows, so that alone is no evidence. */
    private static boolean blocksReplacement(ReadGaps.Gap gap, Written output) {
        return switch (gap.kind()) {
            case REQUESTED -> false;
            case AMBIGUOUS -> output.rows() == 0;
            case HIDDEN -> true;
        };
    }

    /** Returns the inputs of a single run. Those of a deployment are its regular datasets. */
    static Map<String, String> replacedInputs(RunRecord run) {
        RunOrigin origin = run.origin();
        return origin == null || !origin.deployment().isEmpty() ? Map.of() : origin.inputs();
    }

    private static Problem hold(Node.Sink sink, String effect, ReadGaps.Gap gap) {
        return AgentError.INCOMPLETE_SOURCE.problem(
                "sink '" + sink.name() + "' " + effect + ", but " + gap.text(),
                "discard the run, or publish it if it has all rows; to accept this in every run,"
                        + " add complete=true to the source");
    }
}
