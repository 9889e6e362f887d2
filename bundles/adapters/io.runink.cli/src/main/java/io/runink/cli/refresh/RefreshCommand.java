package io.runink.cli.refresh;

import io.runink.api.error.ExitStatus;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.refresh.RefreshService;
import io.runink.service.refresh.RefreshService.RefreshRequest;
import io.runink.service.refresh.RefreshService.RefreshResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the pipelines whose datasets are not current. */
@Command(
        name = "refresh",
        description = {
            "Rerun what is outdated, failed or missing, in dependency order.",
            "",
            "A pipeline that would append rows again, or repeat a task that is not idempotent,"
                    + " runs only if --repeat names it."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi refresh --dry-run", "  runi refresh marts.revenue --env prod"})
public final class RefreshCommand implements Callable<Integer> {
    @Mixin StandardOptions standard = new StandardOptions();

    @Parameters(
            paramLabel = "DATASET",
            arity = "0..1",
            description = "Refresh only this dataset and what it depends on.")
    String dataset = "";

    @Option(names = "--herd", paramLabel = "NAME", description = "Run pipelines only in this herd.")
    String herd = "";

    @Option(
            names = "--deployment",
            paramLabel = "NAME",
            description = "Refresh only this deployment, and what is before and after it.")
    String deployment = "";

    @Option(
            names = "--repeat",
            paramLabel = "SCENARIO",
            description = "Run this scenario although it is not safe to repeat.")
    List<String> repeat = new ArrayList<>();

    @Option(
            names = "--accept",
            paramLabel = "SCENARIO",
            description = "Accept the earlier rows of this incremental scenario as they are.")
    List<String> accept = new ArrayList<>();

    @Option(names = "--dry-run", description = "Show what would run and why, and start nothing.")
    boolean dryRun;

    @Option(names = "--detach", description = "Leave the refresh to the server, and exit.")
    boolean detach;

    private final Session session;

    public RefreshCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        RefreshService service = session.need(RefreshService.class);
        RefreshRequest request = new RefreshRequest(herd, dataset, deployment, repeat, accept);
        RefreshResult result =
                dryRun
                        ? service.plan(session.caller(), request)
                        : detach
                                ? service.submit(session.caller(), request)
                                : service.refresh(session.caller(), request);
        session.console()
                .answer(result, () -> new RefreshScreen(session).print(result, herd, repeat));
        return dryRun || (detach && result.exit() == ExitStatus.FINDINGS)
                ? 0
                : result.exit().code();
    }
}
