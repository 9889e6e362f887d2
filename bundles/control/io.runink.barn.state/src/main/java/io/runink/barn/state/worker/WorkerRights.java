package io.runink.barn.state.worker;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Retry;
import io.runink.api.error.Problem;
import io.runink.api.notice.Notice;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskChange;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.output.DatasetChanges;
import io.runink.barn.state.output.EndedRuns;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which commands a restricted worker may send: those about itself, and about the runs that
 * are assigned to it. Everything else is denied, including any command that is added later.
 */
public record WorkerRights(String node, BarnImage image) {

    private static final Pattern RUN_ID = Pattern.compile("\\d{8}-\\d{6}-[0-9a-z]+");
    private static final DateTimeFormatter ID_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * Returns whether a command reports on an attempt. A worker that has just lost its run must get
     * the Barn's usual response to it, as long as that changes nothing.
     */
    public static boolean isReport(BarnCommand command) {
        return switch (command) {
            case BarnCommand.CommitRun _,
                    BarnCommand.HoldRun _,
                    BarnCommand.EndRun _,
                    BarnCommand.ReleaseRun _,
                    BarnCommand.ChangeTask _,
                    BarnCommand.PutFacts _ ->
                    true;
            default -> false;
        };
    }

    public static Problem denial(String node) {
        return BarnError.RESTRICTED_WORKER.problem(
                "worker '" + node + "' is restricted to the runs that are assigned to it",
                "run the command on a voting node, or sign in to one with 'runi login'");
    }

    public boolean permits(BarnCommand command) {
        return switch (command) {
            case BarnCommand.JoinNode it -> it.offer().name().equals(node);
            case BarnCommand.LoseNode it -> it.node().equals(node);
            case BarnCommand.CommitRun it ->
                    mayReport(it.run(), it.publications(), it.report())
                            && (it.datasets().isEmpty() || mayRecord(it.run(), it.datasets()))
                            && resolvesOnlyItsQueue(it.run(), it.bookmarks().keySet());
            case BarnCommand.HoldRun it ->
                    mayReport(it.run(), it.publications(), it.report())
                            && (it.datasets().isEmpty() || mayRecord(it.run(), it.datasets()))
                            && resolvesOnlyItsQueue(it.run(), it.bookmarks().keySet());
            case BarnCommand.EndRun it ->
                    mayReport(it.run(), List.of(), it.report()) && isNew(it.retry());
            // A worker abandons a commit that cannot finish. Only a user releases a held run.
            case BarnCommand.ReleaseRun it ->
                    !it.publish()
                            && own(it.run())
                                    .filter(run -> run.status() == RunStatus.COMMITTING)
                                    .isPresent();
            case BarnCommand.ChangeTask(TaskChange.Advance it) ->
                    ownIn(it.run(), it.next().herd()) && namesNoDecider(it);
            case BarnCommand.RecordDatasets it -> mayRecord(it.run(), it.update());
            case BarnCommand.RaiseNotice(Notice it) ->
                    ownIn(it.run(), it.herd())
                            && it.node().equals(node)
                            && it.key().equals("late/" + it.run() + "-commit")
                            && it.about().endsWith(" (commit)");
            case BarnCommand.PutFacts it ->
                    it.facts().stream().allMatch(new WorkerFacts(node, image)::permits);
            default -> false;
        };
    }

    private Optional<RunRecord> own(String run) {
        return Optional.ofNullable(image.assignments().get(run))
                .filter(it -> it.agent().equals(node))
                .map(_ -> image.runs().get(run));
    }

    private boolean ownIn(String run, String herd) {
        return own(run).filter(it -> it.herd().equals(herd)).isPresent();
    }

    /** A worker reports only the reads and writes of its own runs, in their herd. */
    private boolean mayRecord(String run, String update) {
        return own(run).filter(it -> DatasetChanges.concernsOnly(it.herd(), update)).isPresent();
    }

    private boolean namesNoDecider(TaskChange.Advance change) {
        String named = change.next().decidedBy();
        return named.isEmpty()
                || image.task(change.run()).filter(it -> it.decidedBy().equals(named)).isPresent();
    }

    private boolean mayReport(
            String run, List<RunRecord.Publication> publications, @Nullable RunReport report) {
        if (own(run).isEmpty()) {
            return false;
        }
        AssignedFiles files =
                new AssignedFiles(Objects.requireNonNull(image.assignments().get(run)));
        return files.contain(publications, report)
                && (report == null || (report.run().equals(run) && ownIn(run, report.herd())));
    }

    /** The bookmarks of dead-letter queues belong to the whole herd, unlike those of sources. */
    private boolean resolvesOnlyItsQueue(String run, Set<String> sources) {
        Optional<String> queue =
                Optional.ofNullable(image.assignments().get(run))
                        .map(Assignment::replay)
                        .map(it -> RowReplay.queue(it.run()));
        return sources.stream()
                .filter(RowReplay::isQueue)
                .allMatch(it -> queue.equals(Optional.of(it)));
    }

    /** A retry with the ID of an evicted run could replace the files of that run. */
    private boolean isNew(@Nullable Retry retry) {
        if (retry == null) {
            return true;
        }
        return RUN_ID.matcher(retry.run()).matches()
                && EndedRuns.evictedUntil(image).stream()
                        .allMatch(
                                it -> retry.run().compareTo(ID_TIME.format(it.plusSeconds(1))) > 0);
    }
}
