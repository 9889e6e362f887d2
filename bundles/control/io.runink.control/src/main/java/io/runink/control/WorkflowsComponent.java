package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnRecord;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.deploy.Triggers;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Scheduler;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.QueueScheduler;
import io.runink.api.run.RunListener;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.SlicePool;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowAdmission;
import io.runink.api.workflow.Workflows;
import io.runink.control.failover.StallAlerts;
import io.runink.control.node.ClusterMonitor;
import io.runink.control.node.NodeCapacity;
import io.runink.control.workflow.ReadyScenarios;
import io.runink.control.workflow.WorkflowFollower;
import io.runink.spi.isolation.Launcher;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Starts and follows workflows, and queues their ready scenarios while a server is running. */
@Component(service = Workflows.class, immediate = true)
public final class WorkflowsComponent implements Workflows {
    private final Clock clock = Clock.systemUTC();
    private final Barn barn;
    private final boolean server;
    private final WorkflowPlanner workflows;
    private final ReadyScenarios ready;
    private final Dispatcher dispatcher;
    private final RunMonitor monitor;
    private final DispatchLoop loop;
    private final DispatchLoop stalls;

    /**
     * Called by Declarative Services.
     *
     * @param agent the agent, whose presence means that crash recovery has finished
     */
    @Activate
    public WorkflowsComponent(
            @Reference KernelInfo kernel,
            @Reference Barn barn,
            @Reference RunMonitor agent,
            @Reference NodeLink link,
            @Reference DagCompiler compiler,
            @Reference Planner planner,
            @Reference Scheduler scheduler,
            @Reference QueueScheduler queue,
            @Reference Triggers triggers,
            @Reference Plugins plugins,
            @Reference Launcher launcher,
            @Reference SlicePool pool,
            @Reference HomeReplica replica,
            @Reference WorkflowAdmission admission) {
        RunPlanner runs =
                new RunPlanner(
                        new RunCoordinator.Services(
                                kernel, planner, scheduler, plugins, queue, launcher, pool,
                                replica),
                        clock);
        DagStore dags = new DagStore(kernel.home(), clock, replica);
        Function<String, DagArchive> open =
                digest -> {
                    agent.bringDag(digest);
                    return dags.open(digest, compiler);
                };
        this.barn = barn;
        this.server = kernel.server();
        this.workflows = new WorkflowPlanner(runs, open, admission, barn);
        ReadyScenarios scenarios = new ReadyScenarios(barn, workflows, clock, new SecureRandom());
        this.ready = scenarios;
        this.dispatcher = new Dispatcher(barn, queue, NodeCapacity.of(barn.node()), clock);
        this.monitor = new ClusterMonitor(agent, barn, link);
        // A part that is still ready after an error of the Barn is tried again in a second.
        this.loop =
                new DispatchLoop(
                        barn,
                        "runink-workflows",
                        () ->
                                new Dispatcher.Rest(
                                        false,
                                        scenarios.look() ? Instant.now().plusSeconds(1) : null),
                        WorkflowsComponent::isNews,
                        clock);
        this.stalls = stalls(new DeploymentRuns(runs, open, triggers.partitions(), barn));
        if (server) {
            loop.start();
            if (!barn.alone()) {
                stalls.start();
            }
        }
    }

    private DispatchLoop stalls(DeploymentRuns deployments) {
        StallAlerts alerts =
                new StallAlerts(barn, deployments::obstacle, workflows::obstacle, clock);
        return new DispatchLoop(
                barn,
                "runink-stalls",
                () -> new Dispatcher.Rest(false, alerts.look()),
                it -> it instanceof BarnRecord.NodePut || it instanceof BarnRecord.NodeForgotten,
                clock);
    }

    @Override
    public Optional<String> obstacle(Workflow workflow, String part) {
        return workflows.obstacle(workflow, part, barn.image());
    }

    private static boolean isNews(BarnRecord record) {
        return record instanceof BarnRecord.WorkflowPut
                || record instanceof BarnRecord.WorkflowMoved
                || record instanceof BarnRecord.NodePut
                || record instanceof BarnRecord.NodeForgotten;
    }

    @Override
    public String open(Principal who, List<RunRequest> scenarios, @Nullable Duration wait) {
        return open(who, scenarios, wait, _ -> {});
    }

    @Override
    public String open(
            Principal who,
            List<RunRequest> scenarios,
            @Nullable Duration wait,
            Consumer<String> starting) {
        return workflows.open(who, scenarios, wait, clock.instant(), starting);
    }

    @Override
    public Workflow follow(
            Principal who, String id, Consumer<RunRecord> ended, RunListener listener) {
        listener.starting("workflow '" + id + "'");
        Consumer<String> report =
                run ->
                        monitor.progress(run)
                                .ifPresentOrElse(
                                        listener::progress,
                                        () -> dispatcher.why(run).ifPresent(listener::waits));
        return new WorkflowFollower(barn, this::drive, report).follow(who, id, ended);
    }

    /** A single-command kernel starts only the runs of its own workflow. */
    private void drive(Workflow workflow) {
        if (!server && !ready.advance(workflow)) {
            Set<String> own = workflow.runs().collect(Collectors.toSet());
            dispatcher.look(it -> own.contains(it.run()));
        }
    }

    @Deactivate
    void stop() {
        loop.close();
        stalls.close();
    }
}
