package io.runink.service.preview;

import io.runink.api.dag.RemoteUri;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.service.Caller;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and edits dead-letter queues in buckets. Slices do the work with the current login of the
 * queue's connection, so the caller must be able to start runs in the herd.
 */
public interface BucketQueues {

    /**
     * Selects the files of all runs.
     *
     * @param run a run that wrote to one of the directories
     * @param directories a URI that ends in a slash, and may contain wildcards
     * @param target the local directory for the copies
     */
    record Download(RunRecord run, String directories, Path target) {}

    /**
     * The downloaded rows by run ID, in JSON Lines format.
     *
     * @param versions whether the bucket may also retain earlier versions of such files
     */
    record Copies(Map<String, Path> byRun, boolean versions) {}

    /**
     * Changes to the files of a run.
     *
     * @param lines the new lines, without personal values, by the SHA-256 digest of the old ones
     */
    record Edit(RunRecord run, Map<String, String> lines) {}

    /** Returns the directory of a run's queue, if it is in a bucket. */
    static Optional<String> directory(RunRecord run) {
        return Optional.ofNullable(run.report())
                .map(RunReport::dlq)
                .map(RunReport.DlqFigures::uri)
                .filter(it -> RemoteUri.parse(it).isPresent());
    }

    /**
     * Returns the home's copy of a run's queue, after downloading it if necessary.
     *
     * @throws io.runink.api.error.RuninkException if the run is not published, or rows are missing
     */
    Path retain(Caller caller, RunRecord run);

    /** Copies the files that exist now. */
    Copies download(Caller caller, Download download);

    /** Replaces lines, atomically for each file. The erasure service checks the approval. */
    void edit(Caller caller, Edit edit);
}
