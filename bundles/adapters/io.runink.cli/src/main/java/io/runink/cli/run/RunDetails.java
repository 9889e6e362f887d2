package io.runink.cli.run;

import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunService;
import io.runink.service.run.RunSummary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Renders the list of runs, and the details of one, as text. */
record RunDetails(Session session) {

    void printList(List<RunSummary> runs, String emptyText) {
        Console console = session.console();
        if (runs.isEmpty()) {
            console.line(emptyText);
            return;
        }
        NumberFormatter numbers = console.numbers();
        Table table =
                new Table(
                        "RUN",
                        "HERD",
                        "SCENARIO",
                        "STATUS",
                        "STARTED",
                        " READ",
                        " WRITTEN",
                        " QUARANTINED",
                        " TIME");
        for (RunSummary run : runs) {
            RunReport.Rows rows = run.rows();
            table.row(
                    run.run(),
                    run.herd(),
                    (run.scenario() + " " + Objects.toString(run.partition(), "")).strip(),
                    run.status(),
                    time(run.started()),
                    rows == null ? "-" : numbers.count(rows.read()),
                    rows == null ? "-" : numbers.count(rows.written()),
                    rows == null ? "-" : numbers.count(rows.quarantined()),
                    run.millis() == null ? "-" : numbers.millis(run.millis()));
        }
        table.print(console.out(), "");
    }

    void print(RunDetail run) {
        Console console = session.console();
        RunReport report = run.report() == null ? null : run.report().report();
        if (report == null) {
            console.line(
                    "Run %s of herd '%s' is %s.".formatted(run.run(), run.herd(), run.status()));
            printProgress(run.parts().isEmpty() ? run.progress() : null);
        } else {
            new RunScreen(console, session.folders()).print(report, run);
        }
        new TaskScreen(session).printParts(run);
        console.line("");
        console.line("  scenario: " + run.scenario());
        console.line("  dag:      " + run.dag());
        console.line("  started:  " + time(run.started()));
        if (run.node() != null) {
            console.line("  node:     " + run.node());
        }
        if (run.partition() != null) {
            console.line("  partition: " + run.partition());
        }
        if (run.task() != null) {
            console.line("  task:     " + run.task().summary() + "; key " + run.task().key());
        }
        if (!run.parameters().isEmpty()) {
            console.line("  parameters: " + Parameters.describe(run.parameters()));
        }
        run.connections()
                .forEach((name, address) -> console.line("  connection: " + name + "  " + address));
        run.links().forEach((name, link) -> console.line("  " + name + ": " + link));
        for (String line : run.lock()) {
            console.line("  plugin:   " + line);
        }
        if (report != null) {
            updated(run.lock(), report)
                    .forEach((build, steps) ->
                            console.line(
                                    "  plugin:   " + build + " in " + String.join(", ", steps)));
        }
        run.settings().forEach((key, value) -> console.line("  setting:  " + key + " = " + value));
        if (run.status().equals(RunStatus.HELD.text())) {
            run.publications()
                    .forEach(it ->
                            console.line(
                                    it.remote()
                                            ? "  prepared: " + it.target()
                                            : "  staged:   " + it.staged()));
        }
        if (report != null) {
            report.problems().forEach(problem -> console.line("  " + problem.text()));
            report.warnings().forEach(it -> console.line("  warning " + it.text()));
            new RunOutputScreen(session).printLast(report, console.out());
        }
    }

    private void printProgress(@Nullable RunProgress progress) {
        if (progress == null || progress.steps().isEmpty()) {
            return;
        }
        NumberFormatter numbers = session.console().numbers();
        Table table = new Table("STEP", " IN", " OUT", " REJECTED", " ROWS/S");
        for (RunProgress.StepProgress it : progress.steps()) {
            table.row(
                    it.step(),
                    numbers.count(it.rowsIn()),
                    numbers.count(it.rowsOut()),
                    numbers.count(it.rejected()),
                    numbers.count(it.rowsPerSecond()));
        }
        session.console().line("");
        table.print(session.console().out(), "  ");
    }

    void printLineage(RunService.RunLineage lineage) {
        Table table = new Table("OUTPUT", "COLUMN", "DERIVED FROM", "HOW");
        for (RunService.OutputLineage output : lineage.outputs()) {
            output.columns()
                    .forEach((column, origins) -> {
                        for (RunService.ColumnOrigin it : origins) {
                            table.row(
                                    output.name(),
                                    column,
                                    it.source() + "." + it.column(),
                                    it.how());
                        }
                    });
        }
        table.print(session.console().out(), "");
    }

    /** Returns the plugin builds that were installed during the run, with their steps. */
    private static SortedMap<String, List<String>> updated(List<String> lock, RunReport report) {
        SortedMap<String, List<String>> updated = new TreeMap<>();
        for (RunReport.StepFigures step : report.steps()) {
            for (String build : step.plugins()) {
                if (!lock.contains(build)) {
                    updated.computeIfAbsent(build, key -> new ArrayList<>()).add(step.step());
                }
            }
        }
        return updated;
    }

    /** Formats in UTC, because the server and the user may be in different time zones. */
    private static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
