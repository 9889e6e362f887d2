package io.runink.notify.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.runink.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a real local server. */
final class WebhookChannelTest {

    private static final InetSocketAddress LOOPBACK =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final List<Map<String, String>> requests = new CopyOnWriteArrayList<>();
    private final WebhookChannel channel =
            new WebhookChannel(InstantSource.fixed(Instant.ofEpochSecond(1_800_000_000)));
    private HttpServer server;
    private int status = 204;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(LOOPBACK, 0);
        listen(server);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void listen(HttpServer listener) {
        listener.createContext(
                "/",
                exchange -> {
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    requests.add(
                            Map.of(
                                    "path", exchange.getRequestURI().toString(),
                                    "body", new String(body, StandardCharsets.UTF_8),
                                    "id", header(exchange, "webhook-id"),
                                    "time", header(exchange, "webhook-timestamp"),
                                    "signature", header(exchange, "webhook-signature")));
                    exchange.getResponseHeaders().add("Location", "/elsewhere");
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        listener.start();
    }

    private static String header(com.sun.net.httpserver.HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    @Test
    void signsAsStandardWebhooksSay() throws Exception {
        byte[] key = "0123456789012345678901234567".getBytes(StandardCharsets.US_ASCII);
        String secret = "whsec_" + Base64.getEncoder().encodeToString(key);

        channel.send(FakeSettings.message(), settings(Map.of("url", url(), "key", secret)));

        Map<String, String> request = requests.getFirst();
        assertThat(request).containsEntry("id", "failed/r1@b1").containsEntry("time", "1800000000");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        String body = Objects.requireNonNull(request.get("body"));
        String signed = "failed/r1@b1.1800000000." + body;
        assertThat(request.get("signature"))
                .isEqualTo(
                        "v1,"
                                + Base64.getEncoder()
                                        .encodeToString(
                                                mac.doFinal(
                                                        signed.getBytes(StandardCharsets.UTF_8))));
        Map<?, ?> document = Json.read(body.getBytes(StandardCharsets.UTF_8), Map.class);
        assertThat(document.get("type")).isEqualTo("notice.failed");
        assertThat(document.get("data"))
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.MAP)
                .containsEntry("key", "failed/r1")
                .containsEntry("text", "RNK-X-001: '<b>$(id)</b>'; ü");
    }

    @Test
    void followsNoRedirectAndTakesNoRefusalForDelivery() {
        for (int refusal : List.of(302, 307, 400, 500)) {
            status = refusal;
            assertThatThrownBy(() ->
                            channel.send(FakeSettings.message(), settings(Map.of("url", url()))))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(Integer.toString(refusal));
        }
        assertThat(requests).extracting(it -> it.get("path")).containsOnly("/hook").hasSize(4);
    }

    @Test
    void aUrlThatIsAKeyIsInNoMessage() throws Exception {
        channel.send(FakeSettings.message(), settings(Map.of("secret-url", url() + "/k3y")));
        assertThat(requests.getFirst()).containsEntry("path", "/hook/k3y");

        for (String wrong : List.of("ftp://localhost/k3y", url() + "/k3y|")) {
            assertThatThrownBy(() ->
                            channel.send(
                                    FakeSettings.message(), settings(Map.of("secret-url", wrong))))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("k3y")
                    .hasNoCause();
        }
        assertThat(channel.contradiction(settings(Map.of()))).isPresent();
        assertThat(channel.contradiction(settings(Map.of("url", "a", "secret-url", "b"))))
                .isPresent();
    }

    @Test
    void trustsTheCertificatesThatItIsGiven(@TempDir Path folder) throws Exception {
        LoopbackTls tls = LoopbackTls.in(folder);
        HttpsServer secure = HttpsServer.create(LOOPBACK, 0);
        secure.setHttpsConfigurator(new HttpsConfigurator(tls.context()));
        listen(secure);
        try {
            String url = "https://localhost:" + secure.getAddress().getPort() + "/hook";
            assertThatThrownBy(() ->
                            channel.send(FakeSettings.message(), settings(Map.of("url", url))))
                    .isInstanceOf(IOException.class);
            assertThat(requests).isEmpty();

            String ca = tls.certificate().toString();
            channel.send(FakeSettings.message(), settings(Map.of("url", url, "ca", ca)));
            assertThat(requests).hasSize(1);
        } finally {
            secure.stop(0);
        }
    }

    @Test
    void saysThatNothingAnswers() {
        String url = url();
        server.stop(0);

        assertThatThrownBy(() -> channel.send(FakeSettings.message(), settings(Map.of("url", url))))
                .hasMessageContaining("cannot connect");
    }

    private String url() {
        return "http://localhost:" + server.getAddress().getPort() + "/hook";
    }

    private FakeSettings settings(Map<String, String> values) {
        return new FakeSettings(channel.descriptor(), values);
    }
}
