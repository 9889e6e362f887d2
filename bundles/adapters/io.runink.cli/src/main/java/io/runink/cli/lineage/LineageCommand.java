package io.runink.cli.lineage;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.lineage.LineageQueries.LineageGraph;
import io.runink.service.lineage.LineageQueries.LineageQuery;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the upstream and downstream lineage of a dataset or column. */
@Command(
        name = "lineage",
        description = {
            "Show the upstream and downstream lineage of a dataset or column.",
            "",
            "Covers all pipelines and runs whose lineage the home retains, and recorded pipelines"
                    + " that have not run yet. A run that replaces a dataset also replaces its"
                    + " earlier lineage."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi lineage out/sales.csv",
            "  runi lineage out/sales.csv.email --up",
            "  runi lineage postgres://db.example.org/shop/orders --down --depth 1",
            "  runi lineage out/sales.csv --at 2026-12-01T06:00:00Z"
        })
public final class LineageCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Parameters(
            paramLabel = "DATASET[.COLUMN]",
            description =
                    "Dataset URI as written in scenarios, a file path, or a unique suffix of"
                            + " either.")
    String dataset = "";

    @Option(names = "--up", description = "Show only upstream lineage.")
    boolean up;

    @Option(names = "--down", description = "Show only downstream lineage.")
    boolean down;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Show the lineage as of this time: 2026-12-01T06:00:00Z, or 2026-12-01 for"
                            + " the end of that day (UTC).")
    String at = "";

    @Option(
            names = "--depth",
            paramLabel = "N",
            defaultValue = "0",
            description = "Maximum number of consecutive pipelines to follow (default: all).")
    int depth;

    private final Session session;

    public LineageCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        LineageGraph graph =
                session.need(LineageQueries.class)
                        .trace(session.caller(), new LineageQuery(dataset, up, down, at, depth));
        return session.answer(graph, () -> new TraceScreen(session, graph).print());
    }
}
