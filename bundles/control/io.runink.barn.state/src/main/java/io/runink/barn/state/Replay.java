package io.runink.barn.state;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.Assigned;
import io.runink.api.barn.BarnRecord.BackfillMoved;
import io.runink.api.barn.BarnRecord.BackfillPut;
import io.runink.api.barn.BarnRecord.BookmarksReset;
import io.runink.api.barn.BarnRecord.Compacted;
import io.runink.api.barn.BarnRecord.ContractPut;
import io.runink.api.barn.BarnRecord.DagPut;
import io.runink.api.barn.BarnRecord.DataKeyPut;
import io.runink.api.barn.BarnRecord.DeploymentPut;
import io.runink.api.barn.BarnRecord.DeploymentRemoved;
import io.runink.api.barn.BarnRecord.HerdPut;
import io.runink.api.barn.BarnRecord.HookCalled;
import io.runink.api.barn.BarnRecord.MomentsDecided;
import io.runink.api.barn.BarnRecord.PolicyPut;
import io.runink.api.barn.BarnRecord.RunCancelling;
import io.runink.api.barn.BarnRecord.RunCommitting;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.barn.BarnRecord.RunHeld;
import io.runink.api.barn.BarnRecord.RunOpened;
import io.runink.api.barn.BarnRecord.RunQueued;
import io.runink.api.barn.BarnRecord.RunReleased;
import io.runink.api.barn.BarnRecord.SecretPut;
import io.runink.api.barn.BarnRecord.SecretRemoved;
import io.runink.api.barn.BarnRecord.SourcesRead;
import io.runink.api.barn.Governance;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.Workflow;
import io.runink.barn.state.output.DatasetChanges;
import io.runink.barn.state.output.EndedRuns;
import io.runink.barn.state.output.RunSpans;
import io.runink.barn.state.workflow.WorkflowRecords;
import io.runink.support.run.ContinuousRuns;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Applies records to images. The functions are pure and total: a decided record is never rejected.
 */
public final class Replay {

    private Replay() {}

    /** Fills in the record's fencing token, which is the index of its log entry. */
    static BarnRecord at(long index, BarnRecord record) {
        return switch (record) {
            case Assigned assigned -> new Assigned(assigned.assignment().committedAt(index));
            case BarnRecord.RunMoved moved ->
                    new BarnRecord.RunMoved(moved.run(), moved.node(), index);
            default -> record;
        };
    }

    /**
     * Returns the image after applying one record.
     *
     * @param index the index of the log entry that contains the record
     */
    static BarnImage replay(BarnImage image, long index, BarnRecord record) {
        return switch (record) {
            case HerdPut put -> herd(image, index, put.herd());
            case ContractPut put -> contract(image, index, put);
            case DagPut put -> dag(image, index, put);
            case RunOpened opened -> opened(image, index, opened.run());
            case RunQueued queued -> RunQueue.queued(image, index, queued);
            case RunCancelling cancelling -> RunQueue.cancelling(image, index, cancelling);
            case BarnRecord.NodePut put -> Nodes.put(image, index, put.node());
            case BarnRecord.NodeForgotten gone -> Nodes.forgotten(image, index, gone.node());
            case BarnRecord.RunRequeued requeued -> Nodes.requeued(image, index, requeued);
            case BarnRecord.RunMoved moved -> Nodes.moved(image, index, moved);
            case BarnRecord.WorkflowPut put -> workflow(image, index, put.workflow());
            case BarnRecord.WorkflowMoved moved ->
                    workflow(image, index, WorkflowRecords.moved(image.automation(), moved));
            case BarnRecord.TaskPut put -> RunQueue.task(image, index, put.task());
            case DeploymentPut put -> Deployments.put(image, index, put);
            case DeploymentRemoved removed -> Deployments.removed(image, index, removed);
            case BarnRecord.ProjectPut put -> Projects.put(image, index, put.project());
            case MomentsDecided decided -> Deployments.decided(image, index, decided);
            case BackfillPut put -> Backfills.put(image, index, put.backfill());
            case BackfillMoved moved -> Backfills.moved(image, index, moved);
            case BarnRecord.NoticePut put -> Alerts.put(image, index, put);
            case BarnRecord.ReceiverPut put -> Alerts.put(image, index, put);
            case BarnRecord.ReceiverRemoved removed -> Alerts.removed(image, index, removed);
            case HookCalled called -> TriggerEvents.called(image, index, called);
            case Assigned assigned -> {
                Assignment placed = assigned.assignment();
                yield runs(
                        image,
                        index,
                        moved(image, placed.run(), RunStatus.RUNNING, List.of(), null),
                        with(image.assignments(), placed.run(), placed));
            }
            case SourcesRead read -> Bookmarks.read(image, index, read);
            case BookmarksReset reset -> Bookmarks.reset(image, index, reset);
            case BarnRecord.BookmarksMoved moved -> Bookmarks.renamed(image, index, moved);
            case BarnRecord.RowsDiscarded rows -> Bookmarks.discarded(image, index, rows);
            case RunCommitting commit -> committing(image, index, commit);
            case RunHeld held -> held(image, index, held);
            case RunReleased released -> released(image, index, released);
            case RunEnded ended ->
                    TriggerEvents.published(ended(image, index, ended), index, ended);
            case DataKeyPut put -> governed(image, index, Vaults.replay(image.governance(), put));
            case SecretPut put -> governed(image, index, Vaults.replay(image.governance(), put));
            case SecretRemoved removed ->
                    governed(image, index, Vaults.replay(image.governance(), removed));
            case PolicyPut put -> governed(image, index, Policies.replay(image.governance(), put));
            case BarnRecord.SessionPut put ->
                    governed(image, index, Sessions.replay(image.governance(), put));
            case BarnRecord.SessionsEnded ended ->
                    governed(image, index, Sessions.replay(image.governance(), ended));
            case BarnRecord.FactPut put ->
                    governed(image, index, FactChanges.replay(image.governance(), put));
            case BarnRecord.DatasetsPut put ->
                    governed(image, index, DatasetChanges.replay(image.governance(), put));
            case Compacted _ -> advanced(image, index);
        };
    }

