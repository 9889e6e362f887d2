package io.runink.cli.plugin.project;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport;
import io.runink.cli.command.Folders;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.cli.run.OutputPreview;
import io.runink.cli.run.RunScreen;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.servicekit.build.BuildResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the result of an iteration: rows and violations, or the build errors. */
final class DevelopmentScreen {

    /** Few enough to read at a glance. */
    private static final int ROWS_MAX = 10;

    /** Later errors are usually caused by the first. */
    private static final int DIAGNOSTICS_MAX = 5;

    private final Console console;
    private final Folders folders;

    DevelopmentScreen(Console console, Folders folders) {
        this.console = console;
        this.folders = folders;
    }

    /** Converts the diagnostics of a failed build to an exception. */
    RuninkException refused(BuildResult.Failed refused) {
        return new RuninkException(
                refused.diagnostics().stream().limit(DIAGNOSTICS_MAX).map(this::problem).toList());
    }

    private Problem problem(BuildResult.Diagnostic diagnostic) {
        Location at = diagnostic.place();
        return ServiceError.PLUGIN_BROKEN.at(
                at == null
                        ? null
                        : new Location(folders.shown(Path.of(at.file())), at.line(), at.column()),
                diagnostic.message()
                        + (diagnostic.source().isBlank()
                                ? ""
                                : " in '" + diagnostic.source().strip() + "'"),
                "fix the error; the installed build is unchanged");
    }

    /** Prints the result of a change. */
    void print(DevelopmentLoop.Iteration iteration) {
        NumberFormatter numbers = console.numbers();
        console.line("");
        console.line(
                iteration.plugin().name()
                        + " "
                        + iteration.plugin().version()
                        + ": "
                        + (iteration.build().compiler() ? "compiled" : "built by Maven")
                        + " in "
                        + numbers.millis(iteration.buildMillis())
                        + ", installed.");
        iteration.reports().forEach(this::print);
    }

    private void print(RunReport report) {
        NumberFormatter numbers = console.numbers();

        console.line(
                "Run "
                        + report.run()
                        + " "
                        + report.status()
                        + " after "
                        + numbers.millis(report.millis())
                        + ": "
                        + RunScreen.rows(report.rows(), numbers));
        report.outputs()
                .forEach(it ->
                        OutputPreview.print(
                                console, "Output '" + it.name() + "'", it.uri(), ROWS_MAX));
        RunReport.DlqFigures dlq = report.dlq();
        if (dlq != null && dlq.rows() > 0) {
            violations(dlq);
        }
    }

    private void violations(RunReport.DlqFigures dlq) {
        console.line("");
        if (dlq.uri().startsWith("file:")) {
            try {
                Table table = new Table(" LINE", "RULE", "EXPECTED", "FOUND");
                for (String line : OutputPreview.lines(dlq.uri(), ROWS_MAX)) {
                    Map<?, ?> row = Json.read(line.getBytes(StandardCharsets.UTF_8), Map.class);
                    if (row.get("violations") instanceof List<?> violations) {
                        violations.forEach(it -> violation(table, row, (Map<?, ?>) it));
                    }
                }
                table.print(console.out(), "");
                return;
            } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
                // The queue is not in JSON format, so print only its counts.
            }
        }
        Table table = new Table("RULE", " VIOLATIONS");
        dlq.byRule().forEach((rule, count) -> table.row(rule, console.numbers().count(count)));
        table.print(console.out(), "");
    }

    private static void violation(Table table, Map<?, ?> row, Map<?, ?> violation) {
        table.row(
                text(row.get("line")),
                text(violation.get("rule")),
                text(violation.get("expected")),
                text(violation.get("actual")));
    }

    private static String text(@Nullable Object value) {
        return value == null ? "-" : OutputPreview.truncated(value.toString());
    }
}
