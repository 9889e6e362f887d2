package io.runink.cli.run;

import io.runink.cli.command.DurationConverter;
import io.runink.service.ServiceError;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that control waiting for capacity, and for the end of the run. */
final class WaitOptions {

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Maximum time to wait for capacity, such as 15m or 2h. By default, a run"
                            + " waits indefinitely and reports why.")
    @Nullable Duration wait;

    @Option(names = "--now", description = "Reject the run if there is no capacity for it now.")
    boolean now;

    @Option(
            names = "--detach",
            description =
                    "Submit the run to the server, print its ID and exit. Use 'runi runs show ID'"
                            + " to see the result.")
    boolean detach;

    /** Returns how long the run may wait for capacity; null for no limit. */
    @Nullable Duration longest() {
        if (now && wait != null) {
            throw ServiceError.WRONG_USAGE.exception(
                    "options '--now' and '--wait' are mutually exclusive",
                    "specify only one of them");
        }
        return now ? Duration.ZERO : wait;
    }
}
