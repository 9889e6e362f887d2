package io.runink.refresh.state;

import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.DatasetChange;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.RecordedChanges;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.support.run.DatasetTriggers;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies between jobs and between their branches, through datasets and through the order
 * of a workflow.
 */
public final class JobGraph {
    /**
     * The dependency of a job or a branch on a branch of another job.
     *
     * @param input what the job reads; null if it only has to wait for the other
     * @param changed when the other job last changed that
     * @param frozen whether only repairs matter, because a past partition keeps the reference data
     *     of its time
     * @param replaced whether the other job replaces what this one reads, wholly or in part
     */
    record Edge(
            Branch writer,
            Footprint.@Nullable Input input,
            Instant changed,
            boolean frozen,
            boolean replaced) {

        /** Names only what the reader declares, because the writer can belong to another herd. */
        String subject() {
            return input == null
                    ? "scenario '" + writer.job.definition().scenario() + "'"
                    : "input '" + input.uri() + "'";
        }
    }

    private final Schemes schemes;
    final RecordedChanges records;
    private final Writes writes;
    final PartitionMatcher partitions = new PartitionMatcher();
    private final List<Job> awaiting;
    private final Set<List<String>> partlyReplaced = new HashSet<>();
    private final Map<Job, List<Edge>> edges = new HashMap<>();
    private final Map<Branch, List<Edge>> branchEdges = new HashMap<>();
    private final Map<Job, Map<String, Branch>> byOutput = new HashMap<>();
    private final Map<Job, List<Footprint.Input>> external = new HashMap<>();
    private final Map<List<String>, List<Job>> workflows;
    private final Map<Job, Integer> order;
    private final Map<Branch, Integer> branchOrder;

    private final Map<Job, Set<Job>> appenders = new HashMap<>();

    JobGraph(List<Job> jobs, Schemes schemes, RecordedChanges records) {
        this.records = records;
        this.schemes = schemes;
        writes = new Writes(jobs, schemes);
        jobs.forEach(it -> it.branches = Branch.of(it, writes, records));
        jobs.stream().filter(it -> it.replaced).forEach(it -> partlyReplaced.add(it.workflowKey()));
        workflows =
                jobs.stream()
                        .filter(it -> !it.retired && it.footprint().step() != null)
                        .collect(Collectors.groupingBy(Job::workflowKey));
        jobs.stream().filter(it -> !it.retired).forEach(this::connect);
        awaiting = jobs.stream().filter(it -> !it.retired && !awaited(it).isEmpty()).toList();
        order = sort(jobs, it -> edges(it).stream().map(edge -> edge.writer().job).iterator());
        List<Branch> branches =
                order.keySet().stream().flatMap(it -> it.branches.stream()).toList();
        branchOrder = sort(branches, it -> edges(it).stream().map(Edge::writer).iterator());
        branches.stream()
                .filter(it -> !it.job.past && it.footprint.appends())
                .forEach(it -> addAppender(it.job, it, new HashSet<>()));
    }

    private void addAppender(Job appender, Branch reader, Set<Branch> seen) {
        for (Edge edge : edges(reader)) {
            Footprint.Input input = edge.input();
            if (input != null
                    && input.byChange(edge.writer().footprint)
                    && seen.add(edge.writer())) {
                appenders
                        .computeIfAbsent(edge.writer().job, _ -> new LinkedHashSet<>())
                        .add(appender);
                addAppender(appender, edge.writer(), seen);
            }
        }
    }

    /**
     * Returns whether an incremental job may receive rows that it has read: from a file that a user
     * has edited, or from a full load that has run again.
     */
    public boolean mayReceiveAgain(Job job) {
        return job.inputEdited
                || job.footprint().inputs().stream()
                        .anyMatch(it -> it.newFiles() && writes.feeding(it).isEmpty())
                || edges(job).stream().anyMatch(it -> reloadedSince(job.read(), it));
    }

    private static boolean reloadedSince(Instant read, Edge edge) {
        Job writer = edge.writer().job;
        Footprint written = edge.writer().footprint;
        Footprint.Input input = edge.input();
        return input != null
                && input.byChange(written)
                && !written.hasBookmark()
                && (edge.replaced() || !written.appends())
                && writer.firstRead().isBefore(read)
                && writer.read().isAfter(read)
                && edge.changed().isAfter(read);
    }

