package io.runink.agent.commit;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Waits until a run may publish its outputs. Across all nodes, the Barn allows one run at a time to
 * publish a target; the later run replaces it completely.
 *
 * @param patience the time to wait for each preceding run on another node, which may be unable to
 *     finish; after that, the Barn's rejection is final
 */
record PublishGate(Barn barn, Duration patience) {

    /**
     * Covers the 20 seconds needed to detect a lost node, plus the pause of up to 30 seconds
     * between attempts of the node that finishes its run.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The Barn's error code when another run is publishing one of the same outputs. */
    private static final String TAKEN = "RNK-BARN-054";

    /** The polling interval, in case this node missed changes while disconnected. */
    private static final long LOOK_SECONDS = 5;

    PublishGate(Barn barn) {
        this(barn, PATIENCE);
    }

    /** Submits a commit, retrying until the Barn accepts it. */
    void commit(BarnCommand commit) throws InterruptedException {
        String first = first(commit);
        if (first.isEmpty()) {
            return;
        }
        RetryingBarn patient = new RetryingBarn(barn);
        long end = System.nanoTime() + patience.toNanos();
        long revision = patient.ask(barn::image).revision();
        Semaphore ended = new Semaphore(0);
        try (Barn.Watch _ =
                barn.watch(
                        revision,
                        change -> {
                            if (matters(change.record())) {
                                ended.release();
                            }
                        })) {
            while (System.nanoTime() - end < 0) {
                ended.drainPermits();
                String now = first(commit);
                if (now.isEmpty()) {
                    return;
                }
                if (!now.equals(first)) {
                    // The queue is advancing, so restart the timeout.
                    first = now;
                    end = System.nanoTime() + patience.toNanos();
                }
                boolean _ = ended.tryAcquire(LOOK_SECONDS, TimeUnit.SECONDS);
            }
        }
        long _ = patient.ask(() -> barn.submit(commit));
    }

    /** Submits a commit. Returns the message naming the blocking run, or empty on success. */
    private String first(BarnCommand commit) throws InterruptedException {
        try {
            long _ = new RetryingBarn(barn).ask(() -> barn.submit(commit));
            return "";
        } catch (RuninkException e) {
            if (e.problems().getFirst().code().equals(TAKEN)) {
                return e.problems().getFirst().message();
            }
            throw e;
        }
    }

    /** Returns whether a record may unblock the commit or rule it out permanently. */
    private static boolean matters(BarnRecord record) {
        return switch (record) {
            case BarnRecord.RunEnded _,
                    BarnRecord.RunReleased _,
                    BarnRecord.RunCancelling _,
                    BarnRecord.RunRequeued _,
                    BarnRecord.Compacted _ ->
                    true;
            default -> false;
        };
    }
}
