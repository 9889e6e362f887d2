package io.runink.cli.quarantine;

import io.runink.service.quarantine.QuarantineService.RejectedRowsQuery;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Selects the rejected rows to show. */
public final class ShowOptions {

    @Mixin RowSelectionOptions selection = new RowSelectionOptions();

    @Option(names = "--open", description = "Only rows that have not been replayed or discarded.")
    boolean open;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of rows (default: ${DEFAULT-VALUE}).")
    int limit;

    @Option(
            names = "--after",
            paramLabel = "N",
            defaultValue = "0",
            description = "Skip this many lines of the queue.")
    long after;

    public RejectedRowsQuery query(String run) {
        return new RejectedRowsQuery(run, selection.filter(), open, limit, after);
    }
}
