package io.runink.cli.run;

import io.runink.api.deploy.RunCause;
import io.runink.api.run.RunStatus;
import io.runink.service.run.RunService;
import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that filter and page the list of runs. */
final class RunListOptions {

    @Option(
            names = "--since",
            paramLabel = "DATE",
            description = "Only runs that started on or after this date (UTC).")
    @Nullable LocalDate since;

    @Option(names = "--herd", paramLabel = "H", description = "Only runs of this herd.")
    String herd = "";

    @Option(
            names = "--status",
            paramLabel = "STATUS",
            description = "Only runs with this status, such as failed, held or running.")
    @Nullable RunStatus status;

    @Option(names = "--pipeline", paramLabel = "NAME", description = "Only runs of this scenario.")
    String pipeline = "";

    @Option(
            names = "--deployment",
            paramLabel = "NAME",
            description = "Only runs of this deployment, including backfills and retries.")
    String deployment = "";

    @Option(
            names = "--partition",
            paramLabel = "PARTITION",
            description = "Only runs for this partition, such as 2027-03-28.")
    String partition = "";

    @Option(
            names = "--trigger",
            paramLabel = "KIND",
            description = "Only runs with this trigger, such as manual, schedule or backfill.")
    RunCause.@Nullable Kind trigger;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Only runs that this user requested.")
    String user = "";

    @Option(
            names = "--internal",
            description =
                    "Also list the runs that previews, tests and comparisons started. JSON output"
                            + " always includes them.")
    boolean internal;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of runs.")
    int limit;

    @Option(names = "--after", paramLabel = "ID", description = "Only runs listed after this one.")
    String after = "";

    RunService.RunQuery request(boolean json) {
        return new RunService.RunQuery(
                Objects.toString(since, ""),
                herd,
                status,
                pipeline,
                deployment,
                partition,
                !json && !internal,
                limit,
                after,
                trigger,
                user);
    }

    /** Returns the text that replaces an empty table. */
    String emptyText(RunService.RunList list, boolean owner) {
        if (list.hidden() > 0 && list.total() == 0) {
            return "There are only internal runs; --internal lists them.";
        }
        boolean filtered =
                status != null
                        || trigger != null
                        || !(pipeline + deployment + partition + user).isEmpty();
        if (filtered) {
            return "No runs match.";
        }
        return owner ? "No runs yet." : "No runs are visible to you.";
    }
}
