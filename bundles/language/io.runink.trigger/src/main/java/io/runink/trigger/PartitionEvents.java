package io.runink.trigger;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.support.partition.Window;
import io.runink.support.run.StoredSentences.Event;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns changed datasets and arrived files into the partitions that are due. An event that
 * determines none is left to {@link TriggerEventRules}, which runs the current partition.
 */
final class PartitionEvents {

    private final Deployed deployed;
    private final Trigger trigger;
    private final Partition unit;
    private final TriggerInputs inputs;
    private final Instant now;
    private final SortedMap<String, PartitionSet> published = new TreeMap<>();
    private final SortedMap<String, PartitionSet> due = new TreeMap<>();
    private PartitionSet changed;
    private News news;

    private PartitionEvents(Deployed deployed, TriggerInputs inputs, Instant now) {
        this.deployed = deployed;
        this.trigger = deployed.deployment().trigger();
        this.unit = deployed.deployment().rules().partition();
        this.inputs = inputs;
        this.now = now;
        this.news = deployed.moments().news();
        Backlog backlog = news.knownBacklog();
        backlog.published().forEach((uri, keys) -> published.put(uri, inUnit(keys)));
        backlog.due().forEach((cause, keys) -> due.put(cause, inUnit(keys)));
        this.changed = inUnit(backlog.changed());
    }

    /** Returns the deployment with its new events in its backlog. */
    static Deployed received(
            Deployed deployed, Map<String, Listing> files, TriggerInputs inputs, Instant now) {
        PartitionEvents events = new PartitionEvents(deployed, inputs, now);
        Moments moments = deployed.moments();
        Backlog before = moments.news().knownBacklog();
        before.changes().forEach(events::receive);
        if (events.unit != Partition.NONE) {
            events.completeRounds();
            events.trigger.arrivals().forEach(it -> events.receive(it, files.get(it.uri())));
        }
        moments =
                moments.news(
                        events.news.backlog(
                                events.news
                                        .knownBacklog()
                                        .changes(List.of())
                                        .partitions(events.published, events.changed, events.due)));
        // The deployment is no longer partitioned, so one run covers what was due.
        return deployed.with(
                events.unit == Partition.NONE && !before.due().isEmpty()
                        ? moments.waiting(now, before.due().firstKey())
                        : moments);
    }

    /** Converts partitions that were recorded before the deployment's unit changed. */
    private PartitionSet inUnit(PartitionSet keys) {
        if (keys.keys().limit(1).allMatch(unit::has)) {
            return keys;
        }
        return unit == Partition.NONE
                ? PartitionSet.EMPTY
                : with(
                        PartitionSet.EMPTY,
                        keys.keys()
                                .flatMap(it ->
                                        Window.OWN
                                                .partitions(
                                                        TimeWindow.of(it, zone()),
                                                        unit.unit(),
                                                        zone())
                                                .stream())
                                .toList());
    }

    private ZoneId zone() {
        return ZoneId.of(trigger.zone());
    }

    private static PartitionSet with(@Nullable PartitionSet set, List<PartitionKey> keys) {
        PartitionSet all = set == null ? PartitionSet.EMPTY : set;
        for (PartitionKey key : keys) {
            all = all.with(key);
        }
        return all;
    }

    private void receive(Backlog.Change change) {
        List<PartitionKey> keys =
                unit == Partition.NONE ? null : inputs.partitions(change).orElse(null);
        boolean changesRows = change.changed() || change.others().stream().anyMatch(inputs::reads);
        if (keys == null) {
            news = news.published(trigger, change.dataset(), change.run(), changesRows);
        } else {
            publish(change.dataset(), keys, changesRows);
        }
    }

    private void publish(String dataset, List<PartitionKey> keys, boolean changesRows) {
        published.compute(dataset, (_, known) -> with(known, keys));
        changed = changesRows ? with(changed, keys) : changed;
    }

    /** A partition is due when all datasets have been published for it, and one has changed. */
    private void completeRounds() {
        List<PartitionKey> keys =
                published.values().stream().flatMap(PartitionSet::keys).distinct().toList();
        List<PartitionKey> whole =
                keys.stream()
                        .filter(key ->
                                trigger.datasets().stream()
                                        .allMatch(it ->
                                                has(it, key) || news.published().containsKey(it)))
                        .toList();
        if (whole.stream()
                .anyMatch(key -> !trigger.datasets().stream().allMatch(it -> has(it, key)))) {
            // A dataset without partitions counts for these, and for the current one.
            PartitionKey current =
                    PartitionKey.of(unit.unit(), LocalDateTime.ofInstant(now, zone()));
            for (String dataset : news.published().keySet()) {
                boolean changesRows = !news.knownBacklog().unchanged().contains(dataset);
                publish(dataset, whole, changesRows);
                publish(dataset, List.of(current), changesRows);
            }
            news = news.read();
        }
        for (PartitionKey key : whole) {
            // Even an input without rows is new to a partition that has never been built.
            if (changed.contains(key) || !deployed.complete().contains(key)) {
                makeDue(Event.DATASET.of(String.join(" and ", trigger.datasets())), List.of(key));
            }
            published.replaceAll((_, it) -> it.without(key));
            changed = changed.without(key);
        }
    }

    private boolean has(String dataset, PartitionKey key) {
        return published.getOrDefault(dataset, PartitionSet.EMPTY).contains(key);
    }

    private void makeDue(String cause, List<PartitionKey> keys) {
        due.compute(cause, (_, known) -> with(known, keys));
    }

    private void receive(Trigger.Arrival arrival, @Nullable Listing listing) {
        if (listing == null || listing.files().isEmpty()) {
            return;
        }
        String uri = arrival.uri();
        String consumed = news.files().getOrDefault(uri, "");
        SortedMap<String, SortedMap<String, String>> files =
                new TreeMap<>(news.knownBacklog().files());
        SortedMap<String, String> known = files.get(uri);
        // The digests of another unit cannot be compared.
        boolean comparable =
                known != null && PartitionKey.parse(known.lastKey()).map(unit::has).orElse(true);
        boolean same = listing.text().equals(consumed);
        boolean arrived = !same && !listing.before().contains(consumed);
        if ((same && comparable)
                || (arrived && listing.unchanged().compareTo(arrival.settled()) < 0)) {
            return;
        }
        ArrivedPartitions found =
                ArrivedPartitions.of(
                        listing,
                        it -> inputs.partitions(arrival, it),
                        known != null && comparable ? known : Map.of());
        files.put(uri, found.digests());
        news = news.backlog(news.knownBacklog().files(files));
        if (arrived) {
            // Without digests, the partitions that have completed are assumed to have read theirs.
            makeDue(
                    Event.FILE.of(uri),
                    found.changed().stream()
                            .filter(it -> comparable || !deployed.complete().contains(it))
                            .toList());
        }
        if (!arrived || !found.undetermined()) {
            news = news.read(uri, listing.text());
        }
    }
}
