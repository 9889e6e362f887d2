package io.runink.agent.slice;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunRecord;
import io.runink.spi.change.LogBookmark;
import io.runink.support.run.RunAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Determines how the pool serves one run: with reused slices, spare ones, or only new ones. */
public final class SliceDemand {

    private final Assignment assignment;
    private final Dag dag;
    private final ReuseKey.@Nullable Owner owner;
    private final boolean spares;

    /** Null unless the run's slices may retain connections for this deployment. */
    private final @Nullable Deployment deployment;

    private final Map<String, String> bookmarks;

    private SliceDemand(
            Assignment assignment,
            Dag dag,
            ReuseKey.@Nullable Owner owner,
            boolean spares,
            @Nullable Deployment deployment,
            Map<String, String> bookmarks) {
        this.assignment = assignment;
        this.dag = dag;
        this.owner = owner;
        this.spares = spares;
        this.deployment = deployment;
        this.bookmarks = bookmarks;
    }

    /** Returns the demand of a run that processes rows. */
    public static SliceDemand of(
            Assignment assignment, RunRecord record, Dag dag, BarnImage image, Barn barn) {
        Herd herd = image.herds().get(record.herd());

        // Only the coordinator knows whether the run succeeds.
        boolean guest = !assignment.agent().equals(barn.node());
        // An older node could neither store the report nor retire slices for an erasure.
        if (herd == null || !herd.reusesSlices() || guest || !barn.upgraded()) {
            return new SliceDemand(assignment, dag, null, true, null, Map.of());
        }
        return new SliceDemand(
                assignment,
                dag.at(assignment.uris()),
                ReuseKey.Owner.of(herd, record, assignment).orElse(null),
                true,
                Retention.deployment(record, image).orElse(null),
                Map.of());
    }

    /** Returns the demand of a slice that only commits or aborts earlier work. */
    public static SliceDemand once(Assignment assignment, Dag dag) {
        return new SliceDemand(assignment, dag, null, false, null, Map.of());
    }

    /** Returns the demand of the same run, whose sources resume from these bookmarks. */
    public SliceDemand from(Map<String, String> positions) {
        return new SliceDemand(assignment, dag, owner, spares, deployment, positions);
    }

    /** Returns the consumers of the change logs that a slice reads. */
    Set<String> consumers(SlicePlan slice) {
        return slice.nodes().stream()
                .filter(it ->
                        bookmarks.containsKey(it)
                                && dag.node(it) instanceof Node.Source source
                                && !source.changes().isEmpty())
                .flatMap(it -> LogBookmark.parse(bookmarks.getOrDefault(it, "")).stream())
                .map(LogBookmark::consumer)
                .collect(Collectors.toSet());
    }

    Assignment assignment() {
        return assignment;
    }

    /** Returns whether the pool should start replacements for slices that have no key. */
    boolean spares() {
        return spares;
    }

    /** Returns the reuse key of a slice; empty if it serves only this claim. */
    Optional<ReuseKey> key(SliceRequest request, SliceLauncher.Shape shape) {
        return Optional.ofNullable(owner)
                .map(it -> ReuseKey.of(it, request, shape, dag, assignment.plan().dagDigest()))
                .filter(it -> it.builtIn() || !RunAttributes.of(assignment).oneOff())
                .map(it -> retaining(it, request.plan()));
    }

    private ReuseKey retaining(ReuseKey key, SlicePlan slice) {
        return Optional.ofNullable(deployment)
                .flatMap(it -> Retention.of(it, assignment, slice, key, consumers(slice)))
                .map(key::retaining)
                .orElse(key);
    }
}
