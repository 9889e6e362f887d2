package io.runink.cli.run;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.why.RowScreen;
import io.runink.service.provenance.RowProvenance;
import io.runink.service.provenance.RowProvenance.MissingRowQuery;
import io.runink.service.provenance.RowProvenance.MissingRows;
import io.runink.servicekit.file.PipedKey;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Explains why a row is missing. */
@Command(
        name = "why-not",
        description = {
            "Explain why a row is missing from a run's output.",
            "",
            "Searches the source for the row and reports whether it is absent, was rejected,"
                    + " filtered or dropped as a duplicate, or was in fact written. If the run's"
                    + " records are not sufficient, the run is repeated without writing outputs."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi why-not T-1042",
            "  runi why-not order_id=1042 --scenario 'Daily orders'",
            "  runi why-not booked_on=2026-12-21 --run 20261221-0600 --output sales",
            "  runi why-not - < key.txt"
        })
public final class WhyNotCommand implements Callable<Integer> {

    private static final String INPUT = "-";

    @Mixin StandardOptions standard = new StandardOptions();

    @Parameters(
            paramLabel = "KEY",
            description =
                    "Primary key value, or COLUMN=VALUE. Use - to read it from standard input,"
                            + " which hides it from other users of the machine.")
    String key = "";

    @Option(
            names = "--scenario",
            paramLabel = "S",
            description =
                    "Use the last run of this scenario (default: the last run in the workspace).")
    @Nullable String scenario;

    @Option(names = "--run", paramLabel = "ID", description = "Use this run.")
    @Nullable String run;

    @Option(
            names = "--output",
            paramLabel = "NAME",
            description = "Output that the row is missing from (default: all outputs).")
    String output = "";

    private final Session session;

    public WhyNotCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        MissingRowQuery query =
                new MissingRowQuery(
                        run,
                        scenario,
                        output,
                        key.equals(INPUT) ? PipedKey.read(session.in()) : key);
        MissingRows missing =
                session.need(RowProvenance.class).findMissing(session.caller(), query);
        return session.answer(missing, () -> new RowScreen(session.console()).print(missing));
    }
}
