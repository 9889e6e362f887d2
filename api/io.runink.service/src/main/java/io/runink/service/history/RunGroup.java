package io.runink.service.history;

import io.runink.api.deploy.RunCause;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.BookmarkMode;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.context.PastRuns;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ended runs of one definition. Adding a run twice has no further effect, and the order does
 * not matter. A time is {@link #NEVER} if the event has not occurred.
 *
 * @param completed the last run that completed
 * @param failed the last run that failed, or was canceled after it may have changed something
 * @param changed when a run last changed rows, by sink
 * @param partial when a run that did not complete may last have changed something
 * @param first when the first completed run began to read
 * @param rereads the spans of the completed runs that read all rows of their incremental sources
 * @param rewinds likewise, but also those that read the rows from a given value
 * @param failures the spans of the failed runs
 * @param periods the spans of all completed runs. For a replay, a period begins when its rows were
 *     rejected
 * @param scheduled whether a schedule has started any of the runs
 */
public record RunGroup(
        RunDefinition definition,
        @Nullable EndedRun completed,
        @Nullable EndedRun failed,
        Map<String, Instant> changed,
        Instant partial,
        Instant first,
        Timeline rereads,
        Timeline rewinds,
        Timeline failures,
        Timeline periods,
        IrregularReads irregular,
        boolean scheduled) {

    /** Earlier than any run. */
    public static final Instant NEVER = Instant.EPOCH;

    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A period of time that includes its beginning, but not its end. */
    public record Period(Instant from, Instant until) {
        public boolean contains(Instant time) {
            return !time.isBefore(from) && time.isBefore(until);
        }
    }

    /** Returns a group without runs. */
    public static RunGroup empty(RunDefinition definition) {
        return new RunGroup(
                definition,
                null,
                null,
                Map.of(),
                NEVER,
                NEVER,
                Timeline.EMPTY,
                Timeline.EMPTY,
                Timeline.EMPTY,
                Timeline.EMPTY,
                IrregularReads.NONE,
                false);
    }

    /** Returns the last completed and the last failed run, as far as they exist. */
    public Stream<EndedRun> runs() {
        return Stream.concat(Stream.ofNullable(completed), Stream.ofNullable(failed));
    }

    /** Adds a run that has ended. */
    public RunGroup with(RunRecord run) {
        RunReport report = run.report();
        RunOrigin origin = run.origin();
        if (report == null || origin == null) {
            return this;
        }
        EndedRun ended = EndedRun.of(run, report);
        boolean bySchedule = scheduled || RunCause.of(origin).trigger() == RunCause.Kind.SCHEDULE;
        if (run.status() != RunStatus.COMPLETED) {
            // A task acts outside the commit, and a commit can be abandoned halfway.
            boolean effects = origin.task() != null || !run.publications().isEmpty();
            return effects || run.status() == RunStatus.FAILED
                    ? new RunGroup(
                            definition,
                            completed,
                            last(failed, ended),
                            changed,
                            effects ? later(partial, ended.until()) : partial,
                            first,
                            rereads,
                            rewinds,
                            failures.with(new Period(ended.from(), ended.until())),
                            periods,
                            irregular,
                            bySchedule)
                    : this;
        }
        // Earlier versions recorded no purpose for an audit, which discards its outputs.
        if (run.span() == null
                && origin.deployment().isEmpty()
                && origin.task() == null
                && PastRuns.outputs(run).isEmpty()) {
            return this;
        }
        Map<String, Instant> sinks = new HashMap<>(changed);
        report.outputs().stream()
                .filter(RunGroup::changesRows)
                .forEach(it -> sinks.merge(it.name(), ended.until(), RunGroup::later));
        RowReplay replay = origin.replay();
        Period period =
                new Period(replay == null ? ended.from() : created(replay.run()), ended.until());
        boolean restart = BookmarkMode.of(origin.again()).kind() == BookmarkMode.Kind.RESTART;
        return new RunGroup(
                definition,
                last(completed, ended),
                failed,
                Map.copyOf(sinks),
                partial,
                completed == null || ended.from().isBefore(first) ? ended.from() : first,
                restart ? rereads.with(period) : rereads,
                goesBack(origin) ? rewinds.with(period) : rewinds,
                failures,
                periods.with(period),
                irregular.with(period, ended.inputs().keySet(), report.warnings()),
                bySchedule);
    }

    /** Returns whether a run reads rows behind its bookmarks. Reserved keys begin with a slash. */
    public static boolean goesBack(RunOrigin origin) {
        return BookmarkMode.of(origin.again()).kind() == BookmarkMode.Kind.RESTART
                || origin.again().keySet().stream().anyMatch(it -> !it.startsWith("/"));
    }

    private static boolean changesRows(RunReport.Output output) {
        RunReport.Changes changes = output.changes();
        return changes == null
                ? output.rows() > 0
                : changes.inserted() + changes.updated() + changes.deleted() > 0;
    }

    private static Instant created(String run) {
        try {
            return Instant.from(ID.parse(run, new ParsePosition(0)));
        } catch (DateTimeException e) {
            return NEVER;
        }
    }

    private static EndedRun last(@Nullable EndedRun one, EndedRun other) {
        return one != null && EndedRun.BY_END.compare(one, other) > 0 ? one : other;
    }

    /** Returns the later of two times. */
    public static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
