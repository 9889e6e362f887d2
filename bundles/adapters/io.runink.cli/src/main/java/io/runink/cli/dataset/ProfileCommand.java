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

/** Shows statistics of the columns of a dataset. */
@Command(
        name = "profile",
        description = {
            "Show column statistics for a dataset: completeness, formats, ranges and most"
                    + " frequent values.",
            "",
            "No values are shown for columns that a contract in the workspace marks as personal"
                    + " or masked."
        },
        footerHeading = "%nExample:%n",
        footer = "  runi profile data/orders.csv --html orders.html")
public final class ProfileCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin SourceOptions source = new SourceOptions();

    @Parameters(paramLabel = "URI", description = "A file, or a URI such as csv://data/a.txt.")
    String uri = "";

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Number of rows to profile (default: all).")
    @Nullable Long rows;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Also write the profile to this HTML file.")
    @Nullable String html;

    private final Session session;

    public ProfileCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        DatasetPreview.Sample sample = new DatasetPreview.Sample(source.locate(uri), rows);
        PreviewScreen.answer(
                session,
                session.need(DatasetPreview.class).profile(session.caller(), sample),
                html);
        return 0;
    }
}
