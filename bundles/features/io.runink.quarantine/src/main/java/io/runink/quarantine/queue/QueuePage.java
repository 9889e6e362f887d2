package io.runink.quarantine.queue;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.run.RunReport;
import io.runink.service.quarantine.QuarantineService.QuarantinePage;
import io.runink.service.quarantine.QuarantineService.QuarantinedRow;
import io.runink.service.quarantine.QuarantineService.RejectedRowsQuery;
import io.runink.service.quarantine.QuarantineService.RowState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads a page of the rejected rows of a run. */
public final class QueuePage {

    /** Limits the memory of a page, since a line can be as long as 1 MiB. */
    private static final int LIMIT_MAX = 10_000;

    private static final int LIMIT_DEFAULT = 100;

    private final RejectingRun run;
    private final RejectedRowsQuery query;
    private final List<RejectedRow> rows = new ArrayList<>();

    /** The number of lines that the next page skips; null on the last page. */
    private @Nullable Long next;

    private final LaterRuns.Successors successors;

    /** The rows whose corrections apply to later runs. */
    private final Set<Long> lasting;

    public QueuePage(
            RejectingRun run, RejectedRowsQuery query, LaterRuns later, Set<Long> lasting) {
        this.successors = later.of(run.run());
        this.lasting = lasting;
        this.run = run;
        this.query = query;
    }

    public QuarantinePage read() {
        DeadLetterQueue queue = run.queue();
        RunReport report = run.run().report();
        RunReport.DlqFigures figures = report == null ? null : report.dlq();
        if (figures == null || figures.rows() > 0) {
            read(queue);
        }
        Optional<Dag> dag = run.dag();
        return new QuarantinePage(
                run.run().run(),
                run.run().herd(),
                run.run().scenario(),
                run.parent(),
                run.attempt(),
                rows.stream().map(it -> describe(it, dag)).toList(),
                figures == null ? null : total(figures),
                next == null ? null : String.valueOf(next));
    }

    private long total(RunReport.DlqFigures figures) {
        String rule = query.filter().rule();
        return rule.isEmpty() ? figures.rows() : figures.byRule().getOrDefault(rule, 0L);
    }

    private void read(DeadLetterQueue queue) {
        int most =
                Math.clamp(Objects.requireNonNullElse(query.limit(), LIMIT_DEFAULT), 1, LIMIT_MAX);
        RowSet numbered = RowSet.option(query.filter().rows());
        Predicate<RejectedRow> chosen = new RowSelection(query.filter()).chosen();
        queue.read(
                Math.max(query.after(), numbered.first() - 1),
                row -> {
                    if (row.row() > numbered.last()) {
                        return false;
                    }
                    if (rows.size() == most) {
                        next = row.row() - 1;
                        return false;
                    }
                    if (chosen.test(row)
                            && (!query.open()
                                    || (successors.state(row.row()) == RowState.OPEN
                                            && run.resolutions().of(row).isEmpty()))) {
                        rows.add(row);
                    }
                    return true;
                });
    }

    private QuarantinedRow describe(RejectedRow row, Optional<Dag> dag) {
        Optional<RowResolutions.Resolution> resolution = run.resolutions().of(row);
        Optional<Contract> contract = dag.flatMap(it -> RejectingRun.contract(it, row));
        return new QuarantinedRow(
                row.letter(),
                row.row(),
                resolution.map(it -> it.state()).orElse(successors.state(row.row())),
                resolution.map(it -> it.run()).filter(it -> !it.isEmpty()).orElse(null),
                resolution
                        .map(it -> it.reason())
                        .or(() -> successors.reason(row.row()))
                        .filter(it -> !it.isEmpty())
                        .orElse(null),
                contract.map(Contract::id).orElse(null),
                contract.map(Contract::version).orElse(null),
                lasting.contains(row.row()),
                row.text());
    }
}
