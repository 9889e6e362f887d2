package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Trigger;
import io.runink.api.engine.Engine;
import io.runink.api.engine.Engines;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plan.Plan;
import io.runink.api.plan.RowReplay;
import io.runink.api.plan.Usage;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.ExpectedInput;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRequest;
import io.runink.api.run.Runs;
import io.runink.api.run.SlicePool;
import io.runink.api.scheme.Schemes;
import io.runink.control.binding.RequestBinder;
import io.runink.control.binding.StoredMaskCheck;
import io.runink.control.error.ControlError;
import io.runink.control.lock.PluginLock;
import io.runink.control.lock.SettingsLock;
import io.runink.control.node.FileAccess;
import io.runink.control.node.NodeCapacity;
import io.runink.control.node.NodeSizing;
import io.runink.control.node.PortableSlices;
import io.runink.control.partition.PartitionFiller;
import io.runink.dataset.DatasetRecords;
import io.runink.support.run.RunAttributes;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Validates requests and plans them for their herd. */
final class RunPlanner {

    private static final AgentCapacity UNBOUNDED =
            new AgentCapacity("all nodes", Long.MAX_VALUE, Integer.MAX_VALUE);

    /** The assumed quota until the herd is known. It limits only how many slices start early. */
    private static final Herd.Quota PREPARED =
            new Herd.Quota(Herd.Quota.STANDARD.slices(), Integer.MAX_VALUE, Long.MAX_VALUE);

    private final RunCoordinator.Services services;
    private final PluginLock plugins;
    private final DagStore dags;
    private final AtomicBoolean prepared = new AtomicBoolean();

    RunPlanner(RunCoordinator.Services services, Clock clock) {
        this.services = services;
        this.plugins = new PluginLock(services.plugins());
        this.dags = new DagStore(services.kernel().home(), clock, services.replica());
    }

    /** Returns the installed plugins. */
    Plugins plugins() {
        return services.plugins();
    }

    /**
     * Plans a request.
     *
     * @param who the caller; null for the platform itself
     * @param barn the Barn, which is awaited only after slices have begun to start
     */
    PlannedRun plan(RunRequest given, @Nullable Principal who, Supplier<Barn> barn) {
        RunRequest asked =
                PartitionFiller.zoned(given, barn, () -> herd(given, who, barn.get()).name());
        Herd early = RequestBinder.needsHerd(asked) ? herd(asked, who, barn.get()) : null;
        RunRequest request =
                early == null ? PartitionFiller.fill(asked) : RequestBinder.bind(asked, early);
        SortedMap<String, String> uris = DatasetResolver.resolve(request, services.plugins());
        Optional<TaskNode> task = TaskNode.executed(request.archive().dag(), uris);
        if (task.isPresent() && (request.task().isEmpty() || request.dryRun())) {
            throw new RuninkException(task.get().denied());
        }
        // Only a kernel's first run waits for the Barn. Later ones find the slices of earlier ones.
        if (!prepared.getAndSet(true)) {
            prepare(request, uris);
        }
        Barn store = barn.get();
        dags.keep(request.archive());
        Herd herd = early == null ? herd(request, who, store) : early;
        checkMasks(request, uris, herd, store);
        return plan(request, uris, herd, store);
    }

    /** Tests and previews read other data, and no user receives the rows of a dry run. */
    private void checkMasks(RunRequest request, Map<String, String> uris, Herd herd, Barn store) {
        Dag dag = request.archive().dag();
        if (dag.format() < Dag.REFERENCES
                || request.dryRun()
                || RunAttributes.of(request).internal()) {
            return;
        }
        // A replay reads the personal values of its rows from the original sources.
        Map<String, String> read =
                request.replay() == null
                        ? uris
                        : DatasetResolver.resolve(
                                request.toBuilder().inputs(Map.of()).build(), plugins(), false);
        BarnImage image = store.image();
        DatasetRecords records = DatasetRecords.of(image);
        boolean complete = records.imported() || image.runs().isEmpty();
        Schemes schemes = plugins().schemes().or(dag.schemes());
        boolean again = RunAttributes.of(request).restarts();
        new StoredMaskCheck(herd.name(), dag, read, records, complete, again, schemes).require();
    }

