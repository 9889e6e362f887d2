package io.runink.servicekit.forward;

import io.runink.api.error.PlainText;
import io.runink.api.error.RuninkException;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the response to a remote command, and reconnects if it breaks off. Not thread-safe. */
public final class CommandStream {
    /** The header with the ID that a client has chosen for its command. */
    public static final String ID = "runink-command";

    /** The header of a reconnection, with the number of lines received, excluding heartbeats. */
    public static final String RECEIVED = "runink-received";

    /** As long as a command waits for the Barn of a cluster. */
    public static final Duration RECONNECTION = Duration.ofMinutes(5);

    /** A command that has started no work is usually quicker to repeat than to wait for. */
    private static final int ATTEMPTS_WITHOUT_WORK = 3;

    /** A frozen server can accept a connection without responding. */
    private static final long ATTEMPT_SECONDS = 30;

    /** The responses of a busy server, and of a proxy that cannot reach it. */
    private static final Set<Integer> TRANSIENT = Set.of(429, 502, 503, 504);

    /** A chunk of output, the name of the work that the command starts, or its exit status. */
    private record Line(
            @Nullable String out,
            @Nullable String err,
            @Nullable String started,
            @Nullable Integer exit) {}

    private final HttpClient client;
    private final HttpRequest.Builder request;
    private final Consumer<String> out;
    private final Consumer<String> err;
    private String work = "";
    private long received;

    /** Adds an ID to the request of a command, which the caller then sends. */
    public CommandStream(
            HttpClient client,
            HttpRequest.Builder request,
            Consumer<String> out,
            Consumer<String> err) {
        this.client = client;
        this.request = request.header(ID, UUID.randomUUID().toString()).copy();
        this.out = out;
        this.err = err;
    }

    /** Passes on the output as it arrives, and returns the exit status. */
    public int relay(InputStream response) throws InterruptedException {
        OptionalInt exit = read(response);
        while (exit.isEmpty()) {
            err.accept(
                    "Contact with the server was lost. Reconnecting to " + subject(work) + ".\n");
            exit = read(reconnect());
        }
        return exit.getAsInt();
    }

    private OptionalInt read(InputStream response) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(response, StandardCharsets.UTF_8))) {
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
                // An empty line is a heartbeat.
                if (!text.isEmpty()) {
                    Line line = Json.read(text.getBytes(StandardCharsets.UTF_8), Line.class);
                    if (line.exit() != null) {
                        return OptionalInt.of(line.exit());
                    }
                    received++;
                    work = Objects.requireNonNullElse(line.started(), work);
                    out.accept(Objects.requireNonNullElse(line.out(), ""));
                    err.accept(Objects.requireNonNullElse(line.err(), ""));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // The response broke off, possibly within a line.
        }
        return OptionalInt.empty();
    }

    /** The request has no body, so no server of any version can execute the command again. */
    private InputStream reconnect() throws InterruptedException {
        HttpRequest again =
                request.copy()
                        .header(RECEIVED, Long.toString(received))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        long deadline = System.nanoTime() + RECONNECTION.toNanos();
        for (int i = 0;
                work.isEmpty() ? i < ATTEMPTS_WITHOUT_WORK : System.nanoTime() - deadline < 0;
                i++) {
            Thread.sleep(Duration.ofSeconds(1));
            var attempt = client.sendAsync(again, HttpResponse.BodyHandlers.ofInputStream());
            try {
                HttpResponse<InputStream> response = attempt.get(ATTEMPT_SECONDS, TimeUnit.SECONDS);
                if (response.statusCode() == 200
                        && response.headers().firstValue(RECEIVED).isPresent()) {
                    return response.body();
                }
                response.body().close();
                if (!TRANSIENT.contains(response.statusCode())) {
                    break;
                }
            } catch (IOException | ExecutionException | TimeoutException e) {
                attempt.cancel(true);
            }
        }
        throw lost(work);
    }

    private static String subject(String work) {
        return work.isEmpty() ? "the command" : PlainText.line(work);
    }

    /** Returns the error for a command that the server may have received. The work may be empty. */
    public static RuninkException lost(String work) {
        String command =
                work.startsWith("workflow")
                        ? "workflows"
                        : work.startsWith("backfill") ? "backfill" : "runs";
        return ServiceError.SERVER_AWAY.exception(
                "contact with the server was lost, so the outcome of "
                        + subject(work)
                        + " is unknown",
                "check whether it took effect, for example with 'runi "
                        + command
                        + " list', before you repeat it");
    }
}
