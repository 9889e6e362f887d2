package io.runink.barn.state.output;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.task.TaskState;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records when runs read and write, from which the states of datasets follow. Has no effects. */
public final class RunSpans {
    private RunSpans() {}

    /** Adds the leader's time to a record that opens or ends a run. */
    public static BarnRecord timed(BarnRecord record, BarnImage image, Instant now) {
        return switch (record) {
            case BarnRecord.RunOpened(RunRecord run) ->
                    new BarnRecord.RunOpened(
                            run.during(new RunRecord.Span(from(run, image, now), null)));
            case BarnRecord.RunEnded it ->
                    new BarnRecord.RunEnded(it.run(), it.status(), it.report(), now);
            default -> record;
        };
    }

    /** A retry that continues or reuses a task's effect is based on what its first run read. */
    private static Instant from(RunRecord run, BarnImage image, Instant now) {
        return Optional.ofNullable(run.origin())
                .map(RunOrigin::task)
                .map(key -> image.automation().tasks().get(key))
                .filter(it ->
                        it.phase() == TaskState.Phase.DONE
                                || it.phase() == TaskState.Phase.CONFIRMED
                                || !it.memo().isEmpty())
                .map(task ->
                        Optional.ofNullable(image.runs().get(task.run()))
                                .map(RunSpans::from)
                                .orElse(task.since()))
                .orElse(now);
    }

    static Instant from(RunRecord run) {
        RunRecord.Span span = run.span();
        return span == null ? run.started() : span.from();
    }

    /** Returns when a run ended, or when it started if that is unknown. */
    public static Instant until(RunRecord run) {
        RunRecord.Span span = run.span();
        Instant until = span == null ? null : span.until();
        return until == null ? run.started() : until;
    }

    /** Returns a run whose span ends at a time, if that is known. */
    public static RunRecord ended(RunRecord run, @Nullable Instant at) {
        return at == null ? run : run.during(new RunRecord.Span(from(run), at));
    }
}
