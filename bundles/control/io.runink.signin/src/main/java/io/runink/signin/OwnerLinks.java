package io.runink.signin;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Single-use sign-in links for the owner of the home. They expire after a minute and are stored
 * only in memory.
 */
final class OwnerLinks {

    private static final Duration LIFE = Duration.ofMinutes(1);

    private final Map<String, Instant> ends = new ConcurrentHashMap<>();
    private final InstantSource clock;

    OwnerLinks(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the key for a new link. */
    String next() {
        Instant now = clock.instant();
        ends.values().removeIf(it -> !it.isAfter(now));
        String key = Secrets.next();
        ends.put(Secrets.digest(key), now.plus(LIFE));
        return key;
    }

    /** Consumes a link, or throws if it is unknown or expired. */
    void redeem(String key) {
        Instant end = ends.remove(Secrets.digest(key));
        if (end == null || !end.isAfter(clock.instant())) {
            throw SignInError.LINK_SPENT.exception(
                    "the link has already been used or is more than a minute old",
                    "run 'runi open' to get a new link");
        }
    }
}
