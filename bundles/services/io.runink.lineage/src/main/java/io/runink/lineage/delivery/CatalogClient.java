package io.runink.lineage.delivery;

import io.runink.api.error.RuninkException;
import io.runink.api.error.TrustStoreHint;
import io.runink.api.secret.TlsTrust;
import io.runink.spi.notice.ChannelSettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An HTTP client that sends OpenLineage events to a catalog, one at a time. */
final class CatalogClient implements AutoCloseable {

    /** The outcome of sending an event. */
    sealed interface Reply {}

    /** The catalog accepted the event. */
    record Taken() implements Reply {}

    /** The catalog rejected the event permanently. */
    record Refused(String problem) implements Reply {}

    /**
     * The event should be retried later.
     *
     * @param after the delay that the catalog requested, or null
     * @param status the HTTP status, or 0 if there was no response
     */
    record Later(String problem, @Nullable Duration after, int status) implements Reply {

        /** Creates the outcome for a catalog that did not respond. */
        Later(String problem, @Nullable Duration after) {
            this(problem, after, 0);
        }
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Upper limit for the retry delay that a catalog requests. */
    private static final Duration AFTER_MAX = Duration.ofHours(1);

    /** Statuses that blame the event: it is malformed, too large, or refers to unknown entities. */
    private static final Set<Integer> NEVER = Set.of(400, 413, 422);

    /** Statuses of a catalog or proxy that accepts no events now: bad token, busy or down. */
    private static final Set<Integer> AWAY = Set.of(401, 403, 408, 429, 502, 503, 504);

    private final ChannelSettings settings;
    private final InstantSource clock;
    private final Duration timeout;
    private @Nullable HttpClient client;

    CatalogClient(ChannelSettings settings, InstantSource clock) {
        this(settings, clock, TIMEOUT);
    }

    CatalogClient(ChannelSettings settings, InstantSource clock, Duration timeout) {
        this.settings = settings;
        this.clock = clock;
        this.timeout = timeout;
    }

    /**
     * Sends a pipeline event. Some catalogs support only run events and reject others with various
     * statuses, so the event is retried only if the catalog is unavailable or busy.
     */
    Reply offer(byte[] event) throws InterruptedException {
        return switch (send(event)) {
            case Taken it -> it;
            case Refused _ -> new Taken();
            case Later it -> it.status() == 0 || AWAY.contains(it.status()) ? it : new Taken();
        };
    }

    /** Sends an event. */
    Reply send(byte[] event) throws InterruptedException {
        try {
            HttpResponse<Void> answer =
                    client().send(request(event), HttpResponse.BodyHandlers.discarding());
            int status = answer.statusCode();
            if (status / 100 == 2) {
                return new Taken();
            }
            String problem = "it responded with status " + status + ", expected 200 to 299";
            return NEVER.contains(status)
                    ? new Refused(problem)
                    : new Later(
                            problem,
                            answer.headers()
                                    .firstValue("retry-after")
                                    .map(this::after)
                                    .orElse(null),
                            status);
        } catch (ConnectException e) {
            return new Later("cannot connect to its host and port", null);
        } catch (InterruptedIOException e) {
            return new Later("it did not respond in time", null);
        } catch (IOException e) {
            return new Later(
                    Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName())
                            + TrustStoreHint.of(e),
                    null);
        } catch (RuninkException e) {
            return new Later(e.problems().getFirst().message(), null);
        }
    }

    private HttpRequest request(byte[] event) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(settings.text("url")))
                        .timeout(timeout)
                        .header("content-type", "application/json")
                        .header("user-agent", "Runink")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(event));
        byte[] token = settings.secret("token");
        if (token.length > 0) {
            request.header(
                    "authorization", "Bearer " + new String(token, StandardCharsets.UTF_8).strip());
            Arrays.fill(token, (byte) 0);
        }
        return request.build();
    }

    private HttpClient client() throws IOException {
        HttpClient made = client;
        if (made == null) {
            made =
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .connectTimeout(timeout)
                            // A redirect could send the events to a third party.
                            .followRedirects(HttpClient.Redirect.NEVER)
                            .sslContext(TlsTrust.ofFile(settings.text("ca")))
                            .build();
            client = made;
        }
        return made;
    }

    /** Parses a Retry-After header in seconds or as a date. Returns null if it is invalid. */
    private @Nullable Duration after(String header) {
        Duration after;
        try {
            after =
                    header.matches("[0-9]{1,9}")
                            ? Duration.ofSeconds(Long.parseLong(header))
                            : Duration.between(
                                    clock.instant(),
                                    ZonedDateTime.parse(
                                                    header, DateTimeFormatter.RFC_1123_DATE_TIME)
                                            .toInstant());
        } catch (DateTimeException e) {
            return null;
        }
        return after.isNegative()
                ? Duration.ZERO
                : after.compareTo(AFTER_MAX) < 0 ? after : AFTER_MAX;
    }

    /** Returns an empty event for testing whether the catalog accepts events. */
    static byte[] trial(Instant now) {
        return """
        {"eventTime":"%s","eventType":"OTHER","inputs":[],\
        "job":{"name":"trial","namespace":"runink"},\
        "outputs":[],"producer":"https://runink.io/producer",\
        "run":{"runId":"5a1d8c1e-7a3f-4c43-9d5e-000000000000"},\
        "schemaURL":"https://openlineage.io/spec/2-0-2/OpenLineage.json#/$defs/RunEvent"}\
        """
                .formatted(now)
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        HttpClient made = client;
        if (made != null) {
            made.shutdownNow();
        }
    }
}
