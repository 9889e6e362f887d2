package io.runink.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Policy;
import io.runink.api.barn.BarnCommand.PutPolicy;
import io.runink.api.web.SignIn;
import io.runink.api.web.WebRequest;
import io.runink.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens with the claims that the references of Entra ID, Auth0 and Okta describe. */
final class ProviderTokensTest {

    private static final String API = "6e74172b-be56-4843-9ff4-e66a39bb12e3";
    private static final String OBJECT = "690222be-ff1a-4d56-abd1-7e4f7d38e474";

    @TempDir Path folder;
    private TestIssuer issuer;
    private TestIssuer other;
    private Bench bench;

    @BeforeEach
    void start() throws IOException {
        issuer = new TestIssuer();
        other = new TestIssuer();
        bench =
                new Bench(folder)
                        .provider(issuer.name(), "audience = [\"" + API + "\", \"api://runink\"]");
    }

    @AfterEach
    void stop() {
        issuer.close();
        other.close();
    }

    /** Returns the caller's name for a token with claims that are written as {@code name=value}. */
    private String name(TestIssuer signer, String... claims) {
        Map<String, Object> all = new HashMap<>(Map.of("aud", API));
        for (String claim : claims) {
            String[] parts = claim.split("=", 2);
            all.put(parts[0], parts[1].equals("true") ? (Object) true : parts[1]);
        }
        String token = signer.token(bench.instant(), "JWT", all);
        return bench.service.caller(Bench.bearing(token)).orElseThrow().name();
    }

    private String entra(String... claims) {
        Stream<String> common = Stream.of("ver=2.0", "tid=t", "oid=" + OBJECT, "sub=pairwise");
        return name(issuer, Stream.concat(common, Stream.of(claims)).toArray(String[]::new));
    }

    @Test
    void anEntraAddressCountsOnlyIfItsDomainIsVerified() throws IOException {
        assertThat(entra("scp=api", "azp=cli", "email=erik@example.com", "xms_edov=true"))
                .isEqualTo("erik@example.com");
        assertThatThrownBy(() ->
                        entra("scp=api", "email=erik@example.com", "preferred_username=e@x.com"))
                .hasMessageStartingWith("RNK-SIGNIN-010")
                .hasMessageContaining("'xms_edov'");

        bench.provider(issuer.name(), "audience = \"" + API + "\"", "name-claim = \"oid\"");
        assertThat(entra("scp=api", "azp=cli")).isEqualTo(OBJECT);
    }

    @Test
    void anEntraAppIsAClientOnlyWithoutAUser() {
        assertThat(entra("azp=nightly", "azpacr=1", "sub=" + OBJECT)).isEqualTo("client:nightly");
        assertThat(entra("azp=nightly", "azpacr=1", "idtyp=app")).isEqualTo("client:nightly");
        assertThatThrownBy(() -> entra("azp=nightly", "azpacr=1", "scp=api"))
                .hasMessageStartingWith("RNK-SIGNIN-010");
    }

    @Test
    void anEntraIdTokenIsRejectedAlthoughItHasTheAudience() {
        assertThatThrownBy(() -> entra("email=erik@example.com", "xms_edov=true"))
                .hasMessageStartingWith("RNK-SIGNIN-009");
    }

    @Test
    void anEntraV1TokenRequiresItsIssuer() throws IOException {
        String[] claims = {
            "ver=1.0", "aud=api://runink", "tid=t", "oid=o", "sub=o", "appid=nightly"
        };
        assertThatThrownBy(() -> name(other, claims)).hasMessageStartingWith("RNK-SIGNIN-005");

        bench.provider(
                issuer.name(),
                "audience = \"api://runink\"",
                "other-issuers = [\"" + other.name() + "\"]");
        assertThat(name(other, claims)).isEqualTo("client:nightly");
    }

    @Test
    void auth0AndOktaClientsAreDistinguishedFromTheirUsers() {
        assertThat(name(issuer, "azp=n1", "sub=n1@clients")).isEqualTo("client:n1");
        assertThat(name(issuer, "client_id=n1", "sub=n1@clients")).isEqualTo("client:n1");
        assertThat(name(issuer, "cid=0oa1", "sub=0oa1")).isEqualTo("client:0oa1");
        assertThatThrownBy(() -> name(issuer, "azp=n1", "sub=auth0|n1@clients"))
                .hasMessageStartingWith("RNK-SIGNIN-010");
        assertThatThrownBy(() -> name(issuer, "cid=0oa1", "sub=0oa1", "uid=00u1"))
                .hasMessageStartingWith("RNK-SIGNIN-010");
    }

    @Test
    void aConfiguredAudienceReplacesTheDefault() throws IOException {
        assertThatThrownBy(() -> name(issuer, "aud=runink", "cid=a", "sub=a"))
                .hasMessageStartingWith("RNK-SIGNIN-006");

        bench.provider(issuer.name(), "audience = []");
        assertThatThrownBy(() -> name(issuer, "cid=a", "sub=a"))
                .hasMessageStartingWith("RNK-SIGNIN-002");
    }

