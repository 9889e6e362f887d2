package io.runink.refresh.state;

import io.runink.api.deploy.Deployment;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.run.RunDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assigns runs to jobs, and retires the jobs that must not run again. Has no side effects. */
final class Jobs {
    private final Schemes schemes;
    private final List<Job> all = new ArrayList<>();
    private final Map<List<String>, List<Job>> byPartition = new HashMap<>();
    private final Map<RunDefinition, Job> byDefinition = new HashMap<>();

    /**
     * Creates the jobs.
     *
     * @param expected the jobs of all deployments, without runs
     * @param footprints returns nothing if the DAG is no longer stored
     */
    Jobs(
            List<Job> expected,
            List<RunGroup> runs,
            Function<RunDefinition, Optional<Footprint>> footprints,
            Schemes schemes) {
        this.schemes = schemes;
        expected.forEach(this::add);
        Map<String, List<RunGroup>> byDeployment =
                runs.stream().collect(Collectors.groupingBy(it -> deployment(it.definition())));
        // A manual job is defined by its latest regular run.
        Comparator<RunGroup> order =
                Comparator.comparing((RunGroup it) -> it.definition().replay())
                        .thenComparing(
                                it -> it.runs().max(EndedRun.BY_END).orElseThrow(),
                                EndedRun.BY_END.reversed());
        for (RunGroup group : runs.stream().sorted(order).toList()) {
            RunDefinition definition = group.definition();
            Optional<Footprint> known = footprints.apply(definition);
            Footprint footprint =
                    known.orElseGet(() ->
                            Footprint.reported(group.runs().findFirst().orElseThrow().outputs()));
            Job job =
                    owner(definition, footprint)
                            .or(() -> successor(definition, footprint, expected))
                            .or(() -> redeployed(group, footprint, byDeployment, footprints))
                            .orElse(null);
            if (job == null) {
                job = new Job(definition, footprint, null);
                job.retired =
                        known.isEmpty()
                                || definition.replay()
                                || !definition.deployment().isEmpty();
                add(job);
            }
            job.versions.add(new Job.Version(group, footprint));
            byDefinition.put(definition, job);
        }
        retireReplaced();
        markPastPartitions();
        all.stream()
                .filter(it -> it.footprint().step() != null)
                .collect(Collectors.groupingBy(Job::workflowKey))
                .values()
                .forEach(Jobs::applyConditions);
    }

    private void add(Job job) {
        all.add(job);
        byPartition
                .computeIfAbsent(job.definition().pipelinePartition(), _ -> new ArrayList<>())
                .add(job);
    }

    List<Job> all() {
        return all;
    }

    /**
     * Adds rejected rows to the job of their run, and to those that have used their corrections.
     */
    void addRejected(QuarantineService.OpenRows rows) {
        RunDefinition run = RunDefinition.of(rows.run()).orElse(null);
        Job job = byDefinition.get(run);
        Job.Rejection rejection =
                new Job.Rejection(
                        rows,
                        Optional.ofNullable(job).stream()
                                .flatMap(it -> it.versions.stream())
                                .filter(it -> it.runs().definition().equals(run))
                                .map(Job.Version::footprint)
                                .findFirst()
                                .orElseGet(() -> Footprint.reported(Map.of())));
        if (job != null) {
            job.add(rejection);
            // A retired job has no state, so its open rows would otherwise be hidden.
            if (job.retired && rows.rows() > 0) {
                all.stream().filter(it -> continues(it, job)).forEach(it -> it.add(rejection));
            }
        }
        rows.correcting().stream()
                .flatMap(it -> Stream.ofNullable(byDefinition.get(it)))
                .forEach(it -> it.corrections.add(rejection));
    }

    /**
     * Returns the job that a run builds. A manual run counts for a deployment with its datasets.
     */
    Optional<Job> owner(RunDefinition run, Footprint footprint) {
        List<Job> candidates =
                byPartition.getOrDefault(run.pipelinePartition(), List.of()).stream()
                        .filter(it -> it.items(run).equals(it.items(it.definition())))
                        .toList();
        return candidates.stream()
                .filter(it ->
                        !run.deployment().isEmpty()
                                && run.deployment().equals(it.definition().deployment()))
                .findFirst()
                .or(() ->
                        candidates.stream()
                                .filter(it -> sharesDatasets(it, run, footprint))
                                .findFirst());
    }

