package io.runink.operations.deploy;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/**
 * The records from which the states of partitions are derived.
 *
 * @param recent the runs in the Barn, by the key of their deployment
 * @param failed the failed runs in the history, likewise; they are not filtered by access
 * @param incomplete whether part of the history is missing or unreadable on this node
 */
record PartitionRuns(
        Automation automation,
        Map<String, List<RunRecord>> recent,
        Map<String, List<RunRecord>> failed,
        boolean incomplete) {

    /** The last failed run of each partition of each deployment. */
    private static final RunAggregate<String, RunRecord> FAILURES =
            new RunAggregate<>(
                    "failures-1",
                    String.class,
                    RunRecord.class,
                    PartitionRuns::failure,
                    BinaryOperator.minBy(RunCatalog.NEWEST_FIRST));

    static PartitionRuns read(ServiceContext context, Supplier<RunCatalog> history) {
        BarnImage image = context.barn().image();
        Map<String, List<RunRecord>> recent = byDeployment(image.runs().values());
        try {
            boolean current = context.files().isCurrent(FileKind.HISTORY);
            RunCatalog.Summary<String, RunRecord> failures =
                    history.get().summarize(FAILURES, List.of());
            if (!failures.damage().isEmpty()) {
                context.caller().listener().warn(failures.damage());
            }
            return new PartitionRuns(
                    image.automation(),
                    recent,
                    byDeployment(failures.values().values()),
                    !current || !failures.damage().isEmpty());
        } catch (RuninkException e) {
            // A damaged history must not prevent listing or pausing deployments.
            context.caller().listener().warn(e.problems());
            return new PartitionRuns(image.automation(), recent, Map.of(), true);
        }
    }

    private static Optional<Map.Entry<String, RunRecord>> failure(RunRecord run) {
        return deployment(run)
                .filter(_ -> run.status() == RunStatus.FAILED && !run.partition().isEmpty())
                .map(it -> Map.entry(it + "/" + run.partition(), RunCatalog.withoutDetails(run)));
    }

    static Map<String, List<RunRecord>> byDeployment(Collection<RunRecord> runs) {
        Map<String, List<RunRecord>> grouped = new HashMap<>();
        for (RunRecord run : runs) {
            deployment(run)
                    .ifPresent(it -> grouped.computeIfAbsent(it, _ -> new ArrayList<>()).add(run));
        }
        return grouped;
    }

    private static Optional<String> deployment(RunRecord run) {
        RunPurpose purpose = RunPurpose.of(run);
        return Optional.ofNullable(run.origin())
                .filter(it ->
                        it.asDeployed()
                                && (purpose == RunPurpose.DATA || purpose == RunPurpose.RETRY))
                .map(it -> Deployment.key(run.herd(), it.deployment()));
    }
}
