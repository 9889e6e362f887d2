package io.runink.control.waiting;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.control.error.ControlError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The requests of a command for the run or workflow that it starts. That work continues without the
 * command, so a failed request must not look like failed work.
 *
 * @param kind {@code run} or {@code workflow}
 */
public record Contact(Barn barn, String kind, String id) {
    /** The Barn's error code for a request that timed out. */
    public static final String NO_ANSWER = "RNK-BARN-020";

    /** The Barn was closed, possibly after it had proposed the command. */
    private static final String CLOSED = "RNK-BARN-026";

    /** An attempt takes ten seconds. A deadline could expire while the machine is suspended. */
    private static final int ATTEMPTS = 30;

    /** A standalone Barn waits for no other node, so more failures indicate a broken disk. */
    private static final int ATTEMPTS_ALONE = 3;

    /** A read has succeeded between any two submissions, so few are needed. */
    private static final int SUBMISSIONS = 3;

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Returns the result of a request, which is repeated while the Barn does not respond. */
    public <T> T ask(Supplier<T> request) throws InterruptedException {
        for (int left = barn.alone() ? ATTEMPTS_ALONE : ATTEMPTS; ; left--) {
            try {
                return request.get();
            } catch (RuninkException e) {
                // The Barn also reports an interrupt as a missing response.
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (!unanswered(e) || left == 1) {
                    throw e.exit() == ExitStatus.RUN_FAILED
                                    && e.problems().getFirst().code().startsWith("RNK-BARN-")
                            ? lost(e)
                            : e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Like {@link #ask}, for requests without a result. */
    public void run(Runnable requests) throws InterruptedException {
        boolean _ =
                ask(() -> {
                    requests.run();
                    return true;
                });
    }

    /** Like {@link #run}, but an interrupt is reported as an unknown outcome. */
    public void insist(Runnable requests) {
        try {
            run(requests);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuninkException(unknown());
        }
    }

    /**
     * Submits the command that starts the work. If its response is lost, the state shows whether it
     * took effect. Repeating it is safe, because the Barn accepts an ID only once.
     *
     * @param caller the Barn with the user's privileges
     */
    public void start(Barn caller, BarnCommand command) {
        for (int attempt = 1; ; attempt++) {
            try {
                caller.submit(command);
                return;
            } catch (RuninkException e) {
                if ((attempt > 1 || unanswered(e)) && exists(e)) {
                    return;
                }
                if (!unanswered(e)) {
                    throw e.problems().getFirst().code().equals(CLOSED) ? lost(e) : e;
                }
                if (attempt == SUBMISSIONS) {
                    throw lost(e);
                }
            }
        }
    }

    private boolean exists(RuninkException cause) {
        try {
            BarnImage image = ask(barn::image);
            return image.runs().containsKey(id) || image.automation().workflows().containsKey(id);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw lost(cause);
        }
    }

    private static boolean unanswered(RuninkException error) {
        return error.problems().getFirst().code().equals(NO_ANSWER);
    }

    private RuninkException lost(RuninkException cause) {
        List<Problem> problems = new ArrayList<>(cause.problems());
        problems.add(unknown());
        return new RuninkException(problems);
    }

    /** Returns the problem of a command that cannot learn the outcome. */
    public Problem unknown() {
        return ControlError.CONTACT_LOST.problem(
                "the outcome of %s '%s' is unknown, and it may still complete".formatted(kind, id),
                "see 'runi %ss show %s' before you start it again".formatted(kind, id));
    }
}
