package io.runink.agent.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.slice.RoleCredentials;
import io.runink.json.Json;
import io.runink.posix.Posix;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests credentials as a slice does, from an agent whose token service runs on loopback. */
final class RoleCredentialsTest {

    private static final String ROLE = "arn:aws:iam::123456789012:role/lake";

    private static final String ISSUED =
            """
            <Response xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><Result>
              <SubjectFromWebIdentityToken>node</SubjectFromWebIdentityToken>
              <Credentials>
                <AccessKeyId>keyN</AccessKeyId><SecretAccessKey>s&#43;</SecretAccessKey>
                <SessionToken>t</SessionToken><Expiration>2026-01-31T13:00:00Z</Expiration>
              </Credentials>
            </Result></Response>\
            """;

    @TempDir Path folder;

    private final Map<String, String> environment = new ConcurrentHashMap<>();
    private final Map<String, Herd> herds = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Integer> statuses = new CopyOnWriteArrayList<>();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private HttpServer service;
    private int socket;

    @BeforeEach
    void start() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", this::respond);
        service.start();
        environment.put(
                "AWS_ENDPOINT_URL_STS", "http://127.0.0.1:" + service.getAddress().getPort());
        environment.put("AWS_ACCESS_KEY_ID", "BASE");
        environment.put("AWS_SECRET_ACCESS_KEY", "base-secret");
        herds.put(
                "sales",
                new Herd(
                        "sales",
                        new TreeMap<>(Map.of(Herd.ROLES, ROLE)),
                        Herd.Quota.STANDARD,
                        IsolationLevel.FULL,
                        false));
        RoleSecrets secrets =
                new RoleSecrets((_, _) -> Optional.empty(), () -> herds, environment, "run1");
        socket = new CredentialSocket(secrets, "sales", ROLE, now::get).open();
    }

    @AfterEach
    void stop() {
        Posix.close(socket);
        service.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form =
                    URLDecoder.decode(
                            new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8);
            requests.add(form + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            int status = statuses.isEmpty() ? 200 : statuses.removeFirst();
            String error =
                    "<E><Code>AccessDenied</Code><Message>"
                            + form.replace("&", " ")
                            + "</Message></E>";
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody()
                    .write(
                            (status == 200
                                            ? ISSUED.replace("keyN", "key" + requests.size())
                                            : error)
                                    .getBytes(UTF_8));
        }
    }

    private RoleCredentials requestAfter(int seconds) {
        now.set(now.get().plusSeconds(seconds));
        Posix.send(socket, new byte[] {1}, List.of(), 1_000);
        return Json.read(
                Posix.receive(socket, 65_536).orElseThrow().message(), RoleCredentials.class);
    }

    private String failure() {
        RoleCredentials response = requestAfter(60);
        assertThat(response.secret()).isEmpty();
        return response.problems().stream().map(Problem::text).findFirst().orElseThrow();
    }

    private void webIdentity(String token) throws IOException {
        environment.put(
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                Files.writeString(folder.resolve("token"), token + "\n").toString());
    }

    @Test
    void theNodesKeysSignTheRequestAndTheSliceReceivesOnlyTheSession() {
        assertThat(requestAfter(0).secret())
                .isEqualTo(
                        "{\"AccessKeyId\":\"key1\",\"Expiration\":\"2026-01-31T13:00:00Z\","
                                + "\"SecretAccessKey\":\"s+\",\"SessionToken\":\"t\"}");
        assertThat(requests)
                .singleElement()
                .asString()
                .contains("Action=AssumeRole ", "RoleArn=" + ROLE, "RoleSessionName=sales@run1")
                .contains("Credential=BASE/", "/us-east-1/sts/aws4_request")
                .doesNotContain("base-secret");
    }

    @Test
    void eachRenewalSendsTheCurrentWebIdentityToken() throws IOException {
        webIdentity("first");
        assertThat(requestAfter(0).secret()).contains("key1").doesNotContain("first");
        webIdentity("second");

        assertThat(requestAfter(59).secret()).contains("key1");
        assertThat(requestAfter(1).secret()).contains("key2");
        assertThat(requests.getLast())
                .endsWith("Action=AssumeRoleWithWebIdentity&WebIdentityToken=second null");
    }

    @Test
    void aRevokedRoleIsNotRenewed() {
        assertThat(requestAfter(0).problems()).isEmpty();
        herds.put("sales", Herd.named("sales"));

        assertThat(failure()).startsWith("RNK-AGENT-090");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aNodeWithoutAnIdentitySendsNoRequest() {
        environment.remove("AWS_SECRET_ACCESS_KEY");
        assertThat(failure()).startsWith("RNK-AGENT-091");

        environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", folder.resolve("missing").toString());
        assertThat(failure()).startsWith("RNK-AGENT-091");
        assertThat(requests).isEmpty();
    }

    @Test
    void aDenialIsFinalAndDoesNotRevealTheToken() throws IOException {
        webIdentity("node-token");
        statuses.add(403);

        assertThat(failure())
                .startsWith("RNK-AGENT-092")
                .contains("AccessDenied")
                .doesNotContain("node-token");
        assertThat(requests).hasSize(1);
    }

    @Test
    void anUnavailableServiceIsTriedThreeTimes() {
        statuses.addAll(List.of(503, 503, 503, 503));

        assertThat(failure()).startsWith("RNK-AGENT-093");
        assertThat(requests).hasSize(3);
        assertThat(requestAfter(0).secret()).contains("key5");
    }
}
