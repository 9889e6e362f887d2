package io.runink.agent.commit;

import io.runink.agent.error.AgentError;
import io.runink.agent.output.RelocatedHome;
import io.runink.agent.output.StagedFiles;
import io.runink.agent.report.CommittedChanges;
import io.runink.agent.report.Reports;
import io.runink.agent.report.RunEventPublisher;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.barn.Retry;
import io.runink.api.dag.RunPolicy;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SinkTask;
import io.runink.api.slice.SliceMessage.Committed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the runs that a crashed agent left open: committed runs are rolled forward, held runs
 * remain held, and all others are rolled back. Slices die with their agent, so none is still
 * writing. Held runs that were released are finished in the same way.
 */
public final class Recovery {

    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    /** An opened run is placed almost immediately; after this time, its coordinator has died. */
    private static final Duration UNPLACED_MAX = Duration.ofMinutes(10);

    private final Barn barn;
    private final RunEventPublisher events;
    private final Clock clock;
    private final RelocatedHome home;
    private final SinkFinisher sinks;
    private final UndoLog undo;
    private final Function<Assignment, RunPolicy> policies;
    private final DeadLetterArchive queues;

    /**
     * Creates the recovery procedure of an agent.
     *
     * @param sinks the finisher for data prepared in external systems
     * @param undo the log of external changes that have yet to be undone
     * @param policies the retry policy of each run
     * @param queues the store for the rejected rows of runs
     */
    public Recovery(
            Barn barn,
            RunEventPublisher events,
            Clock clock,
            RelocatedHome home,
            SinkFinisher sinks,
            UndoLog undo,
            Function<Assignment, RunPolicy> policies,
            DeadLetterArchive queues) {
        this.queues = queues;
        this.barn = barn;
        this.events = events;
        this.clock = clock;
        this.home = home;
        this.sinks = sinks;
        this.undo = undo;
        this.policies = policies;
    }

    /**
     * Recovers every open run that belongs to this agent or will never be placed.
     *
     * @return the decided runs that remain unfinished, because they depend on a possibly slow
     *     external system or cannot be finished now
     */
    public List<Assignment> recover(BarnImage image, String agent) throws InterruptedException {
        undo.rows().sweep(Predicate.not(AttemptSweeper.live(image)::contains));
        List<Assignment> left = new ArrayList<>();
        boolean trusted = !Facts.restricts(agent, image);
        for (RunRecord run : image.runs().values()) {
            Assignment assignment = image.assignments().get(run.run());
            boolean orphan = trusted && !image.automation().queue().containsKey(run.run());
            boolean mine =
                    assignment == null
                            ? orphan && abandoned(run)
                            : assignment.agent().equals(agent);
            if (!run.status().ended()
                    && run.status() != RunStatus.HELD
                    && mine
                    && (remote(run) || !end(run, assignment).isEmpty())
                    && assignment != null) {
                left.add(assignment);
            }
        }
        return left;
    }

    private static boolean remote(RunRecord run) {
        return run.publications().stream().anyMatch(RunRecord.Publication::remote);
    }

    /** Returns whether an unqueued run will never be placed; another node may be placing it. */
    private boolean abandoned(RunRecord run) {
        return barn.alone() || run.started().plus(UNPLACED_MAX).isBefore(Instant.now(clock));
    }

    /**
     * Recovers one open run that has no supervisor. Idempotent.
     *
     * @return the problems that prevent applying the Barn's decision now; empty on success
     */
    public List<Problem> end(RunRecord stored, @Nullable Assignment assignment)
            throws InterruptedException {
        RunRecord run =
                DetachedQueue.reachable(
                        stored, assignment, new RetryingBarn(barn).ask(barn::image));
        return switch (run.status()) {
            case COMMITTING -> rollForward(run, assignment);
            case DISCARDING -> discard(run, assignment);
            default -> {
                rollBack(run, assignment);
                yield List.of();
            }
        };
    }

    /** Returns the current locations of a run's staged outputs, excluding another home's. */
    public List<RunRecord.Publication> publications(
            RunRecord run, @Nullable Assignment assignment) {
        return home.locate(run.publications(), assignment);
    }

