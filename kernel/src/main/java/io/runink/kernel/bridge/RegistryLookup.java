package io.runink.kernel.bridge;

import io.runink.api.command.ServiceLookup;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.ServiceReference;

/**
 * Looks services up in the framework's registry. They remain active until they are unregistered.
 */
record RegistryLookup(BundleContext context) implements ServiceLookup {

    @Override
    public boolean client() {
        return Boolean.parseBoolean(context.getProperty(FrameworkBridge.CLIENT));
    }

    @Override
    public <T> Optional<T> await(Class<T> type, Duration timeout) {
        return find(type).or(() -> awaitRegistration(type, timeout));
    }

    private <T> Optional<T> find(Class<T> type) {
        ServiceReference<T> reference = context.getServiceReference(type);
        // Null if its component failed to activate; another one may still be registered.
        return Optional.ofNullable(reference == null ? null : context.getService(reference));
    }

    private <T> Optional<T> awaitRegistration(Class<T> type, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Semaphore registered = new Semaphore(0);
        ServiceListener listener =
                event -> {
                    String[] types =
                            (String[])
                                    event.getServiceReference().getProperty(Constants.OBJECTCLASS);
                    if (Arrays.asList(types).contains(type.getName())) {
                        registered.release();
                    }
                };
        context.addServiceListener(listener);
        try {
            do {
                Optional<T> service = find(type);
                if (service.isPresent()) {
                    return service;
                }
            } while (registered.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            context.removeServiceListener(listener);
        }
        return Optional.empty();
    }
}
