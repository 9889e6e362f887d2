package io.runink.cli.console;

import io.runink.api.error.PlainText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A text table with aligned columns. A heading with a leading space marks a numeric column. */
public final class Table {

    private static final String GAP = "  ";

    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        this.headings = List.of(headings);
    }

    /** Adds a row, which must have one cell for each heading. */
    public Table row(String... cells) {
        if (cells.length != headings.size()) {
            throw new IllegalArgumentException(cells.length + " cells for " + headings);
        }
        // Escape before measuring, because escaped text is wider.
        rows.add(Stream.of(cells).map(PlainText::line).toList());
        return this;
    }

    /** Prints the table, with each line indented. */
    public void print(PrintWriter out, String indent) {
        int columns = headings.size();
        int[] widths = new int[columns];
        List<String> titles = headings.stream().map(String::strip).toList();
        for (int column = 0; column < columns; column++) {
            widths[column] = width(titles.get(column));
            for (List<String> row : rows) {
                widths[column] = Math.max(widths[column], width(row.get(column)));
            }
        }
        out.println(indent + line(titles, widths));
        for (List<String> row : rows) {
            out.println(indent + line(row, widths));
        }
    }

    private String line(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            String cell = cells.get(column);
            String padding = " ".repeat(widths[column] - width(cell));
            boolean number = headings.get(column).startsWith(" ");
            line.append(column == 0 ? "" : GAP).append(number ? padding + cell : cell + padding);
        }
        return line.toString().stripTrailing();
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
