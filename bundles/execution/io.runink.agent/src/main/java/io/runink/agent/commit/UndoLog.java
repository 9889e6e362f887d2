package io.runink.agent.commit;

import io.runink.agent.depot.RunReplica;
import io.runink.agent.error.AgentError;
import io.runink.agent.output.StagedFiles;
import io.runink.agent.output.StagedRows;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.slice.SinkTask;
import io.runink.json.Json;
import io.runink.support.AtomicFiles;
import io.runink.support.home.FileKind;
import io.runink.support.home.HomeStore;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The undo log for sinks in external systems, with one file per attempt. An attempt is recorded
 * before its sinks start and remains until nothing is left to undo, because a system that is
 * unreachable when the run fails must still be cleaned up later.
 *
 * <p>In a cluster, a second entry is replicated, so that other nodes can clean up after a lost one.
 * The local entry is still needed: a partitioned node may stage more rows after that.
 */
public final class UndoLog {

    private static final Logger LOG = LoggerFactory.getLogger(UndoLog.class);

    private static final String SUFFIX = ".json";

    private final Path folder;
    private final Path replicated;
    private final StagedRows rows;
    private final RunReplica replica;

    public UndoLog(Path home, RunReplica replica) {
        this.folder = FileKind.UNDO.in(home);
        this.replicated = folder.resolve("attempts");
        this.rows = StagedRows.of(home);
        this.replica = replica;
    }

    /** Returns the rows that sinks staged in this home for external systems. */
    StagedRows rows() {
        return rows;
    }

    /** Returns whether entries are replicated, and so undone by an {@link AttemptSweeper}. */
    public boolean shared() {
        // Every node sweeps, because each may be the only one that reaches a system.
        return replica.duty(() -> true) == HomeStore.Duty.ALL;
    }

    /** Lets all nodes undo an attempt that this node no longer executes. */
    void handOver(Assignment assignment) {
        if (contains(assignment)) {
            replica.offer(List.of(write(replicated, assignment)));
            endLocally(assignment);
        }
    }

    /**
     * Records an attempt durably.
     *
     * @throws RuninkException if the write fails, in which case the run's sinks must not start
     */
    public void begin(Assignment assignment) throws InterruptedException {
        write(folder, assignment);
        if (shared()) {
            replica.publish(List.of(write(replicated, assignment)), assignment);
        }
    }

    private static Path write(Path folder, Assignment assignment) {
        try {
            Files.createDirectories(folder);
            AtomicFiles.write(file(folder, assignment), Json.bytes(assignment));
            return file(folder, assignment);
        } catch (IOException e) {
            throw new RuninkException(
                    AgentError.UNDO_LOG.problem(
                            "the undo log '" + folder + "' cannot be written",
                            "free up disk space in the home, and give the agent write access to"
                                    + " it"),
                    e);
        }
    }

    /**
     * Replicates the rows that an attempt has staged in this home, if its run can move.
     *
     * @throws RuninkException if that fails, in which case the run must not be committed or held
     */
    public void replicateRows(Assignment assignment) throws InterruptedException {
        List<Path> files =
                assignment.attempt() == null ? List.of() : rows.replicate(assignment.stagingName());
        if (!files.isEmpty()) {
            replica.publish(files, assignment);
        }
    }

    /** Fetches the rows of a run that this node has taken over. Its sinks report missing rows. */
    void fetchRows(Assignment assignment) {
        if (assignment.stagingToken() != assignment.token()) {
            replica.sync();
        }
    }

    /** Removes the rows of an attempt that has ended, on all nodes. */
    public void removeRows(String stagingName) {
        rows.remove(stagingName);
        List<Path> removed = rows.replicated().remove(stagingName);
        if (!removed.isEmpty()) {
            replica.offer(removed);
        }
    }

    /** Removes the data that an attempt left in external systems, and then its entries. */
    public List<Problem> undo(Assignment assignment, SinkFinisher sinks)
            throws InterruptedException {
        return undo(assignment, sinks, SinkFinisher.aborts(assignment));
    }

    List<Problem> undo(Assignment assignment, SinkFinisher sinks, List<SinkTask> tasks)
            throws InterruptedException {
        if (assignment.attempt() != null) {
            // The run may have ended on a node that could not reach its staged files.
            StagedFiles.discard(assignment);
        }
        List<Problem> problems = sinks.finish(assignment, tasks);
        if (problems.isEmpty()) {
            end(assignment);
        }
        return problems;
    }

    /** Records that an attempt has moved, so that its commit is revoked before it is undone. */
    void revokeLater(@Nullable Assignment moved, List<SinkTask> tasks) throws InterruptedException {
        if (moved != null && tasks.stream().anyMatch(it -> it.revoked() != null)) {
            begin(moved);
        }
    }

    /** Removes an attempt from the log, on all nodes. */
    public void end(Assignment assignment) {
        endLocally(assignment);
        if (shared()) {
            delete(file(replicated, assignment));
            replica.offer(List.of(file(replicated, assignment)));
        }
    }

    /** Removes only the local entry, which does not wait for other nodes. */
    public void endLocally(Assignment assignment) {
        delete(file(folder, assignment));
    }

    private static void delete(Path entry) {
        try {
            Files.deleteIfExists(entry);
        } catch (IOException e) {
            // The next start repeats the undo, which is idempotent.
            LOG.warn("undo log entry '{}' could not be removed: {}", entry, e.toString());
        }
    }

    public boolean contains(Assignment assignment) {
        return Files.exists(file(folder, assignment));
    }

    /** Returns the attempts that this node recorded. */
    public List<Assignment> runs() {
        return entries(folder);
    }

    /** Returns the replicated attempts of all nodes. */
    List<Assignment> replicatedRuns() {
        return entries(replicated);
    }

    private static List<Assignment> entries(Path folder) {
        List<Assignment> runs = new ArrayList<>();
        if (!Files.isDirectory(folder)) {
            return runs;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            files.forEach(file -> read(file).ifPresent(runs::add));
        } catch (IOException e) {
            LOG.warn("the undo log '{}' cannot be read: {}", folder, e.toString());
        }
        return runs;
    }

    /** Reads one entry. A corrupt file must not prevent the other runs from being undone. */
    private static Optional<Assignment> read(Path file) {
        try {
            return Optional.of(Json.read(Files.readAllBytes(file), Assignment.class));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("undo log entry '{}' cannot be read: {}", file, e.toString());
            return Optional.empty();
        }
    }

    private static Path file(Path folder, Assignment assignment) {
        return folder.resolve(assignment.stagingName() + SUFFIX);
    }
}
