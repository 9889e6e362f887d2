package io.runink.api.barn;

import io.runink.api.access.Policy;
import io.runink.api.access.Session;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Project;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A change to the Barn's state. Records are logged, replayed and sent to watchers. */
public sealed interface BarnRecord {

    record HerdPut(Herd herd) implements BarnRecord {}

    /** A contract version was recorded. The time is null in logs of earlier versions. */
    record ContractPut(
            String herd, String id, String version, String hash, @Nullable Instant recorded)
            implements BarnRecord {}

    record DagPut(String herd, String scenario, String digest) implements BarnRecord {}

    record RunOpened(RunRecord run) implements BarnRecord {}

    /** A run was queued, or its queue entry changed. Follows the record that opened the run. */
    record RunQueued(QueuedRun queued) implements BarnRecord {}

    /** Cancellation of a running run was requested. Its agent stops and ends the run. */
    record RunCancelling(String run, String who) implements BarnRecord {}

    /** The new state of a deployment. */
    record DeploymentPut(Deployed deployed) implements BarnRecord {}

    record DeploymentRemoved(String herd, String name) implements BarnRecord {}

    /** The new state of a project. Follows the records that change its deployments. */
    record ProjectPut(Project project) implements BarnRecord {}

    /** Scheduled times were decided. Precedes the records that open and queue the run, if any. */
    record MomentsDecided(String herd, String name, Moments moments) implements BarnRecord {}

    /** A workflow was opened, canceled or retried. */
    record WorkflowPut(Workflow workflow) implements BarnRecord {}

    /**
     * Parts of a workflow changed. Follows the records that queue or end their runs.
     *
     * @param ended when the workflow ended; null if it has not
     */
    record WorkflowMoved(
            String workflow, SortedMap<String, WorkflowPart> parts, @Nullable Instant ended)
            implements BarnRecord {}

    /** The new state of a backfill. */
    record BackfillPut(Backfill backfill) implements BarnRecord {}

    /**
     * A backfill advanced. Precedes the records that open and queue a run, if any.
     *
     * @param refused the partition whose run was rejected; empty for none
     */
    record BackfillMoved(String backfill, String next, String refused, String reason)
            implements BarnRecord {}

    /** The new state of an alert. Follows the records that caused it. */
    record NoticePut(Notice notice) implements BarnRecord {}

    record ReceiverPut(Receiver receiver) implements BarnRecord {}

    record ReceiverRemoved(String name) implements BarnRecord {}

    /** A trigger event for the hook's deployments that have not seen the key, or all if again. */
    record HookCalled(String herd, String hook, String key, boolean again, Instant at, String user)
            implements BarnRecord {

        public HookCalled {
            user = user == null ? "" : user;
        }

        /** Creates a call without a user. */
        public HookCalled(String herd, String hook, String key, boolean again, Instant at) {
            this(herd, hook, key, again, at, "");
        }
    }

    /** The new state of a node. */
    record NodePut(NodeState node) implements BarnRecord {}

    record NodeForgotten(String node) implements BarnRecord {}

    /**
     * A running run was returned to the queue, and will restart with a new token.
     *
     * @param node the node that was executing it
     * @param lost true if the node was lost, false if it gave up the run
     */
    record RunRequeued(String run, String node, boolean lost) implements BarnRecord {}

    /**
     * Another node took over a run from a lost node, to publish, discard or end it.
     *
     * @param token the new token, which fences the former node
     */
    record RunMoved(String run, String node, long token) implements BarnRecord {}

    /** The new state of a task. */
    record TaskPut(TaskState task) implements BarnRecord {}

    /** A run was placed. The assignment contains its fencing token. */
    record Assigned(Assignment assignment) implements BarnRecord {}

    /**
     * The positions that a run reached in its sources. Precedes the record that commits or holds
     * the run; the bookmarks change on commit.
     */
    record SourcesRead(String run, SortedMap<String, Bookmark> bookmarks) implements BarnRecord {}

    /** The new resolutions of a run's rejected rows, after some were discarded. */
    record RowsDiscarded(String herd, String run, String settled) implements BarnRecord {}

    record BookmarksReset(String herd, String scenario) implements BarnRecord {}

    /** The bookmarks of a scenario now belong to its new name. */
    record BookmarksMoved(String herd, String from, String to) implements BarnRecord {}

    record RunCommitting(String run, List<RunRecord.Publication> publications)
            implements BarnRecord {}

    record RunHeld(String run, List<RunRecord.Publication> publications, RunReport report)
            implements BarnRecord {}

    /** A held run is now committing or discarding. */
    record RunReleased(String run, boolean publish) implements BarnRecord {}

    /** A run has ended. The time is the leader's, and null if some node is too old to store it. */
    record RunEnded(String run, RunStatus status, RunReport report, @Nullable Instant at)
            implements BarnRecord {

        public RunEnded(String run, RunStatus status, RunReport report) {
            this(run, status, report, null);
        }
    }

    record DataKeyPut(String herd, int number, DataKey key) implements BarnRecord {}

    record SecretPut(String herd, String name, SealedSecret secret) implements BarnRecord {}

    record SecretRemoved(String herd, String name) implements BarnRecord {}

    record PolicyPut(int version, Policy policy) implements BarnRecord {}

    /** The new state of a session. */
    record SessionPut(String id, Session session) implements BarnRecord {}

    record SessionsEnded(List<String> ids) implements BarnRecord {}

    /** The new value of a fact; null if it was removed. */
    record FactPut(String key, @Nullable String value) implements BarnRecord {}

    /** The new text of some dataset records, and the keys of those that were removed. */
    record DatasetsPut(SortedMap<String, String> entries, List<String> removed)
            implements BarnRecord {}

    /**
     * Notifies a watcher that changes up to this revision were compacted before delivery. The
     * watcher must reread the image, and then receives subsequent changes. Never logged.
     */
    record Compacted() implements BarnRecord {}
}
