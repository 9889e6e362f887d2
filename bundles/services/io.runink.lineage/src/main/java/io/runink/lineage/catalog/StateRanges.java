package io.runink.lineage.catalog;

import io.runink.api.dag.PartitionKey;
import io.runink.api.error.RuninkException;
import io.runink.dataset.WeakLayer;
import io.runink.service.Caller;
import io.runink.service.PageRequest;
import io.runink.service.catalog.DatasetDetail.PartitionStates;
import io.runink.service.refresh.DatasetStates;
import io.runink.service.refresh.RefreshError;
import io.runink.service.refresh.RefreshService.DatasetStatus;
import io.runink.service.refresh.RefreshService.StateQuery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes the states of a dataset's partitions. */
final class StateRanges {

    /** For each writer and state. A reason may name a run, and then differs in each partition. */
    static final int REASONS_MAX = 3;

    private StateRanges() {}

    static List<PartitionStates> of(
            Caller caller, Supplier<DatasetStates> states, CatalogEntry entry, boolean contracts) {
        return of(
                        entry.writers()
                                .map(Use::location)
                                .distinct()
                                .flatMap(uri -> statuses(caller, states.get(), entry.herd(), uri))
                                .distinct()
                                // A pattern also matches the outputs of other nodes.
                                .filter(status ->
                                        entry.writers()
                                                .anyMatch(it ->
                                                        it.pipeline().equals(status.pipeline())
                                                                && it.node().equals(status.node())))
                                .toList())
                .stream()
                .map(it -> contracts ? it : withoutColumns(it))
                .toList();
    }

    private static PartitionStates withoutColumns(PartitionStates it) {
        return new PartitionStates(
                it.pipeline(),
                it.node(),
                it.deployment(),
                it.state(),
                WeakLayer.withoutColumns(it.reason()),
                it.running(),
                it.partitions(),
                it.count());
    }

    private static Stream<DatasetStatus> statuses(
            Caller caller, DatasetStates states, String herd, String uri) {
        try {
            return states
                    .states(caller, new StateQuery(herd, uri, true, PageRequest.ALL))
                    .datasets()
                    .stream();
        } catch (RuninkException e) {
            // Dead-letter queues have no state, nor have the outputs of earlier versions.
            if (!e.problems().getFirst().code().equals(RefreshError.UNKNOWN.code())) {
                caller.listener().warn(e.problems());
            }
            return Stream.empty();
        }
    }

    /** Returns the groups in the order of their latest partitions, newest first. */
    static List<PartitionStates> of(List<DatasetStatus> statuses) {
        List<DatasetStatus> newest =
                statuses.stream()
                        .sorted(Comparator.comparing(DatasetStatus::partition).reversed())
                        .toList();
        List<PartitionStates> all = new ArrayList<>();
        for (List<DatasetStatus> same :
                grouped(
                        newest,
                        it ->
                                List.of(
                                        it.pipeline(),
                                        it.node(),
                                        it.deployment(),
                                        it.state(),
                                        it.running()))) {
            List<List<DatasetStatus>> reasons = List.copyOf(grouped(same, DatasetStatus::reason));
            int shown = reasons.size() > REASONS_MAX + 1 ? REASONS_MAX : reasons.size();
            reasons.subList(0, shown).forEach(it -> all.add(summary(it, it.getFirst().reason())));
            if (shown < reasons.size()) {
                all.add(
                        summary(
                                reasons.stream().skip(shown).flatMap(List::stream).toList(),
                                "other reasons, which 'runi datasets status' lists"));
            }
        }
        return all;
    }

    private static Collection<List<DatasetStatus>> grouped(
            List<DatasetStatus> all, Function<DatasetStatus, Object> key) {
        return all.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static PartitionStates summary(List<DatasetStatus> same, String reason) {
        DatasetStatus it = same.getFirst();
        List<PartitionKey> keys =
                same.stream()
                        .map(DatasetStatus::partition)
                        .distinct()
                        .sorted()
                        .flatMap(key -> PartitionKey.parse(key).stream())
                        .toList();
        return new PartitionStates(
                it.pipeline(),
                it.node(),
                it.deployment(),
                it.state(),
                reason,
                it.running(),
                ranges(keys),
                keys.size());
    }

    private static List<String> ranges(List<PartitionKey> keys) {
        List<String> ranges = new ArrayList<>();
        int first = 0;
        for (int last = 0; last < keys.size(); last++) {
            if (last + 1 == keys.size() || !keys.get(last).plus(1).equals(keys.get(last + 1))) {
                ranges.add(keys.get(first) + (first == last ? "" : " to " + keys.get(last)));
                first = last + 1;
            }
        }
        return ranges;
    }
}
