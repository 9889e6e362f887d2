package io.runink.agent.run;

import io.runink.agent.bookmark.SourceBookmarks;
import io.runink.agent.commit.DatasetRecorder;
import io.runink.agent.commit.DeadLetterArchive;
import io.runink.agent.commit.DetachedQueue;
import io.runink.agent.commit.OutputCommit;
import io.runink.agent.commit.RetryDecider;
import io.runink.agent.commit.RetryingBarn;
import io.runink.agent.commit.RunEnd;
import io.runink.agent.commit.SinkFinisher;
import io.runink.agent.egress.EgressProxy;
import io.runink.agent.error.AgentError;
import io.runink.agent.grant.Grants;
import io.runink.agent.output.StagedFiles;
import io.runink.agent.report.CommittedChanges;
import io.runink.agent.report.FailureDiagnosis;
import io.runink.agent.report.Reports;
import io.runink.agent.report.SinkCoverage;
import io.runink.agent.report.StageTimer;
import io.runink.agent.runtime.NodeRuntimes;
import io.runink.agent.task.RunTask;
import io.runink.agent.wire.RunStreams;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.SecretProvider;
import io.runink.api.slice.SliceMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Supervises one assigned run: opens its grants, starts and claims its slices, then coordinates
 * their two-phase commit, or holds or aborts the run. In every case, the run is ended or held in
 * the Barn, and its processes exit or are frozen.
 */
