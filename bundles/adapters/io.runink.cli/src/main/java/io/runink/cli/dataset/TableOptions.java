package io.runink.cli.dataset;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select the tables of a database, and whether their change log is read. */
final class TableOptions {

    @Option(
            names = "--table",
            paramLabel = "PATTERN",
            description = "Tables to replicate (default: all).")
    List<String> tables = new ArrayList<>();

    @Option(names = "--exclude", paramLabel = "PATTERN", description = "Tables to omit.")
    List<String> excluded = new ArrayList<>();

    @Option(names = "--changes", description = "For continuous replication from the change log.")
    boolean changes;

    boolean specified() {
        return changes || tables.size() + excluded.size() > 0;
    }
}
