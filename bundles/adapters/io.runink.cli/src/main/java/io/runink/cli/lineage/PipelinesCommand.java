package io.runink.cli.lineage;

import io.runink.api.run.RunReport;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.catalog.PipelineCatalog.CatalogName;
import io.runink.service.catalog.PipelineCatalog.CatalogQuery;
import io.runink.service.catalog.PipelineCatalog.Pipeline;
import io.runink.service.catalog.PipelineCatalog.PipelineDetail;
import io.runink.service.catalog.PipelineCatalog.PipelineList;
import io.runink.service.catalog.PipelineCatalog.PipelineRunCounts;
import io.runink.service.run.RunSummary;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists and shows pipelines. */
@Command(
        name = "pipelines",
        addMethodSubcommands = false,
        description = "List and show pipelines that were recorded, deployed or run.",
        synopsisSubcommandLabel = "(list | show)",
        footerHeading = "%nExample:%n",
        footer = "  runi pipelines list")
public final class PipelinesCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public PipelinesCommand(Session session) {
        this.session = session;
    }

    @Command(
            name = "list",
            description = "List pipelines with their latest run.",
            footer = "  runi pipelines list --herd shop --json")
    int list(@Mixin StandardOptions standard, @Mixin HerdFilter herd, @Mixin PageOptions page) {
        PipelineList list =
                session.need(PipelineCatalog.class)
                        .pipelines(session.caller(), new CatalogQuery(herd.name, page.request()));
        return session.answer(list, () -> print(list));
    }

    @Command(
            name = "show",
            description = "Show the datasets, deployments and latest runs of a pipeline.",
            footer = "  runi pipelines show 'Daily orders'")
    int show(
            @Mixin StandardOptions standard,
            @Mixin HerdFilter herd,
            @Parameters(paramLabel = "NAME", description = "Scenario name.") String name) {
        PipelineDetail found =
                session.need(PipelineCatalog.class)
                        .pipeline(session.caller(), new CatalogName(herd.name, name));
        return session.answer(found, () -> print(found));
    }

    private void print(PipelineList list) {
        Console console = session.console();
        if (list.pipelines().isEmpty()) {
            console.line("No pipelines.");
            return;
        }
        Table table =
                new Table("HERD", "PIPELINE", " COMPLETED", " FAILED", "LATEST RUN", "STATUS");
        for (Pipeline it : list.pipelines()) {
            Optional<RunSummary> latest = it.runs().stream().findFirst();
            table.row(
                    it.herd(),
                    it.name(),
                    console.numbers().count(it.counts().completed()),
                    console.numbers().count(it.counts().failed()),
                    latest.map(RunSummary::run).orElse("-"),
                    latest.map(RunSummary::status).orElse("not run yet"));
        }
        table.print(console.out(), "");
    }

    private void print(PipelineDetail detail) {
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        Pipeline pipeline = detail.pipeline();
        PipelineRunCounts counts = pipeline.counts();
        console.line("Pipeline " + pipeline.name() + " in herd " + pipeline.herd());
        console.line("  DAG         " + pipeline.dag());
        pipeline.deployments().forEach(it -> console.line("  Deployment  " + it));
        detail.inputs().forEach(it -> console.line("  Reads       " + it));
        detail.outputs().forEach(it -> console.line("  Writes      " + it));
        console.line(
                "  Runs        %s completed, %s failed, %s cancelled, %s active"
                        .formatted(
                                numbers.count(counts.completed()),
                                numbers.count(counts.failed()),
                                numbers.count(counts.cancelled()),
                                numbers.count(counts.active())));
        if (!pipeline.runs().isEmpty()) {
            Table table = new Table("RUN", "STATUS", "PARTITION", " READ", " QUARANTINED");
            for (RunSummary run : pipeline.runs()) {
                RunReport.Rows rows = run.rows();
                table.row(
                        run.run(),
                        run.status(),
                        Objects.requireNonNullElse(run.partition(), "-"),
                        rows == null ? "-" : numbers.count(rows.read()),
                        rows == null ? "-" : numbers.count(rows.quarantined()));
            }
            console.line("");
            table.print(console.out(), "  ");
        }
    }
}
