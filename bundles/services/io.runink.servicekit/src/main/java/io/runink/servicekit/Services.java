package io.runink.servicekit;

import io.runink.api.command.KernelInfo;
import io.runink.api.command.ServiceLookup;
import io.runink.api.node.HomeReplica;
import io.runink.service.ServiceError;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Provides services on demand. Mandatory references would make every command wait for the slowest
 * service, and would start the Barn for commands that must work without it.
 */
@Component(service = Services.class)
public final class Services {

    /** The slowest service, the Barn, starts in about a second. The rest is for busy machines. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The Barn needs this much disk space to start. */
    private static final long FREE_BYTES_MIN = 1 << 20;

    private final KernelInfo kernel;
    private final ServiceLookup lookup;

    @Activate
    public Services(@Reference KernelInfo kernel, @Reference ServiceLookup lookup) {
        this.kernel = kernel;
        this.lookup = lookup;
    }

    public KernelInfo kernel() {
        return kernel;
    }

    /**
     * Returns a service, waiting for it if necessary.
     *
     * @throws io.runink.api.error.RuninkException if it does not appear in time
     */
    public <T> T need(Class<T> type) {
        // All services of a client are registered before its command starts.
        return client()
                ? lookup.await(type, Duration.ZERO).orElseThrow(Services::serverRequired)
                : lookup.await(type, TIMEOUT).orElseThrow(() -> missing(type));
    }

    /**
     * Returns a dependency for the constructor of a service. It is resolved at each use, so a
     * command starts only what it needs, and services can depend on each other.
     */
    public <T> Supplier<T> lazy(Class<T> type) {
        return () -> need(type);
    }

    /** Like {@link #lazy(Class)}, for the one of several services that has a key. */
    public <T, K> Function<K, T> lazy(Class<T> type, BiPredicate<T, K> has) {
        return key ->
                lookup.await(type, it -> has.test(it, key), TIMEOUT)
                        .orElseThrow(() -> missing(type));
    }

    /** See {@link ServiceLookup#client}. */
    public boolean client() {
        return lookup.client();
    }

    /** Returns the error for an operation that the portable client cannot perform itself. */
    public static RuntimeException serverRequired() {
        return ServiceError.SERVER_REQUIRED.exception(
                "the portable client stores no state and executes no runs",
                "specify --server or an environment that has a server, or use Runink on Linux");
    }

    /** Returns the replica of the home, which does nothing in a standalone home. */
    public HomeReplica replica() {
        return need(HomeReplica.class);
    }

    private RuntimeException missing(Class<?> type) {
        boolean full = diskFull();
        return ServiceError.SERVICE_MISSING.exception(
                "service '%s' did not start within %d s"
                                .formatted(type.getSimpleName(), TIMEOUT.toSeconds())
                        + (full
                                ? "; the disk that contains the home '"
                                        + kernel.home()
                                        + "' is full"
                                : ""),
                full
                        ? "free space there and try again"
                        : "check the kernel log in the home for the cause, and try again");
    }

    private boolean diskFull() {
        try {
            return Files.getFileStore(kernel.home()).getUsableSpace() < FREE_BYTES_MIN;
        } catch (IOException e) {
            // The home has another problem, which the log reports.
            return false;
        }
    }
}
