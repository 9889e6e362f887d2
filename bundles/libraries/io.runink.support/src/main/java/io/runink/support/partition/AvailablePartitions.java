package io.runink.support.partition;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Trigger;
import io.runink.support.partition.DeploymentDatasets.Input;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the partitions of a deployment for which the inputs that trigger it exist. No event
 * announces those that existed before it was deployed.
 *
 * @param server whether a server consumes arriving files. Until it has, they may be incomplete
 * @param limit the number of a producer's latest partitions to consider
 */
public record AvailablePartitions(
        Deployed deployed,
        DeploymentDatasets reader,
        Producers producers,
        boolean server,
        int limit) {

    /** Returns those that have begun. */
    public Set<PartitionKey> until(Instant now) {
        Trigger trigger = deployed.deployment().trigger();
        List<Set<PartitionKey>> each = new ArrayList<>();
        for (String dataset : trigger.datasets()) {
            reader.inputsOf(dataset).stream().flatMap(it -> of(it).stream()).forEach(each::add);
        }
        for (Trigger.Arrival arrival : trigger.arrivals()) {
            List<Input> inputs = reader.inputsOf(arrival);
            inputs.stream().filter(it -> it.window().named()).map(this::ofFiles).forEach(each::add);
            if (server && !inputs.isEmpty()) {
                each.add(consumed(arrival));
            }
        }
        Set<PartitionKey> all = new HashSet<>(each.isEmpty() ? Set.of() : each.getFirst());
        each.forEach(all::retainAll);
        all.removeIf(it ->
                it.start(reader.zone()).isAfter(now)
                        || (!reader.complete().isEmpty()
                                && !deployed.complete().contains(it)
                                && producers.missing(it).findAny().isPresent()));
        return all;
    }

    /** Returns empty if the input is the same for all partitions. */
    private Optional<Set<PartitionKey>> of(Input input) {
        if (input.local() && input.window().named()) {
            return Optional.of(ofFiles(input));
        }
        List<Producers.Producer> writers =
                producers.of(input).stream().filter(Producers.Producer::partitioned).toList();
        Set<PartitionKey> keys = new HashSet<>();
        for (Producers.Producer writer : writers) {
            PartitionSet complete = writer.deployed().complete();
            Window written = input.window().selects() ? writer.output().window() : Window.OWN;
            complete.keys()
                    .skip(Math.max(0, complete.size() - limit))
                    .forEach(it ->
                            keys.addAll(
                                    reader.partitions(
                                            input.window(), written.of(it, writer.zone()))));
        }
        return writers.isEmpty() ? Optional.empty() : Optional.of(keys);
    }

    private Set<PartitionKey> ofFiles(Input input) {
        Set<PartitionKey> keys = new HashSet<>();
        for (Path file : DatasetFiles.of(DatasetUri.parse(input.pattern()).orElseThrow().path())) {
            keys.addAll(reader.partitions(input, file));
        }
        return keys;
    }

    private Set<PartitionKey> consumed(Trigger.Arrival arrival) {
        return deployed
                .moments()
                .news()
                .knownBacklog()
                .files()
                .getOrDefault(arrival.uri(), new TreeMap<>())
                .keySet()
                .stream()
                .flatMap(it -> PartitionKey.parse(it).stream())
                .collect(Collectors.toSet());
    }
}
