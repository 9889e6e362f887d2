package io.runink.cli.run;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.why.RowScreen;
import io.runink.service.ServiceError;
import io.runink.service.provenance.RowProvenance;
import io.runink.service.provenance.RowProvenance.FileLine;
import io.runink.service.provenance.RowProvenance.OutputRowQuery;
import io.runink.service.provenance.RowProvenance.RowExplanation;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Explains why a run or deployment waits, or where a row came from. */
@Command(
        name = "why",
        description = {
            "Explain why a run is waiting and what would let it start, or where a row came from.",
            "",
            "For a waiting run, the last line suggests a change, which Runink tests by"
                    + " repeating the scheduling decision. For a deployment, shows which"
                    + " scheduled times"
                    + " had a run and why the others did not. For a written or rejected row,"
                    + " shows its source line, the steps that it passed through and the rules"
                    + " that it violated."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi why 01J9",
            "  runi why daily-orders",
            "  runi why out/orders.csv:42",
            "  runi why out/rejected.json:1",
            "  runi why 01J9 --output orders --row 41"
        })
public final class WhyCommand implements Callable<Integer> {

    private static final Pattern FILE_LINE = Pattern.compile("(.+):([1-9][0-9]{0,17})");

    @Mixin StandardOptions standard = new StandardOptions();

    @Parameters(
            paramLabel = "ID|NAME|FILE:LINE",
            description =
                    "ID of a run, workflow or backfill, deployment name, or a line of a run's"
                            + " output file (the row number if the format has no lines).")
    String what = "";

    @Option(
            names = "--output",
            paramLabel = "NAME",
            description =
                    "With a run ID and --row: the sink that wrote the row, or 'dlq' (default: the"
                            + " first sink).")
    String output = "";

    @Option(
            names = "--row",
            paramLabel = "N",
            description = "Number of the output row to trace, starting at 1.")
    @Nullable Long row;

    private final Session session;

    public WhyCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {

        Optional<RowExplanation> explanation = explainRow();
        if (explanation.isPresent()) {
            RowScreen screen = new RowScreen(session.console());
            return session.answer(explanation.get(), () -> screen.print(explanation.get()));
        }
        new WaitScreen(session).answer(what);
        return 0;
    }

    /** Returns empty if the argument is not a row. */
    private Optional<RowExplanation> explainRow() {
        Long number = row;
        if (number != null) {
            return Optional.of(
                    session.need(RowProvenance.class)
                            .explainRow(
                                    session.caller(), new OutputRowQuery(what, output, number)));
        }
        if (!output.isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--output' requires '--row'",
                    "add the row number, starting at 1, such as --row 41");
        }
        Matcher parts = FILE_LINE.matcher(what);
        if (!parts.matches()) {
            return Optional.empty();
        }
        FileLine line =
                new FileLine(
                        session.folders().input(parts.group(1)), Long.parseLong(parts.group(2)));
        return session.folders()
                .existingFile(parts.group(1))
                .map(_ -> session.need(RowProvenance.class).explainLine(session.caller(), line));
    }
}