    /** Like {@link #plan}, but starts no slice, stores no DAG, and tolerates missing inputs. */
    Runs.Resolved resolve(RunRequest asked, @Nullable Principal who, Barn store) {
        Herd herd = herd(asked, who, store);
        RunRequest request =
                RequestBinder.bind(PartitionFiller.zoned(asked, () -> store, herd::name), herd);
        SortedMap<String, String> uris = DatasetResolver.resolve(request, plugins(), false);
        PlannedRun _ = plan(request, uris, herd, store);
        Dag dag = request.archive().dag();
        try {
            return new Runs.Resolved(dag, DatasetResolver.resolve(request, plugins()), List.of());
        } catch (RuninkException e) {
            return new Runs.Resolved(dag, uris, e.problems());
        }
    }

    /** Stores a DAG, so that agents and later runs can open it. */
    void keep(DagArchive archive) {
        dags.keep(archive);
    }

    /** Returns the herd in which a user's request runs. */
    static Herd herd(RunRequest request, @Nullable Principal who, Barn store) {
        RowReplay replay = request.replay();
        // Rejected rows remain in their own herd.
        String herd = replay == null ? request.archive().dag().herd() : replay.herd();
        Barn caller = who == null ? store : store.as(who);
        if (replay != null) {
            DagArchive archive = request.archive();
            HerdResolver.requireForReplay(
                    store.image(), caller.image(), archive.dag().herd(), archive.digest(), herd);
        }
        // A user who can see a herd's runs may start runs without access to its quota.
        Herd known = hasRuns(caller.image(), herd) ? store.image().herds().get(herd) : null;
        return known == null ? herd(caller, who, herd) : known;
    }

    private static boolean hasRuns(BarnImage image, String herd) {
        return image.runs().values().stream().anyMatch(it -> it.herd().equals(herd))
                || image.automation().deployments().values().stream()
                        .anyMatch(it -> it.deployment().herd().equals(herd));
    }

    /**
     * Plans a request for an automatically started run, without starting any slice.
     *
     * @param herd the run's herd; empty for the DAG's default
     * @param who the caller; null for the platform itself
     * @param due whether the run starts now, so its sources must exist
     */
    PlannedRun later(
            RunRequest asked, String herd, @Nullable Principal who, Barn barn, boolean due) {
        PlannedRun planned = later(asked, herd(barn, who, herd), barn, due);
        dags.keep(asked.archive());
        return planned;
    }

    /** Plans a request in a herd that need not be stored yet. Has no side effects. */
    PlannedRun later(RunRequest asked, Herd herd, Barn barn, boolean due) {
        RunRequest request =
                RequestBinder.bind(PartitionFiller.zoned(asked, () -> barn, herd::name), herd);
        SortedMap<String, String> uris = DatasetResolver.resolve(request, services.plugins(), due);
        OverwriteCheck.check(request, uris, services.plugins());
        if (due) {
            checkMasks(request, uris, herd, barn);
        }
        return plan(request, uris, herd, barn);
    }

    /** Resolves the URIs of a trigger for a deployment with this plan. */
    Trigger awaited(Trigger trigger, PlannedRun planned) {
        return TriggerDatasets.resolve(
                RequestBinder.bind(trigger, planned.request().archive().dag(), planned.herd()),
                planned.request().workspace(),
                planned.request().archive().dag(),
                planned.uris(),
                services.plugins());
    }

    /** Returns which nodes can execute a run submitted here; null if runs are not distributed. */
    @Nullable Reach reach(PlannedRun planned, BarnImage image, String node) {
        return reach(planned, image, node, node);
    }

    /** Like {@link #reach}, for a run of a deployment or workflow of node {@code home}. */
    @Nullable Reach reach(PlannedRun planned, BarnImage image, String node, String home) {
        return EligibleNodes.of(
                planned, new FileAccess(image, node, home, planned.request().workspace()), dags);
    }

