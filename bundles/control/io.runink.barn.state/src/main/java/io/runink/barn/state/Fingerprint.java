package io.runink.barn.state;

import io.runink.api.barn.BarnImage;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A hash of the state, which nodes compare to detect divergence.
 *
 * @param revision the revision of the state's image
 */
public record Fingerprint(long revision, String hash) {

    public static Fingerprint of(State state) {
        State compared =
                new State(withoutAccess(state.image()), state.clients(), state.decisions());
        return new Fingerprint(state.image().revision(), Sha256.hex(Json.bytes(compared)));
    }

    /**
     * Removes the file access settings of runs from the image. Nodes of the first release drop
     * them, and so does every node that loads a snapshot from such a node.
     */
    private static BarnImage withoutAccess(BarnImage image) {
        SortedMap<String, RunRecord> runs = new TreeMap<>(image.runs());
        runs.replaceAll((_, run) ->
                Replay.moved(run, run.status(), withoutAccess(run.publications()), run.report()));
        SortedMap<String, Assignment> assignments = new TreeMap<>(image.assignments());
        assignments.replaceAll((_, assignment) -> assignment.accessible(""));
        return Replay.runs(image, image.revision(), runs, assignments);
    }

    private static List<RunRecord.Publication> withoutAccess(List<RunRecord.Publication> files) {
        return files.stream()
                .map(it -> new RunRecord.Publication(it.staged(), it.target(), it.sha256()))
                .toList();
    }
}
