package io.runink.servicekit.context;

import io.runink.api.access.Action;
import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.log.DecisionLog;
import io.runink.api.node.HomeReplica;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.Runs;
import io.runink.service.Caller;
import io.runink.service.ProgressListener;
import io.runink.service.Workspace;
import io.runink.service.run.RunCatalog;
import io.runink.servicekit.AccessControl;
import io.runink.servicekit.Services;
import io.runink.support.run.Contact;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The caller of one service call, and the platform with that caller's rights. It offers no other
 * services: a class receives those in its constructor.
 */
public final class ServiceContext {

    private final Services services;
    private final Caller caller;

    public ServiceContext(Services services, Caller caller) {
        this.services = services;
        this.caller = caller;
    }

    public Caller caller() {
        return caller;
    }

    public KernelInfo kernel() {
        return services.kernel();
    }

    public Principal who() {
        return caller.who();
    }

    public Workspace workspace() {
        return caller.workspace();
    }

    public DagCompiler compiler() {
        return services.need(DagCompiler.class);
    }

    /** Returns the Barn with the caller's rights. */
    public Barn barn() {
        return services.need(Barn.class).as(who());
    }

    /** Returns the Barn with the platform's rights. Check the caller's before exposing its data. */
    public Barn platformBarn() {
        return services.need(Barn.class);
    }

    /** Returns the decisions of all herds. Check the caller's rights before exposing them. */
    public DecisionLog platformDecisions() {
        return services.need(DecisionLog.class);
    }

    public Plugins plugins() {
        return services.need(Plugins.class);
    }

    /** Returns the runs with the caller's rights. */
    public Runs runs() {
        return services.need(Runs.class).as(who());
    }

    /** Returns the runs with the platform's rights. */
    Runs platformRuns() {
        return services.need(Runs.class);
    }

    RunCatalog catalog() {
        return services.need(RunCatalog.class);
    }

    /** See {@link Services#replica}. */
    public HomeReplica replica() {
        return services.replica();
    }

    public ServiceStore files() {
        return new ServiceStore(services, who());
    }

    public DagStore dags() {
        return new DagStore(kernel().home());
    }

    public ServiceContext as(Principal other) {
        return new ServiceContext(services, caller.as(other));
    }

    public ServiceContext inHerd(String herd) {
        return new ServiceContext(services, caller.inHerd(herd));
    }

    /** See {@link Services#client}. */
    public boolean client() {
        return services.client();
    }

    /** See {@link Workspace#at}. */
    public ServiceContext at(Path folder) {
        return new ServiceContext(services, caller.at(folder));
    }

    /** Runs a pipeline to completion, and reports its progress to the caller. */
    public RunReport run(RunRequest request) {
        return run(request, null);
    }

    /**
     * Runs a pipeline to completion, and reports its progress to the caller.
     *
     * @param wait how long the run may wait for capacity; null for no limit
     */
    public RunReport run(RunRequest request, @Nullable Duration wait) {
        DagStore.rejectInternal(request.archive().dag());
        return runUnchecked(request, wait);
    }

    /** Queues a detached run, and returns its ID. The caller's listener learns the ID first. */
    public String submit(RunRequest request, @Nullable Duration wait) {
        return runs().submit(request, wait, caller.listener()::starting);
    }

    /** Names work to the caller, and returns the means to submit it. */
    public Contact starting(String kind, String id) {
        return new Contact(platformBarn(), kind, id).announce(caller.listener()::starting);
    }

    /** Also runs a pipeline that {@link InternalRuns} has derived. */
    RunReport runUnchecked(RunRequest request, @Nullable Duration wait) {
        DagArchive archive = request.archive();
        RunRequest placed =
                archive.dag().herd().isEmpty() && request.replay() == null
                        ? request.toBuilder().archive(archive.inHerd(caller.herd())).build()
                        : request;
        try (ProgressListener progress = caller.listener().progress()) {
            return runs().run(placed, wait, progress);
        }
    }

    /**
     * Returns the herd of a pipeline: the one that it specifies, or else that of the caller's
     * environment, or else the only candidate. Returns an empty string if there is no such herd.
     */
    public String herd(String specified) {
        String named = specified.isEmpty() ? caller.herd() : specified;
        if (!named.isEmpty()) {
            return named;
        }
        List<Herd> candidates = barn().image().unnamed();
        return candidates.size() == 1 && candidates.getFirst().implicit()
                ? candidates.getFirst().name()
                : "";
    }

    /** Returns whether no policy exists, in which case there is no second user to approve. */
    public boolean ownerOnly() {
        return services.need(Barn.class).image().governance().policies().isEmpty();
    }

    /** See {@link AccessControl#may}. */
    public boolean may(Action action, String herd) {
        return new AccessControl(services).may(who(), action, herd);
    }

    /** See {@link AccessControl#require}. */
    public void require(Action action, String herd) {
        new AccessControl(services).require(who(), action, herd);
    }

    /** See {@link AccessControl#requireChange}. */
    public void requireChange(Action action, String herd, String resource) {
        new AccessControl(services).requireChange(caller, action, herd, resource);
    }

    /** See {@link AccessControl#denied}. */
    public RuninkException denied(String action, String herd, RuninkException error) {
        return new AccessControl(services).denied(who(), action, herd, error);
    }

    /** See {@link AccessControl#requireSecret}. */
    public void requireSecret(String secret) {
        new AccessControl(services).requireSecret(who(), secret);
    }

    /** See {@link AccessControl#requireSomewhere}. */
    public void requireSomewhere(Action action) {
        new AccessControl(services).requireSomewhere(who(), action);
    }

    /** Returns the value of an outcome; see {@link CallListener#done}. */
    public <T> T value(Outcome<T> outcome) {
        return done(outcome).value();
    }

    /** See {@link CallListener#done}. */
    public <T> Outcome.Done<T> done(Outcome<T> outcome) {
        return caller.listener().done(outcome);
    }
}
