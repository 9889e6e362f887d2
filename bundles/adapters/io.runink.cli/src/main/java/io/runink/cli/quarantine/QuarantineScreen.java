package io.runink.cli.quarantine;

import io.runink.api.run.RunStatus;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.quarantine.QuarantineService.FixResult;
import io.runink.service.quarantine.QuarantineService.QuarantineGroup;
import io.runink.service.quarantine.QuarantineService.QuarantinePage;
import io.runink.service.quarantine.QuarantineService.QuarantineSummary;
import io.runink.service.quarantine.QuarantineService.QuarantinedRow;
import io.runink.service.quarantine.QuarantineService.ReplayScope;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.stream.Collectors;

/** Prints rejected rows, their counts, and the result of testing a replay. */
public record QuarantineScreen(Console console) {

    /** Prints counts; {@code open} is whether groups without open rows were omitted. */
    public void print(QuarantineSummary summary, boolean open) {
        NumberFormatter numbers = console.numbers();
        if (summary.groups().isEmpty()) {
            console.line("No rejected rows" + (open ? " are open." : "."));
        } else {
            Table table =
                    new Table(
                            summary.by().name(),
                            " ROWS",
                            " OPEN",
                            " REPLAYED",
                            " DISCARDED",
                            " SUPERSEDED",
                            "OPEN SINCE");
            for (QuarantineGroup it : summary.groups()) {
                table.row(
                        it.name(),
                        numbers.count(it.rows()),
                        numbers.count(it.open()),
                        numbers.count(it.replayed()),
                        numbers.count(it.discarded()),
                        numbers.count(it.superseded()),
                        it.since() == null
                                ? "-"
                                : it.since().truncatedTo(ChronoUnit.SECONDS).toString());
            }
            table.print(console.out(), "");
        }
        if (!summary.gone().isEmpty()) {
            console.line("");
            console.line(
                    "Not retained, because a later run replaced the file or it is not in JSON"
                            + " Lines format: "
                            + summary.gone().stream()
                                    .map(it -> it.run())
                                    .collect(Collectors.joining(", ")));
        }
    }

    public void print(QuarantinePage page) {
        if (page.rows().isEmpty()) {
            console.line("No rejected rows.");
            return;
        }
        for (QuarantinedRow row : page.rows()) {
            String state =
                    switch (row.state()) {
                        case OPEN -> "open";
                        case REPLAYED ->
                                "replayed by "
                                        + row.replayedBy()
                                        + (row.lasting()
                                                ? "; later runs apply its correction"
                                                : "");
                        case SUPERSEDED -> "superseded: " + row.reason();
                        case DISCARDED -> "discarded: " + Objects.toString(row.reason(), "");
                    };
            console.line("row " + row.row() + "  " + row.letter().location() + "  " + state);
            printViolations(row.letter());
        }
        if (page.next() != null) {
            console.line("For more rows, add '--after " + page.next() + "'.");
        }
    }

    public void print(FixResult result) {
        NumberFormatter numbers = console.numbers();
        String rows = numbers.count(result.rows(), "row");
        if (!result.status().equals(RunStatus.COMPLETED.text())) {
            console.line("The dry run of " + rows + " failed.");
            return;
        }
        String rebuilt =
                result.outputs().size() == 1
                        ? ", rebuilt from all rows."
                        : "; replaced outputs are rebuilt from all rows.";
        console.line(
                numbers.count(result.pass())
                        + " of "
                        + rows
                        + " would pass now, into "
                        + String.join(", ", result.outputs())
                        + (result.anew() ? rebuilt : "."));
        if (result.rejected() > 0) {
            Table table = new Table("RULE", " REJECTS");
            result.byRule().forEach((rule, count) -> table.row(rule, numbers.count(count)));
            table.print(console.out(), "  ");
            for (DeadLetter row : result.first()) {
                console.line(row.location());
                printViolations(row);
            }
        }
        console.line(
                "Nothing was written. To apply this, run 'runi quarantine replay' with the same"
                        + " options.");
    }

    /** Prints whether the corrections of a replay apply to later runs. */
    public void print(ReplayScope scope) {
        NumberFormatter numbers = console.numbers();
        if (scope.lasting() > 0) {
            console.line(
                    "Later runs apply "
                            + numbers.count(scope.lasting(), "correction")
                            + " until the source changes. To stop that, run"
                            + " 'runi quarantine withdraw "
                            + scope.parent()
                            + "'.");
        }
        if (scope.corrected() > scope.lasting()) {
            console.line(
                    "Also correct "
                            + numbers.count(scope.corrected() - scope.lasting(), "row")
                            + " in the source. Later runs repeat a correction only in a row"
                            + " with a primary key, and never in keys or personal columns.");
        }
    }

    private void printViolations(DeadLetter row) {
        for (DeadLetter.RuleViolation it : row.violations()) {
            String found = it.actual() == null ? "nothing" : "'" + it.actual() + "'";
            console.line("  " + it.rule() + ": expected " + it.expected() + ", found " + found);
        }
    }
}
