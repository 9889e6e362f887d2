package io.runink.support.partition;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Trigger;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.Workflow;
import io.runink.support.partition.DeploymentDatasets.Input;
import io.runink.support.run.DatasetTriggers;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the deployments that produce the inputs of another, and what they have yet to produce. An
 * instance caches its results, so it describes one image of the Barn.
 */
public final class Producers {

    /** Later than any scheduled time of a partition. */
    private static final Instant END = Instant.parse("9999-01-01T00:00:00Z");

    private final DeploymentDatasets reader;
    private final Collection<Deployed> deployments;
    private final Function<Deployment, Optional<DeploymentDatasets>> datasets;
    private final BarnImage image;
    private final Partitions calendar;
    private final Map<Input, List<Producer>> producers = new HashMap<>();
    private final Map<String, List<Producer>> firing = new HashMap<>();
    private final Map<Input, Set<String>> written = new HashMap<>();

    /** A deployment, and its output that an input reads. */
    public record Producer(Deployed deployed, DeploymentDatasets.Output output) {

        public Deployment deployment() {
            return deployed.deployment();
        }

        public boolean partitioned() {
            return deployment().rules().partition() != Partition.NONE;
        }

        public ZoneId zone() {
            return ZoneId.of(deployment().trigger().zone());
        }
    }

    /**
     * An input that has not been produced.
     *
     * @param producer null if an external system delivers it
     * @param partition the producer's first missing partition; empty if any run will do
     */
    public record Missing(String uri, @Nullable Producer producer, String partition) {

        /**
         * Returns a phrase that can follow "waits for". Deployments of other herds are not named.
         */
        public String text(String herd) {
            if (producer == null || !producer.deployment().herd().equals(herd)) {
                return "'" + uri + "', which has not been produced yet";
            }
            return "'%s', until %sdeployment '%s' has completed%s"
                    .formatted(
                            uri,
                            partition.isEmpty() ? "" : "partition " + partition + " of ",
                            producer.deployment().name(),
                            partition.isEmpty() ? " a run that writes it" : "");
        }
    }

    /**
     * Creates the view for one reader.
     *
     * @param datasets returns those of a deployment; empty if they are unknown
     */
    public Producers(
            DeploymentDatasets reader,
            Collection<Deployed> deployments,
            Function<Deployment, Optional<DeploymentDatasets>> datasets,
            BarnImage image,
            Partitions calendar) {
        this.reader = reader;
        this.deployments = deployments;
        this.datasets = datasets;
        this.image = image;
        this.calendar = calendar;
    }

    /** Returns the producers of an input, except those that only run after the reader. */
    public List<Producer> of(Input input) {
        return producers.computeIfAbsent(
                input,
                _ -> {
                    Predicate<String> read = reads(input);
                    return outputs(it -> read.test(it.pattern())).stream()
                            .filter(it -> !follows(it.deployment(), new HashSet<>()))
                            .toList();
                });
    }

    /** Returns whether the reader triggers a deployment, directly or through others. */
    private boolean follows(Deployment other, Set<String> seen) {
        List<String> awaited = other.trigger().datasets();
        return seen.add(other.key())
                && (awaited.stream().anyMatch(reader::fires)
                        || awaited.stream()
                                .flatMap(it -> of(it).stream())
                                .anyMatch(it -> follows(it.deployment(), seen)));
    }

    /** Returns the other deployments whose outputs fire a trigger. */
    public List<Producer> of(String awaited) {
        return firing.computeIfAbsent(
                awaited,
                _ -> outputs(it -> DatasetTriggers.fires(it.pattern(), awaited, reader.schemes())));
    }

    private List<Producer> outputs(Predicate<DeploymentDatasets.Output> wanted) {
        List<Producer> found = new ArrayList<>();
        for (Deployed other : deployments) {
            if (!other.deployment().key().equals(reader.deployment().key())) {
                datasets.apply(other.deployment()).stream()
                        .flatMap(it -> it.outputs().stream())
                        .filter(wanted)
                        .forEach(it -> found.add(new Producer(other, it)));
            }
        }
        return found;
    }

