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
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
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
        ChronoUnit unit = deployed.deployment().rules().partition().unit();
        PartitionKey current = PartitionKey.of(unit, LocalDateTime.ofInstant(now, reader.zone()));
        boolean growing = false;
        for (String dataset : trigger.datasets()) {
            growing |=
                    reader.inputsOf(dataset).stream()
                            .anyMatch(it ->
                                    grows(it, current)
                                            && Window.keyLength(it.window().placeholders())
                                                    == current.text().length());
            reader.inputsOf(dataset).stream().flatMap(it -> of(it).stream()).forEach(each::add);
        }
        for (Trigger.Arrival arrival : trigger.arrivals()) {
            List<Input> inputs = reader.inputsOf(arrival);
            growing |= inputs.stream().anyMatch(it -> grows(it, current));
            inputs.stream().filter(it -> it.window().named()).map(this::ofFiles).forEach(each::add);
            if (server && !inputs.isEmpty()) {
                each.add(consumed(arrival));
            }
        }
        Set<PartitionKey> all = new HashSet<>(each.isEmpty() ? Set.of() : each.getFirst());
        each.forEach(all::retainAll);
        if (growing) {
            all.remove(current);
        }
        all.removeIf(it ->
                it.start(reader.zone()).isAfter(now)
                        || (!reader.complete().isEmpty()
                                && !deployed.complete().contains(it)
                                && producers.missing(it).findAny().isPresent()));
        return all;
    }

    /** The files of a longer period may not have the rows of the current partition yet. */
    private static boolean grows(Input input, PartitionKey current) {
        List<String> named = PartitionKey.placeholders(input.uri());
        return !named.isEmpty()
                && named.stream().allMatch(Window::withoutOffset)
                && Window.keyLength(named) < current.text().length();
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
                    .map(it -> written.of(it, writer.zone()))
                    .forEach(hours ->
                            reader.partitions(input.window(), hours).stream()
                                    .filter(it -> reader.reached(input.window(), it, hours))
                                    .forEach(keys::add));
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