    /** A renamed scenario can keep its bookmark, and then still lacks the rows that it missed. */
    private static Optional<Job> successor(
            RunDefinition run, Footprint footprint, List<Job> deployed) {
        return run.deployment().isEmpty() || !footprint.hasBookmark()
                ? Optional.empty()
                : deployed.stream()
                        .filter(it ->
                                it.definition().herd().equals(run.herd())
                                        && it.footprint().hasBookmark()
                                        && sharesDatasets(it, run, footprint))
                        .findFirst();
    }

    /** A manual run still counts for an incremental deployment whose inputs have changed since. */
    private Optional<Job> redeployed(
            RunGroup manual,
            Footprint footprint,
            Map<String, List<RunGroup>> byDeployment,
            Function<RunDefinition, Optional<Footprint>> footprints) {
        RunDefinition run = manual.definition();
        if (!run.deployment().isEmpty() || !footprint.hasBookmark()) {
            return Optional.empty();
        }
        Instant last = manual.runs().map(EndedRun::from).reduce(RunGroup.NEVER, RunGroup::later);
        Predicate<RunGroup> sameInputs =
                group ->
                        footprints
                                .apply(group.definition())
                                .filter(it -> it.read().equals(footprint.read()))
                                .isPresent();
        for (Job job : byPartition.getOrDefault(run.pipelinePartition(), List.of())) {
            if (job.deployed().isPresent()
                    && addsTo(job, run, footprint)
                    && byDeployment.getOrDefault(deployment(job.definition()), List.of()).stream()
                            .filter(it -> it.definition().scenario().equals(run.scenario()))
                            .filter(it -> it.completed() != null && it.first().isBefore(last))
                            .max(Comparator.comparing(RunGroup::first))
                            .filter(sameInputs)
                            .isPresent()) {
                return Optional.of(job);
            }
        }
        return Optional.empty();
    }

    private static String deployment(RunDefinition run) {
        return Deployment.key(run.herd(), run.deployment());
    }

    /** Returns whether a deployment loads the new rows of another job's input into its output. */
    private static boolean continues(Job job, Job earlier) {
        RunDefinition run = earlier.definition();
        return job.deployed().isPresent()
                && job.definition().herd().equals(run.herd())
                && job.definition().partition().equals(run.partition())
                && addsTo(job, run, earlier.declared)
                && job.declared.inputs().stream()
                        .anyMatch(it ->
                                it.incremental() && earlier.declared.read().contains(it.uri()));
    }

    /** Returns whether an incremental job builds on rows that a run has written. */
    private static boolean addsTo(Job job, RunDefinition run, Footprint footprint) {
        return job.declared.hasBookmark()
                && job.items(run).equals(job.items(job.definition()))
                && job.declared.outputs().stream()
                        .anyMatch(it ->
                                !it.effect().replaces() && footprint.written().contains(it.uri()));
    }

    private static boolean sharesDatasets(Job job, RunDefinition run, Footprint footprint) {
        Footprint own = job.declared;
        boolean outputs =
                own.outputs().isEmpty()
                        ? footprint.outputs().isEmpty()
                                && run.workspace().equals(job.definition().workspace())
                        : !Collections.disjoint(own.written(), footprint.written());
        return outputs && (job.deployed().isEmpty() || own.read().equals(footprint.read()));
    }

    /** A manual run must not be repeated over what a deployment or a later run has written. */
    private void retireReplaced() {
        Map<String, List<Job>> writers = new HashMap<>();
        all.forEach(job ->
                job.footprint()
                        .written()
                        .forEach(it ->
                                writers.computeIfAbsent(
                                                DatasetOverlap.identity(it, schemes),
                                                _ -> new ArrayList<>())
                                        .add(job)));
        for (Job job : all) {
            if (job.deployed().isEmpty()) {
                for (Footprint.Output output : job.footprint().outputs()) {
                    Instant last = job.latest().map(EndedRun::until).orElse(RunGroup.NEVER);
                    job.replaced |=
                            writers
                                    .getOrDefault(
                                            DatasetOverlap.identity(output.uri(), schemes),
                                            List.of())
                                    .stream()
                                    .anyMatch(it -> takesOver(it, output, last));
                    job.retired |= job.replaced;
                }
            }
        }
    }

    private static boolean takesOver(Job other, Footprint.Output output, Instant last) {
        boolean replaces =
                output.effect() == WriteEffect.REPLACE || other.footprint().replaces(output.uri());
        return other.deployed().isPresent() || (replaces && other.read().isAfter(last));
    }

