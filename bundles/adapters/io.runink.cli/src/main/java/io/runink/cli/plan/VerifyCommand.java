package io.runink.cli.plan;

import io.runink.api.error.ExitStatus;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.cli.scenario.PipelineOptions;
import io.runink.service.verify.VerifyService;
import io.runink.service.verify.VerifyService.TargetCounts;
import io.runink.service.verify.VerifyService.VerifiedTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code runi verify}. */
@Command(
        name = "verify",
        description = {
            "Compare the targets of a pipeline with its sources.",
            "",
            "Applies the steps and masks to all source rows, compares the result with each target"
                    + " by key, and writes nothing. Exits with status 1 if rows differ, or else 5"
                    + " if a target could not be verified."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi verify --scenario features/shop.dsl", "  runi verify shop --sink orders"})
public final class VerifyCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();
    @Mixin PipelineOptions pipeline = new PipelineOptions();

    @Parameters(arity = "0..1", paramLabel = "DEPLOYMENT", description = "Deployment to verify.")
    String deployment = "";

    @Option(names = "--sink", paramLabel = "NAME", description = "Only this sink. Repeatable.")
    List<String> sinks = new ArrayList<>();

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set a parameter.")
    List<String> parameters = new ArrayList<>();

    @Option(names = "--partition", paramLabel = "P", description = "Partition to verify.")
    String partition = "";

    @Option(names = "--limit", paramLabel = "N", description = "Rows of each kind (default: 10).")
    @Nullable Integer limit;

    @Option(names = "--unmasked", description = "Show personal values. Requires run.output.")
    boolean unmasked;

    private final Session session;

    public VerifyCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        var request =
                new VerifyService.VerifyRequest(
                        deployment,
                        pipeline.herd().isEmpty() ? session.herd() : pipeline.herd(),
                        pipeline.source(session),
                        parameters,
                        partition,
                        sinks,
                        limit,
                        unmasked);
        var result = session.need(VerifyService.class).verify(session.caller(), request);
        session.console().answer(result, () -> print(session.console(), result.targets()));
        return switch (result.verdict()) {
            case SAME -> 0;
            case DIFFERENT -> ExitStatus.FINDINGS.code();
            case UNVERIFIED -> ExitStatus.RUN_FAILED.code();
        };
    }

    private static void print(Console console, List<VerifiedTarget> targets) {
        String headings = "SINK,RESULT, SAME, MISSING, EXTRA, CHANGED, UNREADABLE, REJECTED";
        Table table = new Table(headings.split(",", -1));
        for (VerifiedTarget it : targets) {
            TargetCounts n = it.counts();
            List<String> cells = new ArrayList<>(List.of(it.sink(), it.verdict().text()));
            List.of(n.same(), n.missing(), n.extra(), n.changed(), n.unreadable(), n.rejected())
                    .forEach(count -> cells.add(console.numbers().count(count)));
            table.row(cells.toArray(String[]::new));
        }
        table.print(console.out(), "");
        for (VerifiedTarget it : targets) {
            if (!it.rows().isEmpty() || !it.notes().isEmpty() || !it.columns().isEmpty()) {
                console.line("");
                console.line(it.sink() + ": " + it.uri());
            }
            for (var row : it.rows()) {
                String details =
                        row.details().isEmpty() ? "" : "  " + String.join("; ", row.details());
                console.line("  %-10s  %s%s".formatted(row.kind().text(), row.key(), details));
            }
            it.columns()
                    .forEach((name, rows) ->
                            console.line(
                                    "  column '"
                                            + name
                                            + "' differs in "
                                            + console.numbers().count(rows, "row")));
            it.notes().forEach(note -> console.line("  note: " + note));
        }
    }
}
