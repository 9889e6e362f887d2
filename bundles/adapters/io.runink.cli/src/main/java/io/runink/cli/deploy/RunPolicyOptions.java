package io.runink.cli.deploy;

import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.run.Priority;
import io.runink.cli.command.DurationConverter;
import io.runink.service.deploy.DeployRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for late, overlapping and partitioned runs of a deployment. */
final class RunPolicyOptions {

    @Option(
            names = "--late",
            paramLabel = "last|all|none",
            description =
                    "Which runs to catch up after a server outage: the last missed one, all, or"
                            + " none (default: last; all with --partition).")
    Rules.@Nullable Late late;

    @Option(
            names = "--overlap",
            paramLabel = "wait|skip|replace|together",
            description =
                    "What to do when a run is due before the previous one has finished: wait,"
                            + " skip the new run, cancel the previous run, or run both (default:"
                            + " wait).")
    Rules.@Nullable Overlap overlap;

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Abandon a run that cannot start within this time, such as 2h.")
    @Nullable Duration expires;

    @Option(
            names = "--priority",
            paramLabel = "urgent|live|backfill",
            description = "Priority among the runs of the herd (default: live).")
    @Nullable Priority priority;

    @Option(
            names = "--partition",
            paramLabel = "none|hour|day|month",
            description =
                    "Partition size. The partition that contains a run's scheduled time fills"
                            + " placeholders such as {day} in URIs and conditions (default:"
                            + " none).")
    @Nullable Partition partition;

    @Option(
            names = "--by",
            paramLabel = "TIME",
            description =
                    "Deadline after which an incomplete run raises an alert: a time of day such"
                            + " as 07:00, a duration after the scheduled time such as 2h, or"
                            + " 'none'.")
    @Nullable String by;

    DeployRequest.RuleSettings request() {
        return new DeployRequest.RuleSettings(late, overlap, expires, priority, partition, by);
    }
}
