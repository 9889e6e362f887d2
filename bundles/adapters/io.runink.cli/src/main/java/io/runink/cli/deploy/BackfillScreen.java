package io.runink.cli.deploy;

import io.runink.api.deploy.Backfill;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.deploy.BackfillDetail;
import io.runink.service.deploy.BackfillService;
import java.util.List;

/** Renders backfills as text. */
public final class BackfillScreen {

    static final String ID = "Backfill ID, or a unique prefix of it.";

    /** The number of partitions that are printed; {@code --json} has all. */
    private static final int SHOWN_MAX = 20;

    private final Session session;
    private final Console console;

    public BackfillScreen(Session session) {
        this.session = session;
        this.console = session.console();
    }

    private static String progress(BackfillDetail detail) {
        long failed = detail.backfill().failed().size();
        int open = detail.open().size();
        long before = detail.partitions() - (detail.done() + failed + open + detail.left());
        return "%d of %d done".formatted(detail.done(), detail.partitions())
                + (failed == 0 ? "" : ", " + failed + " failed")
                + (open == 0 ? "" : ", " + open + " running")
                + (detail.left() == 0 ? "" : ", " + detail.left() + " left")
                + (before <= 0 ? "" : ", " + before + " already complete");
    }

    void printPlan(BackfillService.BackfillPlan plan) {
        List<String> runs = plan.runs();
        console.line(
                "%s, %s to %s: %d of %d partitions would run, at most %d at a time."
                        .formatted(
                                plan.deployment(),
                                plan.first(),
                                plan.last(),
                                runs.size(),
                                plan.partitions(),
                                plan.together()));
        runs.stream().limit(SHOWN_MAX).forEach(it -> console.line("  " + it));
        if (runs.size() > SHOWN_MAX) {
            console.line("  and " + (runs.size() - SHOWN_MAX) + " more; use --json to list all");
        }
        if (runs.size() < plan.partitions()) {
            console.line("The other partitions are already complete; use --again to rerun them.");
        }
        if (plan.obstacle() != null) {
            console.line("No run can start now: " + plan.obstacle() + ".");
        }
        console.line("Nothing was started.");
    }

    void printList(List<BackfillDetail> all) {
        if (all.isEmpty()) {
            console.line(
                    "No backfills yet. Start one with 'runi backfill NAME --from 2026-01-01'.");
            return;
        }
        Table table = new Table("BACKFILL", "DEPLOYMENT", "FROM", "TO", "PROGRESS");
        for (BackfillDetail each : all) {
            table.row(
                    each.id(),
                    each.deployment(),
                    each.first(),
                    each.last(),
                    progress(each) + (each.stopped() ? ", stopped" : ""));
        }
        table.print(console.out(), "");
    }

    /** Prints the progress of a backfill, its failures, and why it does not continue. */
    public void print(BackfillDetail detail) {
        Backfill backfill = detail.backfill();
        console.line(
                "Backfill %s of %s, %s to %s: %s"
                        .formatted(
                                backfill.id(),
                                backfill.deployment(),
                                backfill.first(),
                                backfill.last(),
                                progress(detail)));
        if (detail.obstacle() != null) {
            console.line("  No run can start now: " + detail.obstacle() + ".");
        } else if (detail.left() > 0 && !session.kernel().server()) {
            console.line("  No server is running. Start one with 'runi server start'.");
        }
        if (detail.end() != null) {
            console.line("  Estimated completion: " + detail.end() + ".");
        }
        backfill.failed()
                .keys()
                .limit(SHOWN_MAX)
                .forEach(it ->
                        console.line(
                                "  failed "
                                        + it
                                        + ": "
                                        + reason(backfill.reasons().getOrDefault(it.text(), ""))));
        long more = backfill.failed().size() - SHOWN_MAX;
        if (more > 0) {
            console.line("  and " + more + " more; use --json to list all");
        }
        if (!backfill.failed().isEmpty() && backfill.decided()) {
            console.line(
                    "  After fixing the cause, run: runi backfill %s --from %s --to %s"
                            .formatted(
                                    session.address(backfill.deployment(), backfill.herd()),
                                    backfill.first(),
                                    backfill.last()));
        }
    }

    private static String reason(String reason) {
        if (reason.isEmpty()) {
            return "see 'runi runs list'";
        }
        return Character.isDigit(reason.charAt(0)) ? "run " + reason : reason;
    }
}
