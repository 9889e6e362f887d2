package io.runink.barn.state;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Project;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.run.BookmarkMode;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunReport;
import io.runink.barn.state.format.EleventhFormat;
import io.runink.barn.state.format.ThirteenthFormat;
import io.runink.barn.state.format.TwelfthFormat;
import io.runink.support.run.RunAttributes;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The format versions of the data that nodes store and exchange. During a rolling upgrade, a
 * cluster runs two releases. A newer format is therefore written only when a feature requires it.
 * All other data stays byte for byte what older nodes write, so they can read it and compute the
 * same state hash. Older nodes reject data of a newer version entirely instead of ignoring part of
 * it.
 */
public final class FormatVersion {

    /** Everything that is not listed under a later version. */
    public static final int FIRST = 1;

    /**
     * Source bookmarks, replayed or discarded rejected rows, deployments, partitions, alerts, runs
     * that are queued, canceled, retried or reread their input, run origins, sessions, user groups,
     * and herds that let built-in code share a slice.
     */
    public static final int SECOND = 2;

    /**
     * Placement of runs on nodes, node requirements of runs, herd weights and guarantees, and
     * distributed engines.
     */
    public static final int THIRD = 3;

    /** Gangs, which are runs whose slices may execute on several nodes. */
    public static final int FOURTH = 4;

    /** Schedules on the last day of the month, and queuing a run with a {@link BookmarkMode}. */
    public static final int FIFTH = 5;

    /** {@link BarnCommand.RecordDecision}. It occurs only in messages to the leader. */
    public static final int SIXTH = 6;

    /**
     * Projects, environments of herds, and the connections and parameters of runs and deployments.
     * Also the alert kinds {@code rejected} and {@code succeeded}, and alert deliveries.
     */
    public static final int SEVENTH = 7;

    /** Tasks, workflows, and the counts of changed rows in reports. */
    public static final int EIGHTH = 8;

    /** Facts, and everything that a cluster enables with them. */
    public static final int NINTH = 9;

    /** Reports that record reused slices, and the users of backfills and hook calls. */
    public static final int TENTH = 10;

    /** See {@link EleventhFormat}. Every run uses it as soon as all nodes support it. */
    public static final int ELEVENTH = 11;

    /** See {@link TwelfthFormat}. No command requires it. */
    public static final int TWELFTH = 12;

    /** See {@link ThirteenthFormat}. Every run uses it as soon as all nodes support it. */
    public static final int THIRTEENTH = 13;

    /** The newest version that this code can read. */
    public static final int NEWEST = THIRTEENTH;

    private FormatVersion() {}

    /** Returns the version that nodes must support for a command to take effect. */
    public static int of(BarnCommand command) {
        return switch (command) {
            // An older node would ignore the groups, and any rules that deny them access.
            case BarnCommand.As as when !as.who().groups().isEmpty() ->
                    Math.max(SECOND, of(as.command()));
            case BarnCommand.As as -> of(as.command());
            case BarnCommand it when ThirteenthFormat.usedBy(it) -> THIRTEENTH;
            case BarnCommand it when EleventhFormat.usedBy(it) -> ELEVENTH;
            case BarnCommand.EndRun it when reuses(it.report()) -> TENTH;
            case BarnCommand.CommitRun it when reuses(it.report()) -> TENTH;
            case BarnCommand.HoldRun it when reuses(it.report()) -> TENTH;
            case BarnCommand.PutFacts _ -> NINTH;
            case BarnCommand.PutContract it when it.basis() != null -> NINTH;
            case BarnCommand it when eighth(it) -> EIGHTH;
            case BarnCommand it when seventh(it) -> SEVENTH;
            case BarnCommand.RecordDecision _ -> SIXTH;
            case BarnCommand.PutDeployment it when onLastDay(it.deployment()) -> FIFTH;
            // An older agent would ignore the mode, and continue from the bookmark.
            case BarnCommand.EnqueueRun it when hasBookmarkMode(it.queued()) -> FIFTH;
            case BarnCommand.CommitRun it when !it.bookmarks().isEmpty() -> SECOND;
            case BarnCommand.HoldRun it when !it.bookmarks().isEmpty() -> SECOND;
            case BarnCommand.EndRun it when it.token() != null -> THIRD;
            case BarnCommand.EndRun it when it.retry() != null -> SECOND;
            case BarnCommand.EnqueueRun it when gang(it) -> FOURTH;
            case BarnCommand.Fire it when gang(it.run()) -> FOURTH;
            case BarnCommand.Fill it when gang(it.run()) -> FOURTH;
            case BarnCommand.PlaceRun it when it.guests() != null -> FOURTH;
            case BarnCommand.EnqueueRun it when placeable(it.queued()) -> THIRD;
            case BarnCommand.Fire it when placeable(it.run()) -> THIRD;
            case BarnCommand.Fill it when placeable(it.run()) -> THIRD;
            case BarnCommand.Assign it when demands(it.assignment()) -> THIRD;
            case BarnCommand.OpenRun it when onEngine(it.origin()) -> THIRD;
            case BarnCommand.PutHerd it when competes(it.herd()) -> THIRD;
            case BarnCommand.PutDeployment it when onEngine(it.deployment()) -> THIRD;
            case BarnCommand.JoinNode _,
                    BarnCommand.DrainNode _,
                    BarnCommand.ResumeNode _,
                    BarnCommand.LoseNode _,
                    BarnCommand.ForgetNode _,
                    BarnCommand.RequeueRun _ ->
                    THIRD;
            default -> firstOrSecond(command);
        };
    }

