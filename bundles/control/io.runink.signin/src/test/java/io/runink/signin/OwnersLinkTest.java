package io.runink.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.web.WebAnswer;
import io.runink.api.web.WebRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner of the home signs in without a provider. */
final class OwnersLinkTest {

    @TempDir Path folder;
    private Bench bench;

    @BeforeEach
    void setUp() {
        bench = new Bench(folder);
    }

    private static WebRequest open(String link, String host) {
        String[] parts = link.split("[?=]", -1);
        return new WebRequest(
                "GET",
                parts[0],
                Map.of(parts[1], parts[2], "to", "./#/runs"),
                Map.of("host", host),
                Map.of(),
                Map.of());
    }

    private static WebRequest call(String cookie, String host) {
        return new WebRequest(
                "GET",
                "/api/v1/me",
                Map.of(),
                Map.of("host", host),
                Map.of("runink", cookie),
                Map.of());
    }

    @Test
    void theLinkSignsInOnceWithinAMinute() {
        String link = bench.service.ownersLink();
        WebAnswer answer = bench.service.answer(open(link, "localhost:7400"));

        assertThat(answer.location()).isEqualTo("./#/runs");
        String cookie = answer.cookies().getFirst().split("[=;]", -1)[1];
        assertThat(bench.service.caller(call(cookie, "localhost:7400"))).hasValue(Principal.OWNER);
        assertThat(bench.service.answer(open(link, "localhost:7400")).text())
                .startsWith("RNK-SIGNIN-015");
        String late = bench.service.ownersLink();
        bench.later(Duration.ofMinutes(1));
        assertThat(bench.service.answer(open(late, "localhost:7400")).text())
                .startsWith("RNK-SIGNIN-015");
    }

    @Test
    void theOwnerIsNobodyUnderTheNameOfAnotherMachine() {
        String link = bench.service.ownersLink();

        assertThat(bench.service.answer(open(link, "runink.example.com")).text())
                .startsWith("RNK-SIGNIN-016");
        WebAnswer answer = bench.service.answer(open(link, "[::1]:7400"));
        String cookie = answer.cookies().getFirst().split("[=;]", -1)[1];
        assertThatThrownBy(() -> bench.service.caller(call(cookie, "localhost.example.com")))
                .hasMessageStartingWith("RNK-SIGNIN-016");
    }

    @Test
    void othersAreToldWhatIsMissing() {
        WebAnswer answer = bench.service.answer(Bench.get("/sign-in", Map.of(), Map.of()));

        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.text()).startsWith("RNK-SIGNIN-001").contains("runi open");
        assertThat(bench.service.caller(Bench.get("/api/v1/me", Map.of(), Map.of()))).isEmpty();
        WebAnswer unknown = bench.service.answer(Bench.get("/sign-in/x", Map.of(), Map.of()));
        assertThat(unknown.text()).startsWith("RNK-SIGNIN-018");
        assertThat(unknown.status()).isEqualTo(404);
    }

    @Test
    void aPageOfAnotherSiteSignsNobodyOut() {
        String link = bench.service.ownersLink();
        WebAnswer answer = bench.service.answer(open(link, "localhost:7400"));
        String cookie = answer.cookies().getFirst().split("[=;]", -1)[1];
        WebRequest out =
                new WebRequest(
                        "GET",
                        "/sign-in/out",
                        Map.of(),
                        Map.of("sec-fetch-site", "cross-site"),
                        Map.of("runink", cookie),
                        Map.of());

        assertThat(bench.service.answer(out).text()).startsWith("RNK-SIGNIN-017");
        assertThat(bench.service.caller(call(cookie, "localhost"))).isPresent();
    }
}
