package io.runink.cli.run;

import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.quarantine.ListOptions;
import io.runink.cli.quarantine.QuarantineScreen;
import io.runink.cli.quarantine.RepairOptions;
import io.runink.cli.quarantine.RowSelectionOptions;
import io.runink.cli.quarantine.ShowOptions;
import io.runink.cli.refresh.RefreshScreen;
import io.runink.service.ProblemDetail;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.DiscardRequest;
import io.runink.service.quarantine.QuarantineService.DiscardResult;
import io.runink.service.quarantine.QuarantineService.FixResult;
import io.runink.service.quarantine.QuarantineService.QuarantinePage;
import io.runink.service.quarantine.QuarantineService.QuarantineSummary;
import io.runink.service.quarantine.QuarantineService.ReplayRequest;
import io.runink.service.quarantine.QuarantineService.ReplayResult;
import io.runink.service.quarantine.QuarantineService.SubmittedReplay;
import io.runink.service.quarantine.QuarantineService.SummaryQuery;
import io.runink.service.quarantine.QuarantineService.WithdrawRequest;
import io.runink.service.quarantine.QuarantineService.WithdrawResult;
import io.runink.service.run.RunExitStatus;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, repairs and discards rejected rows. */
@Command(
        name = "quarantine",
        addMethodSubcommands = false,
        description = {
            "Inspect, repair, replay or discard rejected rows.",
            "",
            "With a run ID, prints the run's dead-letter queue, one row per line. Personal values"
                    + " were masked when the queue was written."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi quarantine list --by rule",
            "  runi quarantine 01J9 --rule price.range --limit 20 > rejected.jsonl"
        })
