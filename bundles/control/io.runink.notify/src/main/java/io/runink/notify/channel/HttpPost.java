package io.runink.notify.channel;

import io.runink.api.error.PlainText;
import io.runink.api.error.TrustStoreHint;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.api.secret.TlsTrust;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.DeliveryException;
import java.io.ByteArrayOutputStream;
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
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Posts JSON to a receiver's URL, which may be a secret, and interprets the response. */
final class HttpPost {

    /** A URL with a host name or IP address, and an optional port and path. */
    static final String URL =
            "https?://([^\\s/@:?#\\[\\]]+|\\[[0-9a-fA-F:.]+\\])(:[0-9]{1,5})?(/\\S*)?";

    static final Setting CA =
            Setting.optional(
                    "ca", "", "/\\S+", "PEM file of certificates to trust instead of the JDK's");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * The statuses that another attempt cannot change. Others, such as 401 and 404, may be resolved
     * by replacing a secret or restarting the receiver.
     */
    private static final Set<Integer> PERMANENT = Set.of(400, 410, 413, 415, 422);

    /** Teams sends this code with status 400 until a workflow is switched on or replaced. */
    private static final String WORKFLOW_OFF = "WorkflowTriggerIsNotEnabled";

    private static final int RESPONSE_BYTES_MAX = 8192;

    /** Enough of a response for its reason, which the Barn stores with the alert. */
    private static final int REASON_MAX = 200;

    private HttpPost() {}

    /** Returns the setting for the URL of a service that authenticates requests by it. */
    static Setting secretUrl(String description) {
        return new Setting("secret-url", null, Setting.secret("", "").form(), description);
    }

    /** Returns the URL in the secret {@code secret-url}. */
    static String secretUrl(ChannelSettings settings) {
        byte[] secret = settings.secret("secret-url");
        String url = new String(secret, StandardCharsets.UTF_8).strip();
        Arrays.fill(secret, (byte) 0);
        return url;
    }

    static void send(String url, byte[] body, Map<String, String> headers, ChannelSettings settings)
            throws IOException {
        URI uri = uri(url);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri)
                        .header("content-type", "application/json")
                        .header("user-agent", "Runink")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        HttpResponse.BodyHandler<Void> handler =
                HttpResponse.BodyHandlers.ofByteArrayConsumer(part ->
                        part.ifPresent(it ->
                                received.write(
                                        it,
                                        0,
                                        Math.min(
                                                it.length, RESPONSE_BYTES_MAX - received.size()))));
        // A redirect could send the alert to a third party.
        HttpClient client =
                HttpClient.newBuilder()
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .sslContext(TlsTrust.ofFile(settings.text("ca")))
                        .build();
        try {
            HttpResponse<Void> response =
                    client.sendAsync(request.build(), handler)
                            .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (response.statusCode() / 100 != 2) {
                throw failure(response, received.toString(StandardCharsets.UTF_8), uri);
            }
        } catch (TimeoutException e) {
            throw new IOException("it did not respond within " + TIMEOUT.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    cause instanceof ConnectException
                            ? "cannot connect to its host and port"
                            : redacted(
                                            Objects.requireNonNullElse(
                                                    cause.getMessage(), cause.toString()),
                                            uri)
                                    + TrustStoreHint.of(e),
                    cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server stopped");
        } finally {
            client.shutdownNow();
        }
    }

    private static URI uri(String url) throws IOException {
        if (!url.matches(URL)) {
            throw new IOException("the secret is not an http or https URL");
        }
        try {
            return URI.create(url);
        } catch (IllegalArgumentException e) {
            // Omit the cause, whose message would contain the URL.
            throw new IOException("the URL contains invalid characters");
        }
    }

    private static IOException failure(HttpResponse<?> response, String body, URI uri) {
        String text = "it responded with status " + response.statusCode() + reason(body, uri);
        if (PERMANENT.contains(response.statusCode()) && !body.contains(WORKFLOW_OFF)) {
            return DeliveryException.permanent(text);
        }
        return response.headers()
                .firstValue("retry-after")
                .flatMap(HttpPost::retryAfter)
                .<IOException>map(it -> DeliveryException.throttled(text, it))
                .orElseGet(() -> new IOException(text));
    }

    /** Parses seconds or a date (RFC 9110, section 10.2.3). */
    private static Optional<Duration> retryAfter(String header) {
        try {
            return Optional.of(
                    header.matches("[0-9]{1,9}")
                            ? Duration.ofSeconds(Long.parseLong(header))
                            : Duration.between(
                                    Instant.now(),
                                    DateTimeFormatter.RFC_1123_DATE_TIME.parse(
                                            header, Instant::from)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the start of a response body in parentheses, unless it is empty or a web page. */
    private static String reason(String body, URI uri) {
        String text = PlainText.line(redacted(body, uri).replaceAll("\\s+", " ").strip());
        if (text.isEmpty() || text.startsWith("<")) {
            return "";
        }
        return " (" + AlertPayload.shortened(text, REASON_MAX) + ")";
    }

    /** Removes the parts of the URL's path and query, because error responses often quote them. */
    private static String redacted(String text, URI uri) {
        List<String> parts =
                Stream.of(uri.getRawPath(), uri.getPath(), uri.getRawQuery(), uri.getQuery())
                        .filter(Objects::nonNull)
                        .flatMap(it -> Stream.of(it.split("[/&=]")))
                        .filter(it -> it.length() > 2)
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
        String result = text;
        for (String part : parts) {
            result = result.replace(part, "***");
        }
        return result;
    }
}
