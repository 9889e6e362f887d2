package io.runink.web.api;

import io.runink.api.access.Principal;
import io.runink.web.http.WebError;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** Limits the request rate and the number of streams of each caller. */
final class RateLimiter {

    static final int CALLS_PER_SECOND = 50;
    static final int STREAMS = 8;

    /** Above this number, the buckets of idle callers are removed. */
    private static final int BUCKETS_MAX = 10_000;

    private static final long SECOND = 1_000_000_000L;

    /** One of a caller's streams. Closing it again has no effect. */
    interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    /** A token bucket with the capacity of one second. */
    private static final class Bucket {
        private double calls = CALLS_PER_SECOND;
        private long at;
        private int streams;

        Bucket(long now) {
            this.at = now;
        }

        synchronized boolean take(long now) {
            calls =
                    Math.min(
                            CALLS_PER_SECOND,
                            calls + (double) (now - at) * CALLS_PER_SECOND / SECOND);
            at = now;
            boolean left = calls >= 1;
            calls -= left ? 1 : 0;
            return left;
        }

        synchronized boolean open() {
            boolean left = streams < STREAMS;
            streams += left ? 1 : 0;
            return left;
        }

        synchronized void close() {
            streams--;
        }

        synchronized boolean idle(long now) {
            return streams == 0 && now - at > SECOND;
        }
    }

    private final Map<String, Bucket> buckets = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    RateLimiter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    private Bucket of(Principal who) {
        long now = nanos.getAsLong();
        if (buckets.size() > BUCKETS_MAX) {
            buckets.values().removeIf(it -> it.idle(now));
        }
        return buckets.computeIfAbsent(who.toString(), _ -> new Bucket(now));
    }

    /** Counts a call. */
    void call(Principal who) {
        if (!of(who).take(nanos.getAsLong())) {
            throw WebError.TOO_MANY.exception(
                    who + " exceeded the limit of " + CALLS_PER_SECOND + " requests per second",
                    "wait a second, and subscribe to 'changes' instead of polling");
        }
    }

    /** Counts a stream until its permit is closed. */
    Permit stream(Principal who) {
        Bucket bucket = of(who);
        if (!bucket.open()) {
            throw WebError.TOO_MANY.exception(
                    who + " has reached the limit of " + STREAMS + " event streams",
                    "close a browser tab or another client");
        }
        AtomicBoolean open = new AtomicBoolean(true);
        return () -> {
            if (open.getAndSet(false)) {
                bucket.close();
            }
        };
    }
}
