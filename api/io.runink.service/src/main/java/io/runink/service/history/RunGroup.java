package io.runink.service.history;

import io.runink.api.deploy.RunCause;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunDefinition;
import io.runink.support.run.RunAttributes;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

    /**
     * Groups runs by their definitions. Each group has at least one run. For a whole history, it
     * takes too much memory, so services use it through {@code RunGroups}.
     */
    public static final RunAggregate<RunDefinition, RunGroup> ALL =
            new RunAggregate<>(
                    "groups-1",
                    RunDefinition.class,
                    RunGroup.class,
                    RunGroup::entry,
                    RunGroup::plus,
                    true);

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

    private static Optional<Map.Entry<RunDefinition, RunGroup>> entry(RunRecord run) {
        return RunDefinition.of(run)
                .filter(_ -> run.status().ended())
                .flatMap(it -> of(it, run))
                .map(it -> Map.entry(it.definition, it));
    }

    /** Returns the group of one run; empty if the run affects no dataset. */
    private static Optional<RunGroup> of(RunDefinition definition, RunRecord run) {
        RunReport report = run.report();
        RunOrigin origin = run.origin();
        if (report == null || origin == null) {
            return Optional.empty();
        }
        if (run.status() == RunStatus.COMPLETED) {
            // Earlier versions recorded no purpose for an audit, which discards its outputs.
            boolean audit =
                    run.span() == null
                            && origin.deployment().isEmpty()
                            && origin.task() == null
                            && WrittenDatasets.of(run).isEmpty();
            return audit
                    ? Optional.empty()
                    : Optional.of(
                            ofCompleted(definition, EndedRun.of(run, report), report, origin));
        }
        // A task acts outside the commit, and a commit can be abandoned halfway.
        boolean effects = origin.task() != null || !run.publications().isEmpty();
        if (!effects && run.status() != RunStatus.FAILED) {
            return Optional.empty();
        }
        EndedRun ended = EndedRun.of(run, report);
        return Optional.of(
                new RunGroup(
                        definition,
                        null,
                        ended,
                        Map.of(),
                        effects ? ended.until() : NEVER,
                        NEVER,
                        Timeline.EMPTY,
                        Timeline.EMPTY,
                        Timeline.EMPTY.with(new Period(ended.from(), ended.until())),
                        Timeline.EMPTY,
                        IrregularReads.NONE,
                        bySchedule(origin)));
    }

    private static RunGroup ofCompleted(
            RunDefinition definition, EndedRun ended, RunReport report, RunOrigin origin) {
        Map<String, Instant> sinks = new HashMap<>();
        report.outputs().stream()
                .filter(RunGroup::changesRows)
                .forEach(it -> sinks.put(it.name(), ended.until()));
        RowReplay replay = origin.replay();
        Period period =
                new Period(replay == null ? ended.from() : created(replay.run()), ended.until());
        Timeline span = Timeline.EMPTY.with(period);
        boolean restart = RunAttributes.of(origin).restarts();
        return new RunGroup(
                definition,
                ended,
                null,
                Map.copyOf(sinks),
                NEVER,
                ended.from(),
                restart ? span : Timeline.EMPTY,
                RunAttributes.of(origin).goesBack() ? span : Timeline.EMPTY,
                Timeline.EMPTY,
                span,
                IrregularReads.NONE.with(period, ended.inputs().keySet(), report.warnings()),
                bySchedule(origin));
    }

    private static boolean bySchedule(RunOrigin origin) {
        return RunCause.of(origin).trigger() == RunCause.Kind.SCHEDULE;
    }

    private RunGroup plus(RunGroup other) {
        Map<String, Instant> sinks = new HashMap<>(changed);
        other.changed.forEach((sink, time) -> sinks.merge(sink, time, RunGroup::later));
        boolean earlier =
                other.completed != null && (completed == null || other.first.isBefore(first));
        return new RunGroup(
                definition,
                last(completed, other.completed),
                last(failed, other.failed),
                Map.copyOf(sinks),
                later(partial, other.partial),
                earlier ? other.first : first,
                rereads.plus(other.rereads),
                rewinds.plus(other.rewinds),
                failures.plus(other.failures),
                periods.plus(other.periods),
                irregular.plus(other.irregular),
                scheduled || other.scheduled);
    }

    /** Returns whether a run changed the rows of an output. */
    public static boolean changesRows(RunReport.Output output) {
        return output.changed(true);
    }

    /** Returns the time in the ID of a run, or else {@link #NEVER}. */
    public static Instant created(String run) {
        try {
            return Instant.from(ID.parse(run, new ParsePosition(0)));
        } catch (DateTimeException e) {
            return NEVER;
        }
    }

    private static @Nullable EndedRun last(@Nullable EndedRun one, @Nullable EndedRun other) {
        return other == null || (one != null && EndedRun.BY_END.compare(one, other) > 0)
                ? one
                : other;
    }

    /** Returns the later of two times. */
    public static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
