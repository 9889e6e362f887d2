package io.runink.cli.dataset;

import io.runink.api.error.Problem;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetPreview;
import io.runink.service.preview.DatasetRows;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a SELECT over datasets. */
@Command(
        name = "query",
        description = {
            "Run a DuckDB SELECT statement on datasets. Each dataset is a table named after its"
                    + " file or table; the first is also named input.",
            "",
            "The query runs in a slice and can read only the specified datasets. Columns that a"
                    + " contract in the workspace marks as personal or masked are omitted."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  runi query \"SELECT store, sum(amount) FROM sales GROUP BY store\" data/sales.csv",
            "  runi query \"SELECT state, count(*) FROM orders GROUP BY state\" \\",
            "      postgres://db.example.org/shop/orders --user reader --secret shop"
        })
public final class QueryCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin SourceOptions source = new SourceOptions();

    @Parameters(index = "0", paramLabel = "SELECT", description = "The query.")
    String query = "";

    @Parameters(
            index = "1..*",
            paramLabel = "URI",
            arity = "1..*",
            description = "Files, or URIs such as csv://data/a.txt.")
    List<String> uris = new ArrayList<>();

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Also write the result to this HTML file.")
    @Nullable String html;

    private final Session session;

    public QueryCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        DatasetRows rows =
                session.need(DatasetPreview.class)
                        .query(
                                session.caller(),
                                new DatasetPreview.SqlQuery(
                                        source.herd, query, uris, source.values(uris)));
        if (rows.skipped() > 0) {
            String skipped = session.console().numbers().count(rows.skipped(), "row");
            Problem warning =
                    ServiceError.ROWS_LEFT_OUT.problem(
                            "the result omits " + skipped + " that could not be read",
                            "generate a copy with 'runi new URI --to out/copy.parquet' and run it:"
                                    + " it keeps such values as strings, or rejects their rows"
                                    + " with the reason");
            session.console().warn(List.of(warning));
        }
        PreviewScreen.answer(session, rows, html);
        return 0;
    }
}
