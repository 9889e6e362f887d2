package io.runink.refresh.state;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.Workflow;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.ExpectedPartitions;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.Footprints;
import io.runink.refresh.settled.Series;
import io.runink.refresh.settled.SettledPartitions;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.partition.AvailablePartitions;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Producers;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the jobs that a deployment is expected to have built. */
record DeployedJobs(
        ServiceContext context,
        Triggers triggers,
        Footprints footprints,
        Automation state,
        Herd herd,
        Deployed deployed) {

    /**
     * Returns a job for each scenario, partition and row of {@code @each}, given the past runs. It
     * omits the settled partitions.
     */
    List<Job> of(List<RunGroup> runs, List<RunDefinition> unfinished, SettledPartitions settled) {
        Map<String, List<RunGroup>> byPartition =
                runs.stream().collect(Collectors.groupingBy(it -> it.definition().partition()));
        List<Job> jobs = new ArrayList<>();
        for (String partition :
                settled.partitions(deployed.deployment())
                        .orElseGet(() -> expected(runs, unfinished))) {
            List<RunGroup> own = byPartition.getOrDefault(partition, List.of());
            if (!own.isEmpty() || !triggeredTooEarly(partition)) {
                deployed.deployment()
                        .members()
                        .forEach(it -> jobs.addAll(jobs(it, partition, own)));
            }
        }
        return jobs;
    }

    /**
     * Release 1.1.0 triggered the current partition for a change of any other, and refused its run
     * if its input did not exist. It has no state until that is produced, like one that waits.
     */
    private boolean triggeredTooEarly(String partition) {
        Deployment own = deployed.deployment();
        PartitionKey key = PartitionKey.parse(partition).orElse(null);
        if (key == null || own.trigger().datasets().isEmpty()) {
            return false;
        }
        List<Moments.Decided> outcomes =
                deployed.moments().latest().stream()
                        .filter(it -> triggers.partitions().of(own, it).equals(Optional.of(key)))
                        .toList();
        return !outcomes.isEmpty()
                && outcomes.stream()
                        .allMatch(it ->
                                it.reason() == Moments.Reason.REFUSED
                                        && it.partition().isEmpty()
                                        && !it.cause().isEmpty())
                && footprints.datasets(context, own, herd).stream()
                        .flatMap(it -> producers(it).missing(key))
                        .anyMatch(it -> it.producer() != null);
    }

    private Producers producers(DeploymentDatasets reader) {
        BarnImage image = context.platformBarn().image();
        return new Producers(
                reader,
                state.deployments().values(),
                it -> footprints.datasets(context, it, image.herds().get(it.herd())),
                image,
                triggers.partitions());
    }

    private List<String> expected(List<RunGroup> runs, List<RunDefinition> unfinished) {
        List<RunGroup> begun = new ArrayList<>(runs);
        unfinished.stream()
                .filter(it ->
                        Deployment.key(it.herd(), it.deployment())
                                .equals(deployed.deployment().key()))
                .forEach(it -> begun.add(RunGroup.empty(it)));
        return new ExpectedPartitions(deployed, triggers, appends())
                .of(begun, state.backfills().values(), available());
    }

    /** Describes the deployment if it is partitioned, has one scenario, and can run. */
    Optional<Series.Candidate> candidate() {
        Deployment own = deployed.deployment();
        if (own.rules().partition() == Partition.NONE || !own.workflow().isEmpty()) {
            return Optional.empty();
        }
        return footprints
                .datasets(context, own, herd)
                .map(datasets -> {
                    Dag dag = footprints.deployedDag(context, own.dagDigest()).orElseThrow();
                    Bindings bindings =
                            Bindings.of(herd, dag, own.parameters(), own.inputs(), own.outputs());
                    return new Series.Candidate(
                            deployed, definition(own, bindings), datasets, this::available);
                });
    }

    private boolean appends() {
        return deployed.deployment().rules().partition() != Partition.NONE
                && deployed.deployment().members().stream()
                        .flatMap(it -> footprints.deployedDag(context, it.dagDigest()).stream())
                        .anyMatch(dag ->
                                TaskNode.of(dag).isPresent()
                                        || dag.nodes(Node.Sink.class)
                                                .anyMatch(it ->
                                                        WriteEffect.of(it, context.plugins())
                                                                == WriteEffect.APPEND));
    }

    /** Returns the partitions whose triggering inputs exist. */
    private Set<PartitionKey> available() {
        Deployment own = deployed.deployment();
        if (own.rules().partition() == Partition.NONE || !own.trigger().news()) {
            return Set.of();
        }
        return footprints
                .datasets(context, own, herd)
                .map(it ->
                        new AvailablePartitions(
                                        deployed,
                                        it,
                                        producers(it),
                                        context.kernel().server(),
                                        ExpectedPartitions.PARTITIONS_MAX)
                                .until(Instant.now()))
                .orElse(Set.of());
    }

    private List<Job> jobs(Deployment member, String partition, List<RunGroup> runs) {
        Dag dag = footprints.deployedDag(context, member.dagDigest()).orElse(null);
        if (dag == null) {
            return List.of(invalid(member, partition, runs, "this node cannot read its DAG"));
        }
        List<Job> jobs = new ArrayList<>();
        try {
            for (Map<String, String> values : values(member, dag, partition, runs)) {
                RunDefinition definition =
                        definition(
                                member,
                                Bindings.of(herd, dag, values, member.inputs(), member.outputs())
                                        .partitioned(
                                                partition, ZoneId.of(member.trigger().zone())));
                Job job =
                        new Job(
                                definition,
                                footprints.of(context, definition).orElseThrow(),
                                deployed);
                job.complete =
                        PartitionKey.parse(partition)
                                .filter(deployed.complete()::contains)
                                .isPresent();
                jobs.add(job);
            }
            return List.copyOf(jobs);
        } catch (RuninkException e) {
            return List.of(invalid(member, partition, runs, e.problems().getFirst().text()));
        }
    }

    /** The rows of {@code @each} are known from their runs, and from the latest workflow. */
    private List<Map<String, String>> values(
            Deployment member, Dag dag, String partition, List<RunGroup> runs) {
        WorkflowStep step = dag.policy().step();
        if (step == null || step.items().isEmpty()) {
            return List.of(member.parameters());
        }
        Stream<SortedMap<String, String>> ran =
                runs.stream()
                        .map(RunGroup::definition)
                        .filter(it -> it.scenario().equals(member.scenario()))
                        .map(it -> it.bindings().parameters());
        return Stream.concat(ran, latestRows(member, partition))
                .filter(it -> it.keySet().containsAll(step.items()))
                .map(row -> {
                    Map<String, String> values = new TreeMap<>(row);
                    values.keySet().retainAll(step.items());
                    member.parameters().forEach(values::putIfAbsent);
                    return values;
                })
                .distinct()
                .toList();
    }

    private Stream<SortedMap<String, String>> latestRows(Deployment member, String partition) {
        Workflow latest =
                state.workflows().values().stream()
                        .filter(it ->
                                it.herd().equals(member.herd())
                                        && it.deployment().equals(member.name()))
                        .filter(it ->
                                it.launch().origin().asDeployed()
                                        && it.launch().origin().partition().equals(partition))
                        .max(Comparator.comparing(it -> it.launch().started()))
                        .orElse(null);
        return latest == null
                ? Stream.empty()
                : latest.parts().keySet().stream()
                        .filter(Workflow::isRow)
                        .filter(it -> latest.member(it).step().scenario().equals(member.scenario()))
                        .map(latest::values);
    }

    /** Returns a failed job with the outputs of the earlier runs. */
    private Job invalid(Deployment member, String partition, List<RunGroup> runs, String reason) {
        Map<String, String> outputs =
                runs.stream()
                        .filter(it -> it.definition().scenario().equals(member.scenario()))
                        .flatMap(it -> Stream.ofNullable(it.completed()))
                        .max(EndedRun.BY_END)
                        .map(EndedRun::outputs)
                        .orElse(Map.of());
        Job job =
                new Job(
                        definition(
                                member,
                                new Bindings(
                                        partition,
                                        new TreeMap<>(),
                                        new TreeMap<>(),
                                        new TreeMap<>())),
                        Footprint.reported(outputs),
                        deployed);
        job.refusal = reason;
        return job;
    }

    private static RunDefinition definition(Deployment it, Bindings bindings) {
        return new RunDefinition(
                it.herd(),
                it.scenario(),
                it.name(),
                it.dagDigest(),
                it.workspace(),
                bindings,
                false);
    }
}
