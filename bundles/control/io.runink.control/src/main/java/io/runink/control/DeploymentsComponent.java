package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Triggers;
import io.runink.api.herd.Herd;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Scheduler;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.QueueScheduler;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.run.SlicePool;
import io.runink.control.backfill.BackfillRuns;
import io.runink.control.files.DirectoryPoller;
import io.runink.control.partition.DeploymentInputs;
import io.runink.spi.isolation.Launcher;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Deploys pipelines, and starts their runs while a server is running. */
@Component(service = Deployments.class, immediate = true)
public final class DeploymentsComponent implements Deployments {

    private final Deployments deployer;
    private final DirectoryPoller files = new DirectoryPoller();
    private final DueRuns due;
    private final DispatchLoop loop;
    private final DispatchLoop backfills;

    /**
     * Called by Declarative Services.
     *
     * @param agent the agent, whose presence means that crash recovery has finished
     */
    @Activate
    public DeploymentsComponent(
            @Reference KernelInfo kernel,
            @Reference Barn barn,
            @Reference RunMonitor agent,
            @Reference NodeLink link,
            @Reference Triggers triggers,
            @Reference DagCompiler compiler,
            @Reference Planner planner,
            @Reference Scheduler scheduler,
            @Reference QueueScheduler queue,
            @Reference Plugins plugins,
            @Reference Launcher launcher,
            @Reference SlicePool pool,
            @Reference HomeReplica replica) {
        Clock clock = Clock.systemUTC();
        Partitions partitions = triggers.partitions();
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
        DeploymentRuns made = new DeploymentRuns(runs, open, partitions, barn);
        DeploymentInputs inputs =
                new DeploymentInputs(it -> open.apply(it).dag(), plugins, partitions);
        this.due =
                new DueRuns(
                        barn,
                        triggers,
                        files::seen,
                        (it, image) ->
                                barn.recordsDatasets()
                                        ? Optional.of(inputs.of(it, image))
                                        : Optional.empty(),
                        made,
                        clock,
                        new SecureRandom());
        this.deployer = new Deployer(runs, made, triggers, barn, clock, link);
        this.loop =
                new DispatchLoop(
                        barn, "runink-deployments", due::look, DeploymentsComponent::isNews, clock);
        files.onChange(loop::wake);
        BackfillRuns past = new BackfillRuns(barn, partitions, made, clock, new SecureRandom());
        this.backfills =
                new DispatchLoop(
                        barn,
                        "runink-backfills",
                        () -> new Dispatcher.Rest(past.look(), null),
                        BarnRecord.BackfillPut.class::isInstance,
                        clock);
        if (kernel.server()) {
            loop.start();
            backfills.start();
        }
    }

    /** Returns whether a record may start a run even if no deployment is waiting. */
    private static boolean isNews(BarnRecord record) {
        return switch (record) {
            case BarnRecord.DeploymentPut _, BarnRecord.HookCalled _ -> true;
            // Another node manages the deployments of a lost node until it returns.
            case BarnRecord.NodePut _, BarnRecord.NodeForgotten _ -> true;
            case BarnRecord.FactPut put -> put.key().equals(Facts.ENABLED);
            case BarnRecord.WorkflowMoved moved -> moved.ended() != null;
            case BarnRecord.RunEnded ended -> ended.status() == RunStatus.COMPLETED;
            default -> false;
        };
    }

    @Override
    public Deployed deploy(
            Principal who, String name, RunRequest request, Settings said, boolean anew) {
        return deployer.deploy(who, name, request, said, anew);
    }

    @Override
    public SortedMap<String, Preview> preview(
            Principal who,
            Herd herd,
            String project,
            Map<String, RunRequest> requests,
            Set<String> removed) {
        return deployer.preview(who, herd, project, requests, removed);
    }

    @Override
    public Deployed deploy(
            Principal who, String name, List<RunRequest> requests, Settings said, boolean anew) {
        return deployer.deploy(who, name, requests, said, anew);
    }

    @Override
    public Deployed deploy(
            Principal who,
            String name,
            List<RunRequest> requests,
            Settings said,
            boolean anew,
            @Nullable String revision) {
        return deployer.deploy(who, name, requests, said, anew, revision);
    }

    @Override
    public SortedMap<String, List<Preview>> previewAll(
            Principal who,
            Herd herd,
            String project,
            Map<String, List<RunRequest>> requests,
            Set<String> removed) {
        return deployer.previewAll(who, herd, project, requests, removed);
    }

    @Override
    public List<Deployment> verify(
            Principal who, Herd herd, List<Deployment> deployments, Set<String> removed) {
        return deployer.verify(who, herd, deployments, removed);
    }

    @Override
    public Optional<String> obstacle(Deployment deployment) {
        return deployer.obstacle(deployment);
    }

    @Override
    public List<String> nodes(Deployed deployed) {
        return deployer.nodes(deployed);
    }

    @Override
    public SortedMap<String, News.Call> call(
            Principal who, String herd, String hook, String key, boolean again) {
        return deployer.call(who, herd, hook, key, again);
    }

    @Override
    public Map<String, Review> review(
            Map<String, Deployed> before,
            Herd herd,
            List<Deployment> deployments,
            List<DagArchive> archives,
            Set<String> removed) {
        return deployer.review(before, herd, deployments, archives, removed);
    }

    @Deactivate
    void stop() {
        files.close();
        loop.close();
        backfills.close();
        due.stop();
    }
}
