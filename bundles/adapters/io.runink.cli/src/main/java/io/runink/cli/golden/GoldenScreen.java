package io.runink.cli.golden;

import io.runink.api.error.ExitStatus;
import io.runink.api.run.RunReport;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.golden.GoldenResult;
import io.runink.service.golden.GoldenResult.GoldenStatus;
import io.runink.service.run.RunExitStatus;
import java.util.List;
import java.util.Objects;

/** Prints the results of golden tests. */
public final class GoldenScreen {

    /** The number of rows of each kind to print; the rest are counted. */
    private static final int ROWS_MAX = 20;

    private static final int ROW_CHARS_MAX = 160;

    private final Console console;
    private final NumberFormatter numbers;

    public GoldenScreen(Session session) {
        // Under --json the differences are in the document.
        this.console = session.console().diagnostics();
        this.numbers = console.numbers();
    }

    /** Returns the exit status for a result. */
    public static int exit(GoldenResult result) {
        RunReport failure = result.failure();
        if (failure != null) {
            return RunExitStatus.of(failure);
        }
        return (result.status() == GoldenStatus.DIFFERS ? ExitStatus.FINDINGS : ExitStatus.DONE)
                .code();
    }

    /** Prints the status of a test, and its differences or problems. */
    public void show(GoldenResult result) {
        RunReport failure = result.failure();
        String status = failure != null ? "failed   " : result.same() ? "same     " : "differs  ";
        console.line(status + result.scenario() + "  (" + result.folder() + ")");
        if (failure != null) {
            console.error(failure.problems());
        }
        outputs(result);
    }

    /** Prints the differences of a test. */
    void outputs(GoldenResult result) {
        result.outputs().stream().filter(it -> !it.same()).forEach(this::show);
    }

    private void show(GoldenResult.OutputDiff output) {
        GoldenResult.DiffTotals totals = output.totals();
        if (output.expected() < 0) {
            console.line(
                    "  "
                            + output.name()
                            + ": "
                            + numbers.count(output.came(), "row")
                            + " produced, no expected output yet");
        } else {
            console.line(
                    "  "
                            + output.name()
                            + ": "
                            + numbers.count(output.expected(), "row")
                            + " expected, "
                            + numbers.count(output.came())
                            + " produced: "
                            + numbers.count(totals.changed())
                            + " changed, "
                            + numbers.count(totals.missing())
                            + " missing, "
                            + numbers.count(totals.unexpected())
                            + " unexpected");
        }
        changed(output.changed(), totals.changed());
        rows("-", output.missing(), totals.missing());
        rows("+", output.unexpected(), totals.unexpected());
    }

    private void changed(List<GoldenResult.ChangedRow> changed, int total) {
        if (changed.isEmpty()) {
            return;
        }
        Table table = new Table("  ROW", "COLUMN", "EXPECTED", "ACTUAL");
        for (GoldenResult.ChangedRow row : changed.subList(0, Math.min(ROWS_MAX, changed.size()))) {
            for (GoldenResult.ChangedCell cell : row.cells()) {
                table.row(
                        "~ " + row.key(),
                        cell.column(),
                        shortened(Objects.requireNonNullElse(cell.expected(), "-")),
                        shortened(Objects.requireNonNullElse(cell.actual(), "-")));
            }
        }
        table.print(console.out(), "    ");
        more(total);
    }

    private void rows(String sign, List<String> rows, int total) {
        rows.stream()
                .limit(ROWS_MAX)
                .forEach(row -> console.line("    " + sign + " " + shortened(row)));
        more(total);
    }

    private void more(int rows) {
        if (rows > ROWS_MAX) {
            console.line("    and " + numbers.count(rows - ROWS_MAX) + " more");
        }
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= ROW_CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, ROW_CHARS_MAX)) + "...";
    }

    /** Prints the summary. */
    void end(List<GoldenResult> results) {
        long same = results.stream().filter(GoldenResult::same).count();
        boolean updated = results.stream().anyMatch(it -> it.status() == GoldenStatus.UPDATED);
        console.line("");
        console.line(
                numbers.count(results.size(), "golden test")
                        + ": "
                        + numbers.count(same)
                        + " same, "
                        + numbers.count(results.size() - same)
                        + (updated ? " updated" : " not the same"));
        if (!updated && results.stream().anyMatch(it -> it.status() == GoldenStatus.DIFFERS)) {
            console.line(
                    "If the new output is correct, rerun with --update and commit the directory.");
        }
    }
}
