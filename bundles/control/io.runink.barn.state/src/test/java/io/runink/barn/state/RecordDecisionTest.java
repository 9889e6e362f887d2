package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import io.runink.api.barn.BarnCommand;
import io.runink.barn.state.testing.Samples;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecordDecisionTest {

    private static final BarnCommand DENIAL =
            new BarnCommand.RecordDecision(
                    "alice@example.com", "log.read", "farm", "", false, "none");

    private final State state = Samples.farm().salted("c2FsdA==");

    @Test
    void theEntryHasADigestInsteadOfTheNameAndOlderNodesCanReplayIt() {
        LogEntry.Item item = state.decide(Samples.GATE, "c", 1, DENIAL);
        LogEntry entry = new LogEntry(1, List.of(item));

        assertThat(item.leaf())
                .isEqualTo(
                        new DecisionLogEntry(
                                        Samples.START,
                                        DecisionLogEntry.digest("alice@example.com", "c2FsdA=="),
                                        "log.read",
                                        "farm",
                                        "",
                                        false,
                                        "none")
                                .text());
        assertThat(item.refusal()).isNull();
        assertThat(new String(entry.bytes(), StandardCharsets.UTF_8)).doesNotContain("alice");
        assertThat(entry.v()).isEqualTo(FormatVersion.FIRST);
        assertThat(FormatVersion.of(DENIAL)).isEqualTo(FormatVersion.SIXTH);
    }

    @Test
    void theGroupsOfAUserDoNotLowerTheVersionOfACommand() {
        Principal member = Principal.user("bob", List.of("staff"));

        assertThat(
                        FormatVersion.of(
                                new BarnCommand.As(
                                        member, new BarnCommand.ResumeNode("n1", Samples.START))))
                .isEqualTo(FormatVersion.THIRD);
    }
}
