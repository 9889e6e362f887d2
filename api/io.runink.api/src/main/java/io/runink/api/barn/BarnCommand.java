package io.runink.api.barn;

import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.access.Session;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.ProjectUpdate;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeOffer;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.DataKey;
import io.runink.api.secret.SealedSecret;
import io.runink.api.task.TaskChange;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A command to change the Barn's state. Evaluation is deterministic, so commands carry their own
 * timestamps and IDs. It is sealed because only Runink's own components switch over commands.
 */
public sealed interface BarnCommand {

    /** Registers a herd, or replaces its definition. */
    record PutHerd(Herd herd) implements BarnCommand {}

    /** Records an immutable contract version. The basis is null if any node is older. */
    record PutContract(
            String herd,
            String id,
            String version,
            String hash,
            Instant recorded,
            @Nullable ContractBasis basis)
            implements BarnCommand {
        public PutContract(String herd, String id, String version, String hash, Instant recorded) {
            this(herd, id, version, hash, recorded, null);
        }
    }

    /** Records a DAG by its digest. */
    record PutDag(String herd, String scenario, String digest) implements BarnCommand {}

    /** Opens a run with a new ID in a known herd. The origin is null if any node is older. */
    record OpenRun(
            String run,
            String herd,
            String scenario,
            String dagDigest,
            List<String> lock,
            Instant started,
            @Nullable RunOrigin origin)
            implements BarnCommand {
        /** Creates a command without an origin. */
        public OpenRun(
                String run,
                String herd,
                String scenario,
                String dagDigest,
                List<String> lock,
                Instant started) {
            this(run, herd, scenario, dagDigest, lock, started, null);
        }

        /** Returns a copy that nodes of earlier versions can read. */
        public OpenRun withoutOrigin() {
            return new OpenRun(run, herd, scenario, dagDigest, lock, started);
        }
    }

    /** Opens and queues a run in one entry. The assignment must belong to that run. */
    record EnqueueRun(OpenRun opened, QueuedRun queued) implements BarnCommand {}

    /**
     * Places a queued run; the entry's index becomes the fencing token. Rejected unless both the
     * agent and the herd's quota have capacity in the current state, so none is allocated twice.
     *
     * @param agent the target agent and its total capacity
     * @param now the start time, for predicting completion; null for no prediction
     * @param guests the node of each slice that runs on another node; null for none
     */
    record PlaceRun(
            String run,
            AgentCapacity agent,
            @Nullable Instant now,
            @Nullable SortedMap<String, String> guests)
            implements BarnCommand {
        /** Places a run on one node. */
        public PlaceRun(String run, AgentCapacity agent, @Nullable Instant now) {
            this(run, agent, now, null);
        }

        /** Places a run without predicting its completion. */
        public PlaceRun(String run, AgentCapacity agent) {
            this(run, agent, null);
        }
    }

    /**
     * Cancels a run for a user. A waiting run ends immediately. A running one can no longer commit,
     * and its agent stops it. Rejected if the run is held or committed. Idempotent.
     */
    record CancelRun(String run, String who) implements BarnCommand {}

    /**
     * Registers a node for runs, or updates its offer. Rejected if its life (incarnation number)
     * has ended: a lost node must rejoin with a higher one. A draining node that was disconnected
     * but not restarted passes its drain deadline, and continues to drain.
     */
    record JoinNode(NodeOffer offer, long life, Instant now, @Nullable Instant until)
            implements BarnCommand {
        /** Creates a command for a node that is starting or updating its offer. */
        public JoinNode(NodeOffer offer, long life, Instant now) {
            this(offer, life, now, null);
        }
    }

    /** Stops placing runs on a node. Runs still there at the deadline are moved if possible. */
    record DrainNode(String node, Instant now, Instant until) implements BarnCommand {}

    /** Makes a draining node accept runs again; a lost node does so once it returns. Idempotent. */
    record ResumeNode(String node, Instant now) implements BarnCommand {}

    /**
     * Restarts the runs of a node that has exited or is unresponsive. Runs with external effects
     * wait for the node instead. Has no effect if the node has since rejoined with another life.
     */
    record LoseNode(String node, long life, Instant now) implements BarnCommand {}

    /** Declares a lost node gone and fails the runs that wait for it. Rejected for other nodes. */
    record ForgetNode(String node, Instant now) implements BarnCommand {}

    /** Requeues a run, preempted for the beneficiary if any. Rejected if its token has changed. */
    record RequeueRun(String run, long token, @Nullable String beneficiary) implements BarnCommand {
        /** Requeues a run without preemption. */
        public RequeueRun(String run, long token) {
            this(run, token, null);
        }
    }

    /** Changes the state of a run's task. */
    record ChangeTask(TaskChange change) implements BarnCommand {}

    /** Opens, advances, cancels or retries a workflow. */
    record ChangeWorkflow(WorkflowChange change) implements BarnCommand {}

