package io.runink.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.runink.api.access.Principal;
import io.runink.api.web.SignIn.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls with a token in place of a session. */
final class BearerTokensTest {

    private static final Map<String, ?> ALICE =
            Map.of(
                    "sub",
                    "a-1",
                    "client_id",
                    "some-app",
                    "email",
                    "alice@example.com",
                    "email_verified",
                    true,
                    "groups",
                    List.of("farmers", "Night Watch"));

    @TempDir Path folder;
    private TestIssuer issuer;
    private Bench bench;

    @BeforeEach
    void trustAnIssuer() throws IOException {
        issuer = new TestIssuer();
        bench = new Bench(folder).provider(issuer.name());
    }

    @AfterEach
    void stop() {
        issuer.close();
    }

    private Principal caller(String token) {
        return bench.service.caller(Bench.bearing(token)).orElseThrow();
    }

    private Principal caller(Map<String, ?> claims) {
        return caller(issuer.token(bench.instant(), claims));
    }

    private AbstractThrowableAssert<?, ? extends Throwable> refused(Map<String, ?> claims) {
        return assertThatThrownBy(() -> caller(claims));
    }

    private static Map<String, Object> alice(String claim, Object value) {
        Map<String, Object> claims = new HashMap<>(ALICE);
        claims.put(claim, value);
        return claims;
    }

    @Test
    void aUserComesWithTheirGroups() {
        assertThat(caller(ALICE))
                .isEqualTo(Principal.user("alice@example.com", List.of("farmers", "Night Watch")));
    }

    @Test
    void aProgramHasTheNameOfItsClient() {
        assertThat(caller(Map.of("sub", "nightly", "client_id", "nightly")))
                .isEqualTo(Principal.user("client:nightly"));
        // As Keycloak writes it.
        assertThat(
                        caller(
                                Map.of(
                                        "sub",
                                        "8f14",
                                        "client_id",
                                        "nightly",
                                        "preferred_username",
                                        "service-account-nightly")))
                .isEqualTo(Principal.user("client:nightly"));
    }

    @Test
    void aUserDoesNotGetTheRightsOfTheProgramTheyUse() {
        refused(Map.of("sub", "a-1", "client_id", "nightly"))
                .hasMessageStartingWith("RNK-SIGNIN-010");
        refused(alice("email_verified", false))
                .hasMessageContaining("has not verified the email address");
        refused(alice("email", "client:nightly")).hasMessageStartingWith("RNK-SIGNIN-010");
        refused(alice("email", "group:farmers")).hasMessageStartingWith("RNK-SIGNIN-010");
        refused(alice("email", "a b")).hasMessageStartingWith("RNK-SIGNIN-010");
    }

    @Test
    void aJobOfAnotherIssuerHasANameOfItsOwn() throws IOException {
        try (TestIssuer ci = new TestIssuer()) {
            bench.provider(
                    issuer.name(),
                    "[[workload]]",
                    "name = \"ci\"",
                    "issuer = \"" + ci.name() + "\"");

            assertThat(caller(ci.token(bench.instant(), Map.of("sub", "repo:farm/pipelines"))))
                    .isEqualTo(Principal.user("workload:ci/repo:farm/pipelines"));
        }
    }

    @Test
    void aTokenForAnotherAudienceOpensNothing() {
        refused(alice("aud", "account"))
                .hasMessageStartingWith("RNK-SIGNIN-006")
                .hasMessageContaining("[account], which does not include 'runink'");
    }

    @Test
    void anIdTokenIsNoAccessToken() throws IOException {
        refused(alice("nonce", "n")).hasMessageStartingWith("RNK-SIGNIN-009");
        Files.writeString(bench.file, Files.readString(bench.file).replace("runink-web", "runink"));

        assertThatThrownBy(() -> caller(issuer.token(bench.instant(), "JWT", ALICE)))
                .hasMessageStartingWith("RNK-SIGNIN-009");
        assertThat(caller(issuer.token(bench.instant(), "JWT", alice("scope", "openid"))).name())
                .isEqualTo("alice@example.com");
    }

