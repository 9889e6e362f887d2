package io.runink.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.runink.api.access.Principal;
import io.runink.api.web.WebAnswer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests against an unmodified Keycloak, the most common self-hosted provider. */
final class KeycloakIT {

    private static Keycloak keycloak;

    @TempDir Path folder;
    private Bench bench;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        try (Stream<Path> unpacked = Files.list(Path.of("target/keycloak"))) {
            keycloak = new Keycloak(unpacked.findFirst().orElseThrow());
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (keycloak != null) {
            keycloak.close();
        }
    }

    @BeforeEach
    void trustIt() throws IOException {
        bench = new Bench(folder).provider(keycloak.issuer(), "client-secret = \"farm/sign-in\"");
        bench.policyFor("farmers");
    }

    @Test
    void aBrowserSignsInAndOut() throws Exception {
        try (Person alice = new Person("alice")) {
            Map<String, String> cookies = Bench.cookies(bench.signIn(alice, "./#/today"));

            assertThat(bench.service.caller(Bench.get("/api/v1/me", Map.of(), cookies)))
                    .hasValue(Principal.user("alice@example.com", List.of("farmers")));
            WebAnswer out = bench.service.answer(Bench.get("/sign-in/out", Map.of(), cookies));
            assertThat(alice.follow(URI.create(out.location()))).isEqualTo(URI.create(Bench.HOME));
            assertThatThrownBy(
                            () -> bench.service.caller(Bench.get("/api/v1/me", Map.of(), cookies)))
                    .hasMessageStartingWith("RNK-SIGNIN-012");
        }
    }

    @Test
    void aTerminalSignsInByAnotherDevice() throws Exception {
        JsonNode begun = json(bench.service.answer(Bench.post("/sign-in/device", Map.of())).text());
        try (Person alice = new Person("alice")) {
            alice.follow(URI.create(begun.get("verificationUriComplete").asText()));
        }
        Map<String, String> asked = Map.of("code", begun.get("code").asText());

        JsonNode done = json(bench.service.answer(Bench.post("/sign-in/device", asked)).text());

        assertThat(done.path("name").asText()).isEqualTo("alice@example.com");
    }

    @Test
    void aProgramBringsTheTokenOfItsClient() throws Exception {
        String token =
                json(keycloak.token("nightly", "secret-of-nightly")).get("access_token").asText();

        assertThat(bench.service.caller(Bench.bearing(token)))
                .hasValue(Principal.user("client:nightly"));
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text);
    }
}
