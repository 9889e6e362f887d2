package io.runink.service.run;

import io.runink.api.run.RunRecord;
import io.runink.api.task.TaskPart;
import io.runink.service.OneOf;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A unit of the work of a run's task, such as a model or test.
 *
 * @param rows the rows that it wrote, or those that failed a check; null if unknown
 * @param dataset the URI of what it writes; null for nothing
 * @param inputs the URIs of what it reads or examines
 * @param run the attempt that last reported it
 */
public record RunPart(
        String id,
        String name,
        String kind,
        @OneOf(PartStatus.class) String status,
        long millis,
        @Nullable Long rows,
        @Nullable String dataset,
        List<String> inputs,
        String run) {

    /** The displayed statuses. Those that need attention come first. */
    public enum PartStatus {
        FAILED,
        INTERRUPTED,
        WARNED,
        RUNNING,
        SKIPPED,
        PENDING,
        SUCCEEDED;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Describes a part as of a run. A killed task cannot report the end of its parts. */
    public static RunPart of(TaskPart stored, RunRecord run) {
        // An unfinished part of an earlier attempt is this one's work, but not its failure.
        boolean due = !stored.run().equals(run.run()) && !stored.status().passed();
        TaskPart part = due ? stored.with(TaskPart.Status.PENDING) : stored;
        boolean ended = run.status().ended();
        PartStatus status =
                switch (part.status()) {
                    case PENDING -> ended ? PartStatus.SKIPPED : PartStatus.PENDING;
                    case RUNNING -> ended ? PartStatus.INTERRUPTED : PartStatus.RUNNING;
                    case SUCCEEDED -> PartStatus.SUCCEEDED;
                    case WARNED -> PartStatus.WARNED;
                    case FAILED -> PartStatus.FAILED;
                    case SKIPPED, REMOVED -> PartStatus.SKIPPED;
                };
        TaskPart.Output output = part.output();
        return new RunPart(
                part.id(),
                part.name(),
                part.kind(),
                status.text(),
                part.millis(),
                part.rows(),
                output == null ? null : output.uri(),
                part.inputs(),
                part.run());
    }

    /** Returns whether an attempt has taken this result from an earlier one. */
    public boolean reusedBy(String attempt) {
        return !run.equals(attempt) && (has(PartStatus.SUCCEEDED) || has(PartStatus.WARNED));
    }

    private boolean has(PartStatus wanted) {
        return status.equals(wanted.text());
    }

    /** Sorts by status, and puts an attempt's own work before what it has reused. */
    public static List<RunPart> failuresFirst(List<RunPart> parts, String attempt) {
        List<String> order = Stream.of(PartStatus.values()).map(PartStatus::text).toList();
        Comparator<RunPart> byStatus = Comparator.comparingInt(it -> order.indexOf(it.status()));
        return parts.stream().sorted(byStatus.thenComparing(it -> it.reusedBy(attempt))).toList();
    }
}
