package io.runink.refresh.state;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partitions;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Lists the partitions that a deployment should have built. Has no side effects. */
record ExpectedPartitions(Deployed deployed, Partitions calendar) {
    /** Five years of days, or eleven weeks of hours. Older partitions have no state. */
    private static final int PARTITIONS_MAX = 2_000;

    /** Returns the partitions in order, or only the empty string if the deployment has none. */
    List<String> of(List<RunGroup> runs, Collection<Backfill> backfills) {
        if (deployed.deployment().rules().partition() == Partition.NONE) {
            return List.of("");
        }
        NavigableSet<PartitionKey> keys = due(runs);
        // Runs with another unit have processed the earlier times. Repeating those could duplicate
        // rows.
        runs.stream()
                .filter(it -> key(it).isEmpty())
                .flatMap(RunGroup::runs)
                .map(EndedRun::from)
                .max(Comparator.naturalOrder())
                .ifPresent(it -> keys.headSet(at(it), true).clear());
        runs.forEach(it -> key(it).ifPresent(keys::add));
        deployed.complete().keys().forEach(keys::add);
        backfills.stream()
                .filter(it -> it.key().equals(deployed.deployment().key()))
                .flatMap(it -> it.failed().keys())
                .filter(deployed.deployment().rules().partition()::has)
                .forEach(keys::add);
        return keys.stream()
                .skip(Math.max(0, keys.size() - PARTITIONS_MAX))
                .map(PartitionKey::text)
                .toList();
    }

    /**
     * Returns the partitions that have had a trigger, and all that the current schedule has since
     * the first. A new schedule therefore cannot hide a gap.
     */
    private NavigableSet<PartitionKey> due(List<RunGroup> runs) {
        NavigableSet<PartitionKey> keys = new TreeSet<>(Comparator.comparing(PartitionKey::text));
        deployed.moments().latest().forEach(it -> keys.add(at(it.span().first())));
        runs.stream().filter(RunGroup::scheduled).forEach(it -> key(it).ifPresent(keys::add));
        if (!deployed.deployment().trigger().schedule().isEmpty()) {
            Instant until = deployed.moments().until();
            PartitionKey first = keys.isEmpty() ? at(deployed.since()).plus(1) : keys.getFirst();
            PartitionKey limit = at(until).plus(-PARTITIONS_MAX);
            keys.addAll(
                    calendar.between(
                            deployed.deployment(),
                            first.start().isBefore(limit.start()) ? limit : first,
                            at(until),
                            until));
        }
        return keys;
    }

    private PartitionKey at(Instant time) {
        return calendar.of(deployed.deployment(), time).orElseThrow();
    }

    private Optional<PartitionKey> key(RunGroup runs) {
        return PartitionKey.parse(runs.definition().partition())
                .filter(deployed.deployment().rules().partition()::has);
    }
}
