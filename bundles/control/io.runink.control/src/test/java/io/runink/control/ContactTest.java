package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.News;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.api.run.RunReport;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.control.waiting.HookCall;
import io.runink.support.run.Contact;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
final class ContactTest {
    /** The outcome of a request. A late command takes effect just before the next command. */
    private enum Fate {
        ANSWERED,
        DROPPED,
        RESPONSE_LOST,
        LATE
    }

    private final InMemoryBarn state = new InMemoryBarn();
    private final Deque<Fate> fates = new ArrayDeque<>();
    private final Barn barn = new UnreliableBarn();

    private final class UnreliableBarn implements Barn {
        private @Nullable BarnCommand late;

        @Override
        public long submit(BarnCommand command) {
            if (late != null) {
                state.submit(late);
                late = null;
            }
            switch (next()) {
                case ANSWERED -> {
                    return state.submit(command);
                }
                case RESPONSE_LOST -> state.submit(command);
                case LATE -> late = command;
                case DROPPED -> {}
            }
            throw unanswered();
        }

        @Override
        public BarnImage image() {
            if (next() != Fate.ANSWERED) {
                throw unanswered();
            }
            return state.image();
        }

        private Fate next() {
            return Objects.requireNonNullElse(fates.poll(), Fate.ANSWERED);
        }

        @Override
        public String id() {
            return state.id();
        }

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            return state.watch(after, listener);
        }

        @Override
        public Barn as(Principal who) {
            return this;
        }
    }

    private static RuninkException unanswered() {
        return BarnError.NO_ANSWER.exception("no response", "try again");
    }

    @BeforeEach
    void createAHerd() {
        state.submit(Samples.herd("farm"));
    }

    private void start(String run) {
        new Contact(barn, "run", run).start(barn, Samples.enqueue(run));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROPPED",
                "RESPONSE_LOST",
                "LATE",
                "RESPONSE_LOST DROPPED DROPPED",
                "DROPPED ANSWERED LATE"
            })
    void aRunStartsAlthoughRequestsAreLost(String losses) {
        lose(losses);
        start("r1");
        assertThat(state.image().automation().queue()).containsOnlyKeys("r1");
    }

    @Test
    void aRejectionIsFinal() {
        start("r1");
        assertThatThrownBy(() -> start("r1"))
                .isInstanceOf(RuninkException.class)
                .hasMessageNotContaining("RNK-CONTROL-044");
    }

    @Test
    void aCommandThatGivesUpNamesItsRun() {
        fates.addAll(Collections.nCopies(4, Fate.RESPONSE_LOST));
        assertThatThrownBy(() -> start("r1"))
                .hasMessageStartingWith("RNK-BARN-020")
                .hasMessageContainingAll("RNK-CONTROL-044", "runi runs show r1");
    }

    @Test
    void aWaitingCommandOutlastsFailedReads() throws InterruptedException {
        start("r1");
        try (RunWaiter end = new RunWaiter(barn, "r1", true)) {
            fates.addAll(List.of(Fate.DROPPED, Fate.DROPPED));
            RunReport report =
                    end.await(() -> {
                        if (!barn.image().automation().queue().isEmpty()) {
                            state.submit(new BarnCommand.CancelRun("r1", "a test"));
                        }
                    });
            assertThat(report.status()).isEqualTo("cancelled");
        }
    }

    @Test
    void anInterruptDuringAReadIsNotRetried() {
        assertThatThrownBy(() ->
                        new Contact(barn, "run", "r1")
                                .run(() -> {
                                    Thread.currentThread().interrupt();
                                    throw unanswered();
                                }))
                .isInstanceOf(InterruptedException.class);
    }

    private void lose(String losses) {
        Stream.of(losses.split(" ", -1)).map(Fate::valueOf).forEach(fates::add);
    }

    private Map<String, News.Call> fire(boolean again) {
        state.submit(
                new BarnCommand.PutDeployment(Samples.awaiting("farm", "settle"), Samples.START));
        return new HookCall(
                        barn, new BarnCommand.CallHook("farm", "load", "k", again, Samples.START))
                .submit(barn);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROPPED", "RESPONSE_LOST", "LATE", "ANSWERED DROPPED"})
    void aHookIsCalledAlthoughRequestsAreLost(String losses) {
        lose(losses);
        assertThat(fire(false)).containsOnlyKeys("settle");
    }

    @Test
    void theStateConfirmsACommandThatCannotBeRepeated() {
        lose("RESPONSE_LOST DROPPED");
        assertThat(fire(true)).containsOnlyKeys("settle");
        assertThat(state.submitted()).filteredOn(BarnCommand.CallHook.class::isInstance).hasSize(1);
    }

    @Test
    void aCommandThatCouldTakeEffectTwiceIsNotRepeated() {
        lose("LATE");
        assertThatThrownBy(() -> fire(true))
                .hasMessageContainingAll("RNK-CONTROL-044", "hook 'load'", "runi deployments show");
        assertThat(state.submitted()).noneMatch(BarnCommand.CallHook.class::isInstance);
    }
}
