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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
        events.published.replaceAll(events::withoutExpired);
        before.changes().forEach(events::receive);
        if (events.unit != Partition.NONE) {
            events.completeRounds();
            events.trigger.arrivals().forEach(it -> events.receive(it, files.get(it.uri())));
            events.due.replaceAll((_, keys) -> events.withoutDuplicates(keys));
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

    private PartitionKey at(Instant time) {
        return PartitionKey.of(unit.unit(), LocalDateTime.ofInstant(time, zone()));
    }

    private PartitionSet withoutExpired(String dataset, PartitionSet keys) {
        return dataset.startsWith(Backlog.CURRENT)
                ? with(null, keys.keys().filter(it -> it.equals(at(now))).toList())
                : keys;
    }

    /** Returns whether a partition is over and has been built. */
    private boolean closed(PartitionKey key) {
        return deployed.complete().contains(key) && key.text().compareTo(at(now).text()) < 0;
    }

    /**
     * Omits the closed partitions of a deployment that appends. Their states become outdated, and a
     * refresh asks for consent before it repeats them.
     */
    private PartitionSet withoutDuplicates(PartitionSet keys) {
        return inputs.appends() ? with(null, keys.keys().filter(it -> !closed(it)).toList()) : keys;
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
                unit == Partition.NONE ? null : inputs.partitions(change, now).orElse(null);
        boolean changesRows = change.changed() || change.others().stream().anyMatch(inputs::reads);
        if (keys == null) {
            news = news.published(trigger, change.dataset(), change.run(), changesRows);
        } else {
            // The other datasets of a closed partition exist, and will not be published again.
            publish(
                    change.dataset(),
                    keys.stream().filter(it -> !closed(it)).toList(),
                    changesRows);
            if (changesRows) {
                makeDue(datasetCause(), keys.stream().filter(this::closed).toList());
            }
        }
    }

    private void publish(String dataset, List<PartitionKey> keys, boolean changesRows) {
        published.compute(dataset, (_, known) -> with(known, keys));
        changed = changesRows ? with(changed, keys) : changed;
    }

    private String datasetCause() {
        return Event.DATASET.of(String.join(" and ", trigger.datasets()));
    }

    /** A partition is due when all datasets have been published for it, and one has changed. */
    private void completeRounds() {
        List<PartitionKey> keys =
                published.values().stream()
                        .flatMap(PartitionSet::keys)
                        .distinct()
                        .sorted(Comparator.comparing(PartitionKey::text))
                        .toList();
        if (keys.isEmpty()) {
            return;
        }
        List<String> unselected =
                trigger.datasets().stream().filter(it -> !inputs.selects(it)).toList();
        Set<String> unpartitioned = new TreeSet<>();
        for (PartitionKey key : keys) {
            Map<String, List<PartitionKey>> round = new TreeMap<>();
            trigger.datasets()
                    .forEach(it -> round.put(it, publications(it, key, unselected.contains(it))));
            List<String> absent =
                    round.entrySet().stream()
                            .filter(it -> it.getValue().isEmpty())
                            .map(Map.Entry::getKey)
                            .toList();
            if (absent.size() < round.size() && news.published().keySet().containsAll(absent)) {
                unpartitioned.addAll(absent);
                complete(key, round, absent.stream().anyMatch(this::changedWithoutPartition));
            } else if (closed(key)) {
                // The others have moved on, so this round will never end.
                published.replaceAll(
                        (dataset, it) -> unselected.contains(dataset) ? it : it.without(key));
                forget(key);
            }
        }
        if (!unpartitioned.isEmpty()) {
            // A backfill must not take these from the current partition, unless that has had them.
            boolean had = due.getOrDefault(datasetCause(), PartitionSet.EMPTY).contains(at(now));
            for (String dataset : had ? Set.<String>of() : news.published().keySet()) {
                publish(
                        Backlog.CURRENT + dataset,
                        List.of(at(now)),
                        changedWithoutPartition(dataset));
            }
            news = news.read();
        }
    }

    private boolean changedWithoutPartition(String dataset) {
        return !news.knownBacklog().unchanged().contains(dataset);
    }

    /**
     * Returns the publications of a dataset that count for a partition.
     *
     * @param whole whether it is read without a selection, so that earlier ones count too
     */
    private List<PartitionKey> publications(String dataset, PartitionKey key, boolean whole) {
        PartitionSet own = published.getOrDefault(dataset, PartitionSet.EMPTY);
        if (own.contains(key)
                || published
                        .getOrDefault(Backlog.CURRENT + dataset, PartitionSet.EMPTY)
                        .contains(key)) {
            return whole ? Stream.concat(before(own, key), Stream.of(key)).toList() : List.of(key);
        }
        return whole ? before(own, key).toList() : List.of();
    }

    private static Stream<PartitionKey> before(PartitionSet keys, PartitionKey key) {
        return keys.keys().takeWhile(it -> it.text().compareTo(key.text()) < 0);
    }

    /** Consumes the publications of a round, and makes its partition due. */
    private void complete(
            PartitionKey key, Map<String, List<PartitionKey>> round, boolean changedOthers) {
        List<PartitionKey> consumed = round.values().stream().flatMap(List::stream).toList();
        // Even an input without rows is new to a partition that has never been built.
        if (changedOthers
                || consumed.stream().anyMatch(changed::contains)
                || !deployed.complete().contains(key)) {
            makeDue(datasetCause(), List.of(key));
        }
        round.forEach((dataset, keys) -> {
            for (PartitionKey it : keys) {
                published.computeIfPresent(dataset, (_, known) -> known.without(it));
                published.computeIfPresent(
                        Backlog.CURRENT + dataset, (_, known) -> known.without(it));
            }
        });
        consumed.forEach(this::forget);
    }

    private void forget(PartitionKey key) {
        if (published.values().stream().noneMatch(it -> it.contains(key))) {
            changed = changed.without(key);
        }
    }

    private void makeDue(String cause, List<PartitionKey> keys) {
        due.compute(cause, (_, known) -> with(known, keys));
    }

    private void receive(Trigger.Arrival arrival, @Nullable Listing listing) {
        String mapping = inputs.mapping();
        if (listing == null || listing.files().isEmpty() || mapping.isEmpty()) {
            return;
        }
        String uri = arrival.uri();
        String consumed = news.files().getOrDefault(uri, "");
        SortedMap<String, SortedMap<String, String>> files =
                new TreeMap<>(news.knownBacklog().files());
        ArrivedPartitions.Known known =
                ArrivedPartitions.Known.of(
                        files.getOrDefault(uri, new TreeMap<>()),
                        mapping,
                        consumed.isEmpty() ? Instant.MIN : lastOutcome());
        boolean same = listing.text().equals(consumed);
        boolean arrived = !same && !listing.before().contains(consumed);
        if ((same && known.comparable())
                || (arrived && listing.unchanged().compareTo(arrival.settled()) < 0)) {
            return;
        }
        Set<PartitionKey> wanted = new HashSet<>();
        ArrivedPartitions found =
                ArrivedPartitions.of(
                        listing,
                        file -> {
                            List<PartitionKey> keys = inputs.partitions(arrival, file);
                            wanted.addAll(wanted(file, keys));
                            return keys;
                        },
                        known,
                        now);
        files.put(uri, found.digests());
        news = news.backlog(news.knownBacklog().files(files));
        List<PartitionKey> keys = new ArrayList<>(found.changed());
        if (consumed.isEmpty()) {
            // The partitions that have completed are assumed to have read their files.
            keys.removeIf(inputs.appended().or(deployed.complete()::contains));
        } else if (!known.comparable()) {
            // A file that was moved into place keeps its time.
            String last = at(known.until()).text();
            found.all().stream()
                    .filter(it ->
                            it.text().compareTo(last) >= 0 && !deployed.complete().contains(it))
                    .forEach(keys::add);
        }
        if (arrived) {
            makeDue(Event.FILE.of(uri), keys.stream().filter(wanted::contains).toList());
        }
        if (!arrived || !found.undetermined()) {
            news = news.read(uri, listing.text());
        }
    }

    /** Without digests, this is when files are assumed to have been consumed. */
    private Instant lastOutcome() {
        return deployed.moments().latest().stream()
                .map(it -> it.span().last())
                .max(Comparator.naturalOrder())
                .orElse(deployed.since());
    }

    /** Returns those of a file's partitions that a change of it can make due. */
    private List<PartitionKey> wanted(String file, List<PartitionKey> keys) {
        PartitionKey current = at(now);
        Predicate<PartitionKey> begun = it -> it.text().compareTo(current.text()) <= 0;
        Optional<PartitionKey> period =
                Window.keysIn(file).stream()
                        .filter(it -> it.unit().compareTo(unit.unit()) > 0)
                        .filter(it ->
                                keys.size()
                                        > unit.unit().between(it.start(), it.plus(1).start()) / 2)
                        .findFirst();
        if (period.isEmpty()) {
            // The later ones also read a later file, which will trigger them.
            Optional<PartitionKey> first =
                    keys.stream().min(Comparator.comparing(PartitionKey::text));
            return keys.stream().filter(begun.or(it -> first.equals(Optional.of(it)))).toList();
        }
        // The file of a longer period grows until that ends. Its earlier rows have been loaded.
        return period.get().equals(current.first(period.get().unit()))
                ? keys.stream().filter(begun.and(it -> !closed(it))).toList()
                : keys;
    }
}