    /** Returns the jobs that append every row that a job writes again, directly or not. */
    public Set<Job> appendersOf(Job job) {
        return appenders.getOrDefault(job, Set.of());
    }

    /** Matches each input once, and gives its edges to all branches that it reaches. */
    private void connect(Job job) {
        List<Edge> all = new ArrayList<>();
        IdentityHashMap<Footprint.Input, List<Edge>> byInput = new IdentityHashMap<>();
        for (Footprint.Input input : job.footprint().inputs()) {
            List<Writes.Write> feeding = writes.feeding(input);
            List<Edge> found = new ArrayList<>();
            feeding.forEach(it -> edge(job, input, it).ifPresent(found::add));
            byInput.put(input, found);
            all.addAll(found);
            if (feeding.stream().noneMatch(it -> it.job().equals(job))) {
                external.computeIfAbsent(job, _ -> new ArrayList<>()).add(input);
            }
        }
        List<Edge> required = required(job, all);
        all.addAll(required);
        for (Branch branch : job.branches) {
            List<Edge> own = new ArrayList<>();
            for (Footprint.Input input : branch.footprint.inputs()) {
                own.addAll(
                        Objects.requireNonNullElseGet(byInput.get(input), () -> edges(job, input)));
            }
            own.addAll(required);
            // The latest partition writes the rows that this one has missed.
            if (branch.superseded() && !job.footprint().mixesPartitions()) {
                own.add(new Edge(branch.representative(), null, RunGroup.NEVER, true, false));
                all.add(own.getLast());
            }
            branchEdges.put(branch, own);
        }
        edges.put(job, all);
    }

    private List<Edge> edges(Job job, Footprint.Input input) {
        return writes.feeding(input).stream().flatMap(it -> edge(job, input, it).stream()).toList();
    }

    /**
     * A scenario that declares no inputs, such as a test or an approval, depends on all that it
     * requires.
     */
    private List<Edge> required(Job job, List<Edge> throughDatasets) {
        WorkflowStep step = job.footprint().step();
        List<Edge> found = new ArrayList<>();
        if (step != null) {
            for (Job other : workflowOf(job)) {
                if (step.needs().stream()
                                .anyMatch(it -> it.scenario().equals(other.definition().scenario()))
                        && throughDatasets.stream()
                                .noneMatch(it -> it.writer().job.equals(other))) {
                    Instant changed = changed(other);
                    other.branches.forEach(
                            it -> found.add(new Edge(it, null, changed, false, false)));
                }
            }
        }
        return found;
    }

    private static Instant changed(Job job) {
        return job.footprint().outputs().isEmpty()
                ? job.built().map(EndedRun::until).orElse(RunGroup.NEVER)
                : job.versions.stream()
                        .flatMap(it ->
                                it.footprint().outputs().stream()
                                        .map(output -> Writes.changed(it.runs(), output)))
                        .reduce(RunGroup.NEVER, RunGroup::later);
    }

    /** An output that only an earlier version of its job wrote gets a branch without a state. */
    private Branch branch(Writes.Write write) {
        Job job = write.job();
        return byOutput.computeIfAbsent(
                        job,
                        _ -> {
                            Map<String, Branch> all = new HashMap<>();
                            job.branches.forEach(branch ->
                                    branch.written().forEach(it -> all.putIfAbsent(it, branch)));
                            return all;
                        })
                .computeIfAbsent(
                        write.output().uri(),
                        _ ->
                                new Branch(
                                        job,
                                        List.of(write.output()),
                                        List.of(),
                                        OutputHistory.of(
                                                job, write.output(), writes, records, Map.of())));
    }

    private Optional<Edge> edge(Job reader, Footprint.Input input, Writes.Write write) {
        Job writer = write.job();
        String read = reader.definition().partition();
        String written = writer.definition().partition();
        if (writer.equals(reader)) {
            return Optional.empty();
        }
        boolean replaced = write.output().effect().replaces();
        if (read.isEmpty() || written.isEmpty()) {
            return Optional.of(
                    new Edge(
                            branch(write),
                            input,
                            write.changed(),
                            reader.past && !input.partitioned(),
                            replaced));
        }
        return input.partitioned() || partitions.reads(reader, input, writer, write.output())
                ? Optional.of(new Edge(branch(write), input, write.changed(), false, replaced))
                : Optional.empty();
    }

