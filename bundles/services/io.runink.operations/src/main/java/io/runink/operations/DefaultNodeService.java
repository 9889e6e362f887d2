package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.barn.BarnCluster;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.node.NodeState;
import io.runink.operations.node.NodeRuns;
import io.runink.operations.node.NodeSummaries;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.cluster.NodeService;
import io.runink.servicekit.AccessControl;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reads nodes from the unfiltered Barn, and hides the IDs of runs that the caller may not see. */
@Component(service = NodeService.class)
public final class DefaultNodeService implements NodeService {

    private static final Duration DEFAULT_DRAIN = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final Services services;
    private final Supplier<BarnCluster> cluster;

    @Activate
    public DefaultNodeService(@Reference Services services) {
        this.services = services;
        this.cluster = services.lazy(BarnCluster.class);
    }

    @Override
    public NodeList list(Caller caller) {
        ServiceContext context = new ServiceContext(services, caller);
        context.requireSomewhere(Action.HERD_READ);
        var members = cluster.get().status().members();
        BarnImage image = context.platformBarn().image();
        return new NodeList(
                NodeSummaries.all(
                        members,
                        image,
                        visibleRuns(context),
                        context.may(Action.NODE_WRITE, Policy.ALL)),
                Facts.restrictsWorkers(image));
    }

    @Override
    public NodeDetail show(Caller caller, NodeName request) {
        return list(caller).members().stream()
                .filter(it -> it.name().equals(request.node()))
                .findFirst()
                .map(NodeDetail::new)
                .orElseThrow(() ->
                        ServiceError.NODE_UNKNOWN.exception(
                                "node '" + request.node() + "' is not a member of the cluster",
                                "list the nodes with 'runi nodes list'"));
    }

    @Override
    public DrainedNode drain(Caller caller, DrainNode request) {
        ServiceContext context = new ServiceContext(services, caller);
        String node = request.node();
        Instant now = Instant.now();
        Instant until = now.plus(Objects.requireNonNullElse(request.within(), DEFAULT_DRAIN));
        context.barn().submit(new BarnCommand.DrainNode(node, now, until));
        BarnImage image = context.platformBarn().image();
        try {
            while (request.await() && isDraining(node, image)) {
                Thread.sleep(POLL_INTERVAL);
                image = context.platformBarn().image();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        NodeRuns left = NodeRuns.of(NodeRuns.active(node, image), visibleRuns(context));
        NodeState state = image.nodes().get(node);
        return new DrainedNode(
                node,
                until,
                left.visible(),
                left.others(),
                state == null ? "forgotten" : state.status().text());
    }

    private static boolean isDraining(String node, BarnImage image) {
        NodeState state = image.nodes().get(node);
        return state != null
                && state.status() == NodeState.Status.DRAINING
                && !NodeRuns.active(node, image).isEmpty();
    }

    @Override
    public NodeName resume(Caller caller, NodeName request) {
        new ServiceContext(services, caller)
                .barn()
                .submit(new BarnCommand.ResumeNode(request.node(), Instant.now()));
        return request;
    }

    @Override
    public ForgottenNode forget(Caller caller, NodeName request) {
        ServiceContext context = new ServiceContext(services, caller);
        context.require(Action.NODE_WRITE, Policy.ALL);
        NodeRuns failed =
                NodeRuns.of(
                        NodeRuns.dependent(request.node(), context.platformBarn().image()),
                        visibleRuns(context));
        context.barn().submit(new BarnCommand.ForgetNode(request.node(), Instant.now()));
        return new ForgottenNode(request.node(), failed.visible(), failed.others());
    }

    @Override
    public WorkerRestriction restrictWorkers(Caller caller) {
        return restrict(caller, true);
    }

    @Override
    public WorkerRestriction trustWorkers(Caller caller) {
        return restrict(caller, false);
    }

    private WorkerRestriction restrict(Caller caller, boolean restricted) {
        AccessControl access = new AccessControl(services);
        String change = restricted ? "workers:restrict" : "workers:trust";
        access.requireChange(caller, Action.NODE_WRITE, Policy.ALL, change);
        cluster.get().restrictWorkers(restricted);
        access.recordOwnerChange(caller, Action.NODE_WRITE, Policy.ALL, change);
        return new WorkerRestriction(restricted);
    }

    private static Set<String> visibleRuns(ServiceContext context) {
        return context.barn().image().runs().keySet();
    }
}
