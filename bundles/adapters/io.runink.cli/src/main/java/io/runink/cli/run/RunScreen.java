package io.runink.cli.run;

import io.runink.api.contract.Action;
import io.runink.api.files.UnreadFiles;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.cli.command.Folders;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.run.RunDetail;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders the report of a run as text. */
public final class RunScreen {

    /** The number of violated rules that are printed; the most frequent ones are chosen. */
    private static final int RULES_MAX = 40;

    /** Actions that remove a row. */
    private static final Set<String> REMOVING =
            Set.of(Action.QUARANTINE.text(), Action.DROP.text());

    private final Console console;
    private final Folders folders;
    private final NumberFormatter numbers;

    public RunScreen(Console console, Folders folders) {
        this.console = console;
        this.folders = folders;
        this.numbers = console.numbers();
    }

    /** Formats row counts: {@code read 10, written 9, quarantined 1, filtered 0}. */
    public static String rows(RunReport.Rows rows, NumberFormatter numbers) {
        return "read "
                + numbers.count(rows.read())
                + ", written "
                + numbers.count(rows.written())
                + ", quarantined "
                + numbers.count(rows.quarantined())
                + ", filtered "
                + numbers.count(rows.filtered());
    }

    /** Prints a report without its problems and warnings, which belong on standard error. */
    public void print(RunReport report) {
        print(report, null);
    }

    void print(RunReport report, @Nullable RunDetail run) {
        long millis = run == null || run.millis() == null ? report.millis() : run.millis();
        String end = report.status() + (millis == 0 ? "" : " after " + numbers.millis(millis));
        console.line(
                "Run %s of herd '%s' %s, isolation '%s'."
                        .formatted(report.run(), report.herd(), end, report.isolation()));
        // The only row of a task with parts is its result, which is discarded by default.
        boolean discarded = report.outputs().isEmpty() && report.rules().isEmpty();
        if (run != null && !run.parts().isEmpty() && discarded) {
            return;
        }
        console.line("  rows: " + rows(report.rows(), numbers));
        unread(report);
        steps(report);
        outputs(report);
        RunReport.DlqFigures dlq = report.dlq();
        if (dlq != null) {
            dlq(dlq);
        }
        rules(report);
        if (report.status().equals(RunStatus.HELD.text())) {
            console.line("");
            console.line("  The outputs are not published yet. Review them, then run one of:");
            console.line("    runi runs publish " + report.run());
            console.line("    runi runs discard " + report.run());
        }
    }

    /**
     * Prints a final line if no row was written. Such a run still completes, so the counts in the
     * tables are easy to overlook.
     *
     * @param onlyNew whether a source read only what is new since the last run
     */
    void end(RunReport report, boolean onlyNew) {
        RunReport.Rows rows = report.rows();
        boolean stopped =
                report.status().equals(RunStatus.FAILED.text())
                        || report.status().equals(RunStatus.CANCELLED.text());
        // A run without steps has only waited.
        if (stopped || rows.written() > 0 || report.steps().isEmpty()) {
            return;
        }
        if (rows.read() == 0) {
            console.line("");
            console.line(
                    onlyNew
                            ? "No rows were read: nothing is new since the last run."
                            : "No rows were read: the sources are empty.");
            return;
        }
        String most =
                report.rules().stream()
                        .filter(it -> REMOVING.contains(it.action()))
                        .max(Comparator.comparingLong(RunReport.RuleFigures::rows))
                        .map(it -> "; rule '" + it.rule() + "' rejected most of them")
                        .orElse("");
        console.line("");
        console.line("No rows passed, out of " + numbers.count(rows.read()) + " read" + most + ".");
    }

    /** Prints the violated rules, except those in the table of the dead-letter queue. */
    private void rules(RunReport report) {
        List<RunReport.RuleFigures> rules =
                report.rules().stream()
                        .filter(it -> !it.action().equals(Action.QUARANTINE.text()))
                        .toList();
        if (rules.isEmpty()) {
            return;
        }
        console.line("");
        Table table = new Table("VIOLATED RULE", "AT", "ACTION", " ROWS");
        for (RunReport.RuleFigures rule : rules) {
            table.row(rule.rule(), rule.node(), rule.action(), numbers.count(rule.rows()));
        }
        table.print(console.out(), "  ");
    }