    /** Numbers each vertex after its writers. A chain of partitions is too long for recursion. */
    private static <T> Map<T, Integer> sort(List<T> all, Function<T, Iterator<T>> writers) {
        Map<T, Integer> sorted = new LinkedHashMap<>();
        Set<T> visited = new HashSet<>();
        Deque<Map.Entry<T, Iterator<T>>> path = new ArrayDeque<>();
        for (T start : all) {
            if (visited.add(start)) {
                path.push(Map.entry(start, writers.apply(start)));
            }
            while (!path.isEmpty()) {
                Iterator<T> rest = path.getFirst().getValue();
                if (!rest.hasNext()) {
                    sorted.put(path.pop().getKey(), sorted.size());
                    continue;
                }
                T writer = rest.next();
                if (visited.add(writer)) {
                    path.push(Map.entry(writer, writers.apply(writer)));
                }
            }
        }
        return sorted;
    }

    /** Returns all jobs, each after those that it depends on, unless they form a cycle. */
    Set<Job> ordered() {
        return order.keySet();
    }

    List<Edge> edges(Job job) {
        return edges.getOrDefault(job, List.of());
    }

    /** Likewise, all branches. They can be free of cycles although their jobs are not. */
    Set<Branch> orderedBranches() {
        return branchOrder.keySet();
    }

    List<Edge> edges(Branch branch) {
        return branchEdges.getOrDefault(branch, List.of());
    }

    /** Returns the changes outside runs of an input of a branch. */
    List<DatasetChange> changes(Branch branch, Footprint.Input input) {
        return records.of(branch.job.definition(), branch.footprint, input);
    }

    /** Returns the inputs whose files can outdate a branch. Its job does not write them. */
    List<Footprint.Input> foreignInputs(Branch branch) {
        List<Footprint.Input> foreign = external.getOrDefault(branch.job, List.of());
        return branch.footprint.inputs().stream()
                .filter(it ->
                        branch.job.applies(it)
                                && foreign.stream().anyMatch(other -> other.uri().equals(it.uri())))
                .toList();
    }

    /** Returns the branches whose outputs a branch reads, or for which it waits. */
    public List<Branch> upstream(Branch branch) {
        int place = branchOrder.getOrDefault(branch, 0);
        return edges(branch).stream()
                .map(Edge::writer)
                .filter(it -> !it.job.retired && branchOrder.getOrDefault(it, 0) < place)
                .distinct()
                .toList();
    }

    /** Returns the jobs that must be current before a job runs. */
    public List<Job> upstream(Job job) {
        return edges(job).stream()
                .map(it -> it.writer().job)
                .filter(it -> !it.retired && order.getOrDefault(it, 0) < order.getOrDefault(job, 0))
                .distinct()
                .toList();
    }

    /** Returns whether a new run of any of the given jobs can make a job outdated. */
    public boolean follows(Job job, Predicate<Job> others) {
        return edges(job).stream().anyMatch(it -> !it.frozen() && others.test(it.writer().job));
    }

    /** Returns whether a job's workflow would also write what now belongs to another pipeline. */
    public boolean workflowReplaced(Job job) {
        return job.deployed().isEmpty() && partlyReplaced.contains(job.workflowKey());
    }

    /** Returns the jobs of a job's workflow and partition; none if it has no workflow. */
    public List<Job> workflowOf(Job job) {
        return workflows.getOrDefault(job.workflowKey(), List.of());
    }

    /** Returns the jobs that dataset triggers may start after a run of a job, directly or not. */
    public List<Job> triggeredBy(Job job) {
        List<Job> reached = new ArrayList<>(List.of(job));
        Set<Job> seen = new HashSet<>(reached);
        for (int i = 0; i < reached.size(); i++) {
            Job writer = reached.get(i);
            List<String> written = writer.footprint().written();
            for (Job other : awaiting) {
                if (!seen.contains(other)
                        && (!other.past || follows(other, writer::equals))
                        && awaited(other).stream()
                                .anyMatch(uri ->
                                        written.stream()
                                                .anyMatch(it ->
                                                        DatasetTriggers.fires(it, uri, schemes)))) {
                    reached.add(other);
                    seen.add(other);
                }
            }
        }
        return reached.subList(1, reached.size());
    }

    private static List<String> awaited(Job job) {
        return job.deployed()
                .filter(it -> !it.paused())
                .map(it -> it.deployment().trigger().datasets())
                .orElse(List.of());
    }
}