    @Test
    void spacesInAJobsSubjectAreEncodedUnambiguously() throws IOException {
        bench.provider(
                issuer.name(),
                "[[workload]]",
                "name = \"ci\"",
                "issuer = \"" + other.name() + "\"",
                "audience = \"" + API + "\"");

        assertThat(name(other, "sub=env:Prod EU")).isEqualTo("workload:ci/env:Prod%20EU");
        assertThat(name(other, "sub=env:Prod%20EU")).isEqualTo("workload:ci/env:Prod%2520EU");
        assertThat(name(other, "sub=env:a%3Ab")).isEqualTo("workload:ci/env:a%3Ab");
    }

    @Test
    void workloadsOfOneIssuerAreDistinguishedByTheirAudiences() throws IOException {
        bench.provider(issuer.name(), workload("test"), workload("prod"));

        assertThat(name(other, "sub=job", "aud=test")).isEqualTo("workload:test/job");
        assertThat(name(other, "sub=job", "aud=prod")).isEqualTo("workload:prod/job");
        assertThatThrownBy(() -> name(other, "sub=job")).hasMessageStartingWith("RNK-SIGNIN-006");
    }

    private String workload(String name) {
        return "[[workload]]\nname = '%1$s'\naudience = '%1$s'\nissuer = '%2$s'"
                .formatted(name, other.name());
    }

    @Test
    void theCheckReportsARuleThatPermitsEveryWorkload() throws IOException {
        bench.provider(issuer.name(), workload("ci"));

        for (String when : List.of("", "!who.startsWith('workload:')")) {
            Policy.Rule rule = new Policy.Rule(true, List.of("*"), List.of("viewer"), when);
            bench.barn.submit(new PutPolicy(new Policy("*", new TreeMap<>(), List.of(rule))));

            assertThat(bench.service.checks())
                    .filteredOn(it -> it.name().equals("workloads"))
                    .extracting(SignIn.Check::good)
                    .containsExactly(!when.isEmpty());
        }
    }

    /** Completes a device flow with a client's ID token, which lacks {@code email_verified}. */
    private String login(String client, String verifiedAddress) {
        Map<String, Object> claims =
                Map.of("aud", client, "sub", "u", "email", "a@example.com", "groups", List.of("g"));
        issuer.idToken = issuer.token(bench.instant(), "JWT", claims);
        issuer.userInfo =
                Json.text(Map.of("sub", "u", "email", verifiedAddress, "email_verified", true));
        String code = Bench.SEALER.seal("device", Bench.bytes("c"));
        return bench.service.answer(Bench.post("/sign-in/device", Map.of("code", code))).text();
    }

    @Test
    void userInfoVerifiesTheAddressOfAnOktaIdTokenButNoOtherAddress() {
        assertThat(login("runink-web", "a@example.com")).contains("\"name\":\"a@example.com\"");
        assertThat(login("runink-web", "b@example.com")).startsWith("RNK-SIGNIN-010");
    }

    @ParameterizedTest
    @ValueSource(strings = {"runink-cli", "runink-web"})
    void theDeviceClientSignsInAndRefreshesWithoutTheSecret(String client) throws IOException {
        bench.provider(
                issuer.name(),
                "client-secret = 'farm/sign-in'",
                "device-client = '" + client + "'");

        String session = Json.members(login(client, "a@example.com")).getOrDefault("session", "");
        assertThat(issuer.tokenRequest).contains("client_id=" + client).doesNotContain("Basic");

        for (int i = 0; i < 2; i++) {
            bench.later(Sessions.FRESH);
            issuer.idToken = issuer.token(bench.instant(), Map.of("aud", client, "sub", "u"));
            assertThat(bench.service.caller(Bench.bearing(session.replace("\"", "")))).isPresent();
            assertThat(issuer.tokenRequest)
                    .contains("grant_type=refresh_token", "client_id=" + client)
                    .doesNotContain("Basic");
        }
    }

    @Test
    void theTokensOfAnEarlierVersionsSessionCanBeRead() {
        String sealed =
                Bench.SEALER.seal("session/s", Json.bytes(Map.of("refresh", "r", "idToken", "i")));

        assertThat(Tokens.unsealed(Bench.SEALER, "s", sealed))
                .isEqualTo(new Tokens("r", "i", null));
    }

    @Test
    void invalidSettingsHaveNoPublicUrl() throws IOException {
        assertThat(bench.service.publicUrl()).contains(URI.create(Bench.HOME));

        bench.provider(issuer.name(), "unknown = 1");
        assertThat(bench.service.publicUrl()).isEmpty();
    }

    @Test
    void aRequestToSlowDownIsPassedToThePollingClient() {
        WebRequest poll =
                Bench.post(
                        "/sign-in/device",
                        Map.of("code", Bench.SEALER.seal("device", Bench.bytes("c"))));
        assertThat(bench.service.answer(poll).text())
                .isEqualTo("{\"pending\":true,\"slowDown\":false}");

        issuer.tokenError = "slow_down";
        assertThat(bench.service.answer(poll).text()).contains("\"slowDown\":true");
    }
}
