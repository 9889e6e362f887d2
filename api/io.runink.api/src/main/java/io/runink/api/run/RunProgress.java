package io.runink.api.run;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a run.
 *
 * @param read rows read so far
 * @param written rows written so far
 * @param quarantined rows rejected so far
 * @param bytesRead source bytes read so far
 * @param bytesTotal the total size of the sources; 0 if unknown
 * @param steps the steps that have started on the coordinating node
 * @param parts those of the run's task; null without a task, and from an older node
 */
public record RunProgress(
        long read,
        long written,
        long quarantined,
        long bytesRead,
        long bytesTotal,
        List<StepProgress> steps,
        @Nullable PartCount parts) {

    /** How many parts have ended, in any way, and how many the task has reported. */
    public record PartCount(int finished, int total) {}

    /**
     * The rows of a step so far.
     *
     * @param rowsPerSecond the average since its slice started, of rows in or out, whichever are
     *     more
     */
    public record StepProgress(
            String step, long rowsIn, long rowsOut, long rejected, long rowsPerSecond) {}

    public RunProgress {
        // An older node reports no steps.
        steps = steps == null ? List.of() : List.copyOf(steps);
    }

    /** Creates the progress of a run without a task. */
    public RunProgress(
            long read,
            long written,
            long quarantined,
            long bytesRead,
            long bytesTotal,
            List<StepProgress> steps) {
        this(read, written, quarantined, bytesRead, bytesTotal, steps, null);
    }

    /** Creates a progress without steps. */
    public RunProgress(long read, long written, long quarantined, long bytesRead, long bytesTotal) {
        this(read, written, quarantined, bytesRead, bytesTotal, List.of());
    }

    /** Returns a copy with these steps. */
    public RunProgress with(List<StepProgress> started) {
        return new RunProgress(read, written, quarantined, bytesRead, bytesTotal, started, parts);
    }

    /** Returns a copy with the progress of a task. */
    public RunProgress withParts(PartCount count) {
        return new RunProgress(read, written, quarantined, bytesRead, bytesTotal, steps, count);
    }
}
