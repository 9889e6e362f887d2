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
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says whether a run may be a {@link Gang}, and which of its slices may be guests. Pure. */
public final class PortableSlices {

    private PortableSlices() {}

    /**
     * Whether no node is known that could hold a run. One that may yet turn out to see its files
     * does not count: the scheduler keeps the run together if it does.
     *
     * @param asked the node that sees them for sure
     */
    public static boolean wanted(
            Plan plan, Collection<String> storages, Collection<NodeState> nodes, String asked) {
        Usage need = Usage.of(plan);
        return offers(nodes).stream()
                        .filter(it ->
                                it.name().equals(asked) || it.storages().containsAll(storages))
                        .filter(it -> plan.demanded().lacking(it.labels()).isEmpty())
                        .noneMatch(it -> need.fitsIn(Usage.capacity(NodeCapacity.of(it))))
                // One that waits for a label alone stays as nodes of earlier versions read it.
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
     * The slices that only make rows of rows. Sources and sinks stay with their files and the
     * commit, and so do steps that reach hosts: a guest that is cut off must change nothing.
     *
     * @param copied whether other nodes can have the secrets of a slice, and the files of its
     *     command
     */
    public static SortedSet<String> of(Plan plan, Dag dag, Predicate<SlicePlan> copied) {
        Placement placement = dag.placement();
        if (placement != null && !placement.near().isEmpty()) {
            return new TreeSet<>();
        }
        return plan.slices().stream()
                .filter(slice ->
                        slice.nodes().stream()
                                .allMatch(it ->
                                        dag.node(it) instanceof Node.Step
                                                && dag.authority(it).hosts().isEmpty()))
                .filter(copied)
                .map(SlicePlan::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the nodes could hold a run together if they were empty, by its size alone. */
    public static boolean fit(Plan plan, Reach reach, Collection<NodeState> nodes) {
        List<Gang.Room> rooms =
                offers(nodes).stream()
                        .map(it ->
                                new Gang.Room(it.name(), Usage.capacity(NodeCapacity.of(it)), true))
                        .toList();
        return Gang.of(plan, reach.portable()).layOut(rooms).isPresent();
    }
}
