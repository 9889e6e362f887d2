package io.runink.agent.run;

import io.runink.agent.error.AgentError;
import io.runink.agent.report.FailureDiagnosis;
import io.runink.agent.slice.SliceStatus;
import io.runink.agent.wire.RunStreams;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Usage;
import io.runink.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The coordinator's view of the slices of a run that execute on other nodes. */
final class RemoteSlices {

    /**
     * The outcome of the guests on one node.
     *
     * @param slices the slices that were started
     * @param causes the causes of their failure; empty if all have prepared
     */
    record Outcome(List<SliceStatus> slices, List<FailureDiagnosis.Cause> causes) {

        /** Returns the outcome of slices that could not start. */
        static Outcome failed(List<Problem> problems) {
            return new Outcome(List.of(), List.of(FailureDiagnosis.Cause.known(problems)));
        }
    }

    private final Set<String> nodes;
    private final RunStreams wires;
    private final Map<String, Outcome> outcomes = new ConcurrentSkipListMap<>();

    /** Creates the view, which is empty unless this node is the coordinator. */
    RemoteSlices(Assignment assignment, RunStreams wires) {
        this.nodes = wires.coordinates() ? Set.copyOf(assignment.guests().values()) : Set.of();
        this.wires = wires;
    }

    /** Starts waiting for the outcomes. Each node's agent starts its guests from the assignment. */
    void follow() {
        for (String node : nodes) {
            wires.awaitOutcome(node, json -> outcomes.put(node, read(node, json)));
        }
    }

    private static Outcome read(String node, byte[] json) {
        try {
            return Json.read(json, Outcome.class);
        } catch (IllegalArgumentException e) {
            return Outcome.failed(
                    List.of(
                            AgentError.DEFECT.problem(
                                    "the slice report from node '" + node + "' cannot be parsed",
                                    "report this error, unless the nodes run different versions")));
        }
    }

    /** Returns whether every node has reported its outcome. */
    boolean ended() {
        return outcomes.size() == nodes.size();
    }

    /** Returns the guests that have exited. */
    Stream<SliceStatus> slices() {
        return outcomes.values().stream().flatMap(it -> it.slices().stream());
    }

    /** Returns the failures of the guests. */
    Stream<FailureDiagnosis.Cause> causes() {
        return outcomes.values().stream().flatMap(it -> it.causes().stream());
    }

    /** Returns a warning that lists each guest's node, where its process ID and logs belong. */
    static List<Problem> told(Assignment assignment) {
        if (assignment.guests().isEmpty()) {
            return List.of();
        }
        String where =
                assignment.guests().entrySet().stream()
                        .map(it -> "slice '" + it.getKey() + "' on '" + it.getValue() + "'")
                        .collect(Collectors.joining(", "));
        return List.of(
                AgentError.SEVERAL_NODES.problem(
                        ("the run does not fit on one node, so it was split across several: %s,"
                                        + " the rest on '%s'")
                                .formatted(where, assignment.agent()),
                        "no action is required; the run would be faster on a node with "
                                + Usage.of(assignment.plan()).text(false)));
    }
}
