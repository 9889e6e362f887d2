package io.runink.observe;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.api.error.RuninkException;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Prometheus endpoint, {@code GET /metrics}. Its URL is written to a file, for service
 * discovery.
 */
final class ScrapeEndpoint implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ScrapeEndpoint.class);
    private static final String PATH = "/metrics";
    private static final String TEXT_FORMAT = "text/plain; version=0.0.4; charset=utf-8";

    private final HttpServer server;
    private final ExecutorService executor;
    private final Path file;
    private final Supplier<String> scrape;

    private ScrapeEndpoint(HttpServer server, Path file, Supplier<String> scrape) {
        this.server = server;
        this.file = file;
        this.scrape = scrape;
        this.executor = Executors.newVirtualThreadPerTaskExecutor();
    }

    /**
     * Opens the endpoint.
     *
     * @param host the host name or IP address to listen on
     * @param port the port, or 0 for any; if it is in use, a free port is chosen with a warning
     * @param file the file to which the URL is written
     * @throws RuninkException if the port is invalid or the endpoint cannot be opened
     */
    static ScrapeEndpoint open(String host, int port, Path file, Supplier<String> scrape) {
        if (port < 0 || port > 65_535) {
            throw ObserveError.BAD_PORT.exception(
                    "metrics-port is '" + port + "', expected 0 to 65535",
                    "set 'metrics-port' in io.runink.observe; the endpoint is disabled until then");
        }
        try {
            ScrapeEndpoint endpoint =
                    new ScrapeEndpoint(bind(InetAddress.getByName(host), port), file, scrape);
            endpoint.server.createContext("/", endpoint::answer);
            endpoint.server.setExecutor(endpoint.executor);
            endpoint.server.start();
            endpoint.announce();
            return endpoint;
        } catch (IOException e) {
            throw new RuninkException(
                    ObserveError.NO_ENDPOINT.problem(
                            "the metrics endpoint cannot start on '%s': %s"
                                    .formatted(host, e.getMessage()),
                            "check that RUNINK_METRICS_HOST is an address of this machine, and"
                                    + " that the home is writable"),
                    e);
        }
    }

    private static HttpServer bind(InetAddress host, int port) throws IOException {
        try {
            return HttpServer.create(new InetSocketAddress(host, port), 0);
        } catch (BindException e) {
            HttpServer other = HttpServer.create(new InetSocketAddress(host, 0), 0);
            LOG.warn(
                    "{}",
                    ObserveError.PORT_TAKEN
                            .problem(
                                    "metrics port '%d' is in use, so metrics are served on '%d'"
                                            .formatted(port, other.getAddress().getPort()),
                                    "set 'metrics-port' in io.runink.observe, or free the port")
                            .text());
            return other;
        }
    }

    URI url() {
        InetAddress bound = server.getAddress().getAddress();
        String host = bound.isAnyLocalAddress() ? "127.0.0.1" : bound.getHostAddress();
        String authority = host.contains(":") ? "[" + host + "]" : host;
        return URI.create("http://" + authority + ":" + server.getAddress().getPort() + PATH);
    }

    private void announce() throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        AtomicFiles.writeUnsynced(file, (url() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            Headers headers = exchange.getResponseHeaders();
            if (!exchange.getRequestURI().getPath().equals(PATH)) {
                exchange.sendResponseHeaders(404, -1);
            } else if (!method.equals("GET") && !method.equals("HEAD")) {
                headers.set("Allow", "GET, HEAD");
                exchange.sendResponseHeaders(405, -1);
            } else {
                byte[] body = scrape.get().getBytes(StandardCharsets.UTF_8);
                headers.set("Content-Type", TEXT_FORMAT);
                if (method.equals("HEAD")) {
                    // HttpServer accepts no length argument for a response without a body.
                    headers.set("Content-Length", String.valueOf(body.length));
                }
                boolean sent = method.equals("GET") && body.length > 0;
                exchange.sendResponseHeaders(200, sent ? body.length : -1);
                if (sent) {
                    exchange.getResponseBody().write(body);
                }
            }
        }
    }

    /** Closes the endpoint, aborts any scrape in progress, and deletes the URL file. */
    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("the stale file '{}' could not be deleted", file);
        }
    }
}
