package io.runink.agent.commit;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.RuninkException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries Barn requests while no leader responds. A node cannot tell whether it is partitioned or
 * the majority is down, and its work may still be needed, so it waits. A standalone Barn gets only
 * a few attempts, because it waits for nothing but its disk.
 */
public record RetryingBarn(Barn barn) {

    private static final Logger LOG = LoggerFactory.getLogger(RetryingBarn.class);

    /** The Barn's error code for a request that timed out. */
    private static final String NO_ANSWER = "RNK-BARN-020";

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int ATTEMPTS_ALONE = 3;

    /** Returns the result of a request, which may be sent several times. */
    public <T> T ask(Supplier<T> question) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return question.get();
            } catch (RuninkException e) {
                if ((barn.alone() && attempt == ATTEMPTS_ALONE)
                        || !e.problems().getFirst().code().equals(NO_ANSWER)) {
                    throw e;
                }
                LOG.warn("retrying a request to the Barn: {}", e.getMessage());
                Thread.sleep(PAUSE);
            }
        }
    }

    /** Reads the state. An interrupt is reported as a missing response, as the Barn does. */
    public BarnImage image() {
        try {
            return ask(barn::image);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return barn.image();
        }
    }
}
