package io.runink.connector.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A proxy on loopback that adds what the test servers lack: permissions and vended credentials. */
public final class Gateway implements AutoCloseable {

    /** Headers that belong to one connection. */
    private static final Set<String> HOP_BY_HOP =
            Set.of(
                    "host",
                    "connection",
                    "content-length",
                    "upgrade",
                    "keep-alive",
                    "transfer-encoding",
                    "accept-encoding");

    /** The store knows neither the credentials nor the KMS keys that tests invent. */
    private static final Pattern CONSUMED =
            Pattern.compile("(?i)authorization|x-amz-(security-token|server-side-encryption.*)");

    private final HttpServer server;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final int target;
    private volatile Function<Request, String> policy = _ -> "";
    private volatile BiFunction<Request, byte[], byte[]> rewrite = (_, body) -> body;

    /** A request that arrived; {@code uri} is its path and query. */
    public record Request(String method, String uri, Headers headers) {

        /** The value of a header; empty if it is absent. */
        public String header(String name) {
            return Objects.requireNonNullElse(headers.getFirst(name), "");
        }

        /** The access key ID that signed it; empty if it is unsigned. */
        public String accessKey() {
            return header("authorization").replaceFirst(".*Credential=([^/]*)/.*", "$1");
        }

        /** Whether it is ListParts or ListMultipartUploads. */
        public boolean listsUploads() {
            return method.equals("GET") && uri.matches(".*[?&](uploads|uploadId)=.*");
        }
    }

    /** Forwards to a port on loopback. */
    public Gateway(int target) throws IOException {
        this.target = target;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Rejects each request for which a policy returns an S3 error code. */
    public Gateway rejecting(Function<Request, String> errorCode) {
        policy = errorCode;
        return this;
    }

    /** Changes the bodies of responses. */
    public Gateway rewriting(BiFunction<Request, byte[], byte[]> body) {
        rewrite = body;
        return this;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            Request request =
                    new Request(
                            exchange.getRequestMethod(),
                            exchange.getRequestURI().toString(),
                            exchange.getRequestHeaders());
            requests.add(request);
            String code = policy.apply(request);
            if (!code.isEmpty()) {
                String error = "<Error><Code>" + code + "</Code></Error>";
                respond(exchange, code.equals("AccessDenied") ? 403 : 400, error.getBytes(UTF_8));
                return;
            }
            HttpRequest.Builder forwarded =
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + target + request.uri()))
                            .method(request.method(), HttpRequest.BodyPublishers.ofByteArray(body));
            request.headers()
                    .forEach((name, values) -> {
                        if (forwards(name) && !CONSUMED.matcher(name).matches()) {
                            forwarded.header(name, values.getFirst());
                        }
                    });
            HttpResponse<byte[]> response =
                    client.send(forwarded.build(), HttpResponse.BodyHandlers.ofByteArray());
            response.headers()
                    .map()
                    .forEach((name, values) -> {
                        if (forwards(name)) {
                            exchange.getResponseHeaders().put(name, values);
                        }
                    });
            respond(exchange, response.statusCode(), rewrite.apply(request, response.body()));
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    private static boolean forwards(String header) {
        return !HOP_BY_HOP.contains(header.toLowerCase(Locale.ROOT));
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        boolean empty = body.length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, empty ? -1 : body.length);
        if (!empty) {
            exchange.getResponseBody().write(body);
        }
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    public String endpoint() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        client.shutdownNow();
    }
}
