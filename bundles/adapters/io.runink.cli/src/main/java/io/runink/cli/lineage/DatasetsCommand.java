package io.runink.cli.lineage;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.cli.refresh.RefreshScreen;
import io.runink.service.catalog.DatasetDetail;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.catalog.PipelineCatalog.CatalogName;
import io.runink.service.catalog.PipelineCatalog.CatalogQuery;
import io.runink.service.catalog.PipelineCatalog.Dataset;
import io.runink.service.catalog.PipelineCatalog.DatasetList;
import io.runink.service.catalog.PipelineCatalog.DatasetUse;
import io.runink.service.refresh.RefreshService;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and shows datasets. */
@Command(
        name = "datasets",
        addMethodSubcommands = false,
        description = "List and show the datasets that pipelines read and write.",
        synopsisSubcommandLabel = "(list | show | status)",
        footerHeading = "%nExample:%n",
        footer = "  runi datasets list")
public final class DatasetsCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public DatasetsCommand(Session session) {
        this.session = session;
    }

    @Command(
            name = "list",
            description = "List datasets with the pipelines that write and read them.",
            footer = "  runi datasets list --herd shop --json")
    int list(@Mixin StandardOptions standard, @Mixin HerdFilter herd, @Mixin PageOptions page) {
        DatasetList list =
                session.need(PipelineCatalog.class)
                        .datasets(session.caller(), new CatalogQuery(herd.name, page.request()));
        return session.answer(list, () -> print(list));
    }

    @Command(
            name = "show",
            description = "Show the columns, masks, state, pipelines and changes of a dataset.",
            footer = "  runi datasets show out/sales.csv")
    int show(
            @Mixin StandardOptions standard,
            @Mixin HerdFilter herd,
            @Parameters(
                            paramLabel = "DATASET",
                            description = "Dataset URI or path, or a unique suffix of either.")
                    String name) {
        DatasetDetail found =
                session.need(PipelineCatalog.class)
                        .detail(session.caller(), new CatalogName(herd.name, name));
        return session.answer(found, new DatasetScreen(session, found)::print);
    }

    @Command(
            name = "status",
            description = "Show whether datasets are current, outdated, incomplete or failed.",
            footer = "  runi datasets status marts.revenue --all")
    int status(
            @Mixin StandardOptions standard,
            @Mixin HerdFilter herd,
            @Mixin PageOptions page,
            @Option(names = "--all", description = "Include past partitions that are current.")
                    boolean all,
            @Parameters(
                            paramLabel = "DATASET",
                            arity = "0..1",
                            defaultValue = "",
                            description = "Dataset URI or path, or a suffix of either.")
                    String name) {
        RefreshService.DatasetStatusList list =
                session.need(RefreshService.class)
                        .states(
                                session.caller(),
                                new RefreshService.StateQuery(
                                        herd.name, name, all, page.request()));
        return session.answer(list, () -> new RefreshScreen(session).print(list.datasets()));
    }

    private void print(DatasetList list) {
        Console console = session.console();
        if (list.datasets().isEmpty()) {
            console.line("No datasets.");
            return;
        }
        Table table = new Table("HERD", "DATASET", "CONTRACT", "WRITTEN BY", "READ BY");
        for (Dataset it : list.datasets()) {
            table.row(
                    it.herd(),
                    it.uri(),
                    Objects.requireNonNullElse(it.contract(), "-"),
                    pipelines(it.writers()),
                    pipelines(it.readers()));
        }
        table.print(console.out(), "");
    }

    private static String pipelines(List<DatasetUse> uses) {
        List<String> names =
                uses.stream()
                        .map(it -> it.pipeline() + (it.former() ? " (earlier)" : ""))
                        .distinct()
                        .toList();
        return names.isEmpty() ? "-" : String.join(", ", names);
    }
}
