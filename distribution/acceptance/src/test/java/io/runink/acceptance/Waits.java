package io.runink.acceptance;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions. The limit only ends a test that hangs; it asserts nothing about speed. */
final class Waits {

    /** Enough for a server start and a run while other tests share two cores. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Most conditions run a command, which takes about 30 ms of CPU time. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private Waits() {}

    static ConditionFactory await() {
        return Awaitility.await()
                .pollInSameThread()
                // The servers in this JVM have threads that do not belong to the test.
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(INTERVAL)
                .atMost(LIMIT);
    }
}
