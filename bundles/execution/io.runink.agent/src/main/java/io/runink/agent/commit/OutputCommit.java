package io.runink.agent.commit;

import io.runink.agent.depot.RunReplica;
import io.runink.agent.error.AgentError;
import io.runink.agent.output.OutputLocks;
import io.runink.agent.output.StagedFiles;
import io.runink.agent.output.StagedParts;
import io.runink.agent.output.TaskFiles;
import io.runink.agent.output.UnpackedFiles;
import io.runink.agent.report.Reports;
import io.runink.agent.slice.SliceStatus;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.engine.Engine;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SliceMessage;
import io.runink.spi.engine.StagingFolder;
import io.runink.support.run.ContinuousRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates a run's two-phase commit. After all slices have prepared, the Barn records the
 * decision durably, at most once per fencing token. The files are then renamed into place.
 */
public final class OutputCommit {

    private enum State {
        /** Nothing is decided, so the staged files may be discarded. */
        OPEN,
        /** The run waits for a user to publish or discard it. */
        HELD,
        /** The Barn has accepted the outputs, and another attempt now owns them. */
        MOVED,
        /** The Barn has recorded the commit, or may have, and no output is visible yet. */
        COMMITTED,
        /** The files are in place, and the sinks in external systems have yet to commit. */
        RENAMED,
        /** All outputs are visible. */
        PUBLISHED
    }

    private final Assignment assignment;
    private final DagArchive archive;
    private @Nullable List<RunRecord.Publication> staged;
    private final Barn barn;
    private final OutputLocks locks;
    private final DeadLetterArchive queues;
    private final DetachedQueue queue;

    /** Whether the home has a copy of the rejected rows that must be published with the outputs. */
    private boolean queueCopied;

    private volatile State state = State.OPEN;

    public OutputCommit(
            Assignment assignment,
            DagArchive archive,
            Barn barn,
            OutputLocks locks,
            DeadLetterArchive queues,
            DetachedQueue queue) {
        this.queue = queue;
        this.queues = queues;
        this.assignment = assignment;
        this.archive = archive;
        this.barn = barn;
        this.locks = locks;
    }

    /** Returns whether the run is committed: its files become visible now or after a restart. */
    public boolean committed() {
        return outstanding() || state == State.PUBLISHED;
    }

    /** Returns whether the run is committed or held, so its staged files must be retained. */
    public boolean decided() {
        return state != State.OPEN;
    }

    /** Returns whether the run has any visible output; a dry run discards its outputs. */
    public boolean visible() {
        return archive.dag().nodes(Node.Sink.class).anyMatch(sink -> target(sink).isPresent());
    }

    /**
     * Lists the outputs, dead-letter queue first so that it is visible whenever they are. The first
     * call unpacks or moves the files of outputs that have several.
     */
    public List<RunRecord.Publication> publications(List<SliceStatus> slices) {
        if (staged == null) {
            staged = stage(slices);
        }
        return staged;
    }

    private List<RunRecord.Publication> stage(List<SliceStatus> slices) {
        Map<String, SliceMessage.Written> written = Reports.written(slices);
        String attempt = StagedFiles.attempt(assignment);
        List<RunRecord.Publication> publications = new ArrayList<>();
        for (Node node : archive.dag().nodes().reversed()) {
            SliceMessage.Written output = written.get(node.name());
            String target = target(node).orElse(null);
            if (output == null || target == null) {
                continue;
            }
            String prepared = output.prepared();
            Engine engine = assignment.plan().sliceOf(node.name()).engine();
            if (prepared != null) {
                publications.add(new RunRecord.Publication(prepared, target, ""));
            } else if (ContinuousRuns.omits(assignment, node, output)) {
                StagedFiles.discard(List.of(queue.staged(node.name(), Path.of(target))));
            } else if (engine != null) {
                Path path = Path.of(target);
                publications.addAll(
                        TaskFiles.stage(
                                Path.of(
                                        engine.staging(),
                                        StagingFolder.of(assignment.run(), assignment.token())),
                                StagedFiles.staged(path, attempt),
                                path,
                                assignment.access()));
            } else if (node instanceof Node.Sink sink && sink.options().containsKey("partition")) {
                Path path = Path.of(target);
                publications.addAll(
                        UnpackedFiles.of(
                                StagedFiles.staged(path, attempt), path, assignment.access()));
            } else {
                publications.add(
                        new RunRecord.Publication(
                                queue.staged(node.name(), Path.of(target)).toString(),
                                target,
                                output.sha256(),
                                // Rejected rows may contain unmasked values.
                                node instanceof Node.Sink ? assignment.access() : ""));
            }
        }
        StagedParts.discard(assignment);
        return publications;
    }

    /** Returns the file path or external URI of a node; empty if its rows are discarded. */
    private Optional<String> target(Node node) {
        String uri = assignment.uris().getOrDefault(node.name(), "");
        return RemoteUri.parse(uri)
                .map(Object::toString)
                .or(() ->
                        DatasetUri.file(uri)
                                .filter(it -> !it.discards())
                                .map(it -> it.path().toString()));
    }

    private List<String> targets() {
        return archive.dag().nodes().stream()
                .filter(node -> !(node instanceof Node.Source))
                .flatMap(node -> target(node).stream())
                .toList();
    }

    /** Fails if an earlier run is still waiting to publish one of the same files. */
    public void checkTargets() {
        locks.outstanding(assignment.run(), targets()).ifPresent(this::refuseOutstanding);
    }

