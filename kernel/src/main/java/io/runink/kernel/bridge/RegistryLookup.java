package io.runink.kernel.bridge;

import io.runink.api.command.ServiceLookup;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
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
        return search(type, () -> activate(context.getServiceReference(type)), timeout);
    }

    @Override
    public <T> Optional<T> await(Class<T> type, Predicate<T> wanted, Duration timeout) {
        return search(type, () -> all(type).filter(wanted).findFirst(), timeout);
    }

    private <T> Optional<T> search(Class<T> type, Supplier<Optional<T>> find, Duration timeout) {
        return find.get().or(() -> awaitRegistration(type, find, timeout));
    }

    private <T> Stream<T> all(Class<T> type) {
        try {
            return context.getServiceReferences(type, null).stream()
                    .sorted(Comparator.reverseOrder())
                    .flatMap(it -> activate(it).stream());
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("there is no filter", e);
        }
    }

    private <T> Optional<T> activate(@Nullable ServiceReference<T> reference) {
        // Null if its component failed to activate; another one may still be registered.
        return Optional.ofNullable(reference == null ? null : context.getService(reference));
    }

    private <T> Optional<T> awaitRegistration(
            Class<T> type, Supplier<Optional<T>> find, Duration timeout) {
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
                Optional<T> service = find.get();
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
