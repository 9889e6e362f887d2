package io.runink.operations.settings;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.barn.SharedSettings;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.servicekit.Services;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Synchronizes this home when the cluster's settings, its members or the home change, and when
 * another node waits for the result. A standalone home starts no thread.
 */
@Component(service = NodeResponder.class, immediate = true)
public final class SettingsLoop implements NodeResponder {

    static final String TOPIC = "settings";

    private static final Logger LOG = LoggerFactory.getLogger(SettingsLoop.class);

    /** The interval for checking the home and the members, which does not involve the Barn. */
    private static final Duration POLL = Duration.ofSeconds(2);

    /** Longer, because each attempt may verify a rejected jar again. */
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final SettingsStores stores;
    private final Barn barn;
    private final Semaphore changed = new Semaphore(1);
    private volatile boolean stopped;

    // Only the thread uses these fields.
    private Barn.@Nullable Watch watch;
    private @Nullable Local seen;
    private Map<String, String> failures = Map.of();
    private long attempted;

    /** The state that can require a synchronization without a change in the Barn. */
    private record Local(Map<String, String> home, boolean leads, Set<String> others) {}

    @Activate
    public SettingsLoop(@Reference Services services, @Reference Barn barn) {
        this.stores = new SettingsStores(services);
        this.barn = barn;
        if (!barn.alone()) {
            Thread.ofPlatform().name("settings").daemon().start(this::repeat);
        }
    }

    private void repeat() {
        try {
            while (true) {
                boolean woken = changed.tryAcquire(POLL.toMillis(), TimeUnit.MILLISECONDS);
                changed.drainPermits();
                if (stopped) {
                    return;
                }
                Map<String, String> before = failures;
                try {
                    check(woken);
                } catch (RuntimeException e) {
                    failures = Map.of(ClusterSettings.EVERYTHING, String.valueOf(e.getMessage()));
                }
                if (!failures.isEmpty() && !failures.equals(before) && !stopped) {
                    LOG.warn("the cluster's settings are not applied: {}", failures);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (watch != null) {
                watch.close();
            }
        }
    }

    /** Reads the Barn only if there is a reason, because each read adds an entry to the log. */
    private void check(boolean woken) {
        if (watch == null) {
            watch = barn.watch(barn.image().revision(), this::follow);
        }
        NodeLink link = stores.link().get();
        Local now = new Local(stores.home().get().read(), link.leads(), Set.copyOf(link.others()));
        boolean retry =
                failures.containsKey(ClusterSettings.EVERYTHING)
                        || (!failures.isEmpty() && System.nanoTime() - attempted > RETRY.toNanos());
        if (woken || retry || !now.equals(seen)) {
            seen = now;
            attempted = System.nanoTime();
            failures = Facts.enabled(barn.image()) ? new Reconciler(stores).sync() : Map.of();
        }
    }

    private void follow(Barn.Change change) {
        if (change.record() instanceof BarnRecord.Compacted
                || (change.record() instanceof BarnRecord.FactPut put
                        && (put.key().startsWith(SharedSettings.PREFIX)
                                || put.key().equals(Facts.ENABLED)))) {
            changed.release();
        }
    }

    /** Does not interrupt the thread, which could be replacing a bundle. */
    @Deactivate
    void stop() {
        stopped = true;
        changed.release();
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public byte[] answer(byte[] question) throws IOException {
        return TextMap.bytes(new ClusterSettings(stores).failures());
    }
}
