package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Session;
import io.runink.api.barn.BarnCommand;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class SessionsTest {

    private static final Instant LATER = Samples.START.plusSeconds(3600);

    private final InMemoryBarn barn = new InMemoryBarn();

    private void begin(String id, Instant ends) {
        barn.submit(
                new BarnCommand.PutSession(
                        id, null, Samples.session("alice", ends), Samples.START));
    }

    private Map<String, Session> sessions() {
        return barn.image().governance().sessions();
    }

    @Test
    void oneOfSeveralNodesRenewsASession() {
        begin("a", LATER);
        Session seen = Objects.requireNonNull(sessions().get("a"));
        BarnCommand claim =
                new BarnCommand.PutSession("a", seen, seen.renewing(Samples.START), Samples.START);

        barn.submit(claim);

        assertThatThrownBy(() -> barn.submit(claim)).hasMessageStartingWith("RNK-BARN-046");
        assertThat(sessions().get("a")).isEqualTo(seen.renewing(Samples.START));
    }

    @Test
    void aSessionThatEndedDoesNotComeBack() {
        begin("a", LATER);
        Session seen = Objects.requireNonNull(sessions().get("a"));

        barn.submit(new BarnCommand.EndSessions(List.of("a", "unknown")));

        assertThatThrownBy(() ->
                        barn.submit(new BarnCommand.PutSession("a", seen, seen, Samples.START)))
                .hasMessageStartingWith("RNK-BARN-046");
        assertThat(sessions()).isEmpty();
    }

    @Test
    void thoseThatAreOverGoWithTheNext() {
        begin("over", Samples.START);
        begin("open", LATER);

        assertThat(sessions()).containsOnlyKeys("open");
    }

    @Test
    void beyondTheBoundTheOneThatEndsFirstGoes() {
        for (int i = 0; i < Sessions.SESSIONS_MAX; i++) {
            begin("s" + i, LATER.plusSeconds(i));
        }

        begin("new", LATER);

        assertThat(sessions())
                .hasSize(Sessions.SESSIONS_MAX)
                .containsKey("new")
                .doesNotContainKey("s0");
    }
}