    @Test
    void clocksMayDifferByAMinuteAndARefusalNamesBoth() {
        String ahead = issuer.token(bench.instant().plusSeconds(50), ALICE);
        String tooFar = issuer.token(bench.instant().plusSeconds(90), ALICE);
        String over = issuer.token(bench.instant().minusSeconds(390), ALICE);

        assertThat(caller(ahead).name()).isEqualTo("alice@example.com");
        assertThatThrownBy(() -> caller(tooFar))
                .hasMessageMatching(
                        "RNK-SIGNIN-008: the token is not valid until 2\\S+Z, and this server's time is"
                                + " 2\\S+Z; synchronize the clocks.*");
        assertThatThrownBy(() -> caller(over)).hasMessageStartingWith("RNK-SIGNIN-007");
    }

    @Test
    void newKeysOfTheIssuerCountAtOnce() {
        caller(ALICE);
        String old = issuer.token(bench.instant(), ALICE);

        issuer.rotateKeys();

        assertThat(caller(ALICE).name()).isEqualTo("alice@example.com");
        assertThatThrownBy(() -> caller(old)).hasMessageStartingWith("RNK-SIGNIN-004");
    }

    @Test
    void callsGoOnWhileTheIssuerIsAway() {
        caller(ALICE);
        String token = issuer.token(bench.instant(), ALICE);

        issuer.close();

        assertThat(caller(token).name()).isEqualTo("alice@example.com");
        bench.service = bench.node();
        assertThatThrownBy(() -> caller(token))
                .hasMessageStartingWith("RNK-SIGNIN-003: '" + issuer.name() + "'")
                .hasMessageNotContaining(token);
    }

    @Test
    void tooManyGroupsAreNotTakenForNone() {
        Map<String, Object> claims = alice("_claim_names", Map.of("groups", "src1"));
        claims.remove("groups");

        refused(claims)
                .hasMessageStartingWith("RNK-SIGNIN-011")
                .hasMessageContaining("too many groups for a token");
    }

    @Test
    void onlyAKeyOfTheIssuerSigns() throws Exception {
        JWTClaimsSet claims = JWTClaimsSet.parse(Map.of("iss", issuer.name(), "aud", "runink"));
        SignedJWT shared = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
        shared.sign(new MACSigner(new byte[32]));
        try (TestIssuer other = new TestIssuer()) {
            String foreign = other.token(bench.instant(), alice("iss", issuer.name()));
            for (String token :
                    List.of(
                            shared.serialize(),
                            new PlainJWT(claims).serialize(),
                            foreign,
                            "a.b.c")) {
                assertThatThrownBy(() -> caller(token)).hasMessageStartingWith("RNK-SIGNIN-004");
            }
            assertThatThrownBy(() -> caller(other.token(bench.instant(), ALICE)))
                    .hasMessageStartingWith("RNK-SIGNIN-005");
        }
    }

    @Test
    void withoutAProviderNoTokenCounts() throws IOException {
        Files.delete(bench.file);

        refused(ALICE).hasMessageStartingWith("RNK-SIGNIN-001");
        assertThatThrownBy(() -> bench.service.caller(Bench.bearing("madeup")))
                .hasMessageStartingWith("RNK-SIGNIN-012");
    }

    @Test
    void theCheckSaysWhatWorksAndWhatWasRefusedButNoToken() {
        String token = issuer.token(bench.instant(), alice("aud", "account"));
        assertThatThrownBy(() -> caller(token)).hasMessageStartingWith("RNK-SIGNIN-006");

        List<Check> facts = bench.service.checks();

        assertThat(facts)
                .extracting(Check::name)
                .startsWith("settings", "provider", "runi login", "clocks", "keys");
        assertThat(facts.getLast().finding()).contains("RNK-SIGNIN-006", "[account]");
        assertThat(facts.toString()).doesNotContain(token);
        issuer.close();
        bench.service = bench.node();
        assertThat(bench.service.checks())
                .anySatisfy(it -> {
                    assertThat(it.good()).isFalse();
                    assertThat(it.finding()).contains("does not respond");
                });
    }

    @Test
    void aTokenAfterItsEndIsRefusedThoughItWasGood() {
        String token = issuer.token(bench.instant(), ALICE);
        caller(token);

        bench.later(Duration.ofMinutes(7));

        assertThatThrownBy(() -> caller(token)).hasMessageStartingWith("RNK-SIGNIN-007");
    }
}
