package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.control.error.ControlError;
import io.runink.support.run.Contact;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Publishes or discards held runs. */
final class HeldRuns {

    /** A commit that waits for a lock may never end. After this time, a discard is refused. */
    private static final Duration RETRY_WAIT = Duration.ofMinutes(1);

    /** Ticks without progress before the agent is assumed to have given up; it may start late. */
    private static final int IDLE_TICKS_MAX = 4;

    /** The Barn's error code when another run is publishing one of the same outputs. */
    private static final String TAKEN = "RNK-BARN-054";

    private static final long TURN_MILLIS = 200;

    private static final String RETRY =
            "fix the cause (a server retries until it succeeds, and without a server the next"
                    + " command retries)";

    /** 10 s in total, since a user is waiting; enough for another node to publish many files. */
    private static final int TURNS_MAX = 50;

    private final Barn store;
    private final Barn asked;
    private final RunMonitor agent;

    /**
     * Creates an instance that acts both as the platform and as the user.
     *
     * @param asked the Barn with the privileges of the user who releases the run
     */
    HeldRuns(Barn store, Barn asked, RunMonitor agent) {
        this.store = store;
        this.asked = asked;
        this.agent = agent;
    }

    /**
     * Releases a held run and waits for it to end.
     *
     * @param publish true to publish its staged outputs, false to remove them
     */
    RunReport release(String run, boolean publish) {
        try {
            if (!publish) {
                awaitRetry(run);
            }
            return decide(run, publish);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ControlError.SERVICE_LATE.exception(
                    "the command was interrupted, but the operation may continue in the background",
                    "check the result with 'runi runs list'");
        }
    }

    /** A server keeps retrying a failed commit, and an attempt that is running may yet succeed. */
    private void awaitRetry(String run) throws InterruptedException {
        long deadline = System.nanoTime() + RETRY_WAIT.toNanos();
        while (System.nanoTime() - deadline < 0
                && asked.image().runs().containsKey(run)
                && !agent.outstanding(run).isEmpty()
                && agent.progress(run).isPresent()) {
            Thread.sleep(TURN_MILLIS);
        }
    }

    private RunReport decide(String run, boolean publish) throws InterruptedException {
        RunRecord record = asked.image().runs().get(run);
        if (!publish
                && record != null
                && record.status() == RunStatus.COMMITTING
                && agent.progress(run).isPresent()) {
            throw ControlError.COMMITTING.exception(
                    "run '" + run + "' is committed, and its outputs are being published",
                    "wait for it to finish; a committed run can be discarded only if it cannot"
                            + " finish");
        }
        if (publish && record != null && record.status() == RunStatus.HELD) {
            List<Problem> spoiled = agent.spoiled(record);
            if (!spoiled.isEmpty()) {
                throw new RuninkException(spoiled);
            }
        }
        AtomicInteger idle = new AtomicInteger();
        try (RunWaiter end = new RunWaiter(store, run, false)) {
            submit(new BarnCommand.ReleaseRun(run, publish));
            RunRecord now = new Contact(store, "run", run).ask(store::image).runs().get(run);
            RunReport report = now == null ? null : now.report();
            if (now != null && now.status().ended() && report != null) {
                return report;
            }
            return end.await(() -> {
                boolean waits = agent.progress(run).isEmpty();
                if (waits && idle.incrementAndGet() >= IDLE_TICKS_MAX) {
                    List<Problem> outstanding = agent.outstanding(run);
                    if (!delayed(store, outstanding)) {
                        throw unfinished(run, publish, outstanding);
                    }
                }
            });
        }
    }

    private void submit(BarnCommand.ReleaseRun release) throws InterruptedException {
        for (int turns = 0; ; turns++) {
            try {
                // The Barn acknowledges a repeated release without a second effect.
                new Contact(store, "run", release.run())
                        .submit(asked, release, _ -> false, _ -> true);
                return;
            } catch (RuninkException e) {
                if (turns >= TURNS_MAX || !e.problems().getFirst().code().equals(TAKEN)) {
                    throw e;
                }
            }
            Thread.sleep(TURN_MILLIS);
        }
    }

    /** Formats the first problem as a suffix for a message. */
    static String reason(List<Problem> outstanding) {
        return outstanding.isEmpty() ? "" : ": " + outstanding.getFirst().message();
    }

    private static RuninkException unfinished(
            String run, boolean publish, List<Problem> outstanding) {
        return ControlError.NOT_VISIBLE.exception(
                "run '"
                        + run
                        + (publish
                                ? "' is committed, but its outputs could not be published"
                                : "' is discarded, but its staged files could not be removed")
                        + reason(outstanding),
                publish ? retryOrDiscard(run) : RETRY);
    }

    /** No retry can publish a run whose table a later one has written. */
    private static String retryOrDiscard(String run) {
        return RETRY + ", or discard the run with 'runi runs discard " + run + "'";
    }

    /** Fails if the run is committed but the agent could not publish its outputs. */
    static void requirePublishing(Barn store, String run, List<Problem> outstanding) {
        if (delayed(store, outstanding)) {
            return;
        }
        RunRecord record = store.image().runs().get(run);
        if (record != null && record.status() == RunStatus.COMMITTING) {
            throw ControlError.NOT_VISIBLE.exception(
                    "run '"
                            + run
                            + "' is committed, but its outputs could not be published"
                            + reason(outstanding),
                    retryOrDiscard(run));
        }
    }

    /** Returns whether a commit only waits for contact, or for the node that takes it over. */
    private static boolean delayed(Barn store, List<Problem> outstanding) {
        return !store.alone()
                && outstanding.stream()
                        .map(Problem::code)
                        .allMatch(
                                Set.of(ControlError.NODE_SILENT.code(), Contact.NO_ANSWER)
                                        ::contains);
    }
}
