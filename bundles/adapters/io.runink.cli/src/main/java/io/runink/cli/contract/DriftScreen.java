package io.runink.cli.contract;

import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.registry.DriftReport;
import java.util.List;

/** Prints the differences between a contract and data. */
record DriftScreen(Console console) {

    void print(List<DriftReport> reports, List<String> replay) {
        reports.forEach(this::print);
        if (!replay.isEmpty()) {
            console.line("To load the rows that the old contract rejected, run:");
            replay.forEach(it -> console.line("  " + it));
        }
    }

    private void print(DriftReport report) {
        console.line(
                "Contract %s %s compared with %s of %s"
                        .formatted(
                                report.contract(),
                                report.version(),
                                console.numbers().count(report.rows(), "row"),
                                report.data()));
        print(report.drifts());
        if (!report.accepted() && report.written().isEmpty()) {
            console.line(
                    "Shifts in the data were not checked, because there is no baseline profile."
                            + " Store this one with --accept.");
        }
        if (report.updated()) {
            console.line(
                    "Updated %s: %s is now version %s."
                            .formatted(report.written(), report.contract(), report.proposed()));
            if (report.drifts().stream().anyMatch(it -> it.what().equals("personal"))) {
                console.line(
                        "New personal columns have a mask: list them in a mask step, or remove the"
                                + " mask and add them to the sink's 'reveal'.");
            }
        } else if (!report.written().isEmpty()) {
            console.line(
                    "Wrote %s: version %s, a %s increment."
                                    .formatted(report.written(), report.proposed(), report.step())
                            + " Replace the old contract with it, or use --in-place.");
        } else if (report.adoptable()) {
            console.line(
                    "Version "
                            + report.proposed()
                            + " would fit the data; use --adopt to write it.");
        }
        if (report.adoptable() && !report.relaxed().isEmpty()) {
            console.line(
                    "Version %s relaxes or omits these rules: %s."
                            .formatted(report.proposed(), String.join(", ", report.relaxed())));
        }
    }

    private void print(List<DriftReport.DriftFinding> drifts) {
        if (drifts.isEmpty()) {
            console.line("  No drift.");
            return;
        }
        Table table = new Table("DRIFT", "WHAT", "COLUMN", "EXPECTED", "FOUND", " ROWS");
        for (DriftReport.DriftFinding drift : drifts) {
            table.row(
                    drift.kind(),
                    drift.what(),
                    drift.column(),
                    drift.expected(),
                    drift.found(),
                    drift.rows() == 0 ? "" : console.numbers().count(drift.rows()));
        }
        table.print(console.out(), "  ");
    }
}
