package io.runink.agent.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.error.AgentError;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.Problem;
import io.runink.api.notice.Notice;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommitAlertTest {
    @Test
    void aCommitThatKeepsFailingRaisesOneAlertWithItsCause() {
        InMemoryBarn barn = new InMemoryBarn();
        barn.replay(
                new BarnRecord.RunOpened(
                        new RunRecord(
                                "r1",
                                "h",
                                "Copy",
                                "sha256:00",
                                List.of(),
                                Instant.EPOCH,
                                RunStatus.COMMITTING,
                                List.of(),
                                null)));
        CommitAlert alert = new CommitAlert(barn, InstantSource.fixed(Instant.EPOCH), "r1");
        List<Problem> problems = List.of(AgentError.OUTPUT.problem("the disk is full", "free it"));

        for (int i = 1; i < CommitAlert.ATTEMPTS; i++) {
            assertThat(alert.report(problems)).isEqualTo(problems);
        }
        assertThat(barn.submitted()).isEmpty();
        alert.report(problems);
        alert.report(problems);

        assertThat(barn.submitted()).hasSize(1);
        assertThat(barn.image().automation().notices().values())
                .singleElement()
                .extracting(Notice::text)
                .asString()
                .contains("run r1 is still committing", "the disk is full; free it");
    }
}