    private static int firstOrSecond(BarnCommand command) {
        return switch (command) {
            case BarnCommand.Assign it when rereads(it.assignment()) -> SECOND;
            case BarnCommand.OpenRun it when it.origin() != null -> SECOND;
            case BarnCommand.Assign it when !it.assignment().partition().isEmpty() -> SECOND;
            case BarnCommand.Assign it when it.assignment().replay() != null -> SECOND;
            case BarnCommand.PutHerd it when it.herd().sharesSlice() -> SECOND;
            case BarnCommand.ResetBookmarks _,
                    BarnCommand.DiscardRows _,
                    BarnCommand.EnqueueRun _,
                    BarnCommand.PlaceRun _,
                    BarnCommand.CancelRun _,
                    BarnCommand.PutDeployment _,
                    BarnCommand.PauseDeployment _,
                    BarnCommand.RemoveDeployment _,
                    BarnCommand.Fire _,
                    BarnCommand.OpenBackfill _,
                    BarnCommand.StopBackfill _,
                    BarnCommand.Fill _,
                    BarnCommand.RaiseNotice _,
                    BarnCommand.AcknowledgeNotices _,
                    BarnCommand.ReportDelivery _,
                    BarnCommand.PutReceiver _,
                    BarnCommand.RemoveReceiver _,
                    BarnCommand.CallHook _,
                    BarnCommand.PutSession _,
                    BarnCommand.EndSessions _ ->
                    SECOND;
            default -> FIRST;
        };
    }

    private static boolean eighth(@Nullable BarnCommand command) {
        return switch (command) {
            case BarnCommand.ChangeTask _, BarnCommand.ChangeWorkflow _ -> true;
            case BarnCommand.PutDeployment it -> isWorkflow(it.deployment());
            case BarnCommand.ApplyProject it ->
                    it.update().deployments().stream().anyMatch(FormatVersion::isWorkflow);
            case BarnCommand.OpenRun it -> hasTask(it.origin());
            case BarnCommand.EndRun it -> hasCounts(it.report());
            case BarnCommand.EnqueueRun it -> eighth(it.opened());
            case BarnCommand.Fire it -> eighth(it.run());
            case BarnCommand.Fill it -> eighth(it.run());
            case null, default -> false;
        };
    }

    private static boolean isWorkflow(Deployment deployment) {
        return !deployment.workflow().isEmpty();
    }

    private static boolean hadWorkflow(Project project) {
        return project.previous().deployments().stream().anyMatch(FormatVersion::isWorkflow);
    }

    private static boolean reuses(@Nullable RunReport report) {
        return report != null && report.steps().stream().anyMatch(it -> it.earlierClaims() != null);
    }

    private static boolean hasCounts(@Nullable RunReport report) {
        return report != null && report.outputs().stream().anyMatch(it -> it.changes() != null);
    }

    private static boolean hasTask(@Nullable RunOrigin origin) {
        return origin != null && origin.task() != null;
    }

    private static boolean seventh(@Nullable BarnCommand command) {
        return switch (command) {
            case BarnCommand.ApplyProject _ -> true;
            case BarnCommand.PutDeployment it -> hasProjectOrValues(it.deployment());
            case BarnCommand.PutHerd it -> it.herd().environment() != null;
            case BarnCommand.OpenRun it -> binds(it.origin());
            case BarnCommand.Assign it -> it.assignment().bound() != null;
            case BarnCommand.EnqueueRun it -> seventh(it.opened());
            case BarnCommand.Fire it -> seventh(it.run());
            case BarnCommand.Fill it -> seventh(it.run());
            case BarnCommand.PutReceiver it -> Alerts.extended(it.receiver());
            case BarnCommand.RaiseNotice it -> Alerts.extended(it.notice());
            case null, default -> false;
        };
    }

    private static boolean binds(@Nullable RunOrigin origin) {
        return origin != null && origin.binds();
    }

    private static boolean gang(BarnCommand.@Nullable EnqueueRun run) {
        return run != null && gang(run.queued());
    }

    private static boolean gang(QueuedRun queued) {
        return !queued.portable().isEmpty();
    }

