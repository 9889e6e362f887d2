package io.runink.cli.remote;

import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.PlainText;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.error.TrustStoreHint;
import io.runink.api.secret.TlsTrust;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.forward.CommandStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** An HTTP client for a Runink server. */
final class RemoteServer implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Matches loopback URLs, whose traffic cannot be intercepted on the network. */
    private static final String LOOPBACK =
            "http://(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]+)?/.*";

    private final URI base;
    private final HttpClient client;

    /**
     * Creates a client.
     *
     * @param url the console URL
     * @param ca a PEM file of trusted certificates; empty for the JDK's trust store
     */
    RemoteServer(String url, String ca) {
        this.base = base(url);
        // Following a redirect could leak the session to another host.
        this.client =
                HttpClient.newBuilder()
                        .connectTimeout(TIMEOUT)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .sslContext(trusting(ca))
                        .build();
    }

    private static URI base(String url) {
        String whole = url.endsWith("/") ? url : url + "/";
        if (!whole.matches("https://[^\\s/@?#]+/[^\\s?#]*") && !whole.matches(LOOPBACK)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'"
                            + PlainText.line(url)
                            + "' is neither an https URL nor a URL on this machine",
                    "specify a URL as in 'runi login https://runink.example.com'");
        }
        return URI.create(whole);
    }

    private static SSLContext trusting(String ca) {
        try {
            return TlsTrust.ofFile(ca);
        } catch (IOException e) {
            throw AtomicFile.unreadable(
                    ca,
                    e.getCause() instanceof IOException cause
                            ? cause
                            : new IOException("it contains no PEM certificates", e));
        }
    }

    URI address() {
        return base;
    }

    /** Sends a form. */
    HttpResponse<byte[]> post(String path, Map<String, String> form) {
        String body =
                form.entrySet().stream()
                        .map(it -> encoded(it.getKey()) + "=" + encoded(it.getValue()))
                        .collect(Collectors.joining("&"));
        return send(
                HttpRequest.newBuilder(base.resolve(path))
                        .header("content-type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Receives output as it arrives. */
    interface Text {
        void take(String text);
    }

    /**
     * Executes a command on the server.
     *
     * @param token a session or identity provider token; empty for none
     * @return the exit status
     */
    int execute(
            String token,
            List<String> words,
            RemoteCommand.@Nullable Sent file,
            Text out,
            Text err) {
        Map<String, @Nullable Object> body = new HashMap<>();
        body.put("arguments", words);
        body.put("file", file);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(base.resolve("api/v1/commands"))
                        .header("content-type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)));
        if (!token.isEmpty()) {
            request.header("authorization", "Bearer " + token);
        }
        CommandStream stream = new CommandStream(client, request, out::take, err::take);
        try {
            HttpResponse<InputStream> answer =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            if (answer.statusCode() == 200) {
                return stream.relay(answer.body());
            }
            try (InputStream error = answer.body()) {
                throw refused(
                        new String(error.readAllBytes(), StandardCharsets.UTF_8),
                        exit(answer.statusCode()));
            }
        } catch (ConnectException | HttpConnectTimeoutException | SSLException e) {
            throw away(e);
        } catch (IOException e) {
            throw CommandStream.lost("");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceError.SERVER_AWAY.exception("the command was interrupted", "try again");
        }
    }

    /** Converts the JSON error response of the server or a remote command to an exception. */
    static RuninkException refused(String said, ExitStatus exit) {
        try {
            List<Entry> problems =
                    Json.read(said.getBytes(StandardCharsets.UTF_8), Refusal.class).problems();
            if (problems != null && !problems.isEmpty()) {
                return new RuninkException(problems.stream().map(it -> it.problem(exit)).toList());
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        return ServiceError.SERVER_REFUSED.exception(
                "the response is not from a Runink server", "check that this is the console's URL");
    }

    private record Refusal(@Nullable List<Entry> problems) {}

    private record Entry(String code, String message, String remedy) {
        Problem problem(ExitStatus exit) {
            return new Problem(code, ErrorType.USER, exit, null, message, remedy);
        }
    }

    private static ExitStatus exit(int status) {
        if (status >= 500) {
            return ExitStatus.RUN_FAILED;
        }
        return status == 401 || status == 403 || status == 429
                ? ExitStatus.REFUSED
                : ExitStatus.USAGE;
    }

    private RuninkException away(IOException e) {
        return ServiceError.SERVER_AWAY.exception(
                "cannot connect to a server at '%s' (%s)"
                        .formatted(base, e.getClass().getSimpleName()),
                "check that this is the console's URL; to trust the server's"
                        + " certificate authority, add --ca FILE to 'runi login', or set"
                        + " RUNINK_CA when using a token"
                        + TrustStoreHint.of(e));
    }

    /** Signs out. If the request does not arrive, the session still ends when it expires. */
    void signOut(String session) {
        send(
                HttpRequest.newBuilder(base.resolve("sign-in/out"))
                        .header("cookie", "runink=" + session));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) {
        try {
            HttpResponse<byte[]> answer =
                    client.send(
                            request.timeout(TIMEOUT).build(),
                            HttpResponse.BodyHandlers.ofByteArray());
            if (answer.statusCode() >= 400) {
                throw refused(answer);
            }
            return answer;
        } catch (IOException e) {
            throw away(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceError.SERVER_AWAY.exception("the command was interrupted", "try again");
        }
    }

    private RuninkException refused(HttpResponse<byte[]> answer) {
        String said = new String(answer.body(), StandardCharsets.UTF_8).strip();
        return ServiceError.SERVER_REFUSED.exception(
                "'%s' returned status %d: %s"
                        .formatted(
                                base,
                                answer.statusCode(),
                                said.lines().findFirst().map(PlainText::line).orElse("nothing")),
                "follow the server's message, or contact its administrator");
    }

    @Override
    public void close() {
        client.close();
    }
}
