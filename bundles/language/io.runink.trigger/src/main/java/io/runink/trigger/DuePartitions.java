package io.runink.trigger;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.api.run.QueuedRun;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Starts the partitions that events have made due: one at a time, and the oldest first. The overlap
 * rule applies only to a run of the same partition, because no other reads the same data.
 *
 * @param open the deployment's unfinished live runs
 */
record DuePartitions(
        Deployed deployed, Collection<QueuedRun> open, TriggerInputs inputs, Instant now) {

    /** Enough for a user to read. */
    private static final int REASONS_MAX = 5;

    /**
     * Adds to the decision on the scheduled times.
     *
     * @param whole whether no awaited file is still being written
     */
    Due after(Due scheduled, boolean whole) {
        Moments moments = scheduled.moments();
        List<String> replaced = new ArrayList<>(scheduled.replaced());
        Rules rules = deployed.deployment().rules();
        for (QueuedRun run : open) {
            PartitionKey key = PartitionKey.parse(run.assignment().partition()).orElse(null);
            Backlog backlog = moments.news().knownBacklog();
            if (key == null || backlog.dueKeys().noneMatch(key::equals)) {
                continue;
            }
            if (rules.overlap() == Rules.Overlap.SKIP) {
                moments =
                        taken(moments, key)
                                .decided(start(backlog, key), Moments.Reason.OVERLAP, run.run());
            } else if (rules.overlap() == Rules.Overlap.REPLACE) {
                replaced.add(run.run());
            }
        }
        moments = withObstacles(moments);
        Backlog backlog = moments.news().knownBacklog();
        Instant next =
                backlog.dueKeys()
                        .map(it -> it.start(zone()))
                        .filter(now::isBefore)
                        .findFirst()
                        .filter(it -> scheduled.next() == null || it.isBefore(scheduled.next()))
                        .orElse(scheduled.next());
        Optional<PartitionKey> ready =
                whole && scheduled.start() == null && open.isEmpty()
                        ? backlog.dueKeys()
                                .filter(it -> backlog.ready(it) && !inputs.running(it))
                                .findFirst()
                        : Optional.empty();
        return ready.isPresent()
                ? new Due(taken(moments, ready.get()), start(backlog, ready.get()), replaced, next)
                : new Due(moments, scheduled.start(), replaced, next);
    }

    private ZoneId zone() {
        return ZoneId.of(deployed.deployment().trigger().zone());
    }

    private static Moments taken(Moments moments, PartitionKey key) {
        return moments.news(moments.news().backlog(moments.news().knownBacklog().without(key)));
    }

    private Due.Start start(Backlog backlog, PartitionKey key) {
        Rules rules = deployed.deployment().rules();
        Duration expires = rules.expires();
        String cause =
                backlog.due().entrySet().stream()
                        .filter(it -> it.getValue().contains(key))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(", "));
        return new Due.Start(
                now,
                rules.priority(),
                expires == null ? null : now.plus(expires),
                cause,
                key.text());
    }

    /** Records which triggered runs cannot start, so that users and dataset states can see it. */
    private Moments withObstacles(Moments moments) {
        Backlog backlog = moments.news().knownBacklog();
        SortedMap<String, String> reasons = new TreeMap<>();
        missing(moments).ifPresent(it -> reasons.put("", it));
        PartitionSet blocked = PartitionSet.EMPTY;
        for (PartitionKey key : backlog.dueKeys().toList()) {
            Optional<String> reason =
                    key.start(zone()).isAfter(now)
                            ? Optional.of("its period to begin")
                            : inputs.missing(key.text());
            if (reason.isPresent()) {
                blocked = blocked.with(key);
                reasons.put(key.text(), reason.get());
            }
        }
        reasons.keySet().retainAll(reasons.keySet().stream().limit(REASONS_MAX).toList());
        return moments.news(moments.news().backlog(backlog.waiting(blocked, reasons)));
    }

    /** Describes the input that the waiting time lacks. Only a schedule starts runs regardless. */
    Optional<String> missing(Moments moments) {
        Instant waiting = moments.waiting();
        return waiting == null || moments.news().cause().isEmpty()
                ? Optional.empty()
                : inputs.missing(
                        PartitionCalendar.of(deployed.deployment())
                                .map(it -> it.at(waiting).text())
                                .orElse(""));
    }
}
