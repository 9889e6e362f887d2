package io.runink.connector.gcs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.api.dag.RemoteUri;
import io.runink.spi.connector.Network;
import io.runink.spi.objectstore.ConditionalStorage;
import io.runink.spi.objectstore.CopyingStorage.Head;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.StagedFile;
import io.runink.spi.storage.StorageContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests logins and failures, which the emulator does not have, against scripted responses. */
final class GcsClientTest {

    static final int PART = 262_144;

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String endpoint = "127.0.0.1:" + server.getAddress().getPort();
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Queue<String> queries = new ConcurrentLinkedQueue<>();

    GcsClientTest() throws IOException {
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            queries.add(String.valueOf(exchange.getRequestURI().getQuery()));
            requests.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            String body =
                    path.equals("/token") ? "{\"access_token\":\"t\",\"expires_in\":3600}" : "{}";
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            // A copy is not repeated after a broken connection, so none may be reused here.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(statuses.remove(), body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    static ConditionalStorage open(String endpoint, String secret) {
        Secrets secrets =
                new Secrets() {
                    @Override
                    public byte[] open(String name) {
                        return secret.getBytes(UTF_8);
                    }

                    @Override
                    public List<String> names() {
                        return List.of("key");
                    }
                };
        return new GcsConnector()
                .storage(
                        new StorageContext(
                                RemoteUri.parse("gs://" + endpoint).orElseThrow(),
                                Map.of("part-bytes", Integer.toString(PART)),
                                secrets,
                                Network.NONE,
                                Map.of("tls", List.of("off"))));
    }

    private String key(String type) throws Exception {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        // A key of the usual size takes seconds to generate.
        keys.initialize(1024);
        byte[] key = keys.generateKeyPair().getPrivate().getEncoded();
        return """
        {"type": "%s", "client_id": "1", "client_email": "runner@example.org",
         "private_key_id": "1", "token_uri": "http://%s/token",
         "private_key": "-----BEGIN PRIVATE KEY-----\\n%s\\n-----END PRIVATE KEY-----\\n"}
        """
                .formatted(type, endpoint, Base64.getEncoder().encodeToString(key));
    }

    @Test
    void aKeyIsExchangedOnceAndThrottledRequestsAreRepeated() throws Exception {
        statuses.addAll(List.of(400, 200, 429, 503, 200, 403));
        try (ConditionalStorage storage = open(endpoint, key("service_account"))) {
            assertThatThrownBy(() -> storage.list("lake/", _ -> {}))
                    .hasMessageContainingAll("RNK-OBJECT-004", "did not accept the key");
            storage.list("lake/", _ -> {});
            assertThatThrownBy(() -> storage.list("lake/", _ -> {}))
                    .hasMessageContainingAll("RNK-OBJECT-004", "403");
        }
        String list = "/storage/v1/b/lake/o Bearer t";
        assertThat(requests).containsExactly("/token null", "/token null", list, list, list, list);
    }

    @Test
    void aCopyIsRepeatedOnlyIfItWasThrottled() throws IOException {
        statuses.addAll(List.of(429, 500));
        try (ConditionalStorage storage = open(endpoint, "token")) {
            Head source = new Head("lake/a", 1, "1", "");
            assertThatThrownBy(() -> ((GcsStorage) storage).copy(source, "lake/b", "", "run"))
                    .hasMessageContainingAll("RNK-OBJECT-008", "500");
        }
        assertThat(requests).hasSize(2);
    }

    @Test
    void otherCredentialFilesAreRefusedWithoutARequest() throws Exception {
        for (String secret : List.of(key("external_account"), "{not json")) {
            assertThatThrownBy(() -> open(endpoint, secret))
                    .hasMessageContaining("RNK-OBJECT-001")
                    .hasNoCause();
        }
        assertThat(requests).isEmpty();
    }

    @Test
    void aRefusedUploadFailsItsWriter() throws IOException {
        statuses.add(403);
        try (ConditionalStorage storage = open(endpoint, "token");
                StagedFile file = storage.create("lake/large")) {
            assertThatThrownBy(() -> file.write(new byte[40 * PART]))
                    .hasMessageContaining("RNK-OBJECT-004");
        }
    }

    @Test
    void aListingCanStartAtAName() throws IOException {
        statuses.add(200);
        try (ConditionalStorage storage = open(endpoint, "token")) {
            storage.listFrom("lake/log/", "lake/log/07.", _ -> {});
        }
        assertThat(queries.remove()).contains("prefix=log/", "startOffset=log/07.");
    }
}
