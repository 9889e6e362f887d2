package io.runink.compliance.cluster;

import io.runink.api.barn.Barn;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.api.node.NodeState;
import io.runink.service.compliance.ComplianceError;
import io.runink.servicekit.context.ServiceStore;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a cluster perform one erasure at a time, because concurrent erasures would invalidate each
 * other's row numbers. The lock is a fact that names its holder. Another node takes it over if the
 * holder denies having it, as after a restart, or is lost.
 */
@Component(service = NodeResponder.class)
public final class ErasureLock implements NodeResponder {

    /** The lock within this process. */
    public static final Object LOCAL = new Object();

    private static final String KEY = "erasure/lock";

    private static final Logger LOG = LoggerFactory.getLogger(ErasureLock.class);
    private static final String TOPIC = "erasure-lock";
    private static final long RESPONSE_SECONDS_MAX = 5;

    /** The value with which this process holds or requests the lock; empty if it does not. */
    private static volatile String held = "";

    /**
     * Performs an action under the lock.
     *
     * @param action receives a fence, which throws if another node has taken over the lock
     */
    public static <T> T holding(
            ServiceStore store, Barn barn, Supplier<NodeLink> link, Function<Runnable, T> action) {
        synchronized (LOCAL) {
            return store.usesFacts() ? inCluster(barn, link, action) : action.apply(() -> {});
        }
    }

    private static <T> T inCluster(
            Barn barn, Supplier<NodeLink> link, Function<Runnable, T> action) {
        String own = barn.node() + " " + UUID.randomUUID();
        held = own;
        try {
            Facts.update(
                    barn,
                    KEY,
                    seen -> {
                        if (seen != null && !isAbandoned(barn, link, seen)) {
                            throw taken(seen);
                        }
                        return own;
                    });
            return action.apply(() -> {
                String seen = barn.image().governance().facts().get(KEY);
                if (!own.equals(seen)) {
                    throw taken(seen);
                }
            });
        } finally {
            held = "";
            try {
                Facts.update(barn, KEY, seen -> own.equals(seen) ? null : seen);
            } catch (RuninkException e) {
                LOG.debug("the erasure lock remains until the next erasure takes it over", e);
            }
        }
    }

    private static boolean isAbandoned(Barn barn, Supplier<NodeLink> link, String lock) {
        NodeState holder = barn.image().nodes().get(node(lock));
        boolean lost = holder == null || holder.status() == NodeState.Status.LOST;
        return node(lock).equals(barn.node())
                || link.get()
                        .ask(node(lock), TOPIC, new byte[0])
                        .thenApply(it -> !new String(it, StandardCharsets.UTF_8).equals(lock))
                        .orTimeout(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS)
                        .exceptionally(_ -> lost)
                        .join();
    }

    private static String node(String lock) {
        return lock.substring(0, lock.lastIndexOf(' '));
    }

    private static RuninkException taken(@Nullable String lock) {
        return ComplianceError.ERASURE_RUNNING.exception(
                lock == null
                        ? "another node has taken over the erasure"
                        : "node '" + node(lock) + "' is performing an erasure",
                "wait for it to finish, then repeat the command");
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) {
        return held.getBytes(StandardCharsets.UTF_8);
    }
}
