package io.runink.agent;

import io.runink.agent.error.AgentError;
import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.barn.state.testing.InMemoryBarn;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An in-memory Barn that injects the faults that an agent can encounter. */
final class FaultyBarn implements Barn {

    private final InMemoryBarn barn = new InMemoryBarn();
    private volatile boolean refuseCommits;
    private volatile boolean loseAtCommit;
    private volatile boolean recordLast;
    private volatile boolean lost;

    /** Whether the next request to end a run is lost. */
    volatile boolean loseEnd;

    /** Called before a commit reaches the Barn. */
    Runnable beforeCommit = () -> {};

    /** Whether a run moves to another node between its commit and a repetition of it. */
    volatile boolean moveAtCommit;

    void move(String run, String node) {
        barn.replay(new BarnRecord.RunMoved(run, node, 0));
    }

    /** Rejects all commits, as if another attempt had taken over every run. */
    void refuseCommits() {
        refuseCommits = true;
    }

    /**
     * Drops the response to the next commit and to all later calls.
     *
     * @param recorded whether the commit arrives, so that only its response is lost
     */
    void loseAtCommit(boolean recorded) {
        loseAtCommit = true;
        recordLast = recorded;
    }

    /** Resumes responding. */
    void find() {
        loseAtCommit = false;
        lost = false;
    }

    private void answer() {
        if (lost) {
            throw AgentError.DEFECT.exception("the Barn does not answer", "wait");
        }
    }

    /** Stores a run in any state, with its assignment. */
    void put(RunRecord run, @Nullable Assignment assignment) {
        barn.replay(new BarnRecord.RunOpened(run));
        if (assignment != null) {
            barn.replay(new BarnRecord.Assigned(assignment), new BarnRecord.RunOpened(run));
        }
    }

    RunRecord run(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run));
    }

    @Override
    public long submit(BarnCommand command) {
        answer();
        if (command instanceof BarnCommand.CommitRun) {
            beforeCommit.run();
        }
        return switch (command) {
            case BarnCommand.CommitRun it when moveAtCommit -> repeatAfterMove(it, it.run());
            case BarnCommand.CommitRun it when refuseCommits ->
                    barn.submit(
                            new BarnCommand.CommitRun(
                                    it.run(),
                                    it.token() + 1,
                                    it.publications(),
                                    it.report(),
                                    it.bookmarks()));
            case BarnCommand.HoldRun it when refuseCommits ->
                    barn.submit(
                            new BarnCommand.HoldRun(
                                    it.run(),
                                    it.token() + 1,
                                    it.publications(),
                                    it.report(),
                                    it.bookmarks()));
            case BarnCommand.CommitRun it when loseAtCommit -> {
                lost = true;
                if (recordLast) {
                    barn.submit(it);
                }
                answer();
                yield 0;
            }
            case BarnCommand.EndRun _ when loseEnd -> {
                loseEnd = false;
                throw AgentError.DEFECT.exception("the Barn does not answer", "wait");
            }
            default -> barn.submit(command);
        };
    }

    private long repeatAfterMove(BarnCommand command, String run) {
        barn.submit(command);
        move(run, "other");
        return barn.submit(command);
    }

    @Override
    public String id() {
        return barn.id();
    }

    @Override
    public BarnImage image() {
        answer();
        return barn.image();
    }

    @Override
    public Barn as(Principal who) {
        return barn.as(who);
    }

    /** Delivers no changes while the Barn is unreachable. */
    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        return barn.watch(
                after,
                change -> {
                    if (!lost) {
                        listener.accept(change);
                    }
                });
    }
}
