package io.runink.operations.deploy;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunIds;
import io.runink.api.workflow.WorkflowError;
import io.runink.service.ServiceError;
import io.runink.service.deploy.BackfillService.BackfillPlan;
import io.runink.service.deploy.BackfillService.BackfillRequest;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DeploymentRequests;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A validated backfill that is not stored yet.
 *
 * @param size the number of partitions in its range
 */
public record NewBackfill(Backfill backfill, Deployed deployed, int size) {

    /** Eleven years of hours. The limit exists because partitions are enumerated one by one. */
    private static final long PARTITIONS_MAX = 100_000;

    /** Validates a request and resolves its range. */
    public static NewBackfill of(
            ServiceContext context, Supplier<Triggers> triggers, BackfillRequest request) {
        if (request.deployment().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no deployment is specified",
                    "use the form 'runi backfill NAME --from 2026-01-01'; see 'runi deployments"
                            + " list' for the names");
        }
        int together = Objects.requireNonNullElse(request.together(), 1);
        if (together < 1 || together > Backfill.TOGETHER_MAX) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--together' is '%d', expected 1 to %d"
                            .formatted(together, Backfill.TOGETHER_MAX),
                    "use a smaller number; runs beyond a node's capacity only wait");
        }
        Deployed deployed = DeploymentRequests.find(context, request.herd(), request.deployment());
        if (!deployed.deployment().workflow().isEmpty() && !context.platformBarn().upgraded()) {
            throw new RuninkException(
                    WorkflowError.noBackfill(request.deployment(), deployed.deployment().herd()));
        }
        Instant now = Instant.now();
        List<PartitionKey> due = due(request, deployed, triggers.get().partitions(), now);
        Backfill backfill =
                new Backfill(
                        RunIds.next(now, new SecureRandom()),
                        deployed.deployment(),
                        due.getFirst(),
                        due.getLast(),
                        together,
                        request.again(),
                        now);
        return new NewBackfill(backfill, deployed, due.size());
    }

    /** Simulates the backfill with the code that starts the runs of real ones. */
    public BackfillPlan plan(Partitions partitions) {
        Deployed resumed = deployed.paused(false, deployed.since());
        List<String> runs = new ArrayList<>();
        Backfill at = backfill;
        PartitionKey start;
        do {
            Partitions.Step step = partitions.next(at, resumed, List.of());
            start = step.start();
            if (start != null) {
                runs.add(start.text());
            }
            at = at.next(step.next());
        } while (start != null);
        String obstacle = partitions.next(backfill, deployed, List.of()).obstacle();
        return new BackfillPlan(
                backfill.herd(),
                backfill.deployment(),
                backfill.first(),
                backfill.last(),
                backfill.together(),
                backfill.again(),
                size,
                runs,
                obstacle.isEmpty() ? null : obstacle);
    }

    /**
     * Returns the partitions for which the deployment was scheduled, in order.
     *
     * @throws io.runink.api.error.RuninkException if there are none
     */
    private static List<PartitionKey> due(
            BackfillRequest request, Deployed deployed, Partitions partitions, Instant now) {
        String from = request.from();
        String to = request.to();
        Deployment deployment = deployed.deployment();
        Partition partition = deployment.rules().partition();
        if (partition == Partition.NONE) {
            throw ServiceError.NOTHING_TO_FILL.exception(
                    "deployment '" + deployment.name() + "' is not partitioned",
                    "deploy it again with --partition set to hour, day or month");
        }
        ChronoUnit unit = partition.unit();
        PartitionKey first =
                from == null
                        ? earliest(request, deployed, partitions)
                        : key("--from", from).first(unit);
        PartitionKey last =
                to == null
                        ? partitions.of(deployment, now).orElseThrow()
                        : key("--to", to).last(unit);
        if (unit.between(first.start(), last.start()) >= PARTITIONS_MAX) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the range '%s' to '%s' has more than %d partitions"
                            .formatted(first, last, PARTITIONS_MAX),
                    "split it into several backfills");
        }
        List<PartitionKey> due = partitions.between(deployment, first, last, now);
        if (due.isEmpty()) {
            throw ServiceError.NOTHING_TO_FILL.exception(
                    "deployment '%s' had no scheduled time from '%s' to '%s'"
                            .formatted(deployment.name(), first, last),
                    "specify a range in the past; 'runi deployments show "
                            + deployment.name()
                            + " --herd "
                            + deployment.herd()
                            + "' shows the schedule");
        }
        return due;
    }

    static PartitionKey key(String option, String text) {
        return PartitionKey.parse(text)
                .orElseThrow(() ->
                        ServiceError.WRONG_USAGE.exception(
                                "option '" + option + "' is '" + text + "', expected a partition",
                                "use the form '2026-01-01', '2026-01-01T06' or '2026-01'"));
    }

    /** Returns the first partition that is complete or has a recorded outcome. */
    private static PartitionKey earliest(
            BackfillRequest request, Deployed deployed, Partitions partitions) {
        if (!request.missed()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "either '--from' or '--missed' is required",
                    "add '--from 2026-01-01', or '--missed' for all partitions that are known to"
                            + " be missing");
        }
        Stream<PartitionKey> complete = deployed.complete().keys().limit(1);
        Stream<PartitionKey> recorded =
                deployed.moments().latest().stream()
                        .map(it -> partitions.of(deployed.deployment(), it))
                        .flatMap(Optional::stream);
        return Stream.concat(complete, recorded)
                .min(Comparator.comparing(PartitionKey::text))
                .orElseThrow(() ->
                        ServiceError.NOTHING_TO_FILL.exception(
                                "deployment '"
                                        + deployed.deployment().name()
                                        + "' has not reached its first scheduled time, so nothing"
                                        + " was missed",
                                "specify the first partition with '--from'"));
    }
}