public final class RunSupervisor implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(RunSupervisor.class);

    private final Assignment assignment;
    private final RunRecord record;
    private final DagArchive archive;
    private final RunContext context;
    private final OutputCommit commit;
    private final DetachedQueue queue;
    private final StageTimer stages;
    private final RunProcesses processes;
    private final SourceBookmarks bookmarks;
    private final RunEventQueue events = new RunEventQueue();
    private final RunStreams wires;
    private final TaskPhase task;
    private final SinkCoverage coverage;
    private final DatasetRecorder datasets;
    private final EgressProxy egress = new EgressProxy();
    private final List<Problem> warnings = new ArrayList<>();
    private volatile long inputBytes;

    /** Whether the run is complete but the Barn has not recorded that yet. */
    private boolean open;

    /** Whether other nodes may take over the run, and whether it was started before. */
    private final boolean shared;

    private final boolean anew;

    public RunSupervisor(
            Assignment assignment, RunRecord record, AssignedDags dags, RunContext context) {
        this.assignment = assignment;
        this.record = record;
        this.archive = dags.awaited(assignment);
        Dag compiled =
                (assignment.partition().isEmpty() && assignment.bound() == null
                                ? archive
                                : dags.compiled(assignment))
                        .dag();
        this.context = context;
        this.stages = new StageTimer("schedule", sinceRequest());
        context.cancellations().register(assignment.run(), events::cancel);
        Barn barn = context.services().barn();
        Plugins plugins = context.services().plugins();
        BarnImage image = new RetryingBarn(barn).image();
        this.queue = DetachedQueue.of(assignment, archive.dag(), image, context.home());
        DeadLetterArchive letters = new DeadLetterArchive(context.home());
        this.commit = new OutputCommit(assignment, archive, barn, context.locks(), letters, queue);
        if (image.automation().cancelling().containsKey(assignment.run()) || !holds(image)) {
            events.cancel();
        }
        QueuedRun queued = image.automation().queue().get(assignment.run());
        this.anew = RetryDecider.begunBefore(queued);
        this.shared = queued != null && queued.reach() != null;
        this.bookmarks =
                SourceBookmarks.of(image, record, assignment, compiled, plugins, barn.id());
        this.wires =
                new RunStreams(
                        context.services().wires(), assignment, assignment.agent(), events::wake);
        this.coverage = SinkCoverage.of(assignment, compiled, plugins, bookmarks.logs());
        SecretProvider secrets = context.services().secrets().apply(assignment.run());
        this.datasets =
                new DatasetRecorder(assignment, record, compiled, image, barn, plugins, secrets);
        this.processes =
                new RunProcesses(
                        queue.redirected(),
                        record,
                        image,
                        archive,
                        context.services(),
                        bookmarks,
                        coverage,
                        egress,
                        wires,
                        events,
                        context.home());
        this.task =
                new TaskPhase(
                        RunTask.of(archive.dag(), assignment, record, image, barn, context.clock())
                                .orElse(null),
                        datasets);
        warnings.addAll(RemoteSlices.told(assignment));
        warnings.addAll(queue.warnings());
    }

    /** Returns whether this attempt still owns the run. */
    public boolean holds(BarnImage image) {
        return RetryDecider.holds(image, assignment);
    }

    /** Returns whether this supervisor finishes the commit of the run. */
    public boolean commits() {
        return commit.committed();
    }

    /** Returns whether the run is committed but unfinished, so other runs wait for its outputs. */
    public boolean outstanding() {
        return commit.outstanding() || open;
    }

    public RunProgress progress() {
        RunProgress rows = Reports.progress(archive, processes.slices(), inputBytes);
        return task.addTo(rows.with(processes.progress()));
    }

    @Override
    public void run() {
        MDC.put("run", assignment.run());
        MDC.put("herd", assignment.plan().herd());
        try {
            supervise();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            processes.close(false);
        } finally {
            wires.close();
            queue.remove();
            context.services().replica().leave(assignment);
            context.cancellations().remove(assignment.run());
            MDC.clear();
        }
    }

    private void supervise() throws InterruptedException {
        context.services().replica().begin(assignment, anew || task.resumed());
        RunContext.log(LOG, assignment, "started");
        clean();
        if (!task.resumed()) {
            context.events().of(archive).started(assignment);
        }
        Optional<List<Problem>> alone = task.withoutSlices(context, warnings);
        RunReport report =
                alone.isEmpty()
                        ? execute()
                        : report(
                                alone.get().isEmpty() ? RunStatus.COMPLETED : RunStatus.FAILED,
                                alone.get());
        processes.close(Reports.status(report) != RunStatus.FAILED);
        Optional<RunReport> last = task.finish(processes, report, context.services().barn());
        if (last.isPresent()) {
            end(last.get());
        }
    }

    private RunReport execute() throws InterruptedException {
        RunReport report;
        NodeRuntimes runtimes = context.services().runtimes();
        String writer = context.services().replica().writer();
        try (NodeRuntimes.Lease _ =
                        runtimes.prepare(assignment, archive, writer, events::cancelled);
                Grants grants = grants()) {
            warnings.addAll(processes.warnings());
            inputBytes = grants.inputBytes();
            List<Problem> problems = work(grants);
            if (commit.decided()) {
                // Slices that received the outcome ignore this; the others need no outcome.
                processes.tell(new SliceMessage.Leave());
            } else if (!problems.isEmpty()) {
                task.abort(processes);
            }
            processes.leave();
            if (problems.isEmpty() && commit.committed()) {
                problems = FailureDiagnosis.uncommitted(processes.slices());
                if (FailureDiagnosis.remotelyCommitted(processes.slices())) {
                    commit.committedRemotely();
                }
            }
            stages.ended("leave");
            warnings.addAll(grants.recorded());
            warnings.addAll(egress.problems());
            report = settled(problems);
            if (!report.problems().isEmpty() && !commit.decided()) {
                grants.discard();
                report =
                        Reports.warned(
                                report, context.undone(assignment, processes.wroteRemotely()));
            }
        } catch (RuninkException e) {
            report = report(RunStatus.FAILED, e.problems());
        }
        return report;
    }

    private Grants grants() {
        warnings.addAll(bookmarks.check());
        return processes.grants(context.home());
    }

    /** Removes files that a previous attempt staged on shared storage; its node will not. */
    private void clean() {
        if (anew) {
            StagedFiles.discard(StagedFiles.ofOthers(assignment));
        }
    }

    private List<Problem> work(Grants grants) throws InterruptedException {
        try {
            commit.checkTargets();
            if (!SinkFinisher.aborts(assignment).isEmpty()) {
                context.undo().begin(assignment);
            }
            TrackedRows tracked =
                    TrackedRows.begin(
                            context, record, archive.dag(), wires.slices(), grants, warnings::add);
            processes.start(grants);
            stages.ended("launch");
            if (commit.visible()) {
                datasets.prepare();
            }
            WorkPhase phase = new WorkPhase(assignment.run(), processes, events);
            phase.await(grants, archive.dag().policy().timeoutMillis(), task);
            stages.ended("work");
            warnings.addAll(processes.claimWarnings());
            List<Problem> problems = phase.problems(archive, grants);
            if (!problems.isEmpty()) {
                return problems;
            }
            List<RunRecord.Publication> publications = commit.publications(processes.slices());
            commit.replicate(
                    context.services().replica(),
                    processes.slices(),
                    () -> report(RunStatus.COMMITTING, List.of()),
                    () -> tracked.store(processes, grants));
            context.undo().replicateRows(assignment);
            if (held()) {
                processes.tell(new SliceMessage.Leave());
            } else {
                commit(publications);
            }
            stages.ended("commit");
            return List.of();
        } catch (RuninkException e) {
            // A process that died during its claim explains the broken channel.
            return processes.failed() ? processes.diagnosis() : e.problems();
        } catch (RuntimeException e) {
            // The thread would otherwise end, and leave the run open.
            LOG.error("the supervision of the run failed", e);
            return List.of(
                    AgentError.DEFECT.problem(
                            "the agent failed with " + e.getClass().getSimpleName(),
                            "report this error, and attach the logs from the home"));
        }
    }

    /** Runs both phases of the commit. */
    private void commit(List<RunRecord.Publication> publications) throws InterruptedException {
        if (commit.visible()) {
            warnings.addAll(datasets.weakMasks(bookmarks::fromStart, coverage.complete()));
        }
        RunReport known = report(RunStatus.COMMITTING, List.of()).withoutRuleTimes();
        commit.commit(
                publications,
                known,
                commit.visible() ? bookmarks.moved(processes.reached()) : new TreeMap<>(),
                used(known));
        commit.publish(publications);
        processes.tell(
                commit.visible()
                        ? new SliceMessage.Commit(assignment.token())
                        : new SliceMessage.Leave());
    }

    private String used(RunReport report) throws InterruptedException {
        return commit.visible()
                ? datasets.commit(
                        report,
                        bookmarks::fromStart,
                        coverage.complete(),
                        bookmarks.moved(processes.reached()).keySet())
                : DatasetRecorder.nothing();
    }

    private List<Problem> holds() {
        return Reports.holds(archive.dag().at(assignment.uris()), record, processes.slices());
    }

    private boolean held() {
        return commit.visible() && !holds().isEmpty();
    }

    /** Builds the report after all processes exit, and holds the run if it needs review. */
    private RunReport settled(List<Problem> problems) throws InterruptedException {
        if (!problems.isEmpty()) {
            return report(RunStatus.FAILED, problems);
        }
        if (commit.committed()) {
            return CommittedChanges.add(
                    report(RunStatus.COMPLETED, List.of()), processes.committed());
        }
        RunReport report = report(RunStatus.HELD, holds());
        // Notify listeners first, as for finished runs: once the Barn records the hold, the waiting
        // command may stop this process.
        LOG.info("run held");
        context.events().of(archive).held(assignment, report);
        return commit.hold(
                commit.publications(processes.slices()),
                report,
                bookmarks.moved(processes.reached()),
                used(report));
    }

    private RunReport report(RunStatus status, List<Problem> problems) {
        RunReport report =
                Reports.report(
                        assignment,
                        archive,
                        processes.slices(),
                        sinceRequest(),
                        status,
                        problems,
                        warnings,
                        stages.all());
        // No origin means that some node runs the first release. It would not store the newer
        // fields, and its state would diverge.
        return processes.withoutPersonalPaths(
                record.origin() == null
                        ? report.asFirstRelease()
                        : processes.withUnreadFiles(report));
    }

    private Duration sinceRequest() {
        return Duration.between(record.started(), Instant.now(context.clock()));
    }

    private void end(RunReport report) throws InterruptedException {
        boolean completed = report.status().equals(RunStatus.COMPLETED.text());
        if (report.status().equals(RunStatus.HELD.text())) {
            return;
        }
        if (commit.outstanding()) {
            LOG.error(
                    "run '{}' is committed, but its outputs are not visible yet: {}",
                    assignment.run(),
                    report.problems().stream().map(Problem::message).toList());
            return;
        }
        Barn barn = context.services().barn();
        if (shared && !holds(new RetryingBarn(barn).ask(barn::image))) {
            LOG.info("another attempt has taken over the run; this attempt leaves no output");
            return;
        }
        if (completed) {
            context.undo().endLocally(assignment);
            datasets.completed();
        }
        RunContext.log(LOG, assignment, report.status());
        context.events().of(archive).ended(assignment, report);
        try {
            if (commit.committed() && !completed) {
                commit.abandon();
            }
            BarnImage image = new RetryingBarn(barn).ask(barn::image);
            BarnCommand.EndRun end =
                    new BarnCommand.EndRun(
                            assignment.run(),
                            Reports.status(report),
                            report,
                            RetryDecider.next(
                                    image,
                                    archive.dag().policy(),
                                    report,
                                    Instant.now(context.clock())),
                            RetryDecider.fence(image, assignment));
            long _ = new RetryingBarn(barn).ask(() -> RunEnd.submit(barn, end));
            clean();
            // Remove these last, because a repeated commit needs them.
            context.undo().removeRows(assignment.stagingName());
            if (completed && !SinkFinisher.aborts(assignment).isEmpty()) {
                context.undo().end(assignment);
            }
        } catch (RuninkException e) {
            // The agent retries, or finds the run open at its next start and ends it.
            open = commit.committed();
            LOG.warn(
                    "the end of run '{}' could not be recorded in the Barn: {}",
                    assignment.run(),
                    e.getMessage());
        }
    }
}
