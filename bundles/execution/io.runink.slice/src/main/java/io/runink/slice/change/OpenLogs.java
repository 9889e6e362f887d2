package io.runink.slice.change;

import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.change.LogBookmark;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Provides the connections of a slice to change logs, and keeps them for the next claim if the
 * agent permits that. It does so only for a process that is bound to one deployment, and that exits
 * after any failure.
 */
public final class OpenLogs {

    /** The logs that are not being read, by consumer. They belong to the process, not a claim. */
    private static final Map<String, ChangeLog> IDLE = new ConcurrentHashMap<>();

    /** The position of each source at the end of the last claim. */
    private static volatile Map<String, String> reached = Map.of();

    private OpenLogs() {}

    /** Returns the log of a consumer. After a failure, the caller closes it. */
    static ChangeLog take(Claim claim, ChangeConnector connector, String consumer) {
        ChangeLog log = retains(claim) ? IDLE.remove(consumer) : null;
        if (log != null) {
            if (!reached.isEmpty() && reached.equals(positions(claim, claim.bookmarks()))) {
                return log;
            }
            // The last run was discarded, or another slice has read on. A stream cannot seek.
            log.close();
        }
        return connector.changes(consumer);
    }

    /** Takes back a log that was read successfully. The caller must not use or close it again. */
    static void release(Claim claim, String consumer, ChangeLog log) {
        if (!retains(claim) || IDLE.putIfAbsent(consumer, log) != null) {
            log.close();
        }
    }

    /** Records the bookmarks that a claim has reached. Its logs can continue only from these. */
    public static void prepared(Claim claim, Map<String, String> bookmarks) {
        if (retains(claim)) {
            reached = positions(claim, bookmarks);
        }
    }

    private static Map<String, String> positions(Claim claim, Map<String, String> bookmarks) {
        Map<String, String> positions = new HashMap<>();
        for (String node : claim.slice().nodes()) {
            LogBookmark.parse(bookmarks.getOrDefault(node, ""))
                    .ifPresent(it -> positions.put(node, it.position()));
        }
        return positions;
    }

    private static boolean retains(Claim claim) {
        return claim.reusable()
                && claim.endpoints().stream()
                        .filter(it -> it.role() == Endpoint.Role.OWN_NETWORK)
                        .anyMatch(it -> it.from().equals(Endpoint.RETAINED));
    }
}
