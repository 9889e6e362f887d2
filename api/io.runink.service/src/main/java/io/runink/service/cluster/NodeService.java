package io.runink.service.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.service.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes and drains the nodes that execute runs. In responses, {@code runs} are the runs that
 * the caller may see, and {@code others} counts the rest.
 */
public interface NodeService {

    /**
     * A node.
     *
     * @param role in the Raft group; empty, like the address, if the node is not a member
     * @param committed the last log index that it is known to have, or -1
     * @param status empty if the node has never accepted runs
     * @param until when its runs move to other nodes
     * @param folders that it can share; visible only to callers who may change nodes
     */
    record NodeSummary(
            String name,
            String address,
            String role,
            long committed,
            String status,
            @Nullable Instant since,
            @Nullable Instant until,
            List<String> runs,
            int others,
            long memoryBytes,
            long memoryUsed,
            long cpuMillis,
            long cpuUsed,
            Map<String, String> labels,
            List<String> isolation,
            List<String> folders) {}

    record NodeList(List<NodeSummary> members, boolean restrictedWorkers) {}

    /** Whether workers may only execute the runs that are assigned to them. */
    record WorkerRestriction(boolean restrictedWorkers) {}

    record NodeName(String node) {}

    record NodeDetail(NodeSummary node) {}

    /**
     * A node that is to receive no more runs.
     *
     * @param within how long its runs may continue; null for 10 minutes
     * @param await whether to return only when it has no runs or has stopped draining
     */
    record DrainNode(String node, @Nullable Duration within, boolean await) {}

    /** A node that was drained, with its remaining runs and its current status. */
    record DrainedNode(
            String node, Instant until, List<String> runs, int others, @JsonIgnore String status) {}

    /** A node that was forgotten, with the runs that failed as a result. */
    record ForgottenNode(String forgotten, List<String> runs, int others) {}

    NodeList list(Caller caller);

    NodeDetail show(Caller caller, NodeName request);

    DrainedNode drain(Caller caller, DrainNode request);

    NodeName resume(Caller caller, NodeName request);

    /** Declares that a lost node will not return. */
    ForgottenNode forget(Caller caller, NodeName request);

    /** Restricts all current and future workers to the runs that are assigned to them. */
    WorkerRestriction restrictWorkers(Caller caller);

    /** Lets workers submit commands for their users again. */
    WorkerRestriction trustWorkers(Caller caller);
}
