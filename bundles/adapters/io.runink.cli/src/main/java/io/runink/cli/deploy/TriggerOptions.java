package io.runink.cli.deploy;

import io.runink.cli.command.DurationConverter;
import io.runink.service.deploy.DeployRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that specify what starts the runs of a deployment. */
final class TriggerOptions {

    @Option(
            names = "--every",
            paramLabel = "UNIT",
            description = "Schedule: day, weekday, monday, hour, or an interval such as 15m.")
    @Nullable String every;

    @Option(
            names = "--at",
            paramLabel = "HH:MM",
            description =
                    "Time of day to run, if the --every interval is in days (default:"
                            + " midnight).")
    @Nullable String at;

    @Option(
            names = "--cron",
            paramLabel = "FIELDS",
            description = "Cron schedule, instead of --every: \"0 6 * * 1-5\".")
    @Nullable String cron;

    @Option(
            names = "--in",
            paramLabel = "ZONE",
            description = "Time zone for --at and --cron, such as Europe/Berlin (default: UTC).")
    @Nullable String zone;

    @Option(
            names = "--spread",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "Delay runs by a fixed offset of up to this duration, so that deployments do"
                            + " not all start at once. The deployment's name determines the"
                            + " offset.")
    @Nullable Duration spread;

    @Option(
            names = "--on-dataset",
            paramLabel = "URI",
            description =
                    "Run when another pipeline publishes this dataset. If repeated, run when all"
                            + " of the datasets are new.")
    List<String> datasets = new ArrayList<>();

    @Option(
            names = "--on-file",
            paramLabel = "URI",
            description = "Run when matching files arrive: csv://inbox/*.csv.")
    List<String> files = new ArrayList<>();

    @Option(
            names = "--settled",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "With --on-file: how long the files must be unchanged (default: 10s).")
    @Nullable Duration settled;

    @Option(
            names = "--on-hook",
            paramLabel = "HOOK",
            description = "Run when 'runi fire HOOK' is called.")
    String hook = "";

    @Option(
            names = "--on-stale",
            paramLabel = "TIME",
            description =
                    "Run before the data exceeds this age, such as 1h; 'contract' uses the age"
                            + " that @Fresh allows.")
    @Nullable String stale;

    DeployRequest.TriggerSettings request() {
        return new DeployRequest.TriggerSettings(
                every, at, cron, zone, spread, datasets, files, settled, hook, stale);
    }
}
