package io.runink.control.node;

import io.runink.api.barn.Barn;
import io.runink.api.error.Problem;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.control.error.ControlError;
import io.runink.control.node.MonitorRequest.What;
import io.runink.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Monitors the runs of all nodes by forwarding requests to the node that executes the run.
 *
 * @param here the monitor for this node's runs
 * @param link the link to the other nodes; null if there are none
 */
public record ClusterMonitor(RunMonitor here, Barn barn, @Nullable NodeLink link)
        implements RunMonitor {

    private static final long ANSWER_SECONDS_MAX = 2;

    /** The progress of a run whose node does not respond; the run may be about to restart. */
    private static final RunProgress UNKNOWN = new RunProgress(0, 0, 0, 0, 0);

    /** Queries the node that executes a run; null if the run is local or unassigned. */
    private @Nullable Asked asked(String run, What what) {
        if (link == null || barn.alone()) {
            return null;
        }
        Assignment assignment = barn.image().assignments().get(run);
        if (assignment == null || assignment.agent().equals(barn.node())) {
            return null;
        }
        byte[] question = Json.bytes(new MonitorRequest(what, run));
        try {
            return new Asked(
                    assignment.agent(),
                    Json.read(
                            link.ask(assignment.agent(), MonitorRequest.TOPIC, question)
                                    .get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS),
                            MonitorResponse.class));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Asked(assignment.agent(), null);
        } catch (ExecutionException | TimeoutException e) {
            return new Asked(assignment.agent(), null);
        }
    }

    /** The response of a node; null if it did not respond. */
    private record Asked(String node, @Nullable MonitorResponse answer) {}

    @Override
    public Optional<RunProgress> progress(String run) {
        Optional<RunProgress> own = here.progress(run);
        Asked asked = own.isPresent() ? null : asked(run, What.PROGRESS);
        if (asked == null) {
            return own;
        }
        MonitorResponse answer = asked.answer();
        return answer == null ? Optional.of(UNKNOWN) : Optional.ofNullable(answer.progress());
    }

    @Override
    public List<Problem> outstanding(String run) {
        Asked asked = asked(run, What.OUTSTANDING);
        return asked == null ? here.outstanding(run) : problems(asked, run);
    }

    @Override
    public List<Problem> spoiled(RunRecord held) {
        Asked asked = asked(held.run(), What.SPOILED);
        return asked == null ? here.spoiled(held) : problems(asked, held.run());
    }

    private static List<Problem> problems(Asked asked, String run) {
        MonitorResponse answer = asked.answer();
        return answer == null
                ? List.of(
                        ControlError.NODE_SILENT.problem(
                                "run '"
                                        + run
                                        + "' is on node '"
                                        + asked.node()
                                        + "', which is not responding",
                                "start the node, or check its status with 'runi nodes list'"))
                : answer.problems();
    }
}