    private static boolean placeable(BarnCommand.@Nullable EnqueueRun run) {
        return run != null && placeable(run.queued());
    }

    /** Whether the run has placement constraints or a standing in the queue. */
    private static boolean placeable(QueuedRun queued) {
        return queued.reach() != null || queued.standing() != null || demands(queued.assignment());
    }

    /** Whether the assignment has node requirements or uses an engine. */
    private static boolean demands(Assignment assignment) {
        return assignment.plan().demands() != null
                || assignment.plan().slices().stream().anyMatch(it -> it.engine() != null);
    }

    private static boolean onEngine(@Nullable RunOrigin origin) {
        return origin != null && !origin.engine().isEmpty();
    }

    private static boolean onEngine(Deployment deployment) {
        return !deployment.engine().isEmpty();
    }

    private static boolean hasProjectOrValues(Deployment deployment) {
        return !deployment.project().isEmpty() || !deployment.parameters().isEmpty();
    }

    /** Stored schedules are in lower case, and only the day of the month can be {@code l}. */
    private static boolean onLastDay(Deployment deployment) {
        return deployment.trigger().schedule().matches(".*[ ,]l[ ,].*");
    }

    /** Whether the herd specifies a weight or a guarantee. */
    private static boolean competes(Herd herd) {
        return herd.weight() != null || herd.guaranteed() != null;
    }

    /** Returns the version of an entry that contains these records. */
    static int of(Collection<BarnRecord> records) {
        return records.stream().mapToInt(FormatVersion::of).max().orElse(FIRST);
    }

    private static int of(BarnRecord record) {
        return switch (record) {
            case BarnRecord it when ThirteenthFormat.usedBy(it) -> THIRTEENTH;
            case BarnRecord it when TwelfthFormat.usedBy(it) -> TWELFTH;
            case BarnRecord it when EleventhFormat.usedBy(it) -> ELEVENTH;
            case BarnRecord.RunEnded it when reuses(it.report()) -> TENTH;
            case BarnRecord.RunHeld it when reuses(it.report()) -> TENTH;
            case BarnRecord.BackfillPut it when !it.backfill().user().isEmpty() -> TENTH;
            case BarnRecord.HookCalled it when !it.user().isEmpty() -> TENTH;
            case BarnRecord.FactPut _ -> NINTH;
            case BarnRecord.TaskPut _, BarnRecord.WorkflowPut _, BarnRecord.WorkflowMoved _ ->
                    EIGHTH;
            case BarnRecord.DeploymentPut it when isWorkflow(it.deployed().deployment()) -> EIGHTH;
            case BarnRecord.ProjectPut it when hadWorkflow(it.project()) -> EIGHTH;
            case BarnRecord.RunOpened it when hasTask(it.run().origin()) -> EIGHTH;
            case BarnRecord.RunEnded it when hasCounts(it.report()) -> EIGHTH;
            case BarnRecord.ProjectPut _, BarnRecord.BookmarksMoved _ -> SEVENTH;
            case BarnRecord.DeploymentPut it when hasProjectOrValues(it.deployed().deployment()) ->
                    SEVENTH;
            case BarnRecord.HerdPut it when it.herd().environment() != null -> SEVENTH;
            case BarnRecord.RunOpened it when binds(it.run().origin()) -> SEVENTH;
            case BarnRecord.RunQueued it when it.queued().assignment().bound() != null -> SEVENTH;
            case BarnRecord.Assigned it when it.assignment().bound() != null -> SEVENTH;
            case BarnRecord.ReceiverPut it when Alerts.extended(it.receiver()) -> SEVENTH;
            case BarnRecord.NoticePut it when Alerts.extended(it.notice()) -> SEVENTH;
            case BarnRecord.DeploymentPut it when onLastDay(it.deployed().deployment()) -> FIFTH;
            case BarnRecord.RunQueued it when gang(it.queued()) -> FOURTH;
            case BarnRecord.Assigned it when !it.assignment().guests().isEmpty() -> FOURTH;
            case BarnRecord.Assigned it when demands(it.assignment()) -> THIRD;
            case BarnRecord.RunOpened it when onEngine(it.run().origin()) -> THIRD;
            case BarnRecord.HerdPut it when competes(it.herd()) -> THIRD;
            case BarnRecord.DeploymentPut it when onEngine(it.deployed().deployment()) -> THIRD;
            default -> ofFirstThree(record);
        };
    }

