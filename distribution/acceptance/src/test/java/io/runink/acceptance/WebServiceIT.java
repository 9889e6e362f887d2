package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New rows of one web service reach another, in isolated slices. */
final class WebServiceIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import java.time.Instant;
            @Contract(id = "sale", version = "1.0.0")
            record Sale(@Required long id, @Required Instant at) {}
            """;

    private static final String SCENARIO =
            """
            @contract("contracts/Sale.java")
            Feature: sales
            Scenario: sales
              @source("https://HOST/sales", format="json", since="at", since-parameter="from", tls="off", contract="Sale")
              @sink("https://HOST/hook/", batch=2, tls="off", secrets=["hook"])
            """;

    /** The query of each read request, and the key and rows of each write request. */
    private final List<String> asked = new CopyOnWriteArrayList<>();

    @TempDir Path temporary;
    private HttpServer server;
    private TestHerd herd;
    private Runi runi;
    private final AtomicReference<String> sales = new AtomicReference<>("");

    /** How often the service refuses rows before it takes them. */
    private final AtomicInteger refusals = new AtomicInteger();

    @BeforeEach
    void prepare() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
        String host = "127.0.0.1:" + server.getAddress().getPort();
        herd =
                TestHerd.in(Files.createDirectory(temporary.resolve("workspace")))
                        .grant("hosts", host)
                        .apply();
        runi = herd.runi();
        herd.secret("hook", "a token\n");
        runi.write("contracts/Sale.java", CONTRACT);
        runi.write("sales.dsl", SCENARIO.replace("HOST", host));
    }

    @AfterEach
    void stop() {

        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("GET")) {
                asked.add(String.valueOf(exchange.getRequestURI().getQuery()));
                byte[] rows = sales.get().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, rows.length);
                exchange.getResponseBody().write(rows);
                return;
            }
            boolean login =
                    "Bearer a token".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            JsonNode rows = new ObjectMapper().readTree(exchange.getRequestBody());
            String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
            asked.add(key.replaceFirst(".*-", "") + " " + rows.findValuesAsText("id"));
            boolean refused = !login || refusals.getAndDecrement() > 0;
            exchange.sendResponseHeaders(refused ? 422 : 202, -1);
        }
    }

    private JsonNode run() {
        return herd.complete("sales.dsl");
    }

    @Test
    void eachRunSendsWhatIsNew() throws IOException, InterruptedException {
        String three =
                """
                {"id": 1, "at": "2026-01-01T10:00:00Z"}
                {"id": 2, "at": "2026-01-01T11:00:00Z"}
                {"id": 3, "at": "2026-01-01T12:00:00Z"}
                """;
        sales.set(three);
        assertThat(run().at("/rows/written").asLong()).isEqualTo(3);
        assertThat(asked).containsExactly("null", "1 [1, 2]", "2 [3]");
        asked.clear();

        sales.set(three + "{\"id\": 4, \"at\": \"2026-01-01T12:00:00Z\"}\n");
        // The rows wait in the home, and the server sends them until the service takes them.
        refusals.set(2);
        Runi.Result refused = herd.run("run", "--scenario", "sales.dsl", "--json").exits(5);
        assertThat(refused.codes()).containsExactly("RNK-CONTROL-009");
        assertThat(refused.out()).contains("rejected batch 1 (rows 1 to 1) with status 422");
        Path staged = runi.home().resolve("staged");
        // Other tests stage rows in the same home.
        List<String> runs =
                herd.run("runs", "list", "--json").exits(0).json().findValuesAsText("run");
        assertThat(runs).isNotEmpty();
        Waits.await().until(() -> hasNoneOf(runs, staged));

        assertThat(asked).containsExactly("from=2026-01-01T12:00:00Z", "1 [4]", "1 [4]", "1 [4]");
    }

    private static boolean hasNoneOf(List<String> runs, Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.noneMatch(
                    it -> runs.stream().anyMatch(it.getFileName().toString()::startsWith));
        }
    }
}
