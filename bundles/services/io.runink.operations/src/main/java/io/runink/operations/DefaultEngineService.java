package io.runink.operations;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.barn.Barn;
import io.runink.api.barn.SharedSettings;
import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.node.HomeSettings;
import io.runink.api.plan.Planner;
import io.runink.api.run.RunReport;
import io.runink.operations.engine.EngineAdvisor;
import io.runink.operations.engine.EngineStore;
import io.runink.operations.settings.ClusterSettings;
import io.runink.operations.settings.SettingsStores;
import io.runink.service.Caller;
import io.runink.service.Revision;
import io.runink.service.ServiceError;
import io.runink.service.cluster.EngineLookup;
import io.runink.service.cluster.EngineService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Stores engines in the home or, in a cluster, the Barn. */
@Component(service = {EngineService.class, EngineLookup.class})
public final class DefaultEngineService implements EngineService {

    private static final String FILE_SCHEME = "file://";

    private final Services services;
    private final Supplier<Barn> platformBarn;
    private final Supplier<Planner> planner;
    private final ClusterSettings cluster;
    private final EngineStore store;

    @Activate
    public DefaultEngineService(@Reference Services services) {
        this.services = services;
        this.platformBarn = services.lazy(Barn.class);
        this.planner = services.lazy(Planner.class);
        this.cluster = new ClusterSettings(new SettingsStores(services));
        this.store = new EngineStore(services.kernel().home());
    }

    @Override
    public EngineList list(Caller caller) {
        ServiceContext context = new ServiceContext(services, caller);
        context.requireSomewhere(Action.HERD_READ);
        SharedSettings shared = cluster.read(caller).orElse(null);
        return new EngineList(
                store.all().values().stream().map(it -> detail(context, it, shared)).toList());
    }

    @Override
    public EngineDetail show(Caller caller, EngineName request) {
        ServiceContext context = new ServiceContext(services, caller);
        context.requireSomewhere(Action.HERD_READ);
        SharedSettings shared = cluster.read(caller).orElse(null);
        String node = node(request.node());
        if (node == null || node.equals(cluster.node(null))) {
            return detail(context, store.find(request.name()), shared);
        }
        Engine engine = defined(request.name(), node);
        if (engine == null) {
            throw ServiceError.ENGINE_UNKNOWN.exception(
                    "engine '" + request.name() + "' is not registered on node '" + node + "'",
                    "add it with 'runi engine add', or correct the name");
        }
        return detail(context, engine, shared);
    }