    private static int ofFirstThree(BarnRecord record) {
        return switch (record) {
            case BarnRecord.Assigned it when rereads(it.assignment()) -> SECOND;
            case BarnRecord.RunOpened it when it.run().origin() != null -> SECOND;
            case BarnRecord.Assigned it when !it.assignment().partition().isEmpty() -> SECOND;
            case BarnRecord.Assigned it when it.assignment().replay() != null -> SECOND;
            case BarnRecord.HerdPut it when it.herd().sharesSlice() -> SECOND;
            case BarnRecord.RunQueued it when placeable(it.queued()) -> THIRD;
            case BarnRecord.NodePut _,
                    BarnRecord.NodeForgotten _,
                    BarnRecord.RunRequeued _,
                    BarnRecord.RunMoved _ ->
                    THIRD;
            case BarnRecord.SourcesRead _,
                    BarnRecord.RowsDiscarded _,
                    BarnRecord.BookmarksReset _,
                    BarnRecord.RunQueued _,
                    BarnRecord.RunCancelling _,
                    BarnRecord.DeploymentPut _,
                    BarnRecord.DeploymentRemoved _,
                    BarnRecord.MomentsDecided _,
                    BarnRecord.BackfillPut _,
                    BarnRecord.BackfillMoved _,
                    BarnRecord.NoticePut _,
                    BarnRecord.ReceiverPut _,
                    BarnRecord.ReceiverRemoved _,
                    BarnRecord.HookCalled _,
                    BarnRecord.SessionPut _,
                    BarnRecord.SessionsEnded _ ->
                    SECOND;
            default -> FIRST;
        };
    }

    /** Returns whether a state uses a version or a later one, so that all nodes support it. */
    public static boolean uses(State state, int version) {
        // In a cluster, this usually avoids a scan of the runs.
        return (version <= NINTH && !state.image().governance().facts().isEmpty())
                || of(state) >= version;
    }

    /** Returns the version of a snapshot of this state. */
    public static int of(State state) {
        BarnImage image = state.image();
        if (ThirteenthFormat.usedBy(image)) {
            return THIRTEENTH;
        }
        if (TwelfthFormat.usedBy(image)) {
            return TWELFTH;
        }
        if (EleventhFormat.usedBy(image)) {
            return ELEVENTH;
        }
        return image.runs().values().stream().anyMatch(it -> reuses(it.report()))
                        || Backfills.haveUsers(image)
                        || TriggerEvents.haveUsers(image)
                ? TENTH
                : withoutReuse(image);
    }

    private static int withoutReuse(BarnImage image) {
        if (!image.governance().facts().isEmpty()) {
            return NINTH;
        }
        if (!image.automation().tasks().isEmpty()
                || !image.automation().workflows().isEmpty()
                || image.automation().deployments().values().stream()
                        .anyMatch(it -> isWorkflow(it.deployment()))
                || image.automation().projects().values().stream()
                        .anyMatch(FormatVersion::hadWorkflow)
                || image.runs().values().stream()
                        .anyMatch(it -> hasTask(it.origin()) || hasCounts(it.report()))) {
            return EIGHTH;
        }
        if (!image.automation().projects().isEmpty()
                || Alerts.extended(image.automation())
                || image.herds().values().stream().anyMatch(it -> it.environment() != null)
                || image.runs().values().stream().anyMatch(it -> binds(it.origin()))
                || image.assignments().values().stream().anyMatch(it -> it.bound() != null)
                || image.automation().deployments().values().stream()
                        .anyMatch(it -> hasProjectOrValues(it.deployment()))) {
            return SEVENTH;
        }
        if (image.automation().deployments().values().stream()
                .anyMatch(it -> onLastDay(it.deployment()))) {
            return FIFTH;
        }
        // A run with guests remains in the queue until it has finished.
        if (image.automation().queue().values().stream().anyMatch(FormatVersion::gang)) {
            return FOURTH;
        }
        if (!image.nodes().isEmpty()
                || image.herds().values().stream().anyMatch(FormatVersion::competes)
                || image.automation().queue().values().stream().anyMatch(FormatVersion::placeable)
                || image.assignments().values().stream().anyMatch(FormatVersion::demands)
                || image.automation().deployments().values().stream()
                        .anyMatch(it -> onEngine(it.deployment()))
                || image.runs().values().stream().anyMatch(it -> onEngine(it.origin()))) {
            return THIRD;
        }
        return image.bookmarks().isEmpty()
                        && image.progress().isEmpty()
                        && image.automation().equals(Automation.NONE)
                        && image.governance().sessions().isEmpty()
                        && image.herds().values().stream().noneMatch(Herd::sharesSlice)
                        && image.assignments().values().stream()
                                .noneMatch(it -> rereads(it) || it.replay() != null)
                        && image.runs().values().stream().allMatch(it -> it.origin() == null)
                ? FIRST
                : SECOND;
    }

    private static boolean hasBookmarkMode(QueuedRun queued) {
        return !RunAttributes.of(queued.assignment()).bookmarkMode().equals(BookmarkMode.CONTINUE);
    }

    private static boolean rereads(Assignment assignment) {
        return !RunAttributes.of(assignment).equals(RunAttributes.NONE);
    }
}
