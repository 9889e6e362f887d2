package io.runink.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.web.WebSettings;
import io.runink.service.ServiceError;
import io.runink.web.http.AccessLog;
import io.runink.web.http.HttpServer;
import io.runink.web.http.Response;
import java.io.IOException;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WebServerTest {

    private Path home = Path.of("");
    private WebFixture bench;
    private String session;

    @BeforeAll
    void start(@TempDir Path folder) {
        home = folder;
        bench = new WebFixture(home, "/x/");
        session = bench.session();
    }

    @AfterAll
    void stop() {
        bench.close();
    }

    @BeforeEach
    void reset() {
        bench.service.reset();
    }

    private TestService.Query query() {
        return bench.service.calls.getLast().query();
    }

    @Test
    void anOperationCallsItsServiceWithTypedParametersAsARemoteCaller() {
        HttpResponse<String> response =
                bench.get(
                        "/api/v1/items?herd=a%20b&limit=5&wait=30s&order=oldest-first",
                        "Cookie", session);
        assertThat(response.body()).isEqualTo("{\n  \"revision\" : \"a1\"\n}\n");
        assertThat(query())
                .isEqualTo(
                        new TestService.Query(
                                "",
                                "a b",
                                "",
                                5,
                                false,
                                List.of(),
                                Duration.ofSeconds(30),
                                TestService.Order.OLDEST_FIRST,
                                null));
        assertThat(bench.service.calls.getLast().caller().who()).isEqualTo(Principal.OWNER);
        assertThat(bench.service.calls.getLast().caller().workspace().local()).isFalse();

        bench.get("/x/api/v1/items/--as=eve", "Cookie", session);
        assertThat(query().id()).isEqualTo("--as=eve");
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit=x", "limit=9999999999", "wait=soon", "order=random"})
    void aValueOfAnotherTypeIsRejected(String parameter) {
        assertThat(bench.get("/api/v1/items?" + parameter, "Cookie", session).statusCode())
                .isEqualTo(400);
        assertThat(bench.service.calls).isEmpty();
    }

    @Test
    void healthChecksNeedNoAuthenticationAndRevealOnlyTheirStatus() {
        assertThat(bench.get("/x/api/v1/health/ready").body()).isEqualTo("{\"status\":\"up\"}");

        bench.gateway.ready = false;
        HttpResponse<String> down = bench.get("/api/v1/health/ready");
        assertThat(down.statusCode()).isEqualTo(503);
        assertThat(down.body()).isEqualTo("{\"status\":\"down\"}");
        assertThat(bench.get("/api/v1/health/live").statusCode()).isEqualTo(200);
        assertThat(bench.get("/api/v1/health/other").statusCode()).isEqualTo(401);
    }

    @Test
    void thePathPrefixWithoutASlashRedirectsToTheConsole() {
        HttpResponse<String> response = bench.get("/x");

        assertThat(response.statusCode()).isEqualTo(308);
        assertThat(response.headers().firstValue("location")).contains("/x/");
    }

    @Test
    void theOpenApiDocumentCanOnlyBeRead() {
        assertThat(bench.get("/api/v1/openapi.json", "Cookie", session).body())
                .contains("operationId");
        assertThat(change("/api/v1/openapi.json", "").statusCode()).isEqualTo(405);
    }

    @Test
    void withoutASessionNothingIsExecuted() {
        HttpResponse<String> response = bench.get("/api/v1/items", "Cookie", "runink=guessed");
        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("content-type"))
                .contains("application/problem+json");
        assertThat(response.body()).contains("RNK-WEB-004", "\"signIn\":\"sign-in\"");
        assertThat(bench.service.calls).isEmpty();
    }

    @Test
    void aProblemHasTheStatusOfItsCategory() {
        bench.service.readFailure =
                ServiceError.RUN_UNKNOWN.exception("run 'x' is not known", "list them");
        HttpResponse<String> response = bench.get("/api/v1/items/x", "Cookie", session);
        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body())
                .contains("\"detail\":\"run 'x' is not known\"", "\"remedy\":\"list them\"");
    }

    @Test
    void anUnchangedResponseIsNotSentAgain() {
        String tag =
                bench.get("/api/v1/items", "Cookie", session)
                        .headers()
                        .firstValue("etag")
                        .orElse("");
        assertThat(bench.get("/api/v1/items", "Cookie", session, "If-None-Match", tag).statusCode())
                .isEqualTo(304);
        bench.service.revision = "b2";
        assertThat(bench.get("/api/v1/items", "Cookie", session, "If-None-Match", tag).statusCode())
                .isEqualTo(200);
    }

    @Test
    void unknownPathsMethodsAndParametersAreReported() {
        assertThat(bench.get("/api/v1/nothing", "Cookie", session).body()).contains("RNK-WEB-005");
        HttpResponse<String> wrong =
                bench.post(
                        "/api/v1/items/a",
                        "{}",
                        "Cookie",
                        session,
                        "Content-Type",
                        "application/json");
        assertThat(wrong.statusCode()).isEqualTo(405);
        assertThat(wrong.headers().firstValue("allow")).contains("GET");
        assertThat(wrong.body()).contains("RNK-WEB-006");
        assertThat(bench.get("/api/v1/items?sinse=1", "Cookie", session).body())
                .contains("RNK-WEB-007", "unknown parameter 'sinse'");
    }

    private HttpResponse<String> change(String path, String body) {
        return bench.post(path, body, "Cookie", session, "Content-Type", "application/json");
    }

    @Test
    void aChangeTakesItsParametersFromTheBodyAndAHookFromTheQuery() {
        change(
                "/api/v1/items/failed%2Fx/pause",
                "{\"limit\": 2, \"again\": true, \"tags\": \"a\"}");
        assertThat(query())
                .isEqualTo(
                        new TestService.Query(
                                "failed/x", "", "", 2, true, List.of("a"), null, null, null));
        change("/api/v1/hooks/loaded?herd=farm", "[\"of another program\"]");
        assertThat(query().herd()).isEqualTo("farm");
        assertThat(change("/api/v1/items/a/pause?limit=1", "{}").body())
                .contains("RNK-WEB-007", "'limit' is in the query");
        assertThat(change("/api/v1/items/a/pause", "{\"tags\": [null]}").statusCode())
                .isEqualTo(400);
        assertThat(change("/api/v1/items/a/pause", "{\"limit\": [1, 2]}").statusCode())
                .isEqualTo(400);
        assertThat(change("/api/v1/items", "{}").body()).contains("'dag' is missing");
        assertThat(change("/api/v1/items", "[]").body()).contains("RNK-WEB-007");
        assertThat(change("/api/v1/items", "x".repeat(1 << 21)).statusCode()).isEqualTo(413);
    }

    @Test
    void anOversizedBodyIsDrainedAndRejected() throws IOException {
        byte[] body = new byte[8 << 20];
        URI url = bench.url("/");
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            String head =
                    "POST /api/v1/items HTTP/1.1\r\nHost: x\r\nConnection: close\r\nCookie: "
                            + session
                            + "\r\nContent-Type: application/json\r\nContent-Length: "
                            + body.length
                            + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(body);
            String response =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(response).startsWith("HTTP/1.1 413").contains("RNK-WEB-008");
        }
    }

    @Test
    void aQueuedRunHasALocation() {
        String dag = "sha256:" + "0".repeat(64);
        HttpResponse<String> response = change("/api/v1/items", "{\"dag\": \"" + dag + "\"}");
        assertThat(response.statusCode()).isEqualTo(202);
        assertThat(response.headers().firstValue("location")).contains("runs/7");
        assertThat(change("/api/v1/items/d/run", "").headers().firstValue("location"))
                .contains("../../runs/7");
    }

    @Test
    void aPathIsRejectedInPlaceOfAnId() {
        assertThat(change("/api/v1/items", "{\"dag\": \"/etc/passwd\"}").body())
                .contains("RNK-WEB-007");
        assertThat(bench.get("/api/v1/items/orders.csv:42", "Cookie", session).body())
                .contains("RNK-WEB-007");
        assertThat(bench.service.calls).isEmpty();
    }

    @Test
    void aDiagramIsServedAsASandboxedImage() {
        HttpResponse<String> response = bench.get("/api/v1/items/a/picture", "Cookie", session);
        assertThat(response.body()).isEqualTo("<svg/>");
        assertThat(response.headers().firstValue("content-type")).contains("image/svg+xml");
        assertThat(response.headers().firstValue("content-security-policy").orElse(""))
                .endsWith("sandbox");
    }

    @Test
    void crossSiteChangesAreDenied() {
        String[][] foreign = {
            {"Cookie", session, "Content-Type", "text/plain"},
            {"Cookie", session, "Content-Type", "application/json", "Sec-Fetch-Site", "cross-site"},
        };
        for (String[] headers : foreign) {
            HttpResponse<String> response = bench.post("/api/v1/items/a", "{}", headers);
            assertThat(response.statusCode()).isEqualTo(403);
            assertThat(response.body()).contains("RNK-WEB-010");
        }
    }

    @Test
    void signInLeadsBackToTheConsole() {
        HttpResponse<String> signedIn = bench.get(bench.signIn.ownersLink());
        assertThat(signedIn.statusCode()).isEqualTo(303);
        assertThat(signedIn.headers().firstValue("location")).contains("/x/#/runs");
        assertThat(signedIn.headers().firstValue("set-cookie").orElse(""))
                .contains("HttpOnly", "SameSite=Lax", "Path=/x/");
        HttpResponse<String> refused = bench.get("/sign-in/nowhere");
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("there is no such page; take another one");
    }

    @Test
    void anUnexpectedExceptionIsReportedWithoutItsMessage() {
        bench.service.readFailure = new IllegalStateException("a secret");
        HttpResponse<String> response = bench.get("/api/v1/items", "Cookie", session);
        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body()).contains("RNK-CLI-070").doesNotContain("a secret");
        assertThat(bench.get("/api/v1/items", "Authorization", "Bearer defect").body())
                .contains("RNK-WEB-011")
                .doesNotContain("a secret");
    }

    @Test
    void aTokenTakesPrecedenceOverTheSession() {
        bench.get("/api/v1/items", "Authorization", "Bearer eve", "Cookie", session);
        assertThat(bench.service.calls.getLast().caller().who()).isEqualTo(Principal.user("eve"));
    }

    @Test
    void anInvalidTokenIsRejectedWithTheReason() {
        HttpResponse<String> response = bench.get("/api/v1/items", "Authorization", "Bearer old");
        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.body()).contains("the token is old");
    }

    @Test
    void oversizedHeadersAreRejected() {
        HttpResponse<String> response = bench.get("/api/v1/items", "X-Long", "x".repeat(40_000));
        assertThat(response.statusCode()).isEqualTo(431);
        assertThat(response.body()).contains("RNK-WEB-008");
        assertThat(bench.get("/api/v1/items", "X-Long", "x".repeat(30_000)).statusCode())
                .isEqualTo(401);
    }

    @Test
    void everyResponseForbidsForeignContent() {
        assertThat(bench.get("/nothing").headers().firstValue("content-security-policy").orElse(""))
                .contains("default-src 'none'", "frame-ancestors 'none'");
    }

    @Test
    void theUnixSocketAuthenticatesTheOwner() throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(home.resolve("http.sock")));
            channel.write(
                    ByteBuffer.wrap(
                            "GET /api/v1/items HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII)));
            String response =
                    new String(
                            Channels.newInputStream(channel).readAllBytes(),
                            StandardCharsets.UTF_8);
            assertThat(response).startsWith("HTTP/1.1 200");
            assertThat(bench.service.calls.getLast().caller().who()).isEqualTo(Principal.OWNER);
        }
    }

    @Test
    void failsToListenWithoutTlsOrOnAnOccupiedPort() {
        assertThatThrownBy(() -> open("192.0.2.1", 7400)).hasMessageContaining("RNK-WEB-002");
        assertThatThrownBy(() -> open("127.0.0.1", bench.url("/").getPort()))
                .hasMessageContaining("RNK-WEB-001");
    }

    private void open(String host, int port) {
        HttpServer.open(
                        new WebSettings(host, port, null, null, null),
                        null,
                        home.resolve("other.sock"),
                        new AccessLog(home, name -> name),
                        call -> Response.text(200, ""))
                .close();
    }
}
