package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests failure alerts from a real server to a webhook that is initially down. */
final class NoticesIT {

    @TempDir Path temporary;

    private final List<Map.Entry<String, String>> received = new CopyOnWriteArrayList<>();
    private LeasedServer server;
    private Runi runi;
    private HttpServer hook;
    private volatile int answer = 503;

    @BeforeEach
    void prepare() throws Exception {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        Trade.workspace(runi);
        Trade.compile(runi).exits(0);
        hook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        hook.createContext(
                "/",
                exchange -> {
                    String body =
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8);
                    received.add(
                            Map.entry(exchange.getRequestHeaders().getFirst("webhook-id"), body));
                    exchange.sendResponseHeaders(answer, -1);
                    exchange.close();
                });
        hook.start();
    }

    @AfterEach
    void stop() {
        server.close();
        hook.stop(0);
    }

    @Test
    void aReceiverThatIsDownHearsOfAFailureLater() throws Exception {
        String url = "url=http://127.0.0.1:" + hook.getAddress().getPort() + "/hook";
        // The herds of earlier classes may still raise alerts.
        runi.run("receivers", "put", "ops", "webhook", url, "--herd=my-data-herd").exits(0);
        assertThat(runi.run("notices", "test", "ops", "--json").exits(5).codes())
                .containsExactly("RNK-NOTIFY-006");
        received.clear();

        // Its input does not exist.
        String name = DeploymentIT.dueAt((Instant.now().getEpochSecond() + 5) % 60);
        runi.run("deploy", "--dag", Trade.DAG, "--name", name, "--every", "1m", "--spread", "1m")
                .exits(0);
        Waits.await().until(() -> !received.isEmpty());
        answer = 200;
        Waits.await().until(() -> received.size() >= 2);

        assertThat(received.getFirst().getValue()).contains("notice.failed", "RNK-CONTROL-003");
        assertThat(received)
                .extracting(Map.Entry::getKey)
                .containsOnly(received.getFirst().getKey());
        Waits.await().until(() -> pending(name), "{}"::equals);
        runi.run("notices", "ack", "--all").exits(0);
    }

    private String pending(String deployment) {
        return runi.run("notices", "list", "--json")
                .exits(0)
                .json()
                .path("notices")
                .valueStream()
                .filter(it -> it.path("about").asText().equals(deployment))
                .findFirst()
                .orElseThrow()
                .path("pending")
                .toString();
    }
}