    private void refuseOutstanding(String other) {
        throw AgentError.OUTPUT_AWAITED.exception(
                "run '"
                        + assignment.run()
                        + "' writes to an output that run '"
                        + other
                        + "' has committed but cannot publish yet",
                "correct the cause that 'runi notices show' or the log reports for that run, or"
                        + " discard it with 'runi runs discard "
                        + other
                        + "'");
    }

    /**
     * Stores the row index. In a cluster, also replicates it and the rejected rows, so that they
     * survive this node once the run is committed or held.
     *
     * @param index the action that stores the row index
     */
    public void replicate(
            RunReplica replica, List<SliceStatus> slices, Supplier<RunReport> known, Runnable index)
            throws InterruptedException {
        replica.prepare(
                assignment,
                index,
                () -> queues.store(assignment.run(), known.get(), publications(slices)));
    }

    /**
     * Commits the run in the Barn, which must happen before any output becomes visible.
     *
     * @param known the report so far, for crash recovery
     * @param bookmarks the bookmarks that the run's sources advanced
     * @param datasets see {@link DatasetRecorder#commit}
     */
    public void commit(
            List<RunRecord.Publication> publications,
            RunReport known,
            SortedMap<String, Bookmark> bookmarks,
            String datasets)
            throws InterruptedException {

        locks.lock(assignment.run(), targets()).ifPresent(this::refuseOutstanding);
        queueCopied = queues.prepare(assignment.run(), known, publications);
        // Assume success: if the response is lost, the commit may still have been applied.
        state = State.COMMITTED;
        RetryingBarn patient = new RetryingBarn(barn);
        BarnCommand commit =
                new BarnCommand.CommitRun(
                        assignment.run(),
                        assignment.token(),
                        queue.visible(publications),
                        known,
                        bookmarks,
                        datasets);
        try {
            new PublishGate(barn).commit(commit);
        } catch (RuninkException e) {
            BarnImage image = patient.ask(barn::image);
            boolean holds = RetryDecider.holds(image, assignment);
            // A lost response may have caused the commit to be submitted twice.
            if (!holds || status(image) != RunStatus.COMMITTING) {
                state = !holds && accepted(image, publications) ? State.MOVED : State.OPEN;
                queues.discard(assignment.run());
                throw e;
            }
        }
    }

    /** Renames the committed files into place. */
    public void publish(List<RunRecord.Publication> publications) {
        if (queueCopied) {
            queues.publish(assignment.run());
        }
        try {
            StagedFiles.publish(
                    queue.visible(publications).stream().filter(it -> !it.remote()).toList());
            state =
                    publications.stream().anyMatch(RunRecord.Publication::remote)
                            ? State.RENAMED
                            : State.PUBLISHED;
        } catch (IOException e) {
            throw new RuninkException(
                    AgentError.OUTPUT.problem(
                            "run '"
                                    + assignment.run()
                                    + "' is committed, but its outputs are not visible yet",
                            "make its output directories writable and remove any directory at an"
                                    + " output's path; publishing is retried until it succeeds"),
                    e);
        }
    }

    /** Records that the sinks have committed their prepared data in external systems. */
    public void committedRemotely() {
        if (state == State.RENAMED) {
            state = State.PUBLISHED;
        }
    }

    /** Returns whether the run is committed but some of its output is not visible yet. */
    public boolean outstanding() {
        State now = state;
        return now == State.COMMITTED || now == State.RENAMED;
    }

    /** Fails a committed run because one of its sinks could not complete its commit. */
    public void abandon() {
        barn.submit(new BarnCommand.ReleaseRun(assignment.run(), false));
    }

    /**
     * Holds the run. Its files remain staged until a user publishes or discards it.
     *
     * @return the report, or a failed report if the Barn rejected the request
     */
    public RunReport hold(
            List<RunRecord.Publication> publications,
            RunReport report,
            SortedMap<String, Bookmark> bookmarks,
            String datasets)
            throws InterruptedException {
        state = State.HELD;
        RetryingBarn patient = new RetryingBarn(barn);
        BarnCommand hold =
                new BarnCommand.HoldRun(
                        assignment.run(),
                        assignment.token(),
                        queue.visible(publications),
                        report,
                        bookmarks,
                        datasets);
        try {
            long _ = patient.ask(() -> barn.submit(hold));
            return report;
        } catch (RuninkException e) {
            BarnImage image = patient.ask(barn::image);
            if (accepted(image, publications)) {
                return report;
            }
            state = State.OPEN;
            return Reports.with(report, RunStatus.FAILED, e.problems());
        }
    }

    /**
     * Returns whether the Barn accepted this attempt's outputs although it rejected the request. If
     * the response was lost, the run may have moved or been released before the request was
     * repeated.
     */
    private boolean accepted(BarnImage image, List<RunRecord.Publication> publications) {
        RunRecord run = image.runs().get(assignment.run());
        Assignment now = image.assignments().get(assignment.run());
        return run != null
                && now != null
                && run.status() != RunStatus.RUNNING
                && now.stagingName().equals(assignment.stagingName())
                && run.publications().equals(queue.visible(publications));
    }

    private RunStatus status(BarnImage image) {
        RunRecord run = image.runs().get(assignment.run());
        return run == null ? RunStatus.FAILED : run.status();
    }
}