    private static BarnImage opened(BarnImage image, long index, RunRecord run) {
        return runs(image, index, with(image.runs(), run.run(), run), image.assignments());
    }

    private static BarnImage workflow(BarnImage image, long index, Workflow workflow) {
        return RunQueue.with(image, index, WorkflowRecords.put(image.automation(), workflow));
    }

    private static BarnImage dag(BarnImage image, long index, DagPut put) {
        return new BarnImage(
                index,
                image.herds(),
                image.contracts(),
                with(image.dags(), dagKey(put.herd(), put.digest()), put.scenario()),
                image.runs(),
                image.assignments(),
                image.recorded(),
                image.governance(),
                image.bookmarks(),
                image.progress(),
                image.automation(),
                image.nodes());
    }

    /** Returns the unchanged image at a later index. */
    public static BarnImage advanced(BarnImage image, long index) {
        return runs(image, index, image.runs(), image.assignments());
    }

    static String contractKey(String herd, String id, String version) {
        return herd + "/" + id + "/" + version;
    }

    static String dagKey(String herd, String digest) {
        return herd + "/" + digest;
    }

    private static BarnImage committing(BarnImage image, long index, RunCommitting commit) {
        return runs(
                Bookmarks.committed(image, index, commit.run()),
                index,
                moved(image, commit.run(), RunStatus.COMMITTING, commit.publications(), null),
                image.assignments());
    }

    private static BarnImage held(BarnImage image, long index, RunHeld held) {
        return runs(
                image,
                index,
                moved(image, held.run(), RunStatus.HELD, held.publications(), held.report()),
                image.assignments());
    }

    private static BarnImage released(BarnImage image, long index, RunReleased released) {
        RunRecord run = image.runs().get(released.run());
        List<RunRecord.Publication> publications = run == null ? List.of() : run.publications();
        RunReport report = run == null ? null : run.report();
        return runs(
                released.publish()
                        ? Bookmarks.committed(image, index, released.run())
                        : Bookmarks.discarded(image, index, released.run()),
                index,
                moved(
                        image,
                        released.run(),
                        released.publish() ? RunStatus.COMMITTING : RunStatus.DISCARDING,
                        publications,
                        report),
                image.assignments());
    }

    private static BarnImage ended(BarnImage image, long index, RunEnded ended) {
        RunRecord run = image.runs().get(ended.run());
        List<RunRecord.Publication> publications = run == null ? List.of() : run.publications();
        // Drop the rule timings, because every start loads the reports of 1,000 runs.
        RunReport kept = ended.report().withoutRuleTimes();
        SortedMap<String, RunRecord> all =
                moved(image, ended.run(), ended.status(), publications, kept);
        RunRecord timed = RunSpans.ended(Objects.requireNonNull(all.get(ended.run())), ended.at());
        all = with(all, ended.run(), EndedRuns.withPositions(timed, image));
        SortedMap<String, RunRecord> runs =
                ContinuousRuns.is(timed)
                        ? persistent(all)
                                .minusAll(EndedRuns.surplus(all.values(), image.automation()))
                        : bounded(all, ended.at() == null ? RunRecord::started : RunSpans::until);
        return runs(
                RunQueue.settled(
                        Bookmarks.settled(Backfills.ended(image, index, ended), index, ended.run()),
                        index,
                        ended.run()),
                index,
                runs,
                persistent(image.assignments()).minus(ended.run()));
    }

