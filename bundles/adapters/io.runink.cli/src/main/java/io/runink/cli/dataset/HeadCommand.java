package io.runink.cli.dataset;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.preview.DatasetPreview;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the first rows of a dataset. */
@Command(
        name = "head",
        description = {
            "Show the first rows of a dataset, as stored in its source.",
            "",
            "Values that a contract in the workspace marks as personal or masked are shown as ***."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi head data/orders.csv",
            "  runi head -n 50 out/orders.parquet --html orders.html",
            "  runi head postgres://db.example.org/shop/orders --user reader --secret shop"
        })
public final class HeadCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin SourceOptions source = new SourceOptions();

    @Parameters(paramLabel = "URI", description = "A file, or a URI such as csv://data/a.txt.")
    String uri = "";

    @Option(
            names = {"-n", "--rows"},
            paramLabel = "N",
            description = "Number of rows (default: 10).")
    @Nullable Long rows;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Also write the rows to this HTML file.")
    @Nullable String html;

    private final Session session;

    public HeadCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        DatasetPreview.Sample sample = new DatasetPreview.Sample(source.locate(uri), rows);
        PreviewScreen.answer(
                session, session.need(DatasetPreview.class).head(session.caller(), sample), html);
        return 0;
    }
}
