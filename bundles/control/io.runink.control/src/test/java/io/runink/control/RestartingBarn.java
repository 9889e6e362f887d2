package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Automation;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.barn.state.LogEntry;
import io.runink.barn.state.PolicyEnforcement;
import io.runink.barn.state.Snapshot;
import io.runink.barn.state.State;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The real state machine, which a test can restart from its stored snapshot and log. */
final class RestartingBarn implements Barn {
    private final PolicyEnforcement gate =
            new PolicyEnforcement(
                    (_, _) -> new Verdict(true, "test", "a test"), InstantSource.system());
    private final List<byte[]> log = new ArrayList<>();
    private State state = State.EMPTY.salted("c2FsdA==");
    private byte[] snapshot = Snapshot.of(1, 0, state).bytes();
    private long sequence;

    @Override
    public long submit(BarnCommand command) {
        LogEntry.Item item = state.decide(gate, "test", ++sequence, command);
        append(item);
        Problem refusal = item.refusal();
        if (refusal != null) {
            throw new RuninkException(refusal);
        }
        return state.image().revision();
    }

    /** Logs a record without a command. */
    void put(BarnRecord record) {
        append(new LogEntry.Item("test", ++sequence, 0, List.of(record), null, ""));
    }

    private void append(LogEntry.Item item) {
        LogEntry entry = new LogEntry(state.image().revision(), List.of(item));
        log.add(entry.bytes());
        state = state.replay(entry.base() + 1, entry).state();
    }

    /** Rebuilds the state from bytes, checks that nothing was lost, and takes a snapshot. */
    void restart() {
        Automation before = image().automation();
        state = Snapshot.parse(snapshot, "snapshot").state();
        log.stream()
                .map(LogEntry::parse)
                .forEach(it -> state = state.replay(it.base() + 1, it).state());
        assertThat(image().automation().workflows()).isEqualTo(before.workflows());
        snapshot = Snapshot.of(1, image().revision(), state).bytes();
        log.clear();
    }

    @Override
    public BarnImage image() {
        return state.image();
    }

    @Override
    public String id() {
        return state.decisions().id();
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Barn as(Principal who) {
        return this;
    }
}
