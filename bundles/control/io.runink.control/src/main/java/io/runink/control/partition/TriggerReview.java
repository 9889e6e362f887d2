package io.runink.control.partition;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Problem;
import io.runink.api.files.Glob;
import io.runink.api.herd.Herd;
import io.runink.control.error.ControlError;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Producers;
import io.runink.support.partition.Producers.Missing;
import io.runink.support.partition.Producers.Producer;
import io.runink.support.run.DatasetTriggers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Warns of triggers whose runs may not process what a user expects.
 *
 * @param stored the deployments by key, before the planned ones are stored
 * @param herd their herd as it will be
 */
public record TriggerReview(
        BarnImage image,
        Map<String, Deployed> stored,
        Herd herd,
        DeploymentInputs inputs,
        Triggers triggers,
        Instant now) {

    /** A shorter wait for the first run of a producer is not worth mentioning. */
    private static final Duration SOON = Duration.ofMinutes(15);

    /** Returns the reviews by name. */
    public Map<String, Deployments.Review> of(List<Deployment> planned, Set<String> removed) {
        Map<String, Deployed> all = new TreeMap<>(stored);
        removed.forEach(it -> all.remove(Deployment.key(herd.name(), it)));
        for (Deployment it : planned) {
            Deployed known = stored.get(it.key());
            all.put(
                    it.key(),
                    known == null
                            ? new Deployed(it, false, now, Moments.after(now))
                            : known.with(it));
        }
        Map<String, Deployments.Review> reviews = new TreeMap<>();
        for (Deployment it : planned) {
            List<Problem> warnings = new ArrayList<>();
            List<String> waits = new ArrayList<>();
            new ScheduleChange(image, stored.get(it.key()), it, triggers, now)
                    .warning()
                    .ifPresent(warnings::add);
            if (it.trigger().news() || it.rules().partition() != Partition.NONE) {
                datasets(it)
                        .ifPresent(reader -> {
                            Producers producers =
                                    new Producers(
                                            reader,
                                            all.values(),
                                            this::datasets,
                                            image,
                                            triggers.partitions());
                            warnings.addAll(ofArithmetic(reader, producers));
                            if (!it.trigger().news()) {
                                return;
                            }
                            warnings.addAll(ofPartitions(reader, producers));
                            producers
                                    .missing(null)
                                    .filter(input ->
                                            !DeploymentInputs.recorded(
                                                    input, image, reader.schemes()))
                                    .forEach(input -> examine(reader, input, warnings, waits));
                        });
            }
            reviews.put(
                    it.name(),
                    new Deployments.Review(warnings.stream().distinct().toList(), waits));
        }
        return reviews;
    }

    private Optional<DeploymentDatasets> datasets(Deployment deployment) {
        return inputs.datasets(
                deployment,
                deployment.herd().equals(herd.name())
                        ? herd
                        : image.herds().get(deployment.herd()));
    }

    private static List<Problem> ofPartitions(DeploymentDatasets reader, Producers producers) {
        Deployment deployment = reader.deployment();
        Trigger trigger = deployment.trigger();
        List<Problem> warnings = new ArrayList<>();
        if (deployment.rules().partition() == Partition.NONE) {
            reader.complete()
                    .forEach(it ->
                            warnings.add(
                                    ControlError.UNDETERMINED_PARTITION.problem(
                                            ("deployment '%s' has no partitions, so 'complete'"
                                                            + " has no effect on '%s'")
                                                    .formatted(deployment.name(), it),
                                            "add @runs(partition=\"day\"), or remove 'complete'")));
            return warnings;
        }
        String placeholder = "{" + deployment.rules().partition().text() + "}";
        if (!trigger.hook().isEmpty()) {
            warnings.add(
                    undetermined(
                            deployment,
                            "hook '" + trigger.hook() + "'",
                            "use 'runi backfill' for other partitions"));
        }
        for (Trigger.Arrival arrival : trigger.arrivals()) {
            List<DeploymentDatasets.Input> own = reader.inputsOf(arrival);
            // A single file has the same name for all partitions.
            boolean single =
                    Glob.firstWildcard(arrival.uri()) < 0
                            && arrival.uri().matches(".*/[^/]+\\.\\w+");
            if (single
                    || (own.isEmpty() ? reader.inputs() : own)
                            .stream().noneMatch(it -> it.window().named())) {
                warnings.add(
                        undetermined(
                                deployment,
                                "a file of '" + arrival.uri() + "'",
                                "name the files by their partition, and put "
                                        + placeholder
                                        + " in the source's URI"));
            }
        }
        // With several datasets, one that has partitions is enough.
        if (!trigger.datasets().isEmpty()
                && trigger.datasets().stream()
                        .allMatch(it -> unpartitioned(reader, producers, it))) {
            warnings.add(
                    undetermined(
                            deployment,
                            "a change of '" + String.join("' or '", trigger.datasets()) + "'",
                            "partition the deployment that writes it, or use 'runi backfill'"
                                    + " for other partitions"));
        }
        warnings.addAll(ofZones(reader, producers));
        return warnings;
    }

    private static List<Problem> ofArithmetic(DeploymentDatasets reader, Producers producers) {
        Deployment deployment = reader.deployment();
        return reader.inputs().stream()
                .filter(it -> it.window().computed() && !producers.of(it).isEmpty())
                .map(it ->
                        ControlError.UNDETERMINED_PARTITION.problem(
                                ("deployment '%s' computes a date from a placeholder, so"
                                                + " triggers and states may"
                                                + " overlook partitions that source '%s' reads")
                                        .formatted(deployment.name(), it.source().name()),
                                "write the bounds with offsets, such as '{day-7}' or '{month}-01'"))
                .toList();
    }

    private static List<Problem> ofZones(DeploymentDatasets reader, Producers producers) {
        Deployment deployment = reader.deployment();
        List<Problem> warnings = new ArrayList<>();
        for (String dataset : deployment.trigger().datasets()) {
            for (DeploymentDatasets.Input input : reader.inputsOf(dataset)) {
                producers.of(input).stream()
                        .filter(it ->
                                it.partitioned()
                                        && !it.zone()
                                                .normalized()
                                                .getRules()
                                                .equals(reader.zone().normalized().getRules()))
                        .filter(it ->
                                input.window().named()
                                        || (it.deployment().rules().partition() != Partition.HOUR
                                                && reader.byInstants(input.window(), false)))
                        .map(it -> zones(deployment, dataset, it.zone(), input.window().named()))
                        .forEach(warnings::add);
            }
        }
        return warnings;
    }

    private static boolean unpartitioned(
            DeploymentDatasets reader, Producers producers, String dataset) {
        List<Producer> writers = producers.of(dataset);
        return !writers.isEmpty()
                && writers.stream().noneMatch(Producer::partitioned)
                && (reader.inputsOf(dataset).stream().noneMatch(it -> it.window().named())
                        || writers.stream().noneMatch(it -> it.output().keyed()));
    }

    private static Problem undetermined(Deployment deployment, String event, String remedy) {
        return ControlError.UNDETERMINED_PARTITION.problem(
                "%s does not determine a partition of deployment '%s', so it runs the current %s"
                        .formatted(event, deployment.name(), deployment.rules().partition().text()),
                remedy);
    }

    private static Problem zones(
            Deployment deployment, String dataset, ZoneId other, boolean named) {
        // An option replaces the whole trigger, and '--in' alone is not a trigger.
        return ControlError.ZONES_DIFFER.problem(
                "the partitions of deployment '%s' are in %s, but those of '%s' are in %s, and %s"
                        .formatted(
                                deployment.name(),
                                deployment.trigger().zone(),
                                dataset,
                                other,
                                named
                                        ? "names match by their keys, not by their instants"
                                        : "each write runs all partitions that it overlaps"),
                deployment.given().trigger() == null
                        ? "write in=\"%s\" in its trigger's tag".formatted(other)
                        : "deploy it with all options of its trigger, such as"
                                + " '--on-dataset %s', and with '--in %s'"
                                        .formatted(dataset, other));
    }

    /** An input that triggers the deployment is not a reason to wait. */
    private void examine(
            DeploymentDatasets reader, Missing input, List<Problem> warnings, List<String> waits) {
        Producer producer = input.producer();
        if (producer == null
                || reader.deployment().trigger().datasets().stream()
                        .anyMatch(it ->
                                DatasetTriggers.fires(
                                        PartitionKey.pattern(input.uri()), it, reader.schemes()))) {
            return;
        }
        Deployment other = producer.deployment();
        Trigger trigger = other.trigger();
        boolean own = other.herd().equals(herd.name());
        String remedy =
                own
                        ? "start that with 'runi deployments run %s --herd %s%s'"
                                .formatted(
                                        other.name(),
                                        other.herd(),
                                        triggers.partitions()
                                                .of(other, now)
                                                .map(it -> " --partition " + it)
                                                .orElse(""))
                        : "ask the other herd to run its deployment";
        if (producer.deployed().paused()) {
            warnings.add(
                    ControlError.NOT_PRODUCED.problem(
                            ("the triggered runs of deployment '%s' wait for %s,"
                                            + " but its producer is paused")
                                    .formatted(reader.deployment().name(), input.text(herd.name())),
                            own
                                    ? "resume that with 'runi deployments resume %s --herd %s'"
                                            .formatted(other.name(), other.herd())
                                    : remedy));
            return;
        }
        Optional<ZonedDateTime> next =
                triggers.next(other.key(), trigger, now, 1).stream().findFirst();
        boolean together =
                !trigger.datasets().isEmpty()
                        && reader.deployment().trigger().datasets().containsAll(trigger.datasets());
        if (!together
                && trigger.continuous().isEmpty()
                && trigger.stale() == null
                && next.filter(it -> it.toInstant().isBefore(now.plus(SOON))).isEmpty()) {
            waits.add(
                    "triggered runs wait for %s; %s; to have it sooner, %s"
                            .formatted(
                                    input.text(herd.name()),
                                    next.filter(_ -> own)
                                            .map(it ->
                                                    "the next is due at " + it.toOffsetDateTime())
                                            .orElse("none is due soon"),
                                    remedy));
        }
    }
}
