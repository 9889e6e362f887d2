package io.runink.cli.deploy;

import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.deploy.BackfillDetail;
import io.runink.service.deploy.BackfillService;
import io.runink.service.deploy.BackfillService.BackfillId;
import io.runink.service.deploy.BackfillService.BackfillList;
import io.runink.service.deploy.BackfillService.BackfillPlan;
import io.runink.service.deploy.BackfillService.BackfillRequest;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a deployment for past partitions. */
@Command(
        name = "backfill",
        addMethodSubcommands = false,
        description = {
            "Run a deployment for past partitions, at a lower priority than its live runs.",
            "",
            "The server runs the partitions in order and skips those that have a completed run,"
                    + " so repeating the command retries the failed ones."
        },
        synopsisSubcommandLabel = "[list | show | stop | resume]",
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi backfill orders --from 2026-01-01 --to 2026-12-31 --together 4",
            "  runi backfill orders --missed --dry-run",
            "  runi backfill orders --missed",
            "  runi backfill list"
        })
public final class BackfillCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    // If it were required, picocli would also require it for the subcommands.
    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Deployment name.")
    String name = "";

    @Option(
            names = "--herd",
            paramLabel = "H",
            description = "Herd of the deployment, if the name exists in several herds.")
    String herd = "";

    @Option(
            names = "--from",
            paramLabel = "PARTITION",
            description = "First partition: 2026-01-01, 2026-01-01T06 or 2026-01.")
    @Nullable String from;

    @Option(
            names = "--to",
            paramLabel = "PARTITION",
            description =
                    "Last partition (default: the partition of the most recent scheduled time).")
    @Nullable String to;

    @Option(
            names = "--missed",
            description =
                    "Start at the first known partition, to fill the gaps left by pauses, outages"
                            + " and failures.")
    boolean missed;

    @Option(
            names = "--together",
            paramLabel = "N",
            defaultValue = "1",
            description = "Maximum number of concurrent runs (default: ${DEFAULT-VALUE}).")
    int together;

    @Option(
            names = "--again",
            description = "Also rerun completed partitions, replacing their outputs.")
    boolean again;

    @Option(
            names = "--dry-run",
            description = "Show which partitions would run, without starting them.")
    boolean dryRun;

    private final Session session;
    private final BackfillScreen screen;

    public BackfillCommand(Session session) {
        this.session = session;
        this.screen = new BackfillScreen(session);
    }

    @Override
    public Integer call() {
        BackfillRequest request =
                new BackfillRequest(herd, name, from, to, together, missed, again);
        if (!dryRun) {
            return answer(backfills().create(session.caller(), request));
        }
        BackfillPlan plan = backfills().plan(session.caller(), request);
        return session.answer(plan, () -> screen.printPlan(plan));
    }

    private BackfillService backfills() {
        return session.need(BackfillService.class);
    }

    private int answer(BackfillDetail backfill) {
        return session.answer(backfill, () -> screen.print(backfill));
    }

    @Command(
            name = "list",
            description = "List backfills and their progress, newest first.",
            footer = "  runi backfill list --json")
    int list(@Mixin StandardOptions standardOptions, @Mixin PageOptions part) {
        BackfillList list = backfills().list(session.caller(), part.request());
        return session.answer(list, () -> screen.printList(list.backfills()));
    }

    @Command(
            name = "show",
            description = "Show a backfill's progress, failures and estimated completion time.",
            footer = "  runi backfill show 20261220-2012")
    int show(
            @Mixin StandardOptions standardOptions,
            @Parameters(paramLabel = "ID", description = BackfillScreen.ID) String id) {
        return answer(backfills().show(session.caller(), new BackfillId(id)));
    }

    @Command(
            name = "stop",
            description = "Stop a backfill. Runs in progress continue.",
            footer = "  runi backfill stop 20261220-2012")
    int stop(
            @Mixin StandardOptions standardOptions,
            @Parameters(paramLabel = "ID", description = BackfillScreen.ID) String id) {
        return answer(backfills().stop(session.caller(), new BackfillId(id)));
    }

    @Command(
            name = "resume",
            description = "Resume a stopped backfill.",
            footer = "  runi backfill resume 20261220-2012")
    int resume(
            @Mixin StandardOptions standardOptions,
            @Parameters(paramLabel = "ID", description = BackfillScreen.ID) String id) {
        return answer(backfills().resume(session.caller(), new BackfillId(id)));
    }
}
