package io.runink.agent.grant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.plan.RowReplay;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SealedRepairsTest {

    @TempDir Path home;

    @Test
    void aReplayWhoseChangesAreGoneDoesNotStart() {
        SealedRepairs repairs = SealedRepairs.of(home, () -> null);
        RowReplay replay = new RowReplay("demo", "20260103-c", "ab".repeat(32), true, "", "all");

        assertThatThrownBy(() -> repairs.open(replay)).hasMessageContaining("RNK-AGENT-029");
        assertThat(repairs.open(null).bySource()).isEmpty();
    }
}
