package io.runink.cli.quarantine;

import io.runink.service.quarantine.QuarantineService.RowGrouping;
import io.runink.service.quarantine.QuarantineService.SummaryQuery;
import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects and groups the rejected rows to count. */
public final class ListOptions {

    @Option(
            names = "--by",
            paramLabel = "WHAT",
            defaultValue = "RUN",
            description = "Group by rule, run, pipeline, day (UTC) or herd (default: run).")
    RowGrouping by = RowGrouping.RUN;

    @Option(
            names = "--rule",
            paramLabel = "RULE",
            description = "Only rows that violated this rule.")
    String rule = "";

    @Option(
            names = "--pipeline",
            paramLabel = "SCENARIO",
            description = "Only rows of this pipeline.")
    String pipeline = "";

    @Option(names = "--herd", paramLabel = "H", description = "Only rows of this herd.")
    String herd = "";

    @Option(
            names = "--since",
            paramLabel = "DATE",
            description = "Only rows of runs that started on or after this date (UTC).")
    @Nullable LocalDate since;

    @Option(names = "--open", description = "Omit groups that have no open rows.")
    boolean open;

    public SummaryQuery query() {
        return new SummaryQuery(by, rule, pipeline, herd, Objects.toString(since, ""), open);
    }
}
