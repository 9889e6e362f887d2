package io.runink.refresh.footprint;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Triggers;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lists the partitions that a deployment should have built. Has no side effects.
 *
 * @param appends whether repeating a part of a partition would duplicate rows
 * @param known partitions that may be omitted, because the caller adds them. Unless it is empty, it
 *     must include the complete ones
 */
public record ExpectedPartitions(
        Deployed deployed, Triggers triggers, boolean appends, PartitionSet known) {
    /** Five years of days, or eleven weeks of hours. Older partitions have no state. */
    public static final int PARTITIONS_MAX = 2_000;

    public ExpectedPartitions(Deployed deployed, Triggers triggers, boolean appends) {
        this(deployed, triggers, appends, PartitionSet.EMPTY);
    }

    /**
     * Returns the partitions in order, or only the empty string if the deployment has none.
     *
     * @param available those whose triggering inputs exist
     */
    public List<String> of(
            List<RunGroup> runs,
            Collection<Backfill> backfills,
            Collection<PartitionKey> available) {
        if (deployed.deployment().rules().partition() == Partition.NONE) {
            return List.of("");
        }
        NavigableSet<PartitionKey> keys = due(runs);
        Backlog backlog = deployed.moments().news().knownBacklog();
        Stream.concat(available.stream(), backlog.dueKeys())
                .filter(deployed.deployment().rules().partition()::has)
                .filter(it -> !backlog.blocked().contains(it))
                .forEach(keys::add);
        // Runs with another unit have processed the earlier times. Repeating those could duplicate
        // rows.
        runs.stream()
                .filter(it -> key(it).isEmpty())
                .flatMap(RunGroup::runs)
                .map(EndedRun::from)
                .max(Comparator.naturalOrder())
                .ifPresent(it ->
                        keys.headSet(at(it), appends || !partlyProcessed(at(it), runs)).clear());
        runs.forEach(it -> key(it).ifPresent(keys::add));
        if (known.isEmpty()) {
            deployed.complete().keys().forEach(keys::add);
        }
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
        NavigableSet<PartitionKey> scheduled =
                new TreeSet<>(Comparator.comparing(PartitionKey::text));
        runs.stream().filter(RunGroup::scheduled).forEach(it -> key(it).ifPresent(scheduled::add));
        List<Moments.Decided> latest = deployed.moments().latest();
        latest.stream()
                .filter(it -> it.partition().isEmpty())
                .forEach(it -> scheduled.add(at(it.span().first())));
        // An event for an old partition says nothing about those after it.
        NavigableSet<PartitionKey> keys = new TreeSet<>(scheduled);
        latest.stream()
                .filter(it -> !it.partition().isEmpty())
                .forEach(it ->
                        triggers.partitions().of(deployed.deployment(), it).ifPresent(keys::add));
        if (!deployed.deployment().trigger().schedule().isEmpty()) {
            Instant until = deployed.moments().until();
            PartitionKey first =
                    Stream.concat(
                                    Stream.of(
                                            scheduled.isEmpty()
                                                    ? at(deployed.since()).plus(1)
                                                    : scheduled.getFirst()),
                                    owed())
                            .min(Comparator.comparing(PartitionKey::text))
                            .orElseThrow();
            PartitionKey limit = at(until).plus(-PARTITIONS_MAX);
            keys.addAll(scheduled(first.start().isBefore(limit.start()) ? limit : first, until));
        }
        return keys;
    }

    /** Asks the schedule only about the gaps between the known partitions. */
    private List<PartitionKey> scheduled(PartitionKey first, Instant until) {
        Deployment deployment = deployed.deployment();
        PartitionKey last = at(until);
        List<PartitionKey> found = new ArrayList<>();
        PartitionKey next = first;
        for (Map.Entry<String, String> range :
                known.ranges().headMap(last.text(), true).entrySet()) {
            if (next.text().compareTo(range.getKey()) < 0) {
                PartitionKey end = new PartitionKey(range.getKey()).plus(-1);
                found.addAll(triggers.partitions().between(deployment, next, end, until));
            }
            if (next.text().compareTo(range.getValue()) <= 0) {
                next = new PartitionKey(range.getValue()).plus(1);
            }
        }
        found.addAll(triggers.partitions().between(deployment, next, last, until));
        return found;
    }

    /** Returns the first partition of each schedule that was replaced before it had run any. */
    private Stream<PartitionKey> owed() {
        Deployment deployment = deployed.deployment();
        return deployed.moments().news().knownBacklog().schedules().stream()
                .flatMap(
                        it -> triggers.next(deployment.key(), it.trigger(), it.until(), 1).stream())
                .map(it ->
                        PartitionKey.of(
                                deployment.rules().partition().unit(), it.toLocalDateTime()));
    }

    /** Returns whether runs of a shorter unit have stopped before the end of a partition. */
    private static boolean partlyProcessed(PartitionKey partition, List<RunGroup> runs) {
        return runs.stream()
                .flatMap(it -> PartitionKey.parse(it.definition().partition()).stream())
                .filter(it ->
                        it.unit().compareTo(partition.unit()) < 0
                                && it.first(partition.unit()).equals(partition))
                .max(Comparator.comparing(PartitionKey::text))
                .filter(it -> !it.equals(partition.last(it.unit())))
                .isPresent();
    }

    private PartitionKey at(Instant time) {
        return triggers.partitions().of(deployed.deployment(), time).orElseThrow();
    }

    private Optional<PartitionKey> key(RunGroup runs) {
        return PartitionKey.parse(runs.definition().partition())
                .filter(deployed.deployment().rules().partition()::has);
    }
}
