package io.runink.observe.otlp;

import io.micrometer.core.instrument.MeterRegistry;
import io.runink.api.error.TrustStoreHint;
import io.runink.api.run.RunReport;
import io.runink.json.Json;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends telemetry to a collector in the background, so that a slow or unavailable collector delays
 * no run. When the queue is full, the oldest message is dropped.
 */
public final class OtlpExporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OtlpExporter.class);

    /** Queue capacity. A trace is a few kilobytes. */
    private static final int WAITING_MAX = 1_000;

    /** The default interval of the OpenTelemetry exporters. */
    private static final Duration METRICS_EVERY = Duration.ofSeconds(60);

    private static final Duration REQUEST_MAX = Duration.ofSeconds(10);
    private static final Duration AGAIN = Duration.ofSeconds(5);

    /** How long a kernel waits at shutdown, so that the trace of a single command is delivered. */
    private static final Duration FLUSH_MAX = Duration.ofSeconds(2);

    /** The statuses that OTLP defines as retryable. */
    private static final Set<Integer> PASSING = Set.of(429, 502, 503, 504);

    private final OtlpSettings settings;
    private final @Nullable MeterRegistry meters;
    private final Instant started = Instant.now();
    private final LinkedBlockingDeque<Message> waiting = new LinkedBlockingDeque<>(WAITING_MAX);
    private final HttpClient client = HttpClient.newBuilder().connectTimeout(REQUEST_MAX).build();
    private final Thread sender;
    private volatile boolean closing;
    private boolean failing;

    private record Message(OtlpSettings.Destination to, byte[] body) {}

    /**
     * Starts the exporter.
     *
     * @param meters the meters to send every minute, or null
     */
    public OtlpExporter(OtlpSettings settings, @Nullable MeterRegistry meters) {
        this.settings = settings;
        this.meters = meters;
        this.sender = Thread.ofPlatform().daemon().name("runink-otlp").start(this::work);
    }

    /** Sends the trace of a run that has just finished. */
    public void ended(String scenario, RunReport report) {
        add("traces", RunTrace.request(settings.resource(), scenario, report, Instant.now()));
    }

    private void add(String signal, Map<String, Object> request) {
        OtlpSettings.Destination to = settings.signals().get(signal);
        if (to == null) {
            return;
        }
        Message message = new Message(to, Json.bytes(request));
        while (!waiting.offerLast(message)) {
            waiting.pollFirst();
        }
    }

    private void work() {
        Instant next = started.plus(METRICS_EVERY);
        try {
            while (!closing || !waiting.isEmpty()) {
                Message message = waiting.pollFirst(1, TimeUnit.SECONDS);
                if (message != null && !sent(message) && !closing) {
                    waiting.offerFirst(message);
                    TimeUnit.MILLISECONDS.sleep(AGAIN.toMillis());
                }
                if (meters != null && !Instant.now().isBefore(next)) {
                    next = Instant.now().plus(METRICS_EVERY);
                    metrics(meters);
                }
            }
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    private void metrics(MeterRegistry registry) {
        add("metrics", MeterExport.request(settings.resource(), registry, started, Instant.now()));
    }

    /** Sends a message. Returns false if it should be retried. */
    private boolean sent(Message message) throws InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(message.to().url())
                        .timeout(REQUEST_MAX)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(message.body()));
        message.to().headers().forEach(request::setHeader);
        try {
            int status =
                    client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode();
            said(message, status / 100 == 2 ? "" : "status " + status);
            return !PASSING.contains(status);
        } catch (IOException e) {
            said(message, e.getClass().getSimpleName() + TrustStoreHint.of(e));
            return false;
        }
    }

    /** Logs only the first of consecutive failures, because a collector may be down for days. */
    private void said(Message message, String failure) {
        if (!failure.isEmpty() && !failing) {
            LOG.warn(
                    "the collector at {} is not accepting telemetry: {}",
                    message.to().url(),
                    failure);
        }
        failing = !failure.isEmpty();
    }

    @Override
    public void close() {
        if (meters != null) {
            metrics(meters);
        }
        closing = true;
        try {
            boolean _ = sender.join(FLUSH_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sender.interrupt();
        client.shutdownNow();
    }
}
