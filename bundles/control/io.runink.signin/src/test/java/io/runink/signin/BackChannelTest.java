package io.runink.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import io.runink.api.access.Session;
import io.runink.api.barn.BarnCommand;
import io.runink.api.web.WebAnswer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests logouts that the provider reports to the server. */
final class BackChannelTest {

    private static final Map<String, ?> LOGOUT =
            Map.of("http://schemas.openid.net/event/backchannel-logout", Map.of());

    @TempDir Path folder;
    private TestIssuer issuer;
    private Bench bench;

    @BeforeEach
    void signTwoIn() throws IOException {
        issuer = new TestIssuer();
        bench = new Bench(folder).provider(issuer.name());
        signIn("alice", "laptop");
        signIn("alice", "phone");
        signIn("bob", "laptop-of-bob");
    }

    @AfterEach
    void stop() {
        issuer.close();
    }

    private void signIn(String name, String providerSession) {
        Instant now = bench.instant();
        bench.barn.submit(
                new BarnCommand.PutSession(
                        providerSession,
                        null,
                        new Session(
                                Principal.user(name),
                                issuer.name(),
                                name,
                                providerSession,
                                now.plusSeconds(3600),
                                now,
                                null,
                                ""),
                        now));
    }

    private WebAnswer told(Map<String, ?> claims) {
        return bench.service.answer(
                Bench.post(
                        "/sign-in/back-channel",
                        Map.of(
                                "logout_token",
                                issuer.token(bench.instant(), "logout+jwt", claims))));
    }

    private Iterable<String> sessions() {
        return bench.barn.image().governance().sessions().keySet();
    }

    @Test
    void endsTheSessionOrAllOfAUser() {
        assertThat(
                        told(Map.of(
                                        "aud",
                                        "runink-web",
                                        "sub",
                                        "alice",
                                        "sid",
                                        "phone",
                                        "events",
                                        LOGOUT))
                                .status())
                .isEqualTo(200);
        assertThat(sessions()).containsExactly("laptop", "laptop-of-bob");

        told(Map.of("aud", "runink-web", "sub", "alice", "events", LOGOUT));

        assertThat(sessions()).containsExactly("laptop-of-bob");
    }

    @Test
    void endsNothingForATokenThatIsNoneForALogout() {
        assertThat(told(Map.of("aud", "runink-web", "sub", "alice")).text())
                .startsWith("RNK-SIGNIN-004");
        assertThat(told(Map.of("aud", "runink-web", "events", LOGOUT)).text())
                .startsWith("RNK-SIGNIN-004");
        assertThat(told(Map.of("aud", "another", "sub", "alice", "events", LOGOUT)).text())
                .startsWith("RNK-SIGNIN-006");
        assertThat(sessions()).hasSize(3);
    }
}
