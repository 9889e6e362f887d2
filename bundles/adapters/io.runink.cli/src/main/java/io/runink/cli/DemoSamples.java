package io.runink.cli;

import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.cli.run.OutputPreview;
import io.runink.json.Json;
import io.runink.service.quarantine.DeadLetter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Prints sample rows of the demo's outputs. Generated data starts with boundary values and is full
 * of extremes, so this class selects the rows that look most like real data.
 */
final class DemoSamples {

    private static final int ROWS_SHOWN = 4;

    /** The number of rows that {@code synth} generates by default. */
    private static final int ROWS_READ = 1000;

    /** Columns with longer values are omitted, so that a row fits on one line. */
    private static final int VALUE_LENGTH_MAX = 20;

    /** Printable ASCII that is not one repeated character. */
    private static final Pattern ORDINARY = Pattern.compile("(?!(.)\\1+$)[!-~]{2,40}");

    /** Outweighs the distance of any number from an ordinary magnitude. */
    private static final double UNUSUAL = 100;

    private DemoSamples() {}

    /** Prints typical rows of a JSON Lines file as a table. */
    static void written(Console console, String title, String uri) {
        List<Map<?, ?>> rows =
                lines(uri).stream()
                        .<Map<?, ?>>map(
                                it -> Json.read(it.getBytes(StandardCharsets.UTF_8), Map.class))
                        .sorted(Comparator.comparingDouble(DemoSamples::oddness))
                        .limit(ROWS_SHOWN)
                        .toList();
        if (rows.isEmpty()) {
            return;
        }
        List<String> columns =
                rows.getFirst().keySet().stream()
                        .map(String::valueOf)
                        .filter(name ->
                                rows.stream()
                                        .allMatch(row ->
                                                cell(row, name).length() <= VALUE_LENGTH_MAX))
                        .toList();
        Table table = new Table(columns.toArray(String[]::new));
        for (Map<?, ?> row : rows) {
            table.row(columns.stream().map(it -> cell(row, it)).toArray(String[]::new));
        }
        print(console, title, table);
    }

    /** Prints violations of different rules, skipping those whose value is missing or masked. */
    static void rejected(Console console, String title, String uri) {
        Table table = new Table(" LINE", "RULE", "EXPECTED", "FOUND");
        Set<String> rules = new HashSet<>();
        for (String line : lines(uri)) {
            DeadLetter letter = DeadLetter.parse(line);
            for (DeadLetter.RuleViolation it : letter.violations()) {
                String found = Objects.toString(it.actual(), "");
                boolean readable = !found.isBlank() && !found.startsWith("*");
                if (readable && rules.size() < ROWS_SHOWN && rules.add(it.rule())) {
                    table.row(Long.toString(letter.line()), it.rule(), it.expected(), found);
                }
            }
        }
        if (!rules.isEmpty()) {
            print(console, title, table);
        }
    }

    /** Scores a row; lower is more typical. Every ordinary value lowers the score. */
    private static double oddness(Map<?, ?> row) {
        return row.values().stream().mapToDouble(DemoSamples::valueOddness).sum();
    }

    private static double valueOddness(@Nullable Object value) {
        if (value instanceof Number number && number.doubleValue() > 0) {
            // Numbers near 100 look most like everyday amounts.
            return Math.abs(Math.log10(number.doubleValue()) - 2) - UNUSUAL;
        }
        return value instanceof String text && ORDINARY.matcher(text).matches() ? -UNUSUAL : 0;
    }

    private static String cell(Map<?, ?> row, String column) {
        return Objects.toString(row.get(column), "");
    }

    private static List<String> lines(String uri) {
        try {
            return uri.startsWith("file:") ? OutputPreview.lines(uri, ROWS_READ) : List.of();
        } catch (IOException | UncheckedIOException e) {
            // The samples are only an illustration; the run has reported its own problems.
            return List.of();
        }
    }

    private static void print(Console console, String title, Table table) {
        console.line("");
        console.line(title);
        table.print(console.out(), "  ");
    }
}
