package io.runink.cli.run;

import io.runink.api.access.Principal;
import io.runink.api.run.RunReport;
import io.runink.api.task.TaskChange.Choice;
import io.runink.cli.command.DurationConverter;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.dataset.PreviewScreen;
import io.runink.cli.receipt.ReceiptScreen;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunExitStatus;
import io.runink.service.run.RunResult;
import io.runink.service.run.RunService;
import io.runink.service.run.RunService.RetryCode;
import io.runink.service.run.RunService.RetryRequest;
import io.runink.service.run.RunService.RunId;
import io.runink.service.run.RunService.RunLineage;
import io.runink.service.run.RunService.RunList;
import io.runink.service.run.RunService.RunLogLine;
import io.runink.service.run.RunService.RunLogPage;
import io.runink.service.run.RunService.RunLogQuery;
import io.runink.service.run.RunService.RunLookup;
import io.runink.service.run.RunService.RunRowsQuery;
import io.runink.service.run.RunService.TaskDecision;
import io.runink.service.run.SubmittedRun;
import io.runink.service.run.TaskStatus;
import io.runink.service.workflow.WorkflowService;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and shows runs; cancels them, and publishes or discards those that are held. */
@Command(
        name = "runs",
        addMethodSubcommands = false,
        description = "List, inspect, cancel and retry runs; publish or discard held runs.",
        synopsisSubcommandLabel =
                "(list | show | rows | log | logs | artifacts | cancel | retry | decide |"
                        + " publish | discard | receipt | repeat | lineage)",
        footerHeading = "%nExample:%n",
        footer = "  runi runs list")
