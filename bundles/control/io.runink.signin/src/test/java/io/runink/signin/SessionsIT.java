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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sign-in at a real provider, with browsers and {@code runi login}. */
final class SessionsIT {

    private static OidcProvider provider;

    @TempDir Path folder;
    private Bench bench;

    @BeforeAll
    static void startAProvider() throws IOException, InterruptedException {
        provider = new OidcProvider();
    }

    @AfterAll
    static void stop() throws IOException {
        if (provider != null) {
            provider.close();
        }
    }

    @BeforeEach
    void trustIt() throws IOException {
        bench = new Bench(folder).provider(provider.issuer(), "client-secret = \"farm/sign-in\"");
        bench.policyFor("farmers", "guests");
    }

    private Principal caller(Map<String, String> cookies) {
        return bench.service.caller(Bench.get("/api/v1/me", Map.of(), cookies)).orElseThrow();
    }

    @Test
    void aBrowserSignsInAndGoesOnWhereItWanted() throws Exception {
        provider.groups("alice", "farmers", "bowling");
        try (Person alice = new Person("alice")) {
            WebAnswer answer = bench.signIn(alice, "./#/runs/7f3a?step=a");

            assertThat(answer.location()).isEqualTo("./#/runs/7f3a?step=a");
            assertThat(answer.cookies().getFirst())
                    .startsWith("runink=")
                    .contains("; HttpOnly; SameSite=Lax");
            assertThat(caller(Bench.cookies(answer)))
                    .isEqualTo(Principal.user("alice@example.com", List.of("farmers")));
            assertThat(bench.barn.submitted().toString())
                    .doesNotContain(Bench.cookies(answer).get("runink"));
            bench.service = bench.node();
            assertThat(caller(Bench.cookies(answer)).name()).isEqualTo("alice@example.com");
        }
    }

    @Test
    void hundredsOfGroupsFitIntoTheCookie() throws Exception {
        String[] many = new String[300];
        for (int i = 0; i < many.length; i++) {
            many[i] = "group-of-some-length-" + i;
        }
        many[200] = "farmers";
        provider.groups("carol", many);
        try (Person carol = new Person("carol")) {
            WebAnswer answer = bench.signIn(carol, "");

            assertThat(answer.cookies()).allSatisfy(it -> assertThat(it).hasSizeLessThan(200));
            assertThat(caller(Bench.cookies(answer)).groups()).containsExactly("farmers");
        }
    }

    @Test
    void rightsThatTheProviderTakesAreGoneAfterTheNextLook() throws Exception {
        provider.groups("bob", "farmers");
        try (Person bob = new Person("bob")) {
            Map<String, String> cookies = Bench.cookies(bench.signIn(bob, ""));
            provider.groups("bob", "guests");
            assertThat(caller(cookies).groups()).containsExactly("farmers");

            bench.later(Sessions.FRESH.plusSeconds(1));

            assertThat(caller(cookies).groups()).containsExactly("guests");
            long revision = bench.barn.image().revision();
            assertThat(caller(cookies).groups()).containsExactly("guests");
            assertThat(bench.barn.image().revision()).isEqualTo(revision);
        }
    }

    @Test
    void aSessionEndsWhenTheProviderStaysAway() throws Exception {
        try (Person dave = new Person("dave")) {
            Map<String, String> cookies = Bench.cookies(bench.signIn(dave, ""));
            String file = Files.readString(bench.file);
            bench.provider("http://127.0.0.1:1");

            assertThatThrownBy(() -> caller(cookies)).hasMessageStartingWith("RNK-SIGNIN-012");
            Files.writeString(bench.file, file);
            Map<String, String> again = Bench.cookies(bench.signIn(dave, ""));
            bench.later(Duration.ofHours(12));
            assertThatThrownBy(() -> caller(again)).hasMessageStartingWith("RNK-SIGNIN-012");
            assertThat(bench.barn.image().governance().sessions()).isEmpty();
        }
    }

    @Test
    void signingOutHereSignsOutThere() throws Exception {
        try (Person erin = new Person("erin")) {
            Map<String, String> cookies = Bench.cookies(bench.signIn(erin, ""));

            WebAnswer answer = bench.service.answer(Bench.get("/sign-in/out", Map.of(), cookies));

            assertThat(answer.cookies())
                    .containsExactly("runink=; Max-Age=0; HttpOnly; SameSite=Lax");
            assertThatThrownBy(() -> caller(cookies)).hasMessageStartingWith("RNK-SIGNIN-012");
            assertThat(answer.location()).startsWith(provider.issuer()).contains("id_token_hint=");
            assertThat(erin.follow(URI.create(answer.location())))
                    .isEqualTo(URI.create(Bench.HOME));
        }
    }

    @Test
    void aTerminalSignsInByAnotherDevice() throws Exception {
        JsonNode begun = json(bench.service.answer(Bench.post("/sign-in/device", Map.of())));
        Map<String, String> asked = Map.of("code", begun.get("code").asText());
        assertThat(bench.service.answer(Bench.post("/sign-in/device", asked)).status())
                .isEqualTo(202);

        try (Person heidi = new Person("heidi")) {
            heidi.follow(URI.create(begun.get("verificationUriComplete").asText()));
        }
        JsonNode done = json(bench.service.answer(Bench.post("/sign-in/device", asked)));

        assertThat(done.get("name").asText()).isEqualTo("heidi@example.com");
        assertThat(bench.service.caller(Bench.bearing(done.get("session").asText())))
                .hasValue(Principal.user("heidi@example.com"));
    }

    private static JsonNode json(WebAnswer answer) throws IOException {
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return new ObjectMapper().readTree(answer.text());
    }

    @Test
    void nobodyComesBackFromATryThatTheirBrowserDidNotBegin() throws Exception {
        WebAnswer begun = bench.service.answer(Bench.get("/sign-in", Map.of(), Map.of()));
        String state = Bench.query(URI.create(begun.location()).getRawQuery()).get("state");
        Map<String, String> back = Map.of("state", state, "code", "c", "iss", provider.issuer());

        assertThat(bench.service.answer(Bench.get("/sign-in/callback", back, Map.of())).text())
                .startsWith("RNK-SIGNIN-013");
        assertThat(
                        bench.service
                                .answer(Bench.get("/sign-in/callback", back, Bench.cookies(begun)))
                                .text())
                .startsWith("RNK-SIGNIN-014");
        bench.later(Duration.ofMinutes(11));
        assertThat(
                        bench.service
                                .answer(Bench.get("/sign-in/callback", back, Bench.cookies(begun)))
                                .text())
                .startsWith("RNK-SIGNIN-013");
    }
}
