package io.runink.control.partition;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.control.error.ControlError;
import io.runink.support.run.DatasetTriggers;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partitions that neither the old nor the new schedule of a deployment runs, because the
 * old one had yet to reach them and the new one has passed them.
 *
 * @param known the deployment that the planned one replaces; null for none
 */
record ScheduleChange(
        BarnImage image,
        @Nullable Deployed known,
        Deployment planned,
        Triggers triggers,
        Instant now) {

    Optional<Problem> warning() {
        List<PartitionKey> skipped = skipped();
        if (skipped.isEmpty()) {
            return Optional.empty();
        }
        PartitionKey first = skipped.getFirst();
        PartitionKey last = skipped.getLast();
        boolean partly =
                known != null
                        && known.deployment().rules().partition() != planned.rules().partition()
                        && !known.complete().isEmpty()
                        && new PartitionKey(known.complete().ranges().lastEntry().getValue())
                                .first(first.unit())
                                .equals(first);
        return Optional.of(
                ControlError.PARTITION_SKIPPED.problem(
                        "the new schedule of deployment '%s' skips %s%s"
                                .formatted(
                                        planned.name(),
                                        first.equals(last)
                                                ? "partition " + first
                                                : "partitions " + first + " to " + last,
                                        partly ? ", after runs for only a part of " + first : ""),
                        "once it is deployed, run 'runi backfill %s --herd %s --from %s --to %s'%s"
                                .formatted(
                                        planned.name(),
                                        planned.herd(),
                                        first,
                                        last,
                                        partly ? ", unless that would append rows twice" : "")));
    }

    List<PartitionKey> skipped() {
        Partition unit = planned.rules().partition();
        if (unit == Partition.NONE
                || !planned.trigger().clock()
                || (known != null
                        && known.deployment().trigger().equals(planned.trigger())
                        && known.deployment().rules().partition() == unit)) {
            return List.of();
        }
        Partitions calendar = triggers.partitions();
        PartitionSet complete = known == null ? PartitionSet.EMPTY : known.with(planned).complete();
        Optional<PartitionKey> upcoming = next(planned, now);
        Set<String> started = started().collect(Collectors.toSet());
        return firstOwed().stream()
                .flatMap(it ->
                        calendar
                                .between(
                                        planned,
                                        it.first(unit.unit()),
                                        calendar.of(planned, now).orElseThrow(),
                                        now)
                                .stream())
                .filter(it ->
                        !complete.contains(it)
                                && !started.contains(it.text())
                                && !upcoming.equals(Optional.of(it)))
                .toList();
    }

    /**
     * Without a schedule, as after a removal, that is the partition after the last one that ran.
     */
    private Optional<PartitionKey> firstOwed() {
        if (known != null && known.deployment().trigger().clock()) {
            return next(known.deployment(), known.moments().until());
        }
        return started()
                .flatMap(it -> PartitionKey.parse(it).stream())
                .map(it -> it.plus(1))
                .max(Comparator.comparing(PartitionKey::start));
    }

    private Optional<PartitionKey> next(Deployment deployment, Instant after) {
        return triggers.next(deployment.key(), deployment.trigger(), after, 1).stream()
                .findFirst()
                .flatMap(it -> triggers.partitions().of(deployment, it.toInstant()));
    }

    /** Returns the partitions of the deployment's recent runs that have not failed. */
    private Stream<String> started() {
        return image.runs().values().stream()
                .filter(it -> DatasetTriggers.deployment(it).equals(planned.key()))
                .filter(it -> it.status() == RunStatus.COMPLETED || !it.status().ended())
                .map(RunRecord::partition);
    }
}
