package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.CallHook;
import io.runink.api.barn.BarnCommand.PutDeployment;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.WorkflowError;
import io.runink.control.continuous.ContinuousPlans;
import io.runink.control.error.ControlError;
import io.runink.control.failover.Obstacles;
import io.runink.control.node.DeploymentOwner;
import io.runink.control.node.FolderResponder;
import io.runink.control.partition.DeploymentInputs;
import io.runink.control.partition.PartitionCheck;
import io.runink.control.partition.TriggerReview;
import io.runink.control.waiting.HookCall;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks and stores deployments. */
record Deployer(
        RunPlanner planner,
        DeploymentRuns runs,
        Triggers triggers,
        Barn store,
        InstantSource clock,
        NodeLink link)
        implements Deployments {

    @Override
    public Deployed deploy(
            Principal who, String name, RunRequest request, Settings said, boolean anew) {
        return deploy(who, name, List.of(request), said, anew);
    }

    @Override
    public Deployed deploy(
            Principal who, String name, List<RunRequest> requests, Settings said, boolean anew) {
        return deploy(who, name, requests, said, anew, null);
    }

    @Override
    public Deployed deploy(
            Principal who,
            String name,
            List<RunRequest> requests,
            Settings said,
            boolean anew,
            @Nullable String revision) {
        Barn caller = store.as(who);
        List<PlannedRun> planned =
                requests.stream()
                        .map(it ->
                                planner.later(
                                        sampled(it), it.archive().dag().herd(), who, caller, false))
                        .toList();
        Herd herd = planned.getFirst().herd();
        String key = Deployment.key(herd.name(), name);
        Deployed known = caller.image().automation().deployments().get(key);
        Settings given = known == null || anew ? said : said.or(known.deployment().given());
        String project = known == null ? "" : known.deployment().project();
        Deployment deployment =
                checked(name, requests, planned, given, project, store.node())
                        .getFirst()
                        .deployment();
        refuseLoops(Map.of(deployment, written(planned)), herd, Set.of(), caller.image());
        planned.forEach(it -> it.record(store, caller));
        caller.submit(new PutDeployment(deployment, clock.instant(), revision));
        return Objects.requireNonNull(store.image().automation().deployments().get(key));
    }

    private static RunRequest sampled(RunRequest request) {
        return WorkflowPlanner.withSamples(request.sampled());
    }

    private static List<String> written(List<PlannedRun> planned) {
        return planned.stream().flatMap(it -> it.published().stream()).toList();
    }

    @Override
    public SortedMap<String, Preview> preview(
            Principal who,
            Herd herd,
            String project,
            Map<String, RunRequest> requests,
            Set<String> removed) {
        Map<String, List<RunRequest>> all = new TreeMap<>();
        requests.forEach((name, it) -> all.put(name, List.of(it)));
        SortedMap<String, Preview> previews = new TreeMap<>();
        previewAll(who, herd, project, all, removed)
                .forEach((name, it) -> previews.put(name, it.getFirst()));
        return previews;
    }

    @Override
    public SortedMap<String, List<Preview>> previewAll(
            Principal who,
            Herd herd,
            String project,
            Map<String, List<RunRequest>> requests,
            Set<String> removed) {
        BarnImage image = store.image();
        Check check =
                (name, request, planned) -> {
                    Path root = request.getFirst().workspace();
                    String node =
                            DeploymentOwner.of(store.node(), project, herd.name(), root, image);
                    return checked(name, request, planned, Settings.NONE, project, node);
                };
        return checked(who, herd, requests, removed, check);
    }

    @Override
    public List<Deployment> verify(
            Principal who, Herd herd, List<Deployment> deployments, Set<String> removed) {
        Map<String, Deployment> stored =
                deployments.stream().collect(Collectors.toMap(Deployment::name, it -> it));
        Map<String, List<RunRequest>> requests =
                deployments.stream().collect(Collectors.toMap(Deployment::name, runs::requests));
        Check check =
                (name, request, planned) -> {
                    Deployment it = Objects.requireNonNull(stored.get(name));
                    return checked(name, request, planned, it.given(), it.project(), it.node());
                };
        return checked(who, herd, requests, removed, check).values().stream()
                .map(it -> it.getFirst().deployment())
                .toList();
    }

    private interface Check {
        List<Preview> of(String name, List<RunRequest> requests, List<PlannedRun> planned);
    }

    /** Checks several deployments of one herd, and reports their problems together. */
    private SortedMap<String, List<Preview>> checked(
            Principal who,
            Herd herd,
            Map<String, List<RunRequest>> requests,
            Set<String> removed,
            Check check) {
        SortedMap<String, List<Preview>> previews = new TreeMap<>();
        Map<Deployment, List<String>> written = new LinkedHashMap<>();
        List<Problem> problems = new ArrayList<>();
        new TreeMap<>(requests)
                .forEach((name, all) -> {
                    try {
                        List<PlannedRun> planned =
                                all.stream()
                                        .map(it -> planner.later(sampled(it), herd, store, false))
                                        .toList();
                        List<Preview> preview = check.of(name, all, planned);
                        previews.put(name, preview);
                        written.put(preview.getFirst().deployment(), written(planned));
                    } catch (RuninkException e) {
                        e.problems().forEach(it -> problems.add(named(name, it)));
                    }
                });
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        refuseLoops(written, herd, removed, store.as(who).image());
        return previews;
    }

    private static Problem named(String deployment, Problem it) {
        String message = "deployment '" + deployment + "': " + it.message();
        return new Problem(it.code(), it.type(), it.exit(), it.place(), message, it.remedy());
    }

    /** Rejects a deployment that can never run now, rather than at its scheduled time. */
    private List<Preview> checked(
            String name,
            List<RunRequest> requests,
            List<PlannedRun> planned,
            Settings given,
            String project,
            String node) {
        List<Assignment> placed =
                planned.stream()
                        .map(it -> planner.placed(it, name, store, store.image(), List.of()))
                        .toList();
        RunRequest request = requests.getFirst();
        DagArchive archive = request.archive();
        String herd = planned.getFirst().herd().name();
        Settings all = given.or(Settings.proposedBy(archive.dag()));
        Trigger trigger = all.trigger();
        if (trigger == null) {
            throw ControlError.NO_SCHEDULE.exception(
                    ("deployment '%s' of herd '%s' has no schedule, and its scenario does not"
                                    + " specify one")
                            .formatted(name, herd),
                    "specify when it runs, for example '--every day --at 06:00' or '--on-file"
                            + " csv://inbox/*.csv'");
        }
        requests.forEach(it -> PartitionCheck.check(it, all.rules(), planner.plugins()));
        Deployment deployment =
                new Deployment(
                        herd,
                        name,
                        archive.dag().scenario(),
                        archive.digest(),
                        awaited(triggers.check(trigger).orThrow(), planned),
                        all.rules(),
                        node,
                        request.workspace().toAbsolutePath().toString(),
                        new TreeMap<>(request.inputs()),
                        new TreeMap<>(request.outputs()),
                        request.isolation(),
                        request.access(),
                        given,
                        request.engine(),
                        project,
                        request.parameters());
        if (deployment.trigger().continuous().isPresent()) {
            PlannedRun run = planned.getFirst();
            ContinuousPlans.check(deployment, archive.dag().at(run.uris()), planner.plugins());
        }
        Deployment whole =
                archive.dag().policy().step() == null
                        ? deployment
                        : deployment.running(WorkflowPlanner.members(requests));
        return IntStream.range(0, planned.size())
                .mapToObj(it -> new Preview(whole, pending(name, planned.get(it)), placed.get(it)))
                .toList();
    }

    /** Resolves a trigger, and rejects it if any of the scenarios would cause it. */
    private Trigger awaited(Trigger trigger, List<PlannedRun> planned) {
        if (planned.size() > 1 && Trigger.AS_AGREED.equals(trigger.stale())) {
            throw WorkflowError.UNSUPPORTED.exception(
                    "a workflow cannot take the maximum age of its data from contracts",
                    "specify the age, for example '--on-stale 1h'");
        }
        return planned.stream().map(it -> planner.awaited(trigger, it)).toList().getFirst();
    }

    private RunRecord pending(String name, PlannedRun planned) {
        BarnCommand.OpenRun run = planned.opened(name, clock.instant());
        return new RunRecord(
                name,
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                run.lock(),
                run.started(),
                RunStatus.PENDING,
                List.of(),
                null,
                run.origin());
    }

    /**
     * Rejects a trigger cycle, in which each run would start the next forever.
     *
     * @param written the URIs that each new deployment writes
     */
    private void refuseLoops(
            Map<Deployment, List<String>> written,
            Herd herd,
            Set<String> removed,
            BarnImage image) {
        Map<String, Deployment> all = DownstreamDeployments.awaiting(image);
        removed.forEach(it -> all.remove(Deployment.key(herd.name(), it)));
        written.keySet().forEach(it -> all.put(it.key(), it));
        Map<Deployment, List<String>> known = new HashMap<>(written);
        new DownstreamDeployments(
                        all.values(),
                        it ->
                                known.computeIfAbsent(
                                        it,
                                        _ ->
                                                it.herd().equals(herd.name())
                                                        ? runs.outputs(it, herd)
                                                        : runs.outputs(it)),
                        planner.plugins().schemes())
                .refuseCycles(written.keySet());
    }

    @Override
    public Optional<String> obstacle(Deployment deployment) {
        BarnImage image = store.image();
        // Unless runs may overlap, one that waits also blocks the next.
        boolean blocks = deployment.rules().overlap() != Rules.Overlap.TOGETHER;
        return runs.obstacle(deployment, image)
                .or(() ->
                        image.automation().open(deployment).stream()
                                .filter(_ -> blocks)
                                .flatMap(it -> Obstacles.of(it, image, clock.instant()).stream())
                                .findFirst());
    }

    @Override
    public List<String> nodes(Deployed deployed) {
        BarnImage image = store.image();
        if (image.nodes().isEmpty()) {
            return List.of();
        }
        Deployment deployment = deployed.deployment();
        SortedSet<String> storages = new TreeSet<>();
        runs.requests(deployment).stream()
                .map(it -> planner.later(sampled(it), deployment.herd(), null, store, false))
                .flatMap(it -> Stream.ofNullable(planner.reach(it, image, store.node())))
                .forEach(it -> storages.addAll(it.storages()));
        return image.nodes().keySet().stream()
                .filter(it -> FolderResponder.sees(link, it, storages))
                .toList();
    }

    @Override
    public SortedMap<String, News.Call> call(
            Principal who, String herd, String hook, String key, boolean again) {
        return new HookCall(store, new CallHook(herd, hook, key, again, clock.instant()))
                .submit(store.as(who));
    }

    @Override
    public Map<String, Review> review(
            Map<String, Deployed> before,
            Herd herd,
            List<Deployment> deployments,
            List<DagArchive> archives,
            Set<String> removed) {
        Function<String, Dag> dags =
                digest ->
                        archives.stream()
                                .filter(it -> it.digest().equals(digest))
                                .findFirst()
                                .orElseGet(() -> runs.dags().apply(digest))
                                .dag();
        DeploymentInputs inputs =
                new DeploymentInputs(dags, planner.plugins(), triggers.partitions());
        return new TriggerReview(store.image(), before, herd, inputs, triggers, clock.instant())
                .of(deployments, removed);
    }
}
