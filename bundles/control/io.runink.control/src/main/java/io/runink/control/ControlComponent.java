package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Scheduler;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.QueueScheduler;
import io.runink.api.run.RunListener;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.Runs;
import io.runink.api.run.SlicePool;
import io.runink.api.run.WaitReason;
import io.runink.control.node.ClusterMonitor;
import io.runink.spi.isolation.Launcher;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Provides the run service immediately. The Barn and the agent need about a second longer to start,
 * so operations wait for them on demand.
 */
@Component(service = Runs.class)
public final class ControlComponent implements Runs {

    /** A run is running, so the Barn and its agent have started. */
    private static final int SERVICE_SECONDS_MAX = 5;

    private final RunCoordinator runs;

    /** Used to monitor runs that execute on other nodes. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable NodeLink link;

    @Activate
    public ControlComponent(
            @Reference KernelInfo kernel,
            @Reference Planner planner,
            @Reference Scheduler scheduler,
            @Reference QueueScheduler queue,
            @Reference Plugins plugins,
            @Reference Launcher launcher,
            @Reference SlicePool pool,
            @Reference HomeReplica replica) {
        this.runs =
                new RunCoordinator(
                        new RunCoordinator.Services(
                                kernel, planner, scheduler, plugins, queue, launcher, pool,
                                replica),
                        Clock.systemUTC(),
                        new SecureRandom(),
                        () -> link);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void setBarn(Barn barn) {
        runs.barn().set(barn);
    }

    void unsetBarn(Barn barn) {
        runs.barn().unset(barn);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void setAgent(RunMonitor agent) {
        runs.agent().set(agent);
    }

    void unsetAgent(RunMonitor agent) {
        runs.agent().unset(agent);
    }

    @Override
    public RunReport run(RunRequest request, Consumer<RunProgress> progress) {
        return runs.run(request, progress);
    }

    @Override
    public RunReport run(RunRequest request, @Nullable Duration wait, RunListener listener) {
        return runs.run(request, wait, listener);
    }

    @Override
    public String submit(RunRequest request, @Nullable Duration wait) {
        return runs.submit(request, wait);
    }

    @Override
    public String submit(RunRequest request, @Nullable Duration wait, Consumer<String> starting) {
        return runs.submit(request, wait, starting);
    }

    @Override
    public Resolved resolve(RunRequest request) {
        return runs.resolve(request);
    }

    @Override
    public void readAgain(Dag dag) {
        runs.readAgain(dag);
    }

    @Override
    public Optional<WaitReason> why(String run) {
        return runs.why(run);
    }

    @Override
    public RunReport cancel(String run) {
        return runs.cancel(run);
    }

    @Override
    public void bring(String run) {
        runs.bring(run);
    }

    @Override
    public Optional<RunProgress> progress(String run) {
        RunMonitor here = runs.agent().await(SERVICE_SECONDS_MAX);
        return new ClusterMonitor(here, runs.barn().await(SERVICE_SECONDS_MAX), link).progress(run);
    }

    @Override
    public List<String> loggedElsewhere(String run) {
        return runs.loggedElsewhere(run);
    }

    @Override
    public RunReport publish(String run) {
        return runs.publish(run);
    }

    @Override
    public RunReport discard(String run) {
        return runs.discard(run);
    }

    @Override
    public List<RunRecord> list() {
        return runs.list();
    }

    @Override
    public Optional<RunRecord> find(String id) {
        return runs.find(id);
    }

    @Override
    public Runs as(Principal who) {
        return runs.as(who);
    }
}
