package io.runink.barn.state.testing;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.barn.state.AuthorizedBarn;
import io.runink.barn.state.ChangeLog;
import io.runink.barn.state.LogEntry;
import io.runink.barn.state.PolicyEnforcement;
import io.runink.barn.state.State;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * An in-memory Barn for tests, which runs the real state machine on a log that is not stored.
 * Commands are decided, serialized, parsed and replayed as in production, with the same rejections,
 * fencing tokens and watches. To inject a fault, wrap it in another {@link Barn}.
 */
public final class InMemoryBarn implements Barn {

    /** More changes than any test makes, so that no watch is ever compacted. */
    private static final int CHANGES = 100_000;

    private static final String CLIENT = "test";

    private static final Authorizer EVERYTHING =
            (request, policies) -> new Verdict(true, "test", "a test");

    private final ChangeLog changes = new ChangeLog(CHANGES);
    private final List<BarnCommand> submitted = new CopyOnWriteArrayList<>();
    private final InstantSource clock = InstantSource.system();
    private final Authorizer authorizer;
    private State state = State.EMPTY.salted("c2FsdA==");
    private long sequence;

    /** Creates a Barn that permits every action. */
    public InMemoryBarn() {
        this(EVERYTHING);
    }

    public InMemoryBarn(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public long submit(BarnCommand command) {
        return submit("", command);
    }

    /** Submits a command as if a worker had forwarded it. */
    public synchronized long submit(String worker, BarnCommand command) {
        submitted.add(command instanceof BarnCommand.As as ? as.command() : command);
        LogEntry.Item decided =
                state.decide(
                        new PolicyEnforcement(authorizer, clock),
                        worker,
                        CLIENT,
                        ++sequence,
                        command);
        append(decided);
        Problem refusal = decided.refusal();
        if (refusal != null) {
            throw new RuninkException(refusal);
        }
        return state.image().revision();
    }

    /** Returns a live view of all submitted commands, without their principals. */
    public List<BarnCommand> submitted() {
        return Collections.unmodifiableList(submitted);
    }

    /**
     * Replays records as one entry, without a command. Use this for states that are hard to reach,
     * or that only an earlier version or an edited store would have.
     */
    public synchronized void replay(BarnRecord... records) {
        append(new LogEntry.Item(CLIENT, ++sequence, 0, List.of(records), null, ""));
    }

    private void append(LogEntry.Item item) {
        long base = state.image().revision();
        byte[] written = new LogEntry(base, List.of(item)).bytes();
        State.Step step = state.replay(base + 1, LogEntry.parse(written));
        state = step.state();
        changes.append(base + 1, step.changes());
    }

    @Override
    public synchronized BarnImage image() {
        return state.image();
    }

    @Override
    public synchronized String id() {
        return state.decisions().id();
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        return changes.watch(after, listener);
    }

    @Override
    public Barn as(Principal who) {
        return new AuthorizedBarn(this, who, authorizer, clock);
    }
}
