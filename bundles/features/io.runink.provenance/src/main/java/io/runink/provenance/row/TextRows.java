package io.runink.provenance.row;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Maps between the lines and rows of a text file that a sink wrote. It does not parse values:
 * quotes determine where a CSV row ends, and other formats have one row per line.
 */
final class TextRows {

    private static final int BUFFER_BYTES = 64 * 1024;

    private TextRows() {}

    /** Tests whether the scan has reached its target. */
    @FunctionalInterface
    private interface Target {
        boolean is(long line, long row);
    }

    /**
     * Returns the row that contains a line, from 0; -1 if the file has no such line.
     *
     * @param quoted whether line breaks within quotes continue a row, as in CSV
     * @param line from 1
     */
    static long row(Path file, boolean quoted, long line) throws IOException {
        return find(file, quoted, (at, row) -> at == line)[1];
    }

    /** Returns the rows of several lines in one pass. Missing lines are omitted. */
    static Map<Long, Long> rows(Path file, boolean quoted, Set<Long> lines) throws IOException {
        Map<Long, Long> rows = new HashMap<>();
        long[] _ =
                find(
                        file,
                        quoted,
                        (line, row) -> {
                            if (lines.contains(line)) {
                                rows.put(line, row);
                            }
                            return rows.size() == lines.size();
                        });
        return rows;
    }

    /** Returns the first line of a row, from 1; -1 if the file has no such row. */
    static long line(Path file, boolean quoted, long row) throws IOException {
        return find(file, quoted, (line, at) -> at == row)[0];
    }

    /** Returns the first lines of several rows in one pass. Missing rows are omitted. */
    static Map<Long, Long> lines(Path file, boolean quoted, Set<Long> rows) throws IOException {
        Map<Long, Long> lines = new HashMap<>();
        long[] _ =
                find(
                        file,
                        quoted,
                        (line, row) -> {
                            if (rows.contains(row)) {
                                lines.putIfAbsent(row, line);
                            }
                            return lines.size() == rows.size();
                        });
        return lines;
    }

    /** Returns the first matching line and its row. */
    private static long[] find(Path file, boolean quoted, Target target) throws IOException {
        long line = 1;
        long row = 0;
        boolean inQuotes = false;
        boolean lineStart = true;
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream input = Files.newInputStream(file)) {
            for (int length = input.read(buffer); length >= 0; length = input.read(buffer)) {
                for (int i = 0; i < length; i++) {
                    if (lineStart && target.is(line, row)) {
                        return new long[] {line, row};
                    }
                    lineStart = buffer[i] == '\n';
                    if (lineStart) {
                        line++;
                        row += inQuotes ? 0 : 1;
                    } else if (buffer[i] == '"') {
                        inQuotes ^= quoted;
                    }
                }
            }
        }
        return new long[] {-1, -1};
    }
}
