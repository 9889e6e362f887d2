package io.runink.barn.state;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.As;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.deploy.ProjectUpdate;
import io.runink.api.deploy.RunCause;
import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.scheme.Schemes;
import io.runink.api.task.TaskChange;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.barn.state.contract.ContractRules;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import io.runink.barn.state.format.EleventhFormat;
import io.runink.barn.state.format.ThirteenthFormat;
import io.runink.barn.state.format.TwelfthFormat;
import io.runink.barn.state.output.DatasetChanges;
import io.runink.barn.state.output.DatasetEvents;
import io.runink.barn.state.output.RunSpans;
import io.runink.barn.state.task.TaskRules;
import io.runink.barn.state.worker.WorkerFacts;
import io.runink.barn.state.worker.WorkerRights;
import io.runink.barn.state.workflow.WorkflowBackfills;
import io.runink.barn.state.workflow.WorkflowProgress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Authorizes commands before they are decided, using the policies in the same image. Commands
 * without a user come from the platform and are always permitted. Every decision is logged, whether
 * permitted or denied.
 *
 * @param clock this node's clock, for policy conditions and the decision log
 * @param supported whether all nodes are known to read a {@link FormatVersion}; must not block
 * @param schemes the traits of this node's connectors, for dataset triggers
 */
public record PolicyEnforcement(
        Authorizer authorizer, InstantSource clock, IntPredicate supported, Schemes schemes) {

    private static final String PLATFORM = "platform";

    /** Creates the instance for a Barn without older nodes. */
    public PolicyEnforcement(Authorizer authorizer, InstantSource clock) {
        this(authorizer, clock, _ -> true);
    }

    /** Creates an instance that knows only the released connectors. */
    public PolicyEnforcement(Authorizer authorizer, InstantSource clock, IntPredicate supported) {
        this(authorizer, clock, supported, Schemes.RELEASED);
    }

    /** A decision, and its entry in the decision log. */
    record Judged(Decision decision, DecisionLogEntry leaf) {}

    /** The action, herd and resource of a command, for authorization. */
    private record Operation(Action what, String herd, String on) {}

    /**
     * Authorizes and decides a command.
     *
     * @param salt the salt for user names in the decision log
     */
    Judged decide(BarnCommand command, BarnImage image, String salt) {
        Instant at = clock.instant();
        if (command instanceof BarnCommand.RecordDecision it) {
            return new Judged(
                    Decision.nothing(),
                    new DecisionLogEntry(
                            at,
                            // No user has an empty name, so it stands for the owner.
                            it.user().isEmpty()
                                    ? Principal.OWNER.name()
                                    : DecisionLogEntry.digest(it.user(), salt),
                            it.action(),
                            it.herd(),
                            it.resource(),
                            it.permitted(),
                            it.why()));
        }
        if (!(command instanceof As as)) {
            Operation operation = operation(command, image);
            return judged(
                    decided(command, Principal.OWNER, image, at),
                    operation,
                    at,
                    PLATFORM,
                    PLATFORM);
        }
        Operation operation = operation(as.command(), image);
        String who = DecisionLogEntry.name(as.who(), salt);
        String rule = "";
        for (Operation each : required(as.command(), operation, image)) {
            AccessRequest request =
                    new AccessRequest(as.who(), each.what(), each.herd(), each.on(), at);
            Verdict verdict = authorizer.judge(request, image.governance().policies());
            rule = verdict.rule();
            if (!verdict.permitted()) {
                return new Judged(
                        refused(request, verdict),
                        new DecisionLogEntry(
                                at,
                                who,
                                each.what().text(),
                                each.herd(),
                                operation.on(),
                                false,
                                rule));
            }
        }
        Decision decided = decided(as.command(), as.who(), image, at);
        List<BarnRecord> records =
                decided.records().stream().map(it -> attributed(it, as)).toList();
        return judged(new Decision(records, decided.refusal()), operation, at, who, rule);
    }

    /** Decides a command of a restricted worker. Its denial logs no text from the command. */
    Judged decide(String worker, BarnCommand command, BarnImage image, String salt) {
        boolean permitted = new WorkerRights(worker, image).permits(command);
        if (permitted || WorkerRights.isReport(command)) {
            Judged judged = decide(command, image, salt);
            List<BarnRecord> records = judged.decision().records();
            if (permitted) {
                return new Judged(
                        new Decision(
                                new WorkerFacts(worker, image).withDigests(records),
                                judged.decision().refusal()),
                        judged.leaf());
            }
            if (records.isEmpty()) {
                return byWorker(worker, command, judged.decision());
            }
        }
        return byWorker(worker, command, Decision.refuse(WorkerRights.denial(worker)));
    }

    private Judged byWorker(String worker, BarnCommand command, Decision decision) {
        String type =
                (command instanceof As as ? as.command() : command).getClass().getSimpleName();
        return judged(
                decision,
                work(Policy.ALL, type + " by node " + worker),
                clock.instant(),
                PLATFORM,
                PLATFORM);
    }

    /**
     * Returns the operations that must all be permitted. An apply requires the same rights as the
     * commands that it replaces, so that rules for single deployments hold for it too.
     */
    private static List<Operation> required(
            BarnCommand command, Operation logged, BarnImage image) {
        // A workflow requires the same rights as the runs that it starts.
        if (command instanceof BarnCommand.ChangeWorkflow(WorkflowChange change)
                && logged.what() == Action.RUN_START
                && !(change instanceof WorkflowChange.Cancel)) {
            return workflow(change, image)
                    .map(it ->
                            it.members().stream()
                                    .map(one -> start(it.herd(), one.step().scenario()))
                                    .toList())
                    .orElse(List.of(logged));
        }
        if (!(command instanceof BarnCommand.ApplyProject(ProjectUpdate update, Instant _))) {
            return List.of(logged);
        }
        List<Operation> all = new ArrayList<>();
        update.names().forEach(it -> all.add(start(update.herd(), it)));
        update.removed().forEach(it -> all.add(start(update.herd(), it)));
        update.renamed().keySet().forEach(it -> all.add(start(update.herd(), it)));
        if (all.isEmpty()) {
            all.add(start(update.herd(), update.project()));
        }
        if (update.definition() != null) {
            all.add(new Operation(Action.HERD_WRITE, update.herd(), ""));
        }
        return List.copyOf(all);
    }

    private static Operation apply(ProjectUpdate update) {
        return new Operation(
                update.definition() == null ? Action.RUN_START : Action.HERD_WRITE,
                update.herd(),
                (update.back() ? "rollback of project " : "project ")
                        + update.project()
                        + (update.commit().isEmpty() ? "" : " at " + update.commit()));
    }

    private Decision decided(BarnCommand command, Principal who, BarnImage image, Instant at) {
        if (command instanceof BarnCommand.PutContract put) {
            return new ContractRules(put, who, image)
                    .refusal()
                    .map(Decision::refuse)
                    .orElseGet(() -> Decider.decide(put, image));
        }
        boolean upgraded = supported.test(FormatVersion.SEVENTH);
        Decision decided = Decider.decide(command, image, at);
        List<BarnRecord> records =
                WorkflowProgress.after(TaskRules.settled(decided.records(), image), image, at);
        Decision told =
                RunAlerts.told(
                        new Decision(WorkflowBackfills.counted(records, image), decided.refusal()),
                        image,
                        at,
                        upgraded);
        // A new leader cannot ask a stopped node for its version, but the state may prove it.
        boolean thirteenth =
                supported.test(FormatVersion.THIRTEENTH)
                        || ThirteenthFormat.usedBy(command)
                        || ThirteenthFormat.usedBy(image);
        boolean eleventh =
                thirteenth
                        || supported.test(FormatVersion.ELEVENTH)
                        || EleventhFormat.usedBy(command)
                        || EleventhFormat.usedBy(image);
        Stream<BarnRecord> stored =
                eleventh
                        ? RunAlerts.resolving(told.records(), image).stream()
                                .map(it -> RunSpans.timed(it, image, at))
                        : told.records().stream().flatMap(EleventhFormat::forOlderNodes);
        if (!thirteenth && !supported.test(FormatVersion.TWELFTH)) {
            stored = stored.map(TwelfthFormat::forOlderNodes);
        }
        DatasetEvents triggers =
                new DatasetEvents(
                        schemes, (on, it) -> Replay.replay(on, on.revision(), it), thirteenth);
        List<BarnRecord> all = triggers.fired(stored.toList(), image);
        if (thirteenth && told.refusal() == null) {
            all = DatasetChanges.addedTo(all, command, image, at, schemes);
        }
        return new Decision(WorkerFacts.withRoles(all, image), told.refusal());
    }

    /**
     * Adds the user to a request whose runs start later. An older node would omit the user from its
     * state, and compute another hash.
     */
    private BarnRecord attributed(BarnRecord record, As as) {
        BarnCommand command = as.command();
        boolean request =
                command instanceof BarnCommand.OpenBackfill
                        || command instanceof BarnCommand.CallHook;
        if (!request || !supported.test(FormatVersion.TENTH)) {
            return record;
        }
        String user = RunCause.manual(as.who()).user();
        return switch (record) {
            case BarnRecord.BackfillPut it ->
                    new BarnRecord.BackfillPut(it.backfill().requestedBy(user));
            case BarnRecord.HookCalled it ->
                    new BarnRecord.HookCalled(
                            it.herd(), it.hook(), it.key(), it.again(), it.at(), user);
            default -> record;
        };
    }

    private static Judged judged(
            Decision decision, Operation operation, Instant at, String who, String rule) {
        Problem refusal = decision.refusal();
        return new Judged(
                decision,
                new DecisionLogEntry(
                        at,
                        who,
                        operation.what().text(),
                        operation.herd(),
                        operation.on(),
                        refusal == null,
                        refusal == null ? rule : refusal.code()));
    }

    private static Decision refused(AccessRequest request, Verdict verdict) {
        String where =
                request.herd().equals(Policy.ALL) ? "here" : "in herd '" + request.herd() + "'";
        return Decision.refuse(
                BarnError.FORBIDDEN.problem(
                        "%s may not '%s' %s: %s"
                                .formatted(request.who(), request.what(), where, verdict.reason()),
                        "ask an administrator to change the policy; 'runi policy explain' shows"
                                + " which rule applies"));
    }

    private static Operation start(String herd, String on) {
        return new Operation(Action.RUN_START, herd, on);
    }

    private static Operation work(String herd, String on) {
        return new Operation(Action.RUN_WORK, herd, on);
    }

    private static Operation operation(BarnCommand command, BarnImage image) {
        return switch (command) {
            case BarnCommand.PutHerd put -> new Operation(Action.HERD_WRITE, put.herd().name(), "");
            case BarnCommand.PutContract put -> register(put.herd(), put.id(), put.version());
            case BarnCommand.PutDag put ->
                    new Operation(Action.CONTRACT_WRITE, put.herd(), put.scenario());
            case BarnCommand.OpenRun open -> start(open.herd(), open.scenario());
            case BarnCommand.EnqueueRun enqueue -> operation(enqueue.opened(), image);
            case BarnCommand.PlaceRun place -> runOperation(place.run(), image);
            case BarnCommand.CancelRun cancel -> start(herd(cancel.run(), image), cancel.run());
            case BarnCommand.PutDeployment put ->
                    start(put.deployment().herd(), put.deployment().name());
            case BarnCommand.PauseDeployment pause -> start(pause.herd(), pause.name());
            case BarnCommand.RemoveDeployment remove -> start(remove.herd(), remove.name());
            case BarnCommand.ApplyProject apply -> apply(apply.update());
            case BarnCommand.Fire fire -> work(fire.herd(), fire.name());
            case BarnCommand.OpenBackfill(var it) -> start(it.herd(), it.deployment());
            case BarnCommand.StopBackfill stop ->
                    start(Backfills.herd(stop.backfill(), image), stop.backfill());
            case BarnCommand.Fill fill ->
                    work(Backfills.herd(fill.backfill(), image), fill.backfill());
            case BarnCommand.RaiseNotice raise -> work(raise.notice().herd(), raise.notice().key());
            case BarnCommand.AcknowledgeNotices acknowledge -> start(acknowledge.herd(), "notices");
            case BarnCommand.ReportDelivery report -> work(Policy.ALL, report.key());
            case BarnCommand.PutReceiver put -> node(put.receiver().name());
            case BarnCommand.RemoveReceiver remove -> node(remove.name());
            case BarnCommand.CallHook call -> start(call.herd(), call.hook());
            case BarnCommand.JoinNode join -> work(Policy.ALL, join.offer().name());
            case BarnCommand.LoseNode lose -> work(Policy.ALL, lose.node());
            case BarnCommand.RequeueRun requeue -> runOperation(requeue.run(), image);
            case BarnCommand.ChangeWorkflow it -> operation(it.change(), image);
            case BarnCommand.ChangeTask task -> task(task.change(), image);
            case BarnCommand.DrainNode drain -> node(drain.node());
            case BarnCommand.ResumeNode resume -> node(resume.node());
            case BarnCommand.ForgetNode forget -> node(forget.node());
            case BarnCommand.Assign assign -> runOperation(assign.assignment().run(), image);
            case BarnCommand.CommitRun commit -> runOperation(commit.run(), image);
            case BarnCommand.HoldRun hold -> runOperation(hold.run(), image);
            case BarnCommand.EndRun end -> runOperation(end.run(), image);
            case BarnCommand.ReleaseRun release ->
                    new Operation(Action.RUN_RELEASE, herd(release.run(), image), release.run());
            case BarnCommand.DiscardRows discard ->
                    new Operation(Action.RUN_RELEASE, discard.herd(), discard.run());
            case BarnCommand.ResetBookmarks reset -> start(reset.herd(), reset.scenario());
            case BarnCommand.PutDataKey put -> new Operation(Action.SECRET_WRITE, put.herd(), "");
            case BarnCommand.PutSecret put ->
                    new Operation(Action.SECRET_WRITE, put.herd(), put.name());
            case BarnCommand.RemoveSecret remove ->
                    new Operation(Action.SECRET_WRITE, remove.herd(), remove.name());
            case BarnCommand.PutPolicy put ->
                    new Operation(Action.POLICY_WRITE, put.policy().herd(), "");
            case BarnCommand.PutSession _, BarnCommand.EndSessions _ ->
                    work(Policy.ALL, "sessions");
            case BarnCommand.PutFacts put -> work(Policy.ALL, FactChanges.feature(put));
            case BarnCommand.RecordDatasets it -> work(herd(it.run(), image), "datasets");
            // Reserved for the platform, so that users cannot forge entries.
            case BarnCommand.RecordDecision _ -> work(Policy.ALL, "decisions");
            case As within ->
                    throw new IllegalArgumentException("nested command of " + within.who());
        };
    }

    private static Optional<Workflow> workflow(WorkflowChange change, BarnImage image) {
        return change instanceof WorkflowChange.Open open
                ? Optional.of(open.workflow())
                : Optional.ofNullable(image.automation().workflows().get(change.id()));
    }

    private static Operation operation(WorkflowChange change, BarnImage image) {
        String herd = workflow(change, image).map(Workflow::herd).orElse(Policy.ALL);
        boolean platform =
                change instanceof WorkflowChange.Advance
                        || (change instanceof WorkflowChange.Open open
                                && (open.fire() != null || open.fill() != null));
        return platform ? work(herd, change.id()) : start(herd, change.id());
    }

    private static Operation task(TaskChange change, BarnImage image) {
        String herd =
                image.task(change.run()).map(TaskState::herd).orElse(herd(change.run(), image));
        return change instanceof TaskChange.Decide it
                ? new Operation(Action.RUN_RELEASE, herd, it.run())
                : work(herd, change.run());
    }

    private static Operation register(String herd, String contract, String version) {
        return new Operation(Action.CONTRACT_WRITE, herd, contract + "@" + version);
    }

    private static Operation node(String on) {
        return new Operation(Action.NODE_WRITE, Policy.ALL, on);
    }

    private static Operation runOperation(String run, BarnImage image) {
        return work(herd(run, image), run);
    }

    /** Returns the herd of a run, or the wildcard if the run is unknown. */
    private static String herd(String run, BarnImage image) {
        RunRecord record = image.runs().get(run);
        return record == null ? Policy.ALL : record.herd();
    }
}