    /** Returns the absolute URIs that a run publishes in a herd. */
    List<String> outputs(RunRequest asked, Herd herd) {
        RunRequest request = RequestBinder.bind(asked.sampled(), herd);
        return PlannedRun.published(
                request.archive().dag(),
                DatasetResolver.resolve(request, services.plugins(), false));
    }

    /**
     * Returns the provisional assignment that the Barn stores for a run submitted here. Rejects the
     * run if, given the running ones, it fits neither on one node nor on several.
     */
    Assignment placed(
            PlannedRun planned, String run, Barn store, BarnImage image, List<Assignment> running) {
        List<AgentCapacity> nodes = capacities(store, image);
        Usage need = Usage.of(planned.plan());
        if (nodes.stream().noneMatch(it -> need.fitsIn(Usage.capacity(it)))) {
            Reach reach = reach(planned, image, store.node());
            if (reach != null
                    && PortableSlices.fit(planned.plan(), reach, image.nodes().values())) {
                // Check only the quota; the run waits for capacity on several nodes.
                return placed(planned, run, store, List.of(UNBOUNDED), running);
            }
        }
        return placed(planned, run, store, nodes, running);
    }

    /** Returns the assignment of a run that bypasses the queue and so executes on one node. */
    Assignment placedWhole(PlannedRun planned, String run, Barn store, BarnImage image) {
        return placed(planned, run, store, capacities(store, image), image.running());
    }

    private Assignment placed(
            PlannedRun planned,
            String run,
            Barn store,
            List<AgentCapacity> nodes,
            List<Assignment> running) {
        return planned.complete(
                services.scheduler()
                        .schedule(
                                run,
                                planned.plan(),
                                new ClusterImage(nodes, planned.herd(), running))
                        .orThrow()
                        .placedOn(store.node()));
    }

    private static List<AgentCapacity> capacities(Barn store, BarnImage image) {
        List<AgentCapacity> nodes =
                image.nodes().values().stream()
                        .filter(it -> it.status() != NodeState.Status.LOST)
                        .map(it -> NodeCapacity.of(it.offer()))
                        .toList();
        return nodes.isEmpty() ? List.of(NodeCapacity.of(store.node())) : nodes;
    }

    private PlannedRun plan(
            RunRequest request, SortedMap<String, String> uris, Herd herd, Barn store) {
        IsolationLevel asked = request.isolation();
        IsolationLevel level =
                IsolationChoice.level(
                        services.launcher(),
                        asked == null ? herd.isolation() : asked,
                        request.best());
        // Read once for both plan and lock, since plugins may be replaced at any time.
        List<Plugin> installed = plugins.effective(request);
        Herd accepting = request.best() ? IsolationChoice.accepting(herd, level) : herd;
        // An overridden URI may have a different scheme and need another connector.
        Dag dag = request.archive().dag().at(uris);
        String digest = request.archive().digest();
        Engine engine = engine(request.engine());
        BarnImage image = store.image();
        RequestBinder.checkDirectories(request, PlannedRun.written(dag, uris));
        // Scratch directories are in the home, which may be below the directory of a connection.
        RequestBinder.checkOutputs(
                PlannedRun.written(dag, uris).stream()
                        .filter(it -> !InternalPurpose.scratch(it))
                        .toList(),
                herd,
                image.herds().values(),
                request.workspace(),
                it -> RequestBinder.workspaces(it, image));
        long inputBytes = DatasetResolver.inputBytes(dag, uris);
        if (SlicePool.readsUnknownAmount(dag, uris)) {
            long last = ExpectedInput.ofLastRun(herd.name(), dag.scenario(), image.runs().values());
            inputBytes = last == ExpectedInput.UNKNOWN ? last : Math.max(last, inputBytes);
        }
        Plan plan =
                NodeSizing.plan(
                                dag,
                                inputBytes,
                                capacities(store, image),
                                sizing ->
                                        services.planner()
                                                .plan(
                                                        dag, digest, accepting, level, installed,
                                                        engine, sizing))
                        .orThrow();
        // The descriptors are those of the installed builds, not of one that the request selects.
        boolean movable =
                Facts.enabled(image)
                        && plugins.pinned(request).isEmpty()
                        && EligibleNodes.movable(request.archive().dag(), uris, services.plugins());
        List<Plugin> used = PluginLock.used(plan, installed);
        RunRequest locked = SettingsLock.lock(request, herd.name(), used, plugins(), image);
        List<String> lock = used.stream().map(Plugin::build).sorted().toList();
        RunAttributes attributes = RunAttributes.of(locked).withAddingSinks(dag, plugins());
        return new PlannedRun(attributes.applyTo(locked), uris, herd, plan, lock, movable);
    }