    /** Places a pending run; the entry's index becomes the fencing token. */
    record Assign(Assignment assignment) implements BarnCommand {}

    /**
     * The decision of a run's two-phase commit, which makes its outputs visible. Rejected unless
     * the run is running and the fencing token matches its assignment, so a run commits at most
     * once. The report preserves the run's counts for crash recovery; it is null from nodes of
     * earlier versions.
     *
     * <p>Source bookmarks are committed atomically with the run. The command is also rejected if a
     * bookmark has moved since the run read it, so that two runs never append the same rows, or
     * while another run is publishing the same output.
     *
     * @param datasets what the run has read and written, as in {@link RecordDatasets}; may be empty
     */
    record CommitRun(
            String run,
            long token,
            List<Publication> publications,
            @Nullable RunReport report,
            SortedMap<String, Bookmark> bookmarks,
            String datasets)
            implements BarnCommand {
        public CommitRun {
            bookmarks = Bookmark.fixed(bookmarks);
            datasets = datasets == null ? "" : datasets;
        }

        /** Creates a commit that changes no dataset record. */
        public CommitRun(
                String run,
                long token,
                List<Publication> publications,
                @Nullable RunReport report,
                SortedMap<String, Bookmark> bookmarks) {
            this(run, token, publications, report, bookmarks, "");
        }

        /** Creates a commit without bookmarks. */
        public CommitRun(
                String run,
                long token,
                List<Publication> publications,
                @Nullable RunReport report) {
            this(run, token, publications, report, new TreeMap<>());
        }

        /** Creates a commit without a report; the counts are lost if the agent crashes. */
        public CommitRun(String run, long token, List<Publication> publications) {
            this(run, token, publications, null);
        }
    }

    /**
     * Keeps a run's outputs and bookmarks staged until a user has reviewed them. Rejected under the
     * same conditions as {@link CommitRun}.
     */
    record HoldRun(
            String run,
            long token,
            List<Publication> publications,
            RunReport report,
            SortedMap<String, Bookmark> bookmarks,
            String datasets)
            implements BarnCommand {
        public HoldRun {
            bookmarks = Bookmark.fixed(bookmarks);
            datasets = datasets == null ? "" : datasets;
        }

        /** Creates a hold that changes no dataset record. */
        public HoldRun(
                String run,
                long token,
                List<Publication> publications,
                RunReport report,
                SortedMap<String, Bookmark> bookmarks) {
            this(run, token, publications, report, bookmarks, "");
        }

        /** Creates a hold without bookmarks. */
        public HoldRun(String run, long token, List<Publication> publications, RunReport report) {
            this(run, token, publications, report, new TreeMap<>());
        }
    }

    /**
     * Publishes or discards a held run's outputs. Publishing is rejected if another run has
     * advanced a bookmark or is publishing the same output. A committing run can also be discarded:
     * its unpublished outputs are removed, and the next run reads its rows again. Rejected for runs
     * in other states. Idempotent.
     */
    record ReleaseRun(String run, boolean publish) implements BarnCommand {}

    /**
     * Ends a run. A committing run can only complete, a discarding run can only be canceled, and a
     * held run must be released first. Has no effect on a run that has ended.
     *
     * <p>A retry is queued in the same entry, so that a crash cannot lose it. Only a failed run
     * that was itself queued can be retried.
     *
     * @param token the sender's fencing token, which is rejected if another node has taken over the
     *     run; 0 for an unassigned run; null to skip the check, and from nodes of earlier versions
     */
    record EndRun(
            String run,
            RunStatus status,
            RunReport report,
            @Nullable Retry retry,
            @Nullable Long token)
            implements BarnCommand {
        /** Ends a run regardless of which node executes it. */
        public EndRun(String run, RunStatus status, RunReport report, @Nullable Retry retry) {
            this(run, status, report, retry, null);
        }

        /** Ends a run without a retry. */
        public EndRun(String run, RunStatus status, RunReport report) {
            this(run, status, report, null);
        }
    }

    /** Stores a deployment, keeping its decided times. A revision must match the herd's basis. */
    record PutDeployment(Deployment deployment, Instant now, @Nullable String revision)
            implements BarnCommand {
        public PutDeployment(Deployment deployment, Instant now) {
            this(deployment, now, null);
        }
    }

    /** Pauses a deployment, or resumes it from the next scheduled time. Idempotent. */
    record PauseDeployment(String herd, String name, boolean paused, Instant now)
            implements BarnCommand {}

    /** Removes a deployment, and cancels its waiting runs. Those that have started continue. */
    record RemoveDeployment(String herd, String name) implements BarnCommand {}

    /** Changes a project's deployments and its herd in one entry. Rejected if the plan is stale. */
    record ApplyProject(ProjectUpdate update, Instant now) implements BarnCommand {}

    /**
     * Records decisions on a deployment's scheduled times, and queues a run for one of them, in one
     * entry. This is a compare-and-set, so a repeated or competing command never starts a second
     * run. The state changes from {@code seen} to {@code decided}; the run is null for none.
     */
    record Fire(String herd, String name, Moments seen, Moments decided, @Nullable EnqueueRun run)
            implements BarnCommand {}

