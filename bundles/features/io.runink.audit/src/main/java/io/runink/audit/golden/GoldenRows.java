package io.runink.audit.golden;

import io.runink.api.error.Location;
import io.runink.api.error.RuninkException;
import io.runink.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Reads and writes golden files: one JSON object per line, in canonical form. */
final class GoldenRows {

    /** Golden files are reviewed by people, and are loaded into memory. */
    static final int ROWS_MAX = 100_000;

    private GoldenRows() {}

    /**
     * Reads a JSON Lines file.
     *
     * @param named the file's name for messages
     * @param without the columns to omit
     * @throws RuninkException if the file is unreadable, malformed or too large
     */
    public static List<GoldenRow> read(Path file, String named, Set<String> without) {
        List<GoldenRow> rows = new ArrayList<>();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // Editors put a byte-order mark before the first line.
                String plain = line.startsWith("\uFEFF") ? line.substring(1) : line;
                if (plain.isBlank()) {
                    continue;
                }
                if (rows.size() == ROWS_MAX) {
                    throw GoldenError.TOO_LARGE.exception(
                            "'" + named + "' has more than " + ROWS_MAX + " rows",
                            "use fewer rows; golden files are meant to be reviewed");
                }
                rows.add(row(plain, named, rows.size() + 1, without));
            }
        } catch (IOException e) {
            throw new RuninkException(
                    GoldenError.UNREADABLE.at(
                            Location.of(named),
                            "'" + named + "' cannot be read as UTF-8 rows",
                            "check that it exists and is readable, or regenerate it with --update"),
                    e);
        }
        return rows;
    }

    private static GoldenRow row(String line, String named, int number, Set<String> without) {
        try {
            SortedMap<String, String> cells = Json.members(line);
            cells.keySet().removeAll(without);
            return new GoldenRow(cells);
        } catch (IllegalArgumentException e) {
            // Reported below without the line, which may contain personal data.
        }
        throw new RuninkException(
                GoldenError.UNREADABLE.at(
                        new Location(named, number, 1),
                        "the line is not a JSON object",
                        "write one row per line, or regenerate the file with --update"));
    }

    /** Returns the content of a golden file. */
    public static String text(List<GoldenRow> rows) {
        StringBuilder text = new StringBuilder();
        RowDiff.sorted(rows).forEach(row -> text.append(row.json()).append('\n'));
        return text.toString();
    }
}