    /** Starts slices while the Barn opens, with the plan that the run will most likely have. */
    private void prepare(RunRequest request, SortedMap<String, String> uris) {
        if (!plugins.pinned(request).isEmpty()
                || !request.engine().isEmpty()
                // The JIT settings depend on the last run, which is in the Barn.
                || SlicePool.readsUnknownAmount(request.archive().dag(), uris)) {
            return;
        }
        IsolationLevel asked = request.isolation();
        IsolationLevel likely = asked == null ? IsolationLevel.FULL : asked;
        if (!services.launcher().capabilities().gives(likely)) {
            if (!request.best()) {
                return;
            }
            likely = services.launcher().strongest();
        }
        prepare(request.archive(), uris, likely);
    }

    private void prepare(DagArchive archive, SortedMap<String, String> uris, IsolationLevel level) {
        Herd herd = IsolationChoice.accepting(Herd.named("unknown").within(PREPARED), level);
        Dag dag = archive.dag().at(uris);
        long inputBytes = DatasetResolver.inputBytes(dag, uris);
        List<Plugin> installed = services.plugins().installed();
        Outcome<Plan> likely =
                NodeSizing.plan(
                        dag,
                        inputBytes,
                        List.of(NodeCapacity.of("local")),
                        sizing ->
                                services.planner()
                                        .plan(
                                                dag,
                                                archive.digest(),
                                                herd,
                                                level,
                                                installed,
                                                null,
                                                sizing));
        if (likely instanceof Outcome.Done<Plan> done) {
            services.pool().prepare(done.value().slices(), level, inputBytes);
        }
    }

    /** Returns an engine that is configured on this node; null if the name is empty. */
    private @Nullable Engine engine(String name) {
        if (name.isEmpty()) {
            return null;
        }
        try {
            Map<String, Engine> known = Engines.of(services.kernel().home()).all();
            Engine found = known.get(name);
            if (found == null) {
                throw ControlError.ENGINE_UNKNOWN.exception(
                        "engine '"
                                + name
                                + "' is not configured on this node, expected one of "
                                + known.keySet(),
                        "add it with 'runi engine add', or correct the name");
            }
            return found;
        } catch (IOException e) {
            throw ControlError.ENGINE_UNKNOWN.exception(
                    "the engines of this node cannot be read: " + e.getMessage(),
                    "add them again with 'runi engine add'");
        }
    }

    private static Herd herd(Barn store, @Nullable Principal who, String named) {
        BarnImage image = store.image();
        boolean known = named.isEmpty() || image.herds().containsKey(named);
        if (!known && who != null && who.kind() != Principal.Kind.OWNER) {
            throw new RuninkException(unseen(who, named));
        }
        Herd herd = HerdResolver.of(image, named);
        if (!image.herds().containsKey(herd.name())) {
            store.submit(new BarnCommand.PutHerd(herd));
        }
        return herd;
    }

    /** Returns the same denial whether or not the herd exists, so as not to leak its existence. */
    private static Problem unseen(Principal who, String herd) {
        return new Problem(
                ControlError.HERD_UNKNOWN.code(),
                ErrorType.USER,
                ExitStatus.REFUSED,
                null,
                "herd '" + herd + "' does not exist or is not visible to " + who,
                "correct the name, or ask a policy administrator for access");
    }
}
