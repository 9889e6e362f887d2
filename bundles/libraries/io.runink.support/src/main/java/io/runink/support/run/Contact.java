package io.runink.support.run;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The requests of a command for the work that it starts. That work continues without the command,
 * so a failed request must not look like failed work.
 *
 * @param kind {@code run}, {@code workflow}, {@code backfill} or {@code hook}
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
        boolean _ =
                read(() -> {
                    requests.run();
                    return true;
                });
    }

    /** Like {@link #ask}, but an interrupt is reported as an unknown outcome. */
    public <T> T read(Supplier<T> request) {
        try {
            return ask(request);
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
        submit(caller, command, this::exists, _ -> true);
    }

    /**
     * Submits a command, and consults the state if its response is lost.
     *
     * @param applied whether a state proves that the command has taken effect
     * @param repeatable whether the Barn would apply only one of two copies. A command that has had
     *     no effect yet may still arrive.
     */
    public void submit(
            Barn caller,
            BarnCommand command,
            Predicate<BarnImage> applied,
            Predicate<BarnImage> repeatable) {
        for (int attempt = 1; ; attempt++) {
            try {
                caller.submit(command);
                return;
            } catch (RuninkException e) {
                if (attempt == 1 && !unanswered(e)) {
                    throw rejected(e);
                }
                BarnImage image = read(barn::image);
                if (applied.test(image)) {
                    return;
                }
                if (!unanswered(e)) {
                    throw rejected(e);
                }
                if (attempt == SUBMISSIONS || !repeatable.test(image)) {
                    throw lost(e);
                }
            }
        }
    }

    private RuninkException rejected(RuninkException error) {
        return error.problems().getFirst().code().equals(CLOSED) ? lost(error) : error;
    }

    private boolean exists(BarnImage image) {
        return image.runs().containsKey(id)
                || image.automation().workflows().containsKey(id)
                || image.automation().backfills().containsKey(id);
    }

    /** Passes on the name of the work, which a client shows if it loses this process. */
    public Contact announce(Consumer<String> starting) {
        starting.accept(kind + " '" + id + "'");
        return this;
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
        String lookup =
                switch (kind) {
                    case "hook" -> "deployments show NAME";
                    case "backfill" -> "backfill show " + id;
                    default -> kind + "s show " + id;
                };
        return ContactError.LOST.problem(
                "the outcome of %s '%s' is unknown, and it may still complete".formatted(kind, id),
                "see 'runi " + lookup + "' before you start it again");
    }
}
