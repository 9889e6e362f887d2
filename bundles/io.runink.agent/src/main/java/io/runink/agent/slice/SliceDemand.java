package io.runink.agent.slice;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Determines how the pool serves one run: with reused slices, spare ones, or only new ones. */
public final class SliceDemand {

    private final Assignment assignment;
    private final Dag dag;
    private final ReuseKey.@Nullable Owner owner;
    private final boolean spares;

    private SliceDemand(
            Assignment assignment, Dag dag, ReuseKey.@Nullable Owner owner, boolean spares) {
        this.assignment = assignment;
        this.dag = dag;
        this.owner = owner;
        this.spares = spares;
    }

    /** Returns the demand of a run that processes rows. */
    public static SliceDemand of(
            Assignment assignment, RunRecord record, Dag dag, BarnImage image, Barn barn) {
        Herd herd = image.herds().get(record.herd());

        // Only the coordinator knows whether the run succeeds.
        boolean guest = !assignment.agent().equals(barn.node());
        // An older node could neither store the report nor retire slices for an erasure.
        if (herd == null || !herd.reusesSlices() || guest || !barn.upgraded()) {
            return new SliceDemand(assignment, dag, null, true);
        }
        return new SliceDemand(
                assignment,
                dag.at(assignment.uris()),
                ReuseKey.Owner.of(herd, record, assignment).orElse(null),
                true);
    }

    /** Returns the demand of a slice that only commits or aborts earlier work. */
    public static SliceDemand once(Assignment assignment, Dag dag) {
        return new SliceDemand(assignment, dag, null, false);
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
                .filter(it -> it.builtIn() || !assignment.again().containsKey(RunRequest.ONE_OFF));
    }
}