    /** Lists the files of a local input only once. */
    private Predicate<String> reads(Input input) {
        return input.local()
                ? DatasetOverlap.byName(input.pattern(), reader.schemes())
                : it -> reader.reads(input, it);
    }

    /**
     * Returns the inputs that a triggered run must wait for.
     *
     * @param partition null for a run without one, or to ask whether an input was ever produced
     */
    public Stream<Missing> missing(@Nullable PartitionKey partition) {
        return reader.inputs().stream()
                .flatMap(it ->
                        missing(it, partition)
                                .filter(_ ->
                                        reader.outputs().stream()
                                                .noneMatch(own -> reader.reads(it, own.pattern())))
                                .stream());
    }

    private Optional<Missing> missing(Input input, @Nullable PartitionKey partition) {
        String uri =
                partition == null ? input.pattern() : partition.fill(input.uri(), reader.zone());
        if (partition != null
                && reader.complete().stream().anyMatch(it -> reader.inputsOf(it).contains(input))) {
            for (Producer producer : of(input)) {
                for (PartitionKey key : needed(producer, input, partition)) {
                    if (!completed(producer, input, key)) {
                        return Optional.of(new Missing(uri, producer, key.text()));
                    }
                }
            }
        }
        if (input.local()
                ? exists(input, uri)
                : of(input).stream().anyMatch(it -> produced(it, input, partition))) {
            return Optional.empty();
        }
        Optional<Missing> awaited =
                of(input).stream()
                        .findFirst()
                        .map(it ->
                                new Missing(
                                        partition == null ? input.uri() : uri,
                                        it,
                                        first(it, input, partition)));
        // Any other file that is missing is an error, which the run reports.
        return awaited.or(() ->
                Optional.of(new Missing(uri, null, ""))
                        .filter(_ -> input.local() && triggers(input)));
    }

    private static boolean exists(Input input, String uri) {
        Path path = path(uri);
        return !DatasetFiles.of(path).isEmpty()
                || (input.source().readsNewFiles() && DatasetFiles.empty(path));
    }

    /** Returns whether a trigger event announces the files of an input. */
    private boolean triggers(Input input) {
        Trigger trigger = reader.deployment().trigger();
        return trigger.datasets().stream().anyMatch(it -> reader.inputsOf(it).contains(input))
                || trigger.arrivals().stream().anyMatch(it -> announces(it, input));
    }

    /** A marker, which no source reads, announces the files in and below its directory. */
    private boolean announces(Trigger.Arrival arrival, Input input) {
        List<Input> readers = reader.inputsOf(arrival);
        return readers.isEmpty()
                ? input.window().named()
                        && path(input.pattern())
                                .startsWith(
                                        DatasetFiles.start(
                                                path(PartitionKey.pattern(arrival.uri()))))
                : readers.contains(input);
    }

    private static Path path(String uri) {
        return DatasetUri.parse(uri).orElseThrow().path();
    }

    private String first(Producer producer, Input input, @Nullable PartitionKey partition) {
        return partition == null || !input.window().selects()
                ? ""
                : needed(producer, input, partition).stream()
                        .map(PartitionKey::text)
                        .findFirst()
                        .orElse("");
    }

    /** Returns the partitions in a producer's calendar that a partition of the reader reads. */
    private List<PartitionKey> needed(Producer producer, Input input, PartitionKey partition) {
        if (!producer.partitioned()) {
            return List.of();
        }
        TimeWindow read = input.window().of(partition, reader.zone());
        Window writes = input.window().selects() ? producer.output().window() : Window.OWN;
        boolean hourly = producer.deployment().rules().partition() == Partition.HOUR;
        List<PartitionKey> keys =
                new Window(writes.placeholders(), !reader.byInstants(input.window(), hourly))
                        .partitions(
                                read,
                                producer.deployment().rules().partition().unit(),
                                producer.zone());
        return keys.isEmpty()
                ? keys
                : calendar.between(producer.deployment(), keys.getFirst(), keys.getLast(), END);
    }