    private void markPastPartitions() {
        Function<Job, List<String>> pipeline =
                it ->
                        List.of(
                                it.definition().herd(),
                                it.definition().deployment(),
                                it.definition().scenario());
        Map<List<String>, String> latest = new HashMap<>();
        all.stream()
                .filter(it -> !it.retired && (it.complete || it.built().isPresent()))
                .forEach(it ->
                        latest.merge(
                                pipeline.apply(it),
                                it.definition().partition(),
                                BinaryOperator.maxBy(Comparator.naturalOrder())));
        for (Job job : all) {
            String partition = job.definition().partition();
            job.past =
                    !partition.isEmpty()
                            && partition.compareTo(latest.getOrDefault(pipeline.apply(job), ""))
                                    < 0;
        }
        all.stream()
                .filter(it -> !it.definition().partition().isEmpty() && it.built().isPresent())
                .collect(Collectors.groupingBy(pipeline))
                .values()
                .forEach(it -> {
                    markOvertaken(it);
                    markNewest(it);
                    it.stream()
                            .filter(job -> job.footprint().sharesBookmark())
                            .collect(Collectors.groupingBy(Jobs::consumer))
                            .values()
                            .forEach(Jobs::shareBookmarks);
                });
    }

    private static List<Object> consumer(Job job) {
        return Job.consumer(job.definition(), job.footprint());
    }

    private static void shareBookmarks(List<Job> pipeline) {
        BookmarkUse use = BookmarkUse.of(pipeline);
        pipeline.forEach(it -> it.shared = use);
    }

    private static void markNewest(List<Job> pipeline) {
        List<Job> manual =
                pipeline.stream().filter(it -> it.deployed().isEmpty() && !it.retired).toList();
        manual.stream()
                .max(Comparator.comparing(Job::read))
                .ifPresent(newest ->
                        manual.stream()
                                .filter(it ->
                                        !it.definition().dag().equals(newest.definition().dag()))
                                .forEach(it -> it.newest = newest));
    }

    private static void markOvertaken(List<Job> pipeline) {
        NavigableMap<String, List<Job>> partitions =
                new TreeMap<>(
                        pipeline.stream()
                                .collect(Collectors.groupingBy(it -> it.definition().partition())));
        Instant earliest = Instant.MAX;
        for (List<Job> jobs : partitions.descendingMap().values()) {
            Instant later = earliest;
            jobs.forEach(it -> it.overtaken = later);
            earliest =
                    jobs.stream()
                            .map(Job::firstRead)
                            .reduce(later, BinaryOperator.minBy(Comparator.naturalOrder()));
        }
    }

    /**
     * Retires failure handlers, scenarios that were always skipped, and former rows of a workflow.
     */
    private static void applyConditions(List<Job> workflow) {
        Set<WorkflowStep> steps =
                workflow.stream()
                        .flatMap(it -> Stream.ofNullable(it.footprint().step()))
                        .collect(Collectors.toSet());
        Set<String> handlers = onlyAfter(steps, it -> it.on() == WorkflowStep.On.FAILURE);
        Set<String> conditional =
                onlyAfter(steps, it -> !it.when().isEmpty() || it.on() == WorkflowStep.On.FAILURE);
        Map<String, Instant> started = new HashMap<>();
        workflow.forEach(
                it -> started.merge(it.definition().scenario(), it.read(), RunGroup::later));
        for (Job job : workflow) {
            WorkflowStep step = Objects.requireNonNull(job.footprint().step());
            Instant listed = started.getOrDefault(step.each(), RunGroup.NEVER);
            boolean formerRow =
                    started.getOrDefault(step.scenario(), RunGroup.NEVER).isAfter(listed)
                            && job.latest().filter(it -> it.until().isBefore(listed)).isPresent();

            job.retired |=
                    handlers.contains(step.scenario())
                            || formerRow
                            || (conditional.contains(step.scenario()) && job.latest().isEmpty());
        }
    }

    /** Returns the scenarios that have a kind of requirement, or require only such scenarios. */
    private static Set<String> onlyAfter(
            Set<WorkflowStep> steps, Predicate<WorkflowStep.Need> kind) {
        Set<String> found = new HashSet<>();
        for (int size = -1; size < found.size(); ) {
            size = found.size();
            for (WorkflowStep step : steps) {
                List<String> required =
                        step.needs().stream()
                                .filter(it -> it.on() == WorkflowStep.On.SUCCESS)
                                .map(WorkflowStep.Need::scenario)
                                .toList();
                if (step.needs().stream().anyMatch(kind)
                        || (!required.isEmpty() && found.containsAll(required))) {
                    found.add(step.scenario());
                }
            }
        }
        return found;
    }
}
