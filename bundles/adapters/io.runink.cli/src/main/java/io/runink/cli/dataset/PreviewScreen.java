package io.runink.cli.dataset;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Frequent;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.service.preview.DatasetProfile;
import io.runink.service.preview.DatasetRows;
import io.runink.service.preview.WrittenRows.OutputPreview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the rows or the profile of a dataset, and optionally writes them to an HTML file. */
public final class PreviewScreen {

    private static final int FREQUENT = 3;

    private static final List<String> PROFILE_COLUMNS =
            List.of("column", "filled", "distinct", "form", "least", "most", "frequent");

    private PreviewScreen() {}

    /** Prints the output of a run. */
    public static void answer(Session session, OutputPreview preview) {
        if (preview.profile() != null) {
            answer(session, preview.profile(), null);
        } else if (preview.head() != null) {
            answer(session, preview.head(), null);
        }
    }

    static void answer(Session session, DatasetRows rows, @Nullable String html) {
        List<List<Optional<String>>> cells = new ArrayList<>();
        for (Map<String, String> row : rows.rows()) {
            cells.add(rows.columns().stream().map(it -> Optional.ofNullable(row.get(it))).toList());
        }
        RowsTable table = new RowsTable(rows.title(), rows.columns(), cells);
        table.writePage(session, html);
        Console console = session.console();
        console.answer(
                rows,
                () -> {
                    if (cells.isEmpty()) {
                        console.line("No rows.");
                    } else {
                        table.print(console);
                    }
                });
        console.warn(rows.warnings());
    }

    static void answer(Session session, DatasetProfile profile, @Nullable String html) {
        Console console = session.console();
        RowsTable table =
                new RowsTable(
                        profile.dataset() + ", " + console.numbers().count(profile.rows(), "row"),
                        PROFILE_COLUMNS,
                        profile.columns().stream().map(it -> row(console, it)).toList());
        table.writePage(session, html);
        console.answer(
                profile,
                () -> {
                    console.line(table.title());
                    if (profile.malformed() > 0) {
                        console.line(
                                console.numbers().count(profile.malformed())
                                        + " of them cannot be read.");
                    }
                    table.print(console);
                });
        console.warn(profile.warnings());
    }

    private static List<Optional<String>> row(Console console, ColumnProfile column) {
        NumberFormatter numbers = console.numbers();
        String filled = column.rows() == 0 ? "" : column.present() * 100 / column.rows() + " %";
        String form =
                column.forms().entrySet().stream()
                        .max(Comparator.comparingLong(Map.Entry::getValue))
                        .map(Map.Entry::getKey)
                        .orElse("");
        List<Optional<String>> cells = new ArrayList<>();
        cells.add(Optional.of(column.name()));
        cells.add(Optional.of(filled));
        cells.add(Optional.of(column.distinct() < 0 ? "many" : numbers.count(column.distinct())));
        cells.add(Optional.of(form));
        cells.add(Optional.of(column.least()).filter(it -> !it.isEmpty()));
        cells.add(Optional.of(column.most()).filter(it -> !it.isEmpty()));
        cells.add(
                Optional.of(
                                column.frequent().stream()
                                        .limit(FREQUENT)
                                        .map(Frequent::text)
                                        .collect(Collectors.joining(", ")))
                        .filter(it -> !it.isEmpty()));
        return cells;
    }
}
