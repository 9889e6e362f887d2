package io.runink.barn.state;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.barn.Automation;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Governance;
import io.runink.api.evolution.Change;
import io.runink.api.run.RunRecord;
import io.runink.api.workflow.Workflow;
import io.runink.barn.state.decision.BarnError;
import java.time.InstantSource;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A view of the Barn with a user's permissions. Commands carry the user's name and are authorized
 * when they are decided. Reads are filtered by the policies.
 */
public record AuthorizedBarn(Barn barn, Principal who, Authorizer authorizer, InstantSource clock)
        implements Barn {

    @Override
    public long submit(BarnCommand command) {
        return barn.submit(new BarnCommand.As(who, command));
    }

    @Override
    public BarnImage image() {
        BarnImage image = barn.image();
        return who.kind() == Principal.Kind.OWNER ? image : seen(image);
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        if (who.kind() == Principal.Kind.OWNER) {
            return barn.watch(after, listener);
        }
        return barn.watch(
                after,
                change -> {
                    // No user sees these, so they do not cost a read of the image.
                    if (!(change.record() instanceof BarnRecord.FactPut)
                            && !(change.record() instanceof BarnRecord.DatasetsPut)
                            && sees(change.record(), barn.image())) {
                        listener.accept(change);
                    }
                });
    }

    @Override
    public Barn as(Principal other) {
        if (who.kind() != Principal.Kind.OWNER) {
            throw BarnError.FORBIDDEN.exception(
                    who + " is not allowed to act as another user", "ask the owner of the home");
        }
        return barn.as(other);
    }

    @Override
    public String node() {
        return barn.node();
    }

    @Override
    public String id() {
        return barn.id();
    }

    private boolean may(Action action, String herd, BarnImage image) {
        AccessRequest request = new AccessRequest(who, action, herd, "", clock.instant());
        return authorizer.judge(request, image.governance().policies()).permitted();
    }

    private BarnImage seen(BarnImage image) {
        SortedMap<String, RunRecord> runs =
                only(image.runs(), (_, run) -> may(Action.RUN_READ, run.herd(), image));
        return new BarnImage(
                image.revision(),
                only(image.herds(), (herd, _) -> may(Action.HERD_READ, herd, image)),
                contracts(image.contracts(), image),
                contracts(image.dags(), image),
                runs,
                only(image.assignments(), (run, _) -> runs.containsKey(run)),
                contracts(image.recorded(), image),
                new Governance(
                        only(
                                image.governance().vaults(),
                                (herd, _) -> may(Action.SECRET_READ, herd, image)),
                        only(
                                image.governance().policies(),
                                (herd, _) -> may(Action.POLICY_READ, herd, image))),
                only(image.bookmarks(), (key, _) -> may(Action.RUN_READ, herd(key), image)),
                only(image.progress(), (run, _) -> runs.containsKey(run)),
                new Automation(
                        only(image.automation().queue(), (run, _) -> runs.containsKey(run)),
                        only(image.automation().cancelling(), (run, _) -> runs.containsKey(run)),
                        only(
                                image.automation().deployments(),
                                (key, _) -> may(Action.RUN_READ, herd(key), image)),
                        only(
                                image.automation().backfills(),
                                (_, it) -> may(Action.RUN_READ, it.herd(), image)),
                        only(
                                image.automation().notices(),
                                (_, it) -> may(Action.RUN_READ, it.herd(), image)),
                        only(
                                image.automation().receivers(),
                                (_, _) -> may(Action.NODE_WRITE, Policy.ALL, image)),
                        only(
                                image.automation().projects(),
                                (_, it) -> may(Action.RUN_READ, it.herd(), image)),
                        only(
                                image.automation().tasks(),
                                (_, it) -> may(Action.RUN_READ, it.herd(), image)),
                        only(
                                image.automation().workflows(),
                                (_, it) -> may(Action.RUN_READ, it.herd(), image))),
                only(image.nodes(), (_, _) -> !runs.isEmpty() || seesHerd(image)));
    }

    /** Whether the user can read any herd, which also permits seeing the nodes. */
    private boolean seesHerd(BarnImage image) {
        return image.herds().keySet().stream().anyMatch(it -> may(Action.HERD_READ, it, image));
    }

    /** Filters by contract read permission. Each key starts with the herd's name and a slash. */
    private <V> SortedMap<String, V> contracts(SortedMap<String, V> all, BarnImage image) {
        return only(all, (key, _) -> may(Action.CONTRACT_READ, herd(key), image));
    }

    private static String herd(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    private static <V> SortedMap<String, V> only(
            SortedMap<String, V> all, BiPredicate<String, V> seen) {
        SortedMap<String, V> some = new TreeMap<>();
        all.forEach((key, value) -> {
            if (seen.test(key, value)) {
                some.put(key, value);
            }
        });
        return some;
    }

    /** Whether the user may see a change. Changes to runs that no longer exist are hidden. */
    private boolean sees(BarnRecord record, BarnImage image) {
        return switch (record) {
            case BarnRecord.HerdPut put -> may(Action.HERD_READ, put.herd().name(), image);
            case BarnRecord.ContractPut put -> may(Action.CONTRACT_READ, put.herd(), image);
            case BarnRecord.DagPut put -> may(Action.CONTRACT_READ, put.herd(), image);
            case BarnRecord.RunOpened opened -> run(opened.run(), image);
            case BarnRecord.RunQueued queued -> run(queued.queued().run(), image);
            case BarnRecord.RunCancelling cancelling -> run(cancelling.run(), image);
            case BarnRecord.RunRequeued requeued -> run(requeued.run(), image);
            case BarnRecord.RunMoved moved -> run(moved.run(), image);
            case BarnRecord.WorkflowPut put -> may(Action.RUN_READ, put.workflow().herd(), image);
            case BarnRecord.WorkflowMoved moved -> workflow(moved.workflow(), image);
            case BarnRecord.TaskPut put -> may(Action.RUN_READ, put.task().herd(), image);
            case BarnRecord.NodePut _, BarnRecord.NodeForgotten _ -> seesHerd(image);
            case BarnRecord.Assigned assigned -> run(assigned.assignment().run(), image);
            case BarnRecord.SourcesRead read -> run(read.run(), image);
            case BarnRecord.BookmarksReset reset -> may(Action.RUN_READ, reset.herd(), image);
            case BarnRecord.BookmarksMoved moved -> may(Action.RUN_READ, moved.herd(), image);
            case BarnRecord.ProjectPut put -> may(Action.RUN_READ, put.project().herd(), image);
            case BarnRecord.RowsDiscarded rows -> may(Action.RUN_READ, rows.herd(), image);
            case BarnRecord.DeploymentPut put ->
                    may(Action.RUN_READ, put.deployed().deployment().herd(), image);
            case BarnRecord.DeploymentRemoved removed ->
                    may(Action.RUN_READ, removed.herd(), image);
            case BarnRecord.MomentsDecided decided -> may(Action.RUN_READ, decided.herd(), image);
            case BarnRecord.BackfillPut put -> may(Action.RUN_READ, put.backfill().herd(), image);
            case BarnRecord.BackfillMoved moved ->
                    may(Action.RUN_READ, Backfills.herd(moved.backfill(), image), image);
            case BarnRecord.NoticePut put -> may(Action.RUN_READ, put.notice().herd(), image);
            case BarnRecord.ReceiverPut _, BarnRecord.ReceiverRemoved _ ->
                    may(Action.NODE_WRITE, Policy.ALL, image);
            case BarnRecord.HookCalled called -> may(Action.RUN_READ, called.herd(), image);
            case BarnRecord.RunCommitting committing -> run(committing.run(), image);
            case BarnRecord.RunHeld held -> run(held.run(), image);
            case BarnRecord.RunReleased released -> run(released.run(), image);
            case BarnRecord.RunEnded ended -> run(ended.run(), image);
            case BarnRecord.DataKeyPut put -> may(Action.SECRET_READ, put.herd(), image);
            case BarnRecord.SecretPut put -> may(Action.SECRET_READ, put.herd(), image);
            case BarnRecord.SecretRemoved removed -> may(Action.SECRET_READ, removed.herd(), image);
            case BarnRecord.PolicyPut put -> may(Action.POLICY_READ, put.policy().herd(), image);
            // Session IDs cannot be misused, but users need not see who is signed in.
            case BarnRecord.SessionPut _, BarnRecord.SessionsEnded _ -> false;
            case BarnRecord.FactPut _, BarnRecord.DatasetsPut _ -> false;
            case BarnRecord.Compacted _ -> true;
        };
    }

    private boolean workflow(String id, BarnImage image) {
        Workflow known = image.automation().workflows().get(id);
        return known != null && may(Action.RUN_READ, known.herd(), image);
    }

    private boolean run(String run, BarnImage image) {
        return run(image.runs().get(run), image);
    }

    private boolean run(@Nullable RunRecord run, BarnImage image) {
        return run != null && may(Action.RUN_READ, run.herd(), image);
    }
}
