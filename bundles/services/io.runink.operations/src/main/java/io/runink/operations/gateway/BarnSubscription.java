package io.runink.operations.gateway;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import io.runink.service.gateway.ChangeFeed;
import io.runink.service.gateway.ChangeFeed.ChangeEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Buffers the changes of a Barn watch for one reader. */
public final class BarnSubscription implements ChangeFeed.Subscription {

    /** A reader that falls further behind has to read all resources again. */
    private static final int BACKLOG_MAX = 1024;

    private final BlockingQueue<ChangeEvent> backlog = new ArrayBlockingQueue<>(BACKLOG_MAX);
    private final Barn barn;
    private final List<String> topics;
    private final Barn.Watch watch;
    private volatile boolean lost;
    private long start;

    public BarnSubscription(Barn barn, ChangeFeed.ChangeQuery query) {
        this.barn = barn;
        this.topics = query.topics();
        this.start = query.after() < 0 ? current() : query.after();
        this.watch = open();
    }

    private Barn.Watch open() {
        try {
            return barn.watch(start, this::changed);
        } catch (RuninkException e) {
            // The revision was compacted, or the home was restored from a backup.
            lost = true;
            start = current();
            return barn.watch(start, this::changed);
        }
    }

    private void changed(Barn.Change change) {
        String path = path(change.record());
        if (path != null
                && wanted(path)
                && !backlog.offer(new ChangeEvent(change.revision(), path))) {
            lost = true;
        }
    }

    private boolean wanted(String path) {
        return path.isEmpty()
                || topics.stream()
                        .anyMatch(
                                it -> it.isEmpty() || path.equals(it) || path.startsWith(it + "/"));
    }

    @Override
    public long start() {
        return start;
    }

    @Override
    public long current() {
        return barn.image().revision();
    }

    @Override
    public @Nullable ChangeEvent next(Duration timeout) throws InterruptedException {
        if (lost) {
            lost = false;
            backlog.clear();
            return new ChangeEvent(current(), "");
        }
        return backlog.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        watch.close();
    }

    /** Returns the path of the changed resource, or null if the API does not expose the change. */
    private static @Nullable String path(BarnRecord record) {
        return switch (record) {
            case BarnRecord.HerdPut put -> "herds/" + put.herd().name();
            case BarnRecord.ContractPut put -> "contracts/" + put.id();
            case BarnRecord.DagPut put -> "dags/" + put.digest();
            case BarnRecord.RunOpened opened -> "runs/" + opened.run().run();
            case BarnRecord.RunQueued queued -> "runs/" + queued.queued().run();
            case BarnRecord.RunCancelling cancelling -> "runs/" + cancelling.run();
            case BarnRecord.RunRequeued requeued -> "runs/" + requeued.run();
            case BarnRecord.TaskPut put -> "runs/" + put.task().run();
            case BarnRecord.RunMoved moved -> "runs/" + moved.run();
            case BarnRecord.NodePut put -> "nodes/" + put.node().name();
            case BarnRecord.NodeForgotten forgotten -> "nodes/" + forgotten.node();
            case BarnRecord.Assigned assigned -> "runs/" + assigned.assignment().run();
            case BarnRecord.RunCommitting committing -> "runs/" + committing.run();
            case BarnRecord.RunHeld held -> "runs/" + held.run();
            case BarnRecord.RunReleased released -> "runs/" + released.run();
            case BarnRecord.RunEnded ended -> "runs/" + ended.run();
            case BarnRecord.DeploymentPut put ->
                    "deployments/" + put.deployed().deployment().name();
            case BarnRecord.DeploymentRemoved removed -> "deployments/" + removed.name();
            case BarnRecord.MomentsDecided decided -> "deployments/" + decided.name();
            case BarnRecord.WorkflowPut put -> "workflows/" + put.workflow().id();
            case BarnRecord.WorkflowMoved moved -> "workflows/" + moved.workflow();
            case BarnRecord.BackfillPut put -> "backfills/" + put.backfill().id();
            case BarnRecord.BackfillMoved moved -> "backfills/" + moved.backfill();
            case BarnRecord.NoticePut put -> "notices/" + put.notice().key();
            case BarnRecord.SecretPut put -> "secrets/" + put.name();
            case BarnRecord.SecretRemoved removed -> "secrets/" + removed.name();
            case BarnRecord.PolicyPut put -> "policies/" + put.policy().herd();
            case BarnRecord.Compacted _ -> "";
            default -> null;
        };
    }
}