    /**
     * Evicts the oldest finished run. Runs finish one at a time, so a scan is sufficient; sorting
     * all runs would be a third of the Barn's work.
     *
     * @param time the end of a run, so that a long run stays until the history has recorded it.
     *     While any node is too old to record ends, all nodes must use the start
     */
    private static SortedMap<String, RunRecord> bounded(
            SortedMap<String, RunRecord> runs, Function<RunRecord, Instant> time) {
        if (runs.size() <= BarnImage.ENDED_RUNS) {
            return runs;
        }
        int ended = 0;
        RunRecord oldest = null;
        for (RunRecord run : runs.values()) {
            if (run.status().ended() && !ContinuousRuns.is(run)) {
                ended++;
                oldest =
                        oldest == null || time.apply(run).isBefore(time.apply(oldest))
                                ? run
                                : oldest;
            }
        }
        if (oldest == null || ended <= BarnImage.ENDED_RUNS) {
            return runs;
        }
        SortedMap<String, RunRecord> fewer = persistent(runs).minus(oldest.run());
        // A snapshot of another version may have more, and all nodes must agree.
        return ended == BarnImage.ENDED_RUNS + 1 ? fewer : bounded(fewer, time);
    }

    static SortedMap<String, RunRecord> moved(
            BarnImage image,
            String id,
            RunStatus status,
            List<RunRecord.Publication> publications,
            @Nullable RunReport report) {
        RunRecord run = image.runs().get(id);
        if (run == null) {
            throw new IllegalStateException("unknown run '" + id + "' cannot become " + status);
        }
        return with(image.runs(), id, moved(run, status, publications, report));
    }

    static RunRecord moved(
            RunRecord run,
            RunStatus status,
            List<RunRecord.Publication> publications,
            @Nullable RunReport report) {
        return new RunRecord(
                run.run(),
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                run.lock(),
                run.started(),
                status,
                publications,
                report,
                run.origin(),
                run.span());
    }

    static BarnImage runs(
            BarnImage image,
            long index,
            SortedMap<String, RunRecord> runs,
            SortedMap<String, Assignment> assignments) {
        return new BarnImage(
                index,
                image.herds(),
                image.contracts(),
                image.dags(),
                runs,
                assignments,
                image.recorded(),
                image.governance(),
                image.bookmarks(),
                image.progress(),
                image.automation(),
                image.nodes());
    }

    private static BarnImage herd(BarnImage image, long index, Herd herd) {
        return new BarnImage(
                index,
                with(image.herds(), herd.name(), herd),
                image.contracts(),
                image.dags(),
                image.runs(),
                image.assignments(),
                image.recorded(),
                image.governance(),
                image.bookmarks(),
                image.progress(),
                image.automation(),
                image.nodes());
    }

    /** Returns the image with its governance state replaced. */
    static BarnImage governed(BarnImage image, long index, Governance governance) {
        return new BarnImage(
                index,
                image.herds(),
                image.contracts(),
                image.dags(),
                image.runs(),
                image.assignments(),
                image.recorded(),
                governance,
                image.bookmarks(),
                image.progress(),
                image.automation(),
                image.nodes());
    }

    private static BarnImage contract(BarnImage image, long index, ContractPut put) {
        String key = contractKey(put.herd(), put.id(), put.version());
        return new BarnImage(
                index,
                image.herds(),
                with(image.contracts(), key, put.hash()),
                image.dags(),
                image.runs(),
                image.assignments(),
                put.recorded() == null
                        ? image.recorded()
                        : with(image.recorded(), key, put.recorded()),
                image.governance(),
                image.bookmarks(),
                image.progress(),
                image.automation(),
                image.nodes());
    }

    private static <V> SortedMap<String, V> with(SortedMap<String, V> map, String key, V value) {
        return persistent(map).plus(key, value);
    }

    /** Converts to a persistent map, whose versions share structure so a change costs O(log n). */
    static <V> PSortedMap<String, V> persistent(SortedMap<String, V> map) {
        return map instanceof PSortedMap<String, V> shared ? shared : TreePMap.fromSortedMap(map);
    }
}
