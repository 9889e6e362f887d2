package io.runink.barn.state.testing;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Session;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Edge;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.ProjectUpdate;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.notice.Receiver;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.Workflow;
import io.runink.barn.state.FormatVersion;
import io.runink.barn.state.LogEntry;
import io.runink.barn.state.PolicyEnforcement;
import io.runink.barn.state.State;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sample commands, as the control module and the agent send them. */
public final class Samples {

    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** Permits everything to the owner and denies everything to other users. */
    public static final Authorizer POLICIES =
            (request, policies) ->
                    new Verdict(request.who().kind() == Principal.Kind.OWNER, "test", "a test");

    public static final PolicyEnforcement GATE =
            new PolicyEnforcement(POLICIES, InstantSource.fixed(START));

    private Samples() {}

    /** For a cluster with an older node, in which runs are stored without their spans. */
    public static final PolicyEnforcement WITHOUT_SPANS =
            new PolicyEnforcement(
                    POLICIES, InstantSource.fixed(START), it -> it < FormatVersion.ELEVENTH);

    /** Returns a state with one herd, named farm. */
    public static State farm() {
        LogEntry.Item herd = State.EMPTY.decide(GATE, "t", 1, herd("farm"));
        return State.EMPTY.replay(1, new LogEntry(0, List.of(herd))).state();
    }

    public static BarnCommand herd(String name) {
        return new BarnCommand.PutHerd(Herd.named(name));
    }

    public static BarnCommand contract(String version, String hash) {
        return new BarnCommand.PutContract(
                "farm", "reading", version, hash, Instant.parse("2026-01-01T00:00:00Z"));
    }

    public static BarnCommand dag(String digest) {
        return new BarnCommand.PutDag("farm", "Readings", digest);
    }

    public static BarnCommand open(String run) {
        return open(run, START);
    }

    public static BarnCommand open(String run, Instant at) {
        return new BarnCommand.OpenRun(
                run, "farm", "Readings", "sha256:d", List.of("type 1 a"), at);
    }

    public static BarnCommand.EnqueueRun enqueue(String run) {
        return new BarnCommand.EnqueueRun(
                (BarnCommand.OpenRun) open(run), new QueuedRun(assignment(run), START, null));
    }

    /**
     * Queues a run that can execute on any node with access to these storages.
     *
     * @param outside whether the run has side effects that the commit does not control
     */
    public static BarnCommand.EnqueueRun enqueue(String run, boolean outside, String... storages) {
        BarnCommand.EnqueueRun queued = enqueue(run);
        return new BarnCommand.EnqueueRun(
                queued.opened(),
                queued.queued().reaching(new Reach(new TreeSet<>(List.of(storages)), outside)));
    }

    /** Returns a node with these storages and capacity for two runs of one standard slice. */
    public static NodeOffer offer(String node, String... storages) {
        return new NodeOffer(
                node,
                2 * Resources.STANDARD.memoryBytes(),
                2 * Resources.STANDARD.cpuMillis(),
                new TreeMap<>(),
                new TreeSet<>(List.of(IsolationLevel.PROCESS)),
                new TreeSet<>(List.of("type 1 a")),
                new TreeSet<>(List.of(storages)));
    }

    /** Returns a session that was just confirmed with its provider. */
    public static Session session(String who, Instant ends) {
        return new Session(
                Principal.user(who, List.of("farmers")),
                "https://login.example.com",
                who + "-1",
                "sid-" + who,
                ends,
                START,
                null,
                "sealed");
    }

    /** Returns a scenario of a workflow that runs once. */
    public static WorkflowStep step(String scenario, WorkflowStep.Need... needs) {
        return new WorkflowStep("Nightly", scenario, List.of(needs), "", 1, List.of());
    }

    /** Returns a workflow that a user starts on a standalone node. */
    public static Workflow workflow(String id, String herd, List<WorkflowStep> steps) {
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        return Workflow.of(
                id,
                herd,
                new Workflow.Launch(START, Barn.ALONE, origin, "", Priority.LIVE, null),
                steps.stream()
                        .map(it -> new Workflow.Member(it, "sha256:d", new TreeMap<>()))
                        .toList());
    }

    /** Returns a receiver that subscribes to all alerts. */
    public static Receiver receiver(String name) {
        return new Receiver(
                name, "command", new TreeMap<>(Map.of("path", "/bin/true")), List.of(), List.of());
    }

    /** Returns a deployment that runs every hour on node n1. */
    public static Deployment deployment(String herd, String name) {
        return deployment(herd, name, new Trigger("every hour", Trigger.UTC, Duration.ZERO));
    }

    /** Returns a deployment triggered by the sample runs' output and by the hook {@code load}. */
    public static Deployment awaiting(String herd, String name) {
        return deployment(
                herd,
                name,
                new Trigger(
                        "",
                        Trigger.UTC,
                        Duration.ZERO,
                        List.of("json:///out/a"),
                        List.of(),
                        "load"));
    }

