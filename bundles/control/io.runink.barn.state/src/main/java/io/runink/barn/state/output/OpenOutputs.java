package io.runink.barn.state.output;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunStatus;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the outputs of runs that are committed but not finished. These outputs are being renamed
 * into place, or will be after a crash. Two runs that renamed concurrently could leave a mix of
 * files from both. All methods are pure.
 */
public final class OpenOutputs {

    private OpenOutputs() {}

    /** An output that a run has in common with a committed run. */
    public record Taken(String target, String run) {}

    /**
     * Returns the first of a run's outputs that another run is publishing, or empty if the run may
     * commit.
     *
     * <p>Nodes of the first release would abandon a run that has to wait, so this check applies
     * only once every node accepts runs from other nodes.
     */
    public static Optional<Taken> taken(
            String run, List<Publication> publications, BarnImage image) {
        Assignment own = image.assignments().get(run);
        if (own == null || (image.nodes().isEmpty() && !own.agent().equals(Barn.ALONE))) {
            return Optional.empty();
        }
        Set<String> targets =
                publications.stream().map(Publication::target).collect(Collectors.toSet());
        for (Assignment other : image.assignments().values()) {
            RunRecord record = image.runs().get(other.run());
            if (record == null
                    || record.status() != RunStatus.COMMITTING
                    || other.run().equals(run)) {
                continue;
            }
            for (Publication it : record.publications()) {
                if (targets.contains(it.target()) && !apart(it, own, other, image)) {
                    return Optional.of(new Taken(it.target(), other.run()));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Whether a path certainly refers to different files on two nodes: both nodes have identified
     * the containing directory, and the directories differ.
     */
    private static boolean apart(
            Publication output, Assignment one, Assignment other, BarnImage image) {
        if (output.remote() || one.agent().equals(other.agent())) {
            return false;
        }
        Set<String> here = folders(output.target(), image.automation().queue().get(one.run()));
        Set<String> there = folders(output.target(), image.automation().queue().get(other.run()));
        return !here.isEmpty() && !there.isEmpty() && Collections.disjoint(here, there);
    }

    /**
     * Returns the known directories that contain a file; none if the run uses an unidentified one.
     */
    private static Set<String> folders(String file, @Nullable QueuedRun of) {
        Set<String> around = new HashSet<>();
        for (String storage : of == null ? List.<String>of() : List.copyOf(of.storages())) {
            if (storage.startsWith(NodeOffer.own(""))) {
                return Set.of();
            }
            if (Path.of(file).startsWith(storage.substring(storage.indexOf(' ') + 1))) {
                around.add(storage);
            }
        }
        return Collections.unmodifiableSet(around);
    }
}
