package io.runink.web.api;

import io.runink.api.access.Principal;
import io.runink.json.Json;
import io.runink.service.gateway.RequestKeys;
import io.runink.web.http.Response;
import io.runink.web.http.WebError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code Idempotency-Key}: a repeated request receives the first response. Responses are
 * held in the memory of this node; {@link RequestKeys} finds those of other nodes.
 */
final class IdempotencyCache {

    /** The limit is per caller, so that one caller cannot evict the keys of another. */
    static final int KEYS = 100;

    /** The least recently active caller is evicted first. */
    private static final int CALLERS = 1_000;

    private static final Duration RETENTION = Duration.ofDays(1);
    private static final String REPLAYED = "Idempotency-Replayed";
    private static final Pattern KEY = Pattern.compile("[!-~]{1,255}");

    /** A request, in a canonical form, and its response. */
    private record Entry(String request, Instant at, CompletableFuture<Response> response) {}

    /** A response in the form that nodes exchange. */
    private record Shared(int status, Map<String, String> headers, String body) {}

    private final Map<String, Map<String, Entry>> callers = lru(CALLERS);
    private final InstantSource clock;
    private final Supplier<RequestKeys> shared;

    IdempotencyCache(InstantSource clock, Supplier<RequestKeys> shared) {
        this.shared = shared;
        this.clock = clock;
    }

    private static <V> Map<String, V> lru(int size) {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > size;
            }
        };
    }

    /**
     * Applies a change at most once per key. A concurrent duplicate waits for the response. Only
     * success is cached, so that a failed request can be retried.
     *
     * @param request the canonical form of the request, which is equal for duplicates
     */
    Response once(Principal who, String key, String request, Supplier<Response> change) {
        if (!KEY.matcher(key).matches()) {
            throw WebError.BAD_REQUEST.exception(
                    "'Idempotency-Key' has "
                            + key.length()
                            + " characters, expected 1 to 255 ASCII characters without spaces",
                    "send a random key such as a UUID");
        }
        Entry entry = new Entry(request, clock.instant(), new CompletableFuture<>());
        Entry known = register(who, key, entry);
        if (known != null) {
            return replay(known, request);
        }
        try {
            Response response = onceInCluster(new RequestKeys.Keyed(who, key, request), change);
            if (response.status() >= 400) {
                remove(who, key);
            }
            entry.response().complete(response);
            return response;
        } catch (RuntimeException e) {
            remove(who, key);
            entry.response().completeExceptionally(e);
            throw e;
        }
    }

    private Response onceInCluster(RequestKeys.Keyed request, Supplier<Response> change) {
        RequestKeys keys = shared.get();
        RequestKeys.Earlier earlier = keys.reserve(request).orElse(null);
        if (earlier != null) {
            requireSame(earlier.request(), request.request());
            Shared it =
                    Json.read(earlier.response().getBytes(StandardCharsets.UTF_8), Shared.class);
            var body = new Response.Content.Bytes(it.body().getBytes(StandardCharsets.UTF_8));
            return new Response(it.status(), it.headers(), List.of(), body).with(REPLAYED, "true");
        }
        try {
            Response response = change.get();
            if (response.status() < 400
                    && response.content() instanceof Response.Content.Bytes it) {
                String body = new String(it.bytes(), StandardCharsets.UTF_8);
                keys.succeeded(
                        request,
                        Json.text(new Shared(response.status(), response.headers(), body)));
            } else {
                keys.failed(request);
            }
            return response;
        } catch (RuntimeException e) {
            keys.failed(request);
            throw e;
        }
    }

    private static void requireSame(String earlier, String request) {
        if (!earlier.equals(request)) {
            throw WebError.KEY_TAKEN.exception(
                    "'Idempotency-Key' was already used for a different request",
                    "use a new key for each change, and reuse it only for retries");
        }
    }

    private static Response replay(Entry known, String request) {
        requireSame(known.request(), request);
        try {
            return known.response().join().with(REPLAYED, "true");
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns the existing entry of a key, or stores the new one and returns null. */
    private synchronized @Nullable Entry register(Principal who, String key, Entry entry) {
        Map<String, Entry> keys = callers.computeIfAbsent(who.toString(), _ -> lru(KEYS));
        Entry known = keys.get(key);
        if (known != null && known.at().plus(RETENTION).isAfter(entry.at())) {
            return known;
        }
        keys.put(key, entry);
        return null;
    }

    private synchronized void remove(Principal who, String key) {
        Map<String, Entry> keys = callers.get(who.toString());
        if (keys != null) {
            keys.remove(key);
        }
    }
}