    private List<Problem> rollForward(RunRecord run, @Nullable Assignment assignment)
            throws InterruptedException {
        List<RunRecord.Publication> publications = publications(run, assignment);
        List<RunRecord.Publication> files = files(publications);
        try {
            if (publications.size() < run.publications().size()
                    || !StagedFiles.lost(files).isEmpty()) {
                LOG.error("run '{}' is committed, but its staged files are missing", run.run());
                barn.submit(new BarnCommand.ReleaseRun(run.run(), false));
                return discard(run, assignment);
            }
            try {
                queues.store(run.run(), run.report(), publications);
            } catch (RuninkException e) {
                return e.problems();
            }
            StagedFiles.publish(files);
        } catch (IOException e) {
            return List.of(
                    AgentError.OUTPUT.problem(
                            "an output cannot be moved into place: '" + e.getMessage() + "'",
                            "make the run's output directories writable and remove any directory"
                                    + " at an output's path"));
        }
        List<Committed> results = new ArrayList<>();
        List<Problem> problems = commitRemotely(run, assignment, publications, results);
        if (problems.isEmpty()) {
            Optional.ofNullable(assignment).ifPresent(undo::end);
            var report = report(run, assignment, RunStatus.COMPLETED, List.of());
            end(run, assignment, CommittedChanges.add(report, results));
        }
        return problems;
    }

    /**
     * Commits prepared data in external systems. Data that no sink can commit keeps the run open.
     */
    private List<Problem> commitRemotely(
            RunRecord run,
            @Nullable Assignment assignment,
            List<RunRecord.Publication> publications,
            List<Committed> results)
            throws InterruptedException {
        List<SinkTask> tasks = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (RunRecord.Publication it : publications) {
            if (it.remote()) {
                Optional.ofNullable(assignment)
                        .flatMap(known -> SinkFinisher.commit(known, it))
                        .ifPresentOrElse(
                                tasks::add, () -> problems.add(withoutSink(run, it.target())));
            }
        }
        if (assignment != null && !tasks.isEmpty()) {
            undo.fetchRows(assignment);
            problems.addAll(sinks.finish(assignment, tasks, results::add));
        }
        return problems;
    }

    private static Problem withoutSink(RunRecord run, String target) {
        return AgentError.SINK_MISSING.problem(
                "run '"
                        + run.run()
                        + "' is committed and prepared rows for '"
                        + target
                        + "', but no sink in its assignment writes there",
                "discard the run with 'runi runs discard " + run.run() + "', then start it again");
    }

    private List<Problem> finish(Assignment assignment, List<SinkTask> tasks)
            throws InterruptedException {
        return tasks.isEmpty() ? List.of() : sinks.finish(assignment, tasks);
    }

    private static List<RunRecord.Publication> files(List<RunRecord.Publication> publications) {
        return publications.stream().filter(it -> !it.remote()).toList();
    }

    private List<Problem> discard(RunRecord run, @Nullable Assignment assignment)
            throws InterruptedException {
        List<RunRecord.Publication> publications = publications(run, assignment);
        List<RunRecord.Publication> files = files(publications);
        List<Path> left =
                StagedFiles.discard(files.stream().map(it -> Path.of(it.staged())).toList());
        if (!left.isEmpty()) {
            return List.of(
                    AgentError.OUTPUT.problem(
                            "run '"
                                    + run.run()
                                    + "' is discarded, but "
                                    + left
                                    + " cannot be removed",
                            "give the agent permission to remove them"));
        }
        RunReport report = run.report();

        boolean committed =
                run.status() == RunStatus.COMMITTING
                        || report == null
                        || report.status().equals(RunStatus.COMMITTING.text());
        List<SinkTask> tasks =
                assignment == null || !home.owns(assignment)
                        ? List.of()
                        : SinkFinisher.discards(assignment, committed ? publications : List.of());
        List<Problem> notUndone = assignment == null ? List.of() : finish(assignment, tasks);
        var nodes = barn.image().nodes().values().stream().map(NodeState::status).toList();
        if (notUndone.isEmpty()) {
            Optional.ofNullable(assignment).ifPresent(undo::end);
        } else if (SinkFinisher.mustFence(tasks, nodes)) {
            return notUndone;
        } else {
            // It stays in the undo log, so the run need not wait for an unreachable system.
            undo.revokeLater(assignment, tasks);
            LOG.warn("run '{}' is discarded, but {}", run.run(), notUndone.getFirst().message());
        }
        if (committed) {
            end(run, assignment, RunStatus.FAILED, List.of(givenUp(run, publications)));
        } else {
            end(run, assignment, RunStatus.CANCELLED, List.of());
        }
        return List.of();
    }