public final class RunsCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public RunsCommand(Session session) {
        this.session = session;
    }

    private RunService runs() {
        return session.need(RunService.class);
    }

    @Command(
            name = "list",
            description = {
                "List unfinished runs and the last 1,000 finished runs, newest first.",
                "",
                "With --since, also lists older runs whose history the home retains."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi runs list --json",
                "  runi runs list --since 2026-12-01",
                "  runi runs list --status failed --deployment daily-orders"
            })
    int list(@Mixin StandardOptions standard, @Mixin RunListOptions options) {
        Console console = session.console();
        RunList list = runs().list(session.caller(), options.request(console.json()));
        return session.answer(
                list,
                () ->
                        new RunDetails(session)
                                .printList(
                                        list.runs(),
                                        options.emptyText(
                                                list, session.who().equals(Principal.OWNER))));
    }

    @Command(
            name = "show",
            description = "Show a run's row counts per step, outputs and rejected rows.",
            footer = {"  runi runs show 01J9", "  runi runs show 01J9 --wait 10m"})
    int show(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Option(
                            names = "--wait",
                            paramLabel = "TIME",
                            converter = DurationConverter.class,
                            description =
                                    "Wait up to this long for the run to finish or be held, such"
                                            + " as 30s or 10m.")
                    @Nullable Duration wait) {
        RunDetail found = runs().show(session.caller(), new RunLookup(run.id, wait));
        return session.answer(found, () -> new RunDetails(session).print(found));
    }

    @Command(
            name = "rows",
            description = {
                "Show the first rows that a run wrote or, for a held run, would publish.",
                "",
                "Values that a contract marks as personal or masked are shown as ***. A later run"
                        + " may have replaced the file."
            },
            footerHeading = "%nExamples:%n",
            footer = {"  runi runs rows 01J9", "  runi runs rows 01J9 --output valid --profile"})
    int rows(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Option(
                            names = "--output",
                            paramLabel = "NAME",
                            description = "Sink name (default: the first sink).")
                    @Nullable String output,
            @Option(
                            names = {"-n", "--rows"},
                            paramLabel = "N",
                            defaultValue = "10",
                            description = "Number of rows (default: 10).")
                    long count,
            @Option(names = "--profile", description = "Show column statistics instead of rows.")
                    boolean profile) {
        RunRowsQuery query = new RunRowsQuery(run.id, Objects.toString(output, ""), count, profile);
        PreviewScreen.answer(session, runs().rows(session.caller(), query));
        return 0;
    }

    @Command(
            name = "log",
            description = {
                "Show the server's log entries for a run.",
                "",
                "For what its programs and steps printed, use 'runi runs logs'."
            },
            footer = "  runi runs log 01J9")
    int log(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Option(
                            names = "--after",
                            paramLabel = "N",
                            defaultValue = "0",
                            description =
                                    "Skip this many lines, such as those that you have already"
                                            + " read.")
                    int after) {
        RunLogPage log = runs().log(session.caller(), new RunLogQuery(run.id, after));
        Console console = session.console();
        return session.answer(
                log,
                () -> {
                    for (RunLogLine line : log.lines()) {
                        console.line(line.at() + " " + line.level() + " " + line.text());
                    }
                });
    }

    @Command(
            name = "logs",
            description = {
                "Show what the programs and steps of a run printed.",
                "",
                "Secrets are shown as ***. Requires the permission run.output."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi runs logs 01J9 --follow",
                "  runi runs logs 01J9 --step score --tail 50"
            })
    int logs(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Mixin RunOutputOptions options) {
        return new RunOutputScreen(session).print(options.query(run.id), options.follow);
    }

    @Command(
            name = "artifacts",
            description = "List or print the files that a task retained. Requires run.output.",
            footer = "  runi runs artifacts 01J9 compiled.sql")
    int artifacts(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "NAME",
                            description = "Artifact to print (default: list the names).")
                    @Nullable String name) {
        new TaskScreen(session).printArtifacts(run.id, name);
        return 0;
    }

    @Command(
            name = "cancel",
            description = {
                "Cancel a running or waiting run.",
                "",
                "Its processes are terminated, and none of its outputs are published."
            },
            footer = "  runi runs cancel 01J9")
    int cancel(@Mixin StandardOptions standard, @Mixin RunArgument run) {
        return finished(runs().cancel(session.caller(), new RunId(run.id)));
    }

    @Command(
            name = "retry",
            description = {
                "Retry a failed or canceled run.",
                "",
                "The retry uses the same inputs, partition and workspace. Work that another run"
                        + " has since completed is not repeated."
            },
            footerHeading = "%nExamples:%n",
            footer = {"  runi runs retry 01J9", "  runi runs retry 01J9 --code latest"})
    int retry(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Mixin WaitOptions waiting,
            @Option(
                            names = "--code",
                            paramLabel = "same|latest",
                            defaultValue = "same",
                            description =
                                    "DAG to use: 'same' is the original run's DAG; 'latest' is"
                                            + " the deployed DAG or, if there is none, the"
                                            + " scenario's most recently run DAG.")
                    RetryCode code) {
        RetryRequest request = new RetryRequest(run.id, code, waiting.longest(), false);
        Console console = session.console();
        if (!waiting.detach
                && code == RetryCode.SAME
                && session.need(WorkflowService.class)
                        .find(session.caller(), new WorkflowService.WorkflowId(run.id))
                        .isPresent()) {
            return new WorkflowsCommand(session).retry(standard, run.id, false, null);
        }
        if (waiting.detach) {
            SubmittedRun submitted = runs().submitRetry(session.caller(), request);
            return session.answer(submitted, submitted.run());
        }
        RunResult result = runs().retry(session.caller(), request);
        int _ = finished(result);
        console.error(result.report().problems());
        new RunOutputScreen(session).printLast(result.report(), console.err());
        return RunExitStatus.of(result.report());
    }

    @Command(
            name = "decide",
            description = {
                "Decide the unknown outcome of a run's task, or an approval that it waits for.",
                "",
                "After 'happened' or 'again', continue with 'runi runs retry'."
            },
            footer = "  runi runs decide 01J9 approve")
    int decide(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Parameters(
                            index = "1",
                            paramLabel = "CHOICE",
                            description = "happened, again, approve or reject.")
                    Choice choice) {
        TaskStatus task = runs().decide(session.caller(), new TaskDecision(run.id, choice));
        String next =
                choice == Choice.HAPPENED || choice == Choice.AGAIN
                        ? " To continue: runi runs retry " + task.run()
                        : "";
        return session.answer(task, "The decision is recorded." + next);
    }

    @Command(
            name = "publish",
            description = {
                "Publish the outputs of a held run.",
                "",
                "A run is held when a dataset-level rule requires a manual review; 'runi runs"
                        + " show ID' shows why. Publishing replaces the existing outputs, even if"
                        + " a later run wrote them."
            },
            footer = "  runi runs publish 01J9")
    int publish(@Mixin StandardOptions standard, @Mixin RunArgument run) {
        return finished(runs().publish(session.caller(), new RunId(run.id)));
    }

    @Command(
            name = "discard",
            description = "Discard a held run, or abandon a commit that cannot finish.",
            footer = "  runi runs discard 01J9")
    int discard(@Mixin StandardOptions standard, @Mixin RunArgument run) {
        return finished(runs().discard(session.caller(), new RunId(run.id)));
    }

    @Command(
            name = "receipt",
            description = {
                "Produce a receipt that proves what a run read and wrote, and that no row was"
                        + " lost or duplicated.",
                "",
                "The receipt is signed by this node. It contains names, counts and digests, but"
                        + " no row values. See"
                        + " docs/governance/receipts.md for a program that verifies it."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi runs receipt 01J9 --out receipt.json",
                "  runi runs receipt 01J9 --verify receipt.json",
                "  runi runs receipt 01J9 --unchanged"
            })
    int receipt(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Output file (default: standard output).")
                    String out,
            @Option(
                            names = "--verify",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description =
                                    "Verify that the outputs still match this receipt,"
                                            + " instead of producing one.")
                    String receipt,
            @Option(
                            names = "--unchanged",
                            description =
                                    "Verify that the outputs still match this node's record"
                                            + " of the run.")
                    boolean unchanged,
            @Option(names = "--partial", description = ReceiptScreen.PARTIAL) boolean partial) {
        return new ReceiptScreen(session, partial).receipt(run.id, out, receipt, unchanged);
    }

    @Command(
            name = "repeat",
            description = {
                "Repeat a completed run and check that it produces the same results.",
                "",
                "The repeat uses the same DAG, plugin builds and inputs. Its outputs are compared"
                        + " and discarded; existing outputs are not replaced."
            },
            footer = "  runi runs repeat 01J9")
    int repeat(
            @Mixin StandardOptions standard,
            @Mixin RunArgument run,
            @Option(names = "--partial", description = ReceiptScreen.PARTIAL) boolean partial) {
        return new ReceiptScreen(session, partial).repeat(run.id);
    }

    @Command(
            name = "lineage",
            description =
                    "Show the source columns that each output column of a run is derived from.",
            footer = "  runi runs lineage 01J9")
    int lineage(@Mixin StandardOptions standard, @Mixin RunArgument run) {
        RunLineage lineage = runs().lineage(session.caller(), new RunId(run.id));
        return session.answer(lineage, () -> new RunDetails(session).printLineage(lineage));
    }

    private int finished(RunResult result) {
        Console console = session.console();
        RunReport report = result.report();
        console.answer(result, () -> new TaskScreen(session).printEnd(report));
        console.warn(report.warnings());
        // Some outputs of an abandoned commit may be visible.
        console.warn(report.problems());
        return 0;
    }
}
