package io.runink.web.api;

import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.gateway.ChangeFeed;
import io.runink.service.gateway.ChangeFeed.ChangeEvent;
import io.runink.service.gateway.ChangeFeed.Subscription;
import io.runink.servicekit.Services;
import io.runink.web.http.HttpCall;
import io.runink.web.http.Response;
import io.runink.web.http.WebError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Serves the change feed as server-sent events or by long polling. The ID of an event is the
 * revision at which a reader can resume.
 */
public record ChangeStream(Services services) {

    /** Proxies close idle connections, and only a write detects a disconnected reader. */
    static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private static final long WAIT_SECONDS_MAX = 60;
    private static final int BATCH_MAX = 1024;

    /** Changes arrive in bursts, and one response should contain a whole burst. */
    private static final Duration BURST = Duration.ofMillis(50);

    /** The response to a long poll. */
    public record ChangeBatch(List<ChangeEvent> changes, long revision) {}

    Response follow(Caller caller, HttpCall call, RateLimiter.Permit permit) {
        Map<String, String> query = call.request().query();
        List<String> topics = List.of(query.getOrDefault("topics", "").split(",", -1));
        String last = call.header("last-event-id");
        long after = number(last.isEmpty() ? query.getOrDefault("after", "") : last, -1);
        long wait = Math.min(number(query.getOrDefault("wait", ""), 0), WAIT_SECONDS_MAX);
        Subscription changes =
                services.need(ChangeFeed.class)
                        .subscribe(caller, new ChangeFeed.ChangeQuery(topics, after));
        if (wait > 0) {
            try (changes;
                    permit) {
                return Response.of(200, Response.JSON, Json.bytes(poll(changes, wait)));
            } catch (InterruptedException e) {
                throw new IllegalStateException("interrupted while waiting for changes", e);
            }
        }
        return Response.streamed(
                "text/event-stream",
                out -> {
                    try (changes;
                            permit) {
                        stream(changes, out);
                    } catch (InterruptedException e) {
                        throw new InterruptedIOException("the server is stopping");
                    }
                });
    }

    private static long number(String text, long otherwise) {
        try {
            return text.isEmpty() ? otherwise : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw WebError.BAD_REQUEST.exception(
                    "'" + text + "' is not a number, expected a revision or seconds",
                    "use the 'revision' of the last response, or omit the value");
        }
    }

    private static ChangeBatch poll(Subscription changes, long seconds)
            throws InterruptedException {
        List<ChangeEvent> events = new ArrayList<>();
        long revision = changes.start();
        ChangeEvent event = changes.next(Duration.ofSeconds(seconds));
        while (event != null && events.size() < BATCH_MAX) {
            events.add(event);
            revision = Math.max(revision, event.revision());
            event = changes.next(BURST);
        }
        return new ChangeBatch(events, revision);
    }

    private static void stream(Subscription changes, OutputStream out)
            throws IOException, InterruptedException {
        // Delivery is fast: all changes up to the previous heartbeat's revision have arrived.
        long delivered = changes.start();
        send(out, "bookmark", new ChangeEvent(delivered, ""));
        while (true) {
            ChangeEvent event = changes.next(HEARTBEAT);
            if (event == null) {
                send(out, "bookmark", new ChangeEvent(delivered, ""));
                delivered = changes.current();
            } else {
                send(out, "change", event);
                delivered = Math.max(delivered, event.revision());
            }
        }
    }

    private static void send(OutputStream out, String kind, ChangeEvent event) throws IOException {
        String text =
                "id: %d\nevent: %s\ndata: %s\n\n"
                        .formatted(event.revision(), kind, Json.text(event));
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
