package io.runink.agent.depot;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches items from other nodes, with at most one transfer per item. Retries, because the node
 * that has an item may be unreachable for a long time.
 */
final class RetryingFetcher {

    private static final Logger LOG = LoggerFactory.getLogger(RetryingFetcher.class);

    /** About 17 minutes in total; after that, the item is fetched on demand. */
    private static final int TRIES = 10;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Set<String> coming = ConcurrentHashMap.newKeySet();

    /**
     * Starts fetching an item unless a fetch is already in progress.
     *
     * @param here a single attempt, which returns true if nothing is left to do
     */
    void begin(String name, BooleanSupplier here) {
        if (coming.add(name)) {
            Thread _ = Thread.ofVirtual().name("node-copy").start(() -> bring(name, here));
        }
    }

    private void bring(String name, BooleanSupplier here) {
        try {
            Duration pause = PAUSE;
            for (int i = 0; i < TRIES && !here.getAsBoolean(); i++) {
                Thread.sleep(pause);
                pause = pause.multipliedBy(2);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.debug("'{}' could not be copied", name, e);
        } finally {
            coming.remove(name);
        }
    }
}