    public static Deployment deployment(String herd, String name, Trigger trigger) {
        return new Deployment(
                herd,
                name,
                "Readings",
                "sha256:d",
                trigger,
                Rules.STANDARD,
                "n1",
                "/workspace",
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                "");
    }

    /** Applies the project {@code shop} with a plan that saw this image. */
    public static BarnCommand.ApplyProject apply(
            BarnImage seen, String herd, List<Deployment> deployments, String... removed) {
        List<String> names = deployments.stream().map(Deployment::name).toList();
        String revision = Sha256.hex(Json.bytes(seen.basis(herd, "shop", names)));
        return new BarnCommand.ApplyProject(
                new ProjectUpdate(
                        herd,
                        "shop",
                        Sha256.hex(revision + deployments + List.of(removed)),
                        revision,
                        "3fa9c1e",
                        false,
                        deployments.stream().map(it -> it.with("shop", Map.of())).toList(),
                        List.of(removed),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>()),
                START);
    }

    /** Returns a deployment with daily partitions. */
    public static Deployment daily(String herd, String name) {
        return daily(deployment(herd, name));
    }

    private static Deployment daily(Deployment hourly) {
        return new Deployment(
                hourly.herd(),
                hourly.name(),
                hourly.scenario(),
                hourly.dagDigest(),
                new Trigger("every day at 06:00", Trigger.UTC, Duration.ZERO),
                new Rules(
                        Rules.Late.ALL, Rules.Overlap.WAIT, null, Priority.LIVE, "", Partition.DAY),
                hourly.node(),
                hourly.workspace(),
                hourly.inputs(),
                hourly.outputs(),
                hourly.isolation(),
                hourly.access());
    }

    /**
     * Queues a run for a partition of a deployment in herd farm.
     *
     * @param backfill the backfill that the run belongs to; empty for a live run
     */
    public static BarnCommand.EnqueueRun enqueue(
            String run, String deployment, PartitionKey partition, String backfill) {
        return new BarnCommand.EnqueueRun(
                new BarnCommand.OpenRun(
                        run,
                        "farm",
                        "Readings",
                        "sha256:d",
                        List.of("type 1 a"),
                        START,
                        new RunOrigin(
                                deployment,
                                partition.text(),
                                "",
                                "/workspace",
                                new TreeMap<>(),
                                new TreeMap<>(),
                                null,
                                new TreeMap<>(),
                                "")),
                new QueuedRun(
                        assignment(run).partitioned(partition.text()),
                        backfill.isEmpty() ? Priority.LIVE : Priority.BACKFILL,
                        START,
                        null,
                        1,
                        "",
                        deployment,
                        partition.text(),
                        backfill));
    }

    /** Queues a run for a scheduled time of a deployment in herd farm. */
    public static BarnCommand.EnqueueRun enqueue(String run, String deployment, Instant moment) {
        return new BarnCommand.EnqueueRun(
                (BarnCommand.OpenRun) open(run),
                new QueuedRun(
                        assignment(run),
                        Priority.LIVE,
                        moment,
                        null,
                        1,
                        "",
                        deployment,
                        moment.toString()));
    }

    /** Returns an uncommitted assignment of one slice to node n1. */
    public static Assignment assignment(String run) {
        return ((BarnCommand.Assign) assign(run)).assignment();
    }

    public static BarnCommand assign(String run) {
        return assign(run, "farm", "sha256:d");
    }

    public static BarnCommand assign(String run, String herd, String digest) {
        SlicePlan slice =
                new SlicePlan("steps", List.of("Check"), Resources.STANDARD, List.of(), "one");
        Plan plan =
                new Plan(
                        digest,
                        herd,
                        IsolationLevel.PROCESS,
                        List.of(slice),
                        List.of(new Edge("in", "Check", Edge.Kind.ROWS, "Reading")));
        return new BarnCommand.Assign(new Assignment(run, "n1", plan, 0));
    }

    public static BarnCommand commit(String run, long token) {
        return new BarnCommand.CommitRun(
                run, token, List.of(new Publication("/stage/a", "/out/a", "00ff")));
    }

    public static BarnCommand hold(String run, long token) {
        return new BarnCommand.HoldRun(
                run,
                token,
                List.of(new Publication("/stage/a", "/out/a", "00ff")),
                report(run, RunStatus.HELD));
    }

    public static BarnCommand release(String run, boolean publish) {
        return new BarnCommand.ReleaseRun(run, publish);
    }

    public static BarnCommand end(String run, RunStatus status) {
        return new BarnCommand.EndRun(run, status, report(run, status));
    }

    public static RunReport report(String run, RunStatus status) {
        return new RunReport(
                run,
                "farm",
                status.text(),
                "sha256:d",
                "process",
                new RunReport.Rows(4, 3, 1, 0),
                List.of(),
                List.of(new RunReport.Output("out", "file:///out/a", 3, 30, "00ff")),
                new RunReport.DlqFigures("", 1, new TreeMap<>(Map.of("a.type", 1L))),
                12,
                List.of());
    }
}
