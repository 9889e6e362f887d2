package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.spi.isolation.Capabilities;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.Launcher;
import io.runink.spi.isolation.SliceProcess;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The required isolation is provided or the run is rejected; it is never silently weakened. */
final class IsolationChoiceTest {

    private static final Launcher PLAIN =
            new Launcher() {
                @Override
                public Capabilities capabilities() {
                    return new Capabilities(
                            List.of(new Capabilities.Level(IsolationLevel.PROCESS, "it starts")),
                            List.of(
                                    new Capabilities.Missing(
                                            IsolationLevel.FULL, "no bwrap", "install it")),
                            List.of());
                }

                @Override
                public List<Capabilities.Mechanism> mechanisms() {
                    return List.of();
                }

                @Override
                public SliceProcess launch(LaunchSpec spec) {
                    throw new AssertionError("nothing is launched");
                }
            };

    @Test
    void whatTheMachineGivesIsTaken() {
        assertThat(IsolationChoice.level(PLAIN, IsolationLevel.PROCESS, false))
                .isEqualTo(IsolationLevel.PROCESS);
        assertThat(IsolationChoice.level(PLAIN, IsolationLevel.FULL, true))
                .isEqualTo(IsolationLevel.PROCESS);
    }

    @Test
    void whatItLacksIsRefused() {
        assertThatThrownBy(() -> IsolationChoice.level(PLAIN, IsolationLevel.FULL, false))
                .isInstanceOf(RuninkException.class)
                .hasMessage(
                        "RNK-CONTROL-002: isolation level 'full' is required, but this machine provides only"
                                + " 'process' (no bwrap); install it, or lower the herd's isolation level to 'process'; run 'runi doctor' for details");
    }
}
