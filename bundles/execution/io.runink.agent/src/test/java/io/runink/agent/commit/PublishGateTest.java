package io.runink.agent.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PublishGateTest {

    private static final Duration TURN = Duration.ofMillis(150);

    private final InMemoryBarn barn = new InMemoryBarn();
    private long token;

    /** Two runs that write one file, of which the first is committed. */
    @BeforeEach
    void commitTheFirst() {
        barn.submit(Samples.herd("farm"));
        barn.submit(Samples.commit("r1", begin("r1")));
        token = begin("r2");
    }

    private long begin(String run) {
        barn.submit(Samples.open(run));
        return barn.submit(new BarnCommand.Assign(Samples.assignment(run).placedOn(Barn.ALONE)));
    }

    @Test
    void aRunThatNeverEndsIsNotAwaitedForEver() {
        PublishGate turn = new PublishGate(barn, Duration.ZERO);

        assertThatThrownBy(() -> turn.commit(Samples.commit("r2", token)))
                .hasMessageStartingWith("RNK-BARN-054")
                .hasMessageContaining("runi runs discard r1");
    }

    /** Simulates that another run wins the output each time the second run requests it. */
    private final class Busy implements Barn {

        private String committed = "r1";
        private int others = 4;

        @Override
        public long submit(BarnCommand command) {
            barn.submit(Samples.end(committed, RunStatus.COMPLETED));
            if (others > 0) {
                others--;
                committed = "other" + others;
                barn.submit(Samples.commit(committed, begin(committed)));
                LockSupport.parkNanos(TURN.toNanos());
            }
            return barn.submit(command);
        }

        @Override
        public BarnImage image() {
            return barn.image();
        }

        @Override
        public String id() {
            return barn.id();
        }

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            return barn.watch(after, listener);
        }

        @Override
        public Barn as(Principal who) {
            return barn.as(who);
        }
    }

    @Test
    void eachRunThatComesFirstIsAwaitedAsLong() throws Exception {
        new PublishGate(new Busy(), TURN.multipliedBy(2)).commit(Samples.commit("r2", token));

        assertThat(Objects.requireNonNull(barn.image().runs().get("r2")).status())
                .isEqualTo(RunStatus.COMMITTING);
    }

    @Test
    void whoIsCancelledWaitsNoLonger() {
        PublishGate turn = new PublishGate(barn, Duration.ofMinutes(1));
        Thread _ =
                Thread.ofVirtual()
                        .start(() -> barn.submit(new BarnCommand.CancelRun("r2", "the owner")));

        assertThatThrownBy(() -> turn.commit(Samples.commit("r2", token)))
                .hasMessageStartingWith("RNK-BARN-037");
        assertThat(Objects.requireNonNull(barn.image().runs().get("r1")).status())
                .isEqualTo(RunStatus.COMMITTING);
    }
}
