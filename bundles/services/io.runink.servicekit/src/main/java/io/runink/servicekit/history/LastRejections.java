package io.runink.servicekit.history;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.history.EndedRun;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunDefinition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The last completed run of a definition that has rejected rows.
 *
 * @param nodes the nodes that have rejected rows in it or in an earlier run
 */
public record LastRejections(EndedRun run, Set<String> nodes) {

    static final RunAggregate<RunDefinition, LastRejections> ALL =
            new RunAggregate<>(
                    "last-rejections-1",
                    RunDefinition.class,
                    LastRejections.class,
                    LastRejections::entry,
                    LastRejections::plus);

    private static Optional<Map.Entry<RunDefinition, LastRejections>> entry(RunRecord run) {
        RunReport report = run.report();
        if (run.status() != RunStatus.COMPLETED
                || report == null
                || report.rows().quarantined() == 0) {
            return Optional.empty();
        }
        Set<String> nodes = new TreeSet<>();
        report.steps().stream().filter(it -> it.rejected() > 0).forEach(it -> nodes.add(it.step()));
        return RunDefinition.of(run)
                .map(it -> Map.entry(it, new LastRejections(EndedRun.of(run, report), nodes)));
    }

    private LastRejections plus(LastRejections other) {
        Set<String> all = new TreeSet<>(nodes);
        all.addAll(other.nodes);
        return new LastRejections(
                EndedRun.BY_END.compare(run, other.run) < 0 ? other.run : run, all);
    }
}
