package io.runink.agent.grant;

import io.runink.agent.wire.RunStreams;
import io.runink.api.dag.Edge;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Wire;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.Endpoint.Role;
import io.runink.posix.Posix;
import java.util.List;

/** Creates this node's ends of the edges between slices. */
final class EdgeGrants {

    private EdgeGrants() {}

    static void open(Assignment assignment, RunStreams wires, DatasetGrants.Granted granted) {
        List<Edge> lines = assignment.plan().lines();
        for (int line = 0; line < lines.size(); line++) {
            Edge edge = lines.get(line);
            SlicePlan from = assignment.plan().sliceOf(edge.from());
            SlicePlan to = assignment.plan().sliceOf(edge.to());
            Wire wire = Wire.of(assignment, edge);
            if (wire == Wire.NETWORK) {
                if (wires.here(from)) {
                    granted.add(from, wires.to(line), end(Role.EDGE_OUT, edge, 0));
                } else if (wires.here(to)) {
                    granted.add(
                            to,
                            wires.from(assignment.nodeOf(from), line),
                            end(Role.EDGE_IN, edge, 0));
                }
            } else if (wires.here(from) && wire == Wire.MEMORY) {
                // The producer allocates the memory, so that its cgroup is charged for it.
                int[] ends = Posix.datagramPair();
                granted.add(
                        from,
                        ends[0],
                        end(Role.RING_OUT, edge, EdgeMemory.slotBytes(from, lines, edge)));
                granted.add(to, ends[1], end(Role.RING_IN, edge, 0));
            } else if (wires.here(from)) {
                int[] ends = Posix.streamPair();
                granted.add(from, ends[0], end(Role.EDGE_OUT, edge, 0));
                granted.add(to, ends[1], end(Role.EDGE_IN, edge, 0));
            }
        }
    }

    private static Endpoint end(Role role, Edge edge, long bytes) {
        return new Endpoint(role, edge.from(), edge.to(), "", bytes);
    }
}
