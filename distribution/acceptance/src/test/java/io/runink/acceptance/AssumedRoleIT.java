package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.runink.connector.s3.Gateway;
import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Isolated slices use roles that the agent assumes at a token service on loopback. */
final class AssumedRoleIT {

    private static final String ROLES = "arn:aws:iam::123456789012:role/";

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            import io.runink.api.contract.Action;
            @Contract(id = "sale", version = "1.0.0")
            @RowCount(min = 3)
            @OnViolation(value = Action.HOLD_PUBLISH, of = RowCount.class)
            record Sale(@Required long id) {}
            """;

    private static final String SCENARIO =
            """
            @contract("contracts/Sale.java")
            Feature: sales
            Scenario: sales
              @source("s3://STORE/lake/roles/in.csv", contract="Sale", tls="off", assume-role="ROLES/reader")
              @sink("s3://STORE/lake/roles/out.csv", tls="off", assume-role="ROLES/writer")
              @dlq("json://out/rejected.json")
            """;

    @TempDir Path temporary;

    private final ObjectStore store = ObjectStore.shared();
    private final AtomicInteger sessions = new AtomicInteger();
    private HttpServer tokens;
    private Gateway gateway;
    private Runi runi;

    @BeforeEach
    void start() throws IOException {
        tokens = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        tokens.createContext("/", this::issue);
        tokens.start();
        gateway = new Gateway(store.port());
        runi =
                new Runi(Files.createDirectory(temporary.resolve("workspace")))
                        .with(
                                "AWS_ENDPOINT_URL_STS",
                                "http://127.0.0.1:" + tokens.getAddress().getPort())
                        .with("AWS_WEB_IDENTITY_TOKEN_FILE", "")
                        .with("AWS_SESSION_TOKEN", "")
                        .with("AWS_ACCESS_KEY_ID", "NODE")
                        .with("AWS_SECRET_ACCESS_KEY", "secret of the node");
        runi.run("server", "start").exits(0);
        CheapSlices.startOnDemand(runi);
    }

    @AfterEach
    void stop() {
        runi.run("server", "stop");
        gateway.close();
        tokens.stop(0);
    }

    /** The access key of a session is the name of its role and a serial number. */
    private void issue(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form =
                    URLDecoder.decode(
                            new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8);
            String response =
                    """
                    <R><AccessKeyId>%s%d</AccessKeyId><SecretAccessKey>s</SecretAccessKey>
                    <SessionToken>t</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration></R>\
                    """
                            .formatted(
                                    form.replaceFirst(".*:role/(\\w+).*", "$1"),
                                    sessions.incrementAndGet());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(response.getBytes(UTF_8));
        }
    }

    private void grant(String roles) throws IOException {
        Files.writeString(
                runi.folder().resolve("sales.herd"),
                """
                id = "sales"
                [policy]
                isolation = "%s"
                [grants]
                hosts = ["%s"]
                roles = [%s]
                """
                        .formatted(
                                FiveCommandsTest.level(),
                                gateway.endpoint(),
                                roles.replace("ROLES/", ROLES)));
        runi.run("herd", "apply", "sales.herd").exits(0);
    }

    @Test
    void eachSliceUsesItsGrantedRoleAndALaterCommitGetsNewCredentials() throws IOException {
        store.put("roles/in.csv", "id\n1\n2\n");
        runi.run("herd", "init", "sales", "--empty").exits(0);
        Files.createDirectories(runi.folder().resolve("contracts"));
        Files.writeString(runi.folder().resolve("contracts/Sale.java"), CONTRACT);
        Files.writeString(
                runi.folder().resolve("sales.dsl"),
                SCENARIO.replace("STORE", gateway.endpoint()).replace("ROLES/", ROLES));
        grant("\"ROLES/reader\"");
        Runi.Result rejected = runi.run("run", "--scenario", "sales.dsl");
        assertThat(rejected.err()).contains("RNK-PLAN-015", ROLES + "writer");
        assertThat(sessions).hasValue(0);

        grant("\"ROLES/reader\", \"ROLES/writer\"");
        String held =
                runi.run("run", "--scenario", "sales.dsl", "--json")
                        .exits(1)
                        .json()
                        .path("run")
                        .asText();
        assertThat(gateway.requests())
                .allMatch(it ->
                        it.accessKey()
                                .startsWith(it.uri().contains("in.csv") ? "reader" : "writer"));
        assertThat(sessions).hasValue(2);

        gateway.rejecting(it -> it.accessKey().equals("writer3") ? "" : "ExpiredToken");
        runi.run("runs", "publish", held).exits(0);
        assertThat(store.get("roles/out.csv"))
                .asString(UTF_8)
                .isEqualToNormalizingNewlines("id\n1\n2\n");
    }
}
