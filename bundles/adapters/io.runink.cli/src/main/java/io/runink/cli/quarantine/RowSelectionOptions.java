package io.runink.cli.quarantine;

import io.runink.service.quarantine.QuarantineService.RowFilter;
import picocli.CommandLine.Option;

/** Selects open rows of a dead-letter queue; all of them by default. */
public final class RowSelectionOptions {

    @Option(
            names = "--rule",
            paramLabel = "RULE",
            description = "Only rows that violated this rule.")
    String rule = "";

    @Option(
            names = "--rows",
            paramLabel = "N-M,…",
            description = "Only rows with these numbers in the queue, such as 3 or 1-5,9.")
    String rows = "";

    public RowFilter filter() {
        return new RowFilter(rule, rows);
    }
}
