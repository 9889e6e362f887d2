package io.runink.cli.dataset;

import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.servicekit.file.AtomicFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rows as a terminal table or a self-contained HTML page. Values are escaped in both.
 *
 * @param rows a cell for each column, empty if it has no value
 */
record RowsTable(String title, List<String> columns, List<List<Optional<String>>> rows) {

    /** Longer values are truncated in a terminal. */
    private static final int CELL_MAX = 32;

    private static final String STYLE =
            """
            :root{color-scheme:light dark}body{font:14px/1.5 system-ui,sans-serif;margin:2rem}
            h1{font-size:1.2rem}table{border-collapse:collapse}
            th,td{text-align:left;padding:.3rem .8rem;border-bottom:1px solid #8884;
            white-space:pre-wrap;vertical-align:top;max-width:40ch;overflow-wrap:anywhere}
            th{position:sticky;top:0;background:Canvas}td.none{color:#8888}
            """;

    /** Writes the page, unless the file name is null. */
    void writePage(Session session, @Nullable String html) {
        if (html != null) {
            AtomicFile.write(session.folders().file(html), html, html());
        }
    }

    void print(Console console) {
        Table table = new Table(columns.stream().map(RowsTable::cell).toArray(String[]::new));
        for (List<Optional<String>> row : rows) {
            table.row(row.stream().map(it -> cell(it.orElse(""))).toArray(String[]::new));
        }
        table.print(console.out(), "");
    }

    private static String cell(String value) {
        StringBuilder shown = new StringBuilder();
        value.codePoints()
                .limit(CELL_MAX + 1L)
                .forEach(it -> {
                    if (Character.isISOControl(it) || Character.getType(it) == Character.FORMAT) {
                        shown.append(it == '\n' ? "⏎" : "·");
                    } else {
                        shown.appendCodePoint(it);
                    }
                });
        return shown.codePointCount(0, shown.length()) <= CELL_MAX
                ? shown.toString()
                : shown.substring(0, shown.offsetByCodePoints(0, CELL_MAX - 1)) + "…";
    }

    String html() {
        StringBuilder page =
                new StringBuilder("<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">\n");
        page.append("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; ")
                .append("style-src 'unsafe-inline'\">\n<title>")
                .append(escaped(title))
                .append("</title>\n<style>")
                .append(STYLE)
                .append("</style>\n<h1>")
                .append(escaped(title))
                .append("</h1>\n<table>\n<tr>");
        columns.forEach(
                it -> page.append("<th scope=\"col\">").append(escaped(it)).append("</th>"));
        page.append("</tr>\n");
        for (List<Optional<String>> row : rows) {
            List<String> cells = new ArrayList<>();
            for (Optional<String> value : row) {
                cells.add(
                        value.map(it -> "<td>" + escaped(it) + "</td>")
                                .orElse("<td class=\"none\">–</td>"));
            }
            page.append("<tr>").append(String.join("", cells)).append("</tr>\n");
        }
        return page.append("</table>\n</html>\n").toString();
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
