package io.runink.connector.excel;

import io.runink.api.error.EditDistance;
import io.runink.api.error.RuninkException;
import io.runink.connector.excel.Book.Sheet;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import java.util.ArrayList;
import java.util.List;

/** Selects the sheet to read, and reports the others. */
final class SheetChoice {

    /** Limits on the search for values. A sheet beyond them is assumed to have some. */
    private static final int PROBED_SHEETS_MAX = 256;

    private static final int PROBED_ROWS_MAX = 200;
    private static final long PROBED_BYTES_MAX = 2 << 20;

    /** A sheet with less than this fraction of another's cells is taken for a cover or notes. */
    private static final int COVER_RATIO = 10;

    private SheetChoice() {}

    /**
     * The result of reading the first rows of a sheet.
     *
     * @param filled whether the sheet has any value
     * @param cells the number of values below its first row
     */
    private record Probe(Sheet sheet, boolean filled, int cells) {}

    static Sheet of(Book book, SourceContext context) {
        SourceColumns columns = context.columns();
        boolean guesses = columns.preview() && columns.expected() == 0;
        String name = context.option("sheet").orElse("");
        Sheet chosen = name.isEmpty() ? book.sheets().getFirst() : named(book, name);
        if (book.sheets().size() == 1 || (!name.isEmpty() && !guesses)) {
            return chosen;
        }
        List<Probe> probes = new ArrayList<>();
        int rows = guesses ? PROBED_ROWS_MAX : 1;
        for (Sheet sheet : book.sheets()) {
            boolean probed = probes.size() < PROBED_SHEETS_MAX;
            probes.add(probed ? probe(book, sheet, rows) : new Probe(sheet, true, 0));
        }
        boolean detects = guesses && name.isEmpty() && context.option("range").isEmpty();
        Sheet read = detects ? firstTable(probes) : chosen;
        List<String> others =
                probes.stream()
                        .filter(it -> it.filled() && !it.sheet().equals(read))
                        .map(it -> it.sheet().name())
                        .toList();
        columns.unread(SourceColumns.Part.SHEETS, others, "to read another, specify sheet=\"…\"");
        if (detects && !(others.isEmpty() && read.equals(chosen))) {
            columns.propose(
                    "sheet", read.name(), "it is the first sheet with a table of significant size");
        } else if (name.isEmpty() && read.hidden()) {
            columns.warn(
                    ExcelError.HIDDEN_SHEET.problem(
                            "the first sheet, '" + read.name() + "', is read although it is hidden",
                            "select a sheet with sheet=\"…\""));
        }
        return read;
    }

    private static Sheet named(Book book, String name) {
        List<String> names = book.sheets().stream().map(Sheet::name).toList();
        if (names.contains(name)) {
            return book.sheets().get(names.indexOf(name));
        }
        throw ExcelError.NO_SHEET.exception(
                "sheet '%s' does not exist, expected one of '%s'"
                        .formatted(name, String.join("', '", names)),
                EditDistance.nearest(name, names)
                        .map(it -> "did you mean '" + it + "'?")
                        .orElse("correct 'sheet'"));
    }

    private static Sheet firstTable(List<Probe> probes) {
        List<Probe> filled = probes.stream().filter(Probe::filled).toList();
        List<Probe> visible = filled.stream().filter(it -> !it.sheet().hidden()).toList();
        List<Probe> candidates = visible.isEmpty() ? filled : visible;
        int most = candidates.stream().mapToInt(Probe::cells).max().orElse(0);
        return candidates.stream()
                .filter(it -> it.cells() * COVER_RATIO >= most)
                .findFirst()
                .orElse(probes.getFirst())
                .sheet();
    }

    private static Probe probe(Book book, Sheet sheet, int rowsMax) {
        int count = 0;
        int cells = 0;
        try (Xml xml = book.archive().peek(sheet.part(), PROBED_BYTES_MAX)) {
            SheetRows rows = new SheetRows(book, xml, SheetRows.Strings.ANY);
            for (SheetRows.Row row; count < rowsMax && (row = rows.next()) != null; ) {
                cells += count == 0 ? 0 : row.cells().size();
                count += row.cells().isEmpty() ? 0 : 1;
            }
            return new Probe(sheet, count > 0, cells);
        } catch (RuninkException _) {
            // A damaged sheet fails the run only if it is the one that is read.
            return new Probe(sheet, true, cells);
        }
    }
}
