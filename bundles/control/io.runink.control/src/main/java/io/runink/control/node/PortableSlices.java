package io.runink.control.node;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placement;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Gang;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Usage;
import io.runink.api.run.Reach;
import io.runink.api.runtime.RuntimeLock;
import io.runink.api.table.Tables;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Determines whether a run may be a {@link Gang}, and which of its slices may be guests. */
public final class PortableSlices {

    private PortableSlices() {}

    /**
     * Returns whether no node is known to have capacity for the whole run. Nodes whose access to
     * its files is unconfirmed do not count; if it is confirmed, the scheduler does not split it.
     *
     * @param asked the submitting node, which is known to have access
     */
    public static boolean wanted(
            Plan plan, Collection<String> storages, Collection<NodeState> nodes, String asked) {
        Usage need = Usage.of(plan);
        return offers(nodes).stream()
                        .filter(it ->
                                it.name().equals(asked) || it.storages().containsAll(storages))
                        .filter(it -> plan.demanded().lacking(it.labels()).isEmpty())
                        .noneMatch(it -> need.fitsIn(Usage.capacity(NodeCapacity.of(it))))
                // A run that only waits for a label stays readable by older nodes.
                && offers(nodes).stream()
                        .anyMatch(it -> !need.fitsIn(Usage.capacity(NodeCapacity.of(it))));
    }

    private static List<NodeOffer> offers(Collection<NodeState> nodes) {
        return nodes.stream()
                .filter(it -> it.status() != NodeState.Status.LOST)
                .map(NodeState::offer)
                .toList();
    }

    /**
     * Returns the slices that only transform rows. Sources and sinks stay with their files and the
     * commit, as do steps that reach hosts, because a partitioned guest must have no side effects.
     *
     * @param copied the test for whether other nodes can obtain a slice's secrets and command files
     */
    public static SortedSet<String> of(Plan plan, Dag dag, Predicate<SlicePlan> copied) {
        Placement placement = dag.placement();
        // Guests receive no bookmarks, so they could not tell changes from a snapshot.
        if ((placement != null && !placement.near().isEmpty()) || Tables.capturesChanges(dag)) {
            return new TreeSet<>();
        }
        return plan.slices().stream()
                .filter(slice ->
                        slice.nodes().stream()
                                .allMatch(it ->
                                        dag.node(it) instanceof Node.Step
                                                && dag.authority(it).hosts().isEmpty()))
                // Only the run's own node builds its runtimes.
                .filter(it -> RuntimeLock.nameOf(dag.node(it.nodes().getFirst())).isEmpty())
                .filter(copied)
                .map(SlicePlan::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the nodes, if idle, would together have enough capacity for a run. */
    public static boolean fit(Plan plan, Reach reach, Collection<NodeState> nodes) {
        List<Gang.Room> rooms =
                offers(nodes).stream()
                        .map(it ->
                                new Gang.Room(it.name(), Usage.capacity(NodeCapacity.of(it)), true))
                        .toList();
        return Gang.of(plan, reach.portable()).layOut(rooms).isPresent();
    }
}