    /** Opens a backfill. Rejected unless its deployment is partitioned. */
    record OpenBackfill(Backfill backfill) implements BarnCommand {}

    /** Stops or resumes a backfill. Idempotent. */
    record StopBackfill(String backfill, boolean stopped) implements BarnCommand {}

    /**
     * Advances a backfill, and queues a run for one partition, in one entry. Has no effect if the
     * backfill is not at the expected partition. Rejected at its limit of open runs.
     *
     * @param seen the expected current partition
     * @param next the new current partition; empty at the end
     * @param run the run to queue; null for none
     * @param refused the partition whose run was rejected; empty for none
     * @param reason the reason for that rejection
     */
    record Fill(
            String backfill,
            String seen,
            String next,
            @Nullable EnqueueRun run,
            String refused,
            String reason)
            implements BarnCommand {}

    /** Raises an alert that no other command causes, such as for a late run. Idempotent by key. */
    record RaiseNotice(Notice notice) implements BarnCommand {}

    /** Acknowledges alerts. Keys that do not exist in the herd are ignored. */
    record AcknowledgeNotices(String herd, List<String> keys) implements BarnCommand {
        public AcknowledgeNotices {
            keys = List.copyOf(keys);
        }
    }

    /** Records an attempt to deliver an alert; a null problem means success. Idempotent. */
    record ReportDelivery(
            String key, String receiver, @Nullable String problem, @Nullable Delivery delivery)
            implements BarnCommand {
        /** Creates a report without details, as nodes of earlier versions send and read it. */
        public ReportDelivery(String key, String receiver, @Nullable String problem) {
            this(key, receiver, problem, null);
        }
    }

    /** Creates or updates a receiver, which gets alerts from now on. */
    record PutReceiver(Receiver receiver) implements BarnCommand {}

    /** Deletes a receiver. */
    record RemoveReceiver(String name) implements BarnCommand {}

    /**
     * Calls a hook of a herd's deployments. Rejected if no deployment uses the hook. Unless {@code
     * again} is set, has no effect on deployments that have already seen the key.
     */
    record CallHook(String herd, String hook, String key, boolean again, Instant now)
            implements BarnCommand {}

    /**
     * Resolves rejected rows by discarding them. This is a compare-and-set, so that no row is both
     * replayed and discarded.
     *
     * @param run the run that rejected the rows
     * @param seen the expected resolutions of its dead-letter queue; empty for none
     * @param settled the new resolutions, including these rows and the reason
     */
    record DiscardRows(String herd, String run, String seen, String settled)
            implements BarnCommand {}

    /** Removes a scenario's bookmarks, so that its next run reads everything. Idempotent. */
    record ResetBookmarks(String herd, String scenario) implements BarnCommand {}

    /** Adds a data key to a herd's vault. To prevent lost updates, its number must be the next. */
    record PutDataKey(String herd, int number, DataKey key) implements BarnCommand {}

    /**
     * Stores a secret. To prevent lost updates, it must be encrypted with the newest key, and must
     * be either the next version or the current version under a newer key.
     */
    record PutSecret(String herd, String name, SealedSecret secret) implements BarnCommand {}

    /** Removes a secret. */
    record RemoveSecret(String herd, String name) implements BarnCommand {}

    /** Replaces the policy of a herd or of the cluster. */
    record PutPolicy(Policy policy) implements BarnCommand {}

    /**
     * Creates or updates a session. This is a compare-and-set, so that only one node renews a
     * session with the provider. Also removes expired sessions, and the oldest above the limit. The
     * ID is the digest of the browser's credential; {@code seen} is null for a new session.
     */
    record PutSession(String id, @Nullable Session seen, Session session, Instant now)
            implements BarnCommand {}

    /** Changes facts atomically. If a run is given, requires its current fencing token. */
    record PutFacts(List<Fact> facts, String run, long token) implements BarnCommand {
        /** Creates a change that belongs to no run. */
        public PutFacts(List<Fact> facts) {
            this(facts, "", 0);
        }
    }

    /** Ends sessions. Unknown IDs are ignored. */
    record EndSessions(List<String> ids) implements BarnCommand {
        public EndSessions {
            ids = List.copyOf(ids);
        }
    }

    /** Adds a service's decision to the decision log, with a digest in place of the user's name. */
    record RecordDecision(
            String user, String action, String herd, String resource, boolean permitted, String why)
            implements BarnCommand {}

    /**
     * Changes dataset records.
     *
     * @param run the run that reports the update; empty for none
     * @param update in the form of {@code io.runink.dataset}
     */
    record RecordDatasets(String run, String update) implements BarnCommand {}

    /** A user's command, which policies must permit. Other commands are the platform's own. */
    record As(Principal who, BarnCommand command) implements BarnCommand {}
}