    private boolean produced(Producer producer, Input input, @Nullable PartitionKey partition) {
        if (partition == null || !producer.partitioned() || !input.window().selects()) {
            return ran(producer) || !written(input).isEmpty();
        }
        List<PartitionKey> needed = needed(producer, input, partition);
        if (needed.isEmpty() || needed.stream().anyMatch(it -> completed(producer, input, it))) {
            return true;
        }
        // A producer that only a hook starts may never have the partition.
        Trigger trigger = producer.deployment().trigger();
        if (!trigger.hook().isEmpty()
                && !trigger.clock()
                && trigger.datasets().isEmpty()
                && trigger.arrivals().isEmpty()
                && readerRan()) {
            return true;
        }
        // A table may have had the rows of earlier periods before its producer was deployed.
        Deployed deployed = producer.deployed();
        PartitionKey first =
                deployed.complete()
                        .keys()
                        .findFirst()
                        .or(() -> calendar.of(producer.deployment(), deployed.since()))
                        .orElseThrow();
        return !input.window().named()
                && needed.getLast().text().compareTo(first.text()) < 0
                && (ran(producer) || !written(input).isEmpty());
    }

    private boolean completed(Producer producer, Input input, PartitionKey key) {
        return producer.deployed().complete().contains(key) || written(input).contains(key.text());
    }

    /** If the reader has completed a run, something else may have written its input. */
    private boolean ran(Producer producer) {
        return ran(producer.deployed(), true) || readerRan();
    }

    private boolean readerRan() {
        return deployments.stream()
                .filter(it -> it.deployment().key().equals(reader.deployment().key()))
                .anyMatch(it -> ran(it, false));
    }

    /**
     * The Barn has only recent runs, so one that it has evicted is assumed to have completed.
     *
     * @param current whether a recent run must have had the deployed pipeline
     */
    private boolean ran(Deployed deployed, boolean current) {
        Deployment deployment = deployed.deployment();
        Map<String, Workflow> workflows = image.automation().workflows();
        return !deployed.complete().isEmpty()
                || (deployment.workflow().isEmpty()
                        ? completedRuns()
                                .filter(it ->
                                        !current || it.dagDigest().equals(deployment.dagDigest()))
                                .anyMatch(it ->
                                        DatasetTriggers.deployment(it).equals(deployment.key()))
                        : !current
                                && workflows.values().stream()
                                        .filter(it -> it.status() == RunStatus.COMPLETED)
                                        .map(it -> Deployment.key(it.herd(), it.deployment()))
                                        .anyMatch(deployment.key()::equals))
                || deployed.moments().latest().stream()
                        .anyMatch(it ->
                                it.reason() == Moments.Reason.STARTED
                                        && !image.runs().containsKey(it.detail())
                                        && !workflows.containsKey(it.detail()));
    }

    /** Returns the partitions of the recent runs that wrote an input, including manual ones. */
    private Set<String> written(Input input) {
        return written.computeIfAbsent(
                input,
                _ -> {
                    Predicate<String> read = reads(input);
                    Map<String, Boolean> known = new HashMap<>();
                    return completedRuns()
                            .filter(run ->
                                    DatasetTriggers.outputs(image, run.run(), run.report())
                                            .anyMatch(it -> known.computeIfAbsent(it, read::test)))
                            .map(RunRecord::partition)
                            .collect(Collectors.toSet());
                });
    }

    private Stream<RunRecord> completedRuns() {
        return image.runs().values().stream().filter(it -> it.status() == RunStatus.COMPLETED);
    }
}