public final class QuarantineCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Parameters(
            paramLabel = "ID",
            arity = "0..1",
            description = "Run ID, or a unique prefix of it.")
    String id = "";

    @Mixin ShowOptions rows = new ShowOptions();

    private final Session session;

    public QuarantineCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        QuarantinePage page = service().rows(session.caller(), rows.query(id));
        Console console = session.console();
        return session.answer(page, () -> page.rows().forEach(it -> console.line(it.text())));
    }

    @Command(
            name = "list",
            description = {
                "Count rejected rows and open rows (those that still need a decision).",
                "",
                "Includes recent runs, and older runs whose rejected rows are still retained."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi quarantine list",
                "  runi quarantine list --by rule --pipeline orders --open"
            })
    int list(@Mixin StandardOptions standardOptions, @Mixin ListOptions options) {
        SummaryQuery query = options.query();
        QuarantineSummary summary = service().summarize(session.caller(), query);
        return session.answer(summary, () -> screen().print(summary, query.open()));
    }

    @Command(
            name = "show",
            description = "Show a run's rejected rows with their origin, violated rules and state.",
            footer = "  runi quarantine show 01J9 --open --rule price.range")
    int show(
            @Mixin StandardOptions standardOptions,
            @Mixin RunArgument run,
            @Mixin ShowOptions options) {
        QuarantinePage page = service().rows(session.caller(), options.query(run.id));
        return session.answer(page, () -> screen().print(page));
    }

    @Command(
            name = "fix",
            description = {
                "Dry-run a replay: show how many rejected rows would pass, and why the others"
                        + " would not.",
                "",
                "Rows can be tested unchanged, with corrected values, or through a newer"
                        + " pipeline. Nothing is written. Exits with status 1 if any row would be"
                        + " rejected again."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi quarantine fix 01J9 --rule price.greater-than --set 'price = price * -1.0'",
                "  runi quarantine 01J9 > rejected.jsonl    # then correct it",
                "  runi quarantine fix 01J9 --file rejected.jsonl",
                "  runi quarantine fix out/rejected.json --scenario orders.dsl --contract"
                        + " Orders.java"
            })
    int fix(@Mixin StandardOptions standardOptions, @Mixin RepairOptions options) {
        FixResult result = service().fix(session.caller(), options.request(session));
        List<Problem> problems = ProblemDetail.problems(result.problems());
        Console console = session.console();
        console.answer(result, () -> screen().print(result));
        console.warn(result.warnings());
        console.error(problems);
        if (!result.status().equals(RunStatus.COMPLETED.text())) {
            int gravest = problems.isEmpty() ? 0 : new RuninkException(problems).exit().code();
            return Math.max(gravest, ExitStatus.BAD_INPUT.code());
        }
        return result.rejected() == 0 ? ExitStatus.DONE.code() : ExitStatus.FINDINGS.code();
    }

    @Command(
            name = "replay",
            description = {
                "Send rejected rows through the rest of their pipeline, each exactly once.",
                "",
                "Rows that are rejected again go to the quarantine of the new run. An output that"
                        + " every run replaces is rebuilt from all rows."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi quarantine replay 01J9 --file rejected.jsonl",
                "  runi quarantine replay 01J9 --rule customer.references --json"
            })
    int replay(
            @Mixin StandardOptions standardOptions,
            @Mixin RepairOptions options,
            @Mixin WaitOptions waiting) {
        ReplayRequest request = new ReplayRequest(options.request(session), waiting.longest());
        Console console = session.console();
        if (waiting.detach) {
            SubmittedReplay queued = service().submitReplay(session.caller(), request);
            console.answer(queued, () -> console.line(queued.run()));
            return ExitStatus.DONE.code();
        }
        ReplayResult replay = service().replay(session.caller(), request);
        RunReport report = replay.result().report();
        RunScreen screen = new RunScreen(console, session.folders());
        console.answer(
                replay,
                () -> {
                    console.line(
                            "Replay of "
                                    + console.numbers().count(replay.scope().replayed(), "row")
                                    + " that run "
                                    + replay.scope().parent()
                                    + " rejected:");
                    screen.print(report);
                    if (report.problems().isEmpty()) {
                        screen().print(replay.scope());
                    }
                    new RefreshScreen(session).offer(report.herd());
                });
        console.warn(report.warnings());
        console.error(report.problems());
        return RunExitStatus.of(report);
    }

    @Command(
            name = "discard",
            description = {
                "Discard open rows that will not be repaired.",
                "",
                "The rows remain in the dead-letter queue, with the reason."
            },
            footer =
                    "  runi quarantine discard 01J9 --rule id.required --reason 'test orders of"
                            + " the shop'")
    int discard(
            @Mixin StandardOptions standardOptions,
            @Mixin RunArgument run,
            @Mixin RowSelectionOptions chosen,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            required = true,
                            description =
                                    "Reason for discarding the rows, which is stored with them.")
                    String reason) {
        DiscardResult result =
                service()
                        .discard(
                                session.caller(),
                                new DiscardRequest(run.id, chosen.filter(), reason));
        Console console = session.console();
        String count = console.numbers().count(result.discarded(), "row");
        return session.answer(result, "Discarded " + count + " of run " + result.run() + ".");
    }

    @Command(
            name = "withdraw",
            description = "Stop later runs from applying the corrections of replayed rows.",
            footer = "  runi quarantine withdraw 01J9 --rows 3")
    int withdraw(
            @Mixin StandardOptions standardOptions,
            @Mixin RunArgument run,
            @Mixin RowSelectionOptions chosen) {
        WithdrawResult result =
                service().withdraw(session.caller(), new WithdrawRequest(run.id, chosen.filter()));
        Console console = session.console();
        String count = console.numbers().count(result.withdrawn(), "correction");
        return session.answer(
                result,
                () -> {
                    console.line("Withdrew " + count + ". The outputs are unchanged.");
                    new RefreshScreen(session).offer(result.herd());
                });
    }

    private QuarantineService service() {
        return session.need(QuarantineService.class);
    }

    private QuarantineScreen screen() {
        return new QuarantineScreen(session.console());
    }
}