    @Override
    public EngineDetail put(Caller caller, PutEngine request) {
        ServiceContext context = new ServiceContext(services, caller);
        context.require(Action.NODE_WRITE, Policy.ALL);
        String staging = request.staging();
        String folder =
                staging.startsWith(FILE_SCHEME)
                        ? staging.substring(FILE_SCHEME.length())
                        : StagingBucket.encode(staging);
        if (!Engine.validName(request.name())
                || !Engine.validUri(request.address())
                || !folder.startsWith("/")
                || request.parts() < 0
                || request.parts() > Engine.PARTS_MAX) {
            throw ServiceError.WRONG_USAGE.exception(
                    ("engine '%s' at '%s' with staging directory '%s' and %d parts is invalid,"
                                    + " expected a name of a-z, 0-9 and '-', an address like"
                                    + " spark://host:7077, an absolute path or"
                                    + " s3://{CONNECTION}/PATH, and up to %d parts")
                            .formatted(
                                    request.name(),
                                    request.address(),
                                    staging,
                                    request.parts(),
                                    Engine.PARTS_MAX),
                    "see 'runi engine add --help'");
        }
        String node = node(request.node());
        if (cluster.active() && Engine.confidential(request.address())) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the address has a user or parameters, which a cluster would store unencrypted",
                    "specify an address like spark://host:7077");
        }
        Engine engine =
                new Engine(
                        request.name(),
                        request.address(),
                        folder,
                        software(caller, request, node),
                        request.parts());
        context.requireChange(Action.NODE_WRITE, Policy.ALL, resource(engine.name(), node));
        if (cluster.active()) {
            cluster.set(caller, node, HomeSettings.ENGINE + engine.name(), engine.text());
        } else {
            store.put(engine);
        }
        return detail(context, engine, cluster.read(caller).orElse(null));
    }

    private @Nullable String node(@Nullable String named) {
        return named == null ? null : cluster.node(named);
    }

    private static String resource(String engine, @Nullable String node) {
        return "engine:" + engine + (node == null ? "" : "@" + node);
    }

    /** Returns the definition that a node uses or, if the node is null, that of the cluster. */
    private @Nullable Engine defined(String name, @Nullable String node) {
        if (!cluster.active()) {
            return store.all().get(name);
        }
        SharedSettings shared = shared();
        Map<String, String> values =
                node == null ? shared.under(SharedSettings.CLUSTER) : shared.effective(node);
        String text = values.get(HomeSettings.ENGINE + name);
        return text == null ? null : Engine.parse(name, text);
    }

    private SharedSettings shared() {
        var _ = cluster.sync();
        return SharedSettings.of(platformBarn.get().image());
    }

    /** The node executes this software, so only a local caller can change its location. */
    private String software(Caller caller, PutEngine request, @Nullable String node) {
        Path specified = request.software();
        if (specified != null) {
            return caller.workspace().directory().resolve(specified).toString();
        }
        Engine current = defined(request.name(), node);
        if (current != null
                && request.address().startsWith(current.scheme() + ":")
                && !current.home().isEmpty()) {
            return current.home();
        }
        return request.address().matches("(spark|yarn|k8s):.*") ? request.defaultSoftware() : "";
    }

    @Override
    public RemovedEngine remove(Caller caller, EngineName request) {
        ServiceContext context = new ServiceContext(services, caller);
        context.require(Action.NODE_WRITE, Policy.ALL);
        String name = request.name();
        String node = node(request.node());
        String key = HomeSettings.ENGINE + name;
        Map<String, String> overrides = cluster.active() ? shared().overrides(key) : Map.of();
        boolean shared = cluster.active() && (!overrides.isEmpty() || defined(name, null) != null);
        if (!shared) {
            var _ = store.find(name);
        }
        context.requireChange(Action.NODE_WRITE, Policy.ALL, resource(name, node));
        if (!shared) {
            return new RemovedEngine(name, store.remove(name));
        }
        cluster.set(caller, node, key, "");
        return new RemovedEngine(name, node == null || overrides.containsKey(node));
    }

    @Override
    public Engine resolve(Caller caller, String name) {
        var _ = cluster.read(caller);
        return store.find(name);
    }

    @Override
    public EngineSuggestion suggest(Caller caller, Workload request) {
        try {
            EngineAdvisor advisor =
                    new EngineAdvisor(
                            new ServiceContext(services, caller),
                            planner,
                            request.dag(),
                            request.digest());
            RunReport report = request.report();
            return new EngineSuggestion(
                    (report == null ? advisor.before(request.inputs()) : advisor.after(report))
                            .orElse(""));
        } catch (RuninkException e) {
            // A missing suggestion must not turn a completed run into a failed command.
            return new EngineSuggestion("");
        }
    }

    private static EngineDetail detail(
            ServiceContext context, Engine engine, @Nullable SharedSettings shared) {
        List<String> herds =
                context.barn().image().herds().values().stream()
                        .filter(it -> it.engines().contains(engine.name()))
                        .map(Herd::name)
                        .toList();
        return new EngineDetail(
                engine.name(),
                engine.uri(),
                StagingBucket.location(engine),
                engine.home(),
                engine.parts(),
                herds,
                Revision.of(engine),
                shared == null
                        ? List.of()
                        : List.copyOf(
                                shared.overrides(HomeSettings.ENGINE + engine.name()).keySet()));
    }
}