    private void unread(RunReport report) {
        for (RunReport.Input input : report.inputs()) {
            UnreadFiles files = input.unread();
            if (files != null) {
                console.line("  not read by '" + input.name() + "': " + files.text());
            }
        }
    }

    private void steps(RunReport report) {
        if (report.steps().isEmpty()) {
            return;
        }
        console.line("");
        Table table =
                new Table(
                        "STEP",
                        "SLICE",
                        " PID",
                        " IN",
                        " OUT",
                        " REJECTED",
                        " TIME",
                        " PEAK MEMORY",
                        " THROTTLED");
        for (RunReport.StepFigures step : report.steps()) {
            table.row(
                    step.step(),
                    step.slice(),
                    Long.toString(step.pid()),
                    numbers.count(step.rowsIn()),
                    numbers.count(step.rowsOut()),
                    numbers.count(step.rejected()),
                    numbers.millis(step.millis()),
                    memory(step),
                    step.throttledMillis() == 0 ? "-" : numbers.millis(step.throttledMillis()));
        }
        table.print(console.out(), "  ");
    }

    private String memory(RunReport.StepFigures step) {
        return step.memoryPeakBytes() == 0
                ? "-"
                : numbers.bytes(step.memoryPeakBytes())
                        + " of "
                        + numbers.bytes(step.memoryLimitBytes());
    }

    private void outputs(RunReport report) {
        if (report.outputs().isEmpty()) {
            return;
        }
        console.line("");
        Table table = new Table("OUTPUT", " ROWS", " SIZE", "FILE");
        for (RunReport.Output output : report.outputs()) {
            table.row(
                    output.name(),
                    numbers.count(output.rows()),
                    // The size in an external system is unknown.
                    output.sha256().isEmpty() ? "-" : numbers.bytes(output.bytes()),
                    DatasetName.standIn(output.uri()) ? "(discarded)" : shown(output.uri()));
        }
        table.print(console.out(), "  ");
        Table changed = new Table("OUTPUT", " INSERTED", " UPDATED", " UNCHANGED", " DELETED");
        for (RunReport.Output output : report.outputs()) {
            RunReport.Changes it = output.changes();
            if (it != null) {
                changed.row(
                        output.name(),
                        numbers.count(it.inserted()),
                        numbers.count(it.updated()),
                        numbers.count(it.unchanged()),
                        numbers.count(it.deleted()));
            }
        }
        if (report.outputs().stream().anyMatch(it -> it.changes() != null)) {
            console.line("");
            changed.print(console.out(), "  ");
        } else if (report.status().equals(RunStatus.HELD.text())
                && report.outputs().stream().anyMatch(it -> it.sha256().isEmpty())) {
            console.line("");
            console.line(
                    "  Tables that count inserted, updated and deleted rows do so at publication.");
        }
    }

    private void dlq(RunReport.DlqFigures dlq) {
        console.line("");
        console.line(
                "  dead-letter queue: "
                        + numbers.count(dlq.rows(), "row")
                        + (dlq.uri().isEmpty() ? ", not stored" : " in " + shown(dlq.uri())));
        if (dlq.byRule().isEmpty()) {
            return;
        }
        Table table = new Table("RULE", " VIOLATIONS");
        int more = dlq.byRule().size() - RULES_MAX;
        Stream<Map.Entry<String, Long>> rules = dlq.byRule().entrySet().stream();
        if (more > 0) {
            rules =
                    rules.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                            .limit(RULES_MAX);
        }
        rules.forEach(it -> table.row(it.getKey(), numbers.count(it.getValue())));
        table.print(console.out(), "    ");
        if (more > 0) {
            console.line(
                    "    and " + numbers.count(more, "rule") + " more; use --json to list all");
        }
    }

    private String shown(String uri) {
        return uri.startsWith("file:") ? folders.shown(Path.of(URI.create(uri))) : uri;
    }
}
