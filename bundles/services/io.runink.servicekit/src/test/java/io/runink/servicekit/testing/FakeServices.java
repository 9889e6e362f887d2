package io.runink.servicekit.testing;

import io.runink.api.command.KernelInfo;
import io.runink.api.command.ServiceLookup;
import io.runink.api.node.HomeReplica;
import io.runink.service.gateway.RequestKeys;
import io.runink.servicekit.Services;
import io.runink.servicekit.forward.Forwarder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A service registry without a framework. An application service {@code X} that was not added is
 * created from the class {@code DefaultX} of its module, if that is on the class path.
 */
public final class FakeServices implements ServiceLookup {

    private static final List<String> MODULES =
            List.of(
                    "registry",
                    "preview",
                    "quarantine",
                    "provenance",
                    "compliance",
                    "operations",
                    "audit",
                    "lineage",
                    "consumers",
                    "dbt",
                    "delivery",
                    "refresh",
                    "scaffold");

    /** The services whose component is named after another interface. */
    private static final Map<String, String> COMPONENTS =
            Map.of(
                    "DeploymentListener",
                    "ConsumerService",
                    "EngineLookup",
                    "EngineService",
                    "DatasetStates",
                    "RefreshService",
                    "OutputComparer",
                    "GoldenTests",
                    "RestoreListener",
                    "ErasureLog");

    private record Registration(Object key, Supplier<?> service) {}

    private final Map<Class<?>, Registration> registrations = new ConcurrentHashMap<>();
    private final Services provider;

    public FakeServices(KernelInfo kernel) {
        provider = new Services(kernel, this);
        add(Forwarder.class, Forwarder.class, NoForwarder::new);
        add(RequestKeys.class, RequestKeys.NONE, () -> RequestKeys.NONE);
        add(HomeReplica.class, HomeReplica.NONE, () -> HomeReplica.NONE);
    }

    public Services provider() {
        return provider;
    }

    public <T> T need(Class<T> type) {
        return provider.need(type);
    }

    /** Registers a service, in place of any other of its type. */
    public <T> void add(Class<T> type, Object key, Supplier<? extends T> service) {
        registrations.put(type, new Registration(key, service));
    }

    /** Removes the services that were added with a key. */
    public void remove(Object key) {
        registrations.values().removeIf(it -> it.key().equals(key));
    }

    @Override
    public <T> Optional<T> await(Class<T> type, Duration timeout) {
        if (!registrations.containsKey(type)) {
            implementation(type).ifPresent(it -> add(type, it, () -> it));
        }
        return Optional.ofNullable(registrations.get(type))
                .map(it -> type.cast(it.service().get()));
    }

    private <T> Optional<T> implementation(Class<T> type) {
        String name = COMPONENTS.getOrDefault(type.getSimpleName(), type.getSimpleName());
        for (String module : MODULES) {
            try {
                Class<?> found = Class.forName("io.runink." + module + ".Default" + name);
                return Optional.of(
                        type.cast(found.getConstructor(Services.class).newInstance(provider)));
            } catch (ClassNotFoundException e) {
                // It belongs to another module.
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return Optional.empty();
    }
}