    /** Reports an abandoned run. Only targets that have the run's digest were published. */
    private static Problem givenUp(RunRecord run, List<RunRecord.Publication> publications) {
        List<String> missing = new ArrayList<>();
        List<String> visible = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (RunRecord.Publication it : publications) {
            if (it.remote()) {
                unknown.add(it.target());
            } else if (StagedFiles.sha256(Path.of(it.target())).equals(it.sha256())) {
                visible.add(it.target());
            } else {
                missing.add(it.target());
            }
        }
        List<String> parts = new ArrayList<>();
        if (!missing.isEmpty()) {
            parts.add("not published: " + missing);
        }
        if (!visible.isEmpty()) {
            parts.add("published: " + visible);
        }
        if (!unknown.isEmpty()) {
            parts.add("outcome unknown: " + unknown);
        }
        return AgentError.GIVEN_UP.problem(
                "run '"
                        + run.run()
                        + "' was committed and could not be finished: "
                        + String.join(", ", parts),
                unknown.isEmpty()
                        ? "start the run again"
                        : "check those datasets, then start the run again");
    }

    private void rollBack(RunRecord run, @Nullable Assignment assignment) {
        if (assignment != null) {
            List<Path> staged =
                    Stream.of(StagedFiles.attempt(assignment), run.run())
                            .distinct()
                            .flatMap(it ->
                                    StagedFiles.staged(assignment.uris().values(), it).stream())
                            .flatMap(it -> home.locate(it, assignment).stream())
                            .toList();
            StagedFiles.discard(staged)
                    .forEach(left -> LOG.warn("staged file '{}' could not be removed", left));
        }
        Optional<Problem> cancelled = Cancellations.reason(barn.image(), run.run());
        Problem gone =
                AgentError.AGENT_GONE.problem(
                        "the agent that was executing run '" + run.run() + "' has stopped",
                        "nothing was written; start the run again");
        end(
                run,
                assignment,
                cancelled.isPresent() ? RunStatus.CANCELLED : RunStatus.FAILED,
                List.of(cancelled.orElse(gone)));
    }

    private void end(
            RunRecord run,
            @Nullable Assignment assignment,
            RunStatus status,
            List<Problem> problems) {
        end(run, assignment, report(run, assignment, status, problems));
    }

    private void end(RunRecord run, @Nullable Assignment assignment, RunReport plain) {
        RunReport report = barn.image().task(run.run()).map(it -> it.applyTo(plain)).orElse(plain);
        if (assignment != null) {
            events.ended(assignment, report);
        }
        RunEnd.submit(
                barn,
                new BarnCommand.EndRun(
                        run.run(),
                        Reports.status(report),
                        report,
                        next(run, assignment, report),
                        RetryDecider.fence(barn.image(), assignment)));
        queues.discard(run.run());
        undo.removeRows(assignment == null ? run.run() : assignment.stagingName());
    }

    /** Returns the next attempt of a run that was running. Abandoned runs are not retried. */
    private @Nullable Retry next(RunRecord run, @Nullable Assignment assignment, RunReport report) {
        if (assignment == null || run.status() != RunStatus.RUNNING) {
            return null;
        }
        try {
            return RetryDecider.next(
                    barn.image(), policies.apply(assignment), report, Instant.now(clock));
        } catch (RuninkException e) {
            // Its DAG cannot be opened.
            return null;
        }
    }

    /** Builds a report from the Barn's record, since the statistics were lost with the agent. */
    private RunReport report(
            RunRecord run,
            @Nullable Assignment assignment,
            RunStatus status,
            List<Problem> problems) {
        RunReport known = run.report();
        if (known != null) {
            return Reports.released(known, status, problems);
        }
        SortedMap<String, Long> none = new TreeMap<>(Map.of());
        return new RunReport(
                run.run(),
                run.herd(),
                status.text(),
                run.dagDigest(),
                assignment == null ? "" : assignment.plan().isolation().text(),
                RunReport.Rows.NONE,
                List.of(),
                List.of(),
                problems.isEmpty() ? new RunReport.DlqFigures("", 0, none) : null,
                Math.max(0, Duration.between(run.started(), Instant.now(clock)).toMillis()),
                problems);
    }
}
