package io.runink.refresh.state;

import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scheme.Schemes;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.support.run.DatasetTriggers;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The dependencies between jobs, through datasets and through the order of a workflow. */
public final class JobGraph {
    /**
     * The dependency of a job on another.
     *
     * @param input what the job reads; null if it only has to wait for the other
     * @param changed when the other job last changed that
     * @param frozen whether only repairs matter, because a past partition keeps the reference data
     *     of its time
     * @param replaced whether the other job replaces what this one reads, wholly or in part
     */
    record Edge(
            Job writer,
            Footprint.@Nullable Input input,
            Instant changed,
            boolean frozen,
            boolean replaced) {

        /** Names only what the reader declares, because the writer can belong to another herd. */
        String subject() {
            return input == null
                    ? "scenario '" + writer.definition().scenario() + "'"
                    : "input '" + input.uri() + "'";
        }
    }

    private final Schemes schemes;
    private final Writes writes;
    private final List<Job> awaiting;
    private final Set<List<String>> partlyReplaced = new HashSet<>();
    private final Map<Job, List<Edge>> edges = new HashMap<>();
    private final Map<Job, List<Footprint.Input>> external = new HashMap<>();
    private final Map<List<String>, List<Job>> workflows;
    private final Map<Job, Integer> order = new LinkedHashMap<>();

    private final Map<Job, Set<Job>> appenders = new HashMap<>();

    JobGraph(List<Job> jobs, Schemes schemes) {
        this.schemes = schemes;
        writes = new Writes(jobs, schemes);
        jobs.stream().filter(it -> it.replaced).forEach(it -> partlyReplaced.add(it.workflowKey()));
        workflows =
                jobs.stream()
                        .filter(it -> !it.retired && it.footprint().step() != null)
                        .collect(Collectors.groupingBy(Job::workflowKey));
        jobs.stream().filter(it -> !it.retired).forEach(this::connect);
        awaiting =
                jobs.stream()
                        .filter(it -> !it.retired && !it.past && !awaited(it).isEmpty())
                        .toList();
        Set<Job> visited = new HashSet<>();
        jobs.forEach(it -> sort(it, visited));
        jobs.stream()
                .filter(it -> !it.past && it.footprint().appends())
                .forEach(it -> addAppender(it, it));
    }

    private void addAppender(Job appender, Job reader) {
        for (Edge edge : edges(reader)) {
            Footprint.Input input = edge.input();
            if (input != null
                    && input.byChange(edge.writer().footprint())
                    && appenders
                            .computeIfAbsent(edge.writer(), _ -> new LinkedHashSet<>())
                            .add(appender)) {
                addAppender(appender, edge.writer());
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
        Job writer = edge.writer();
        Footprint.Input input = edge.input();
        return input != null
                && input.byChange(writer.footprint())
                && !writer.footprint().hasBookmark()
                && (edge.replaced() || !writer.footprint().appends())
                && writer.firstRead().isBefore(read)
                && writer.read().isAfter(read)
                && edge.changed().isAfter(read);
    }

    /** Returns the jobs that append every row that a job writes again, directly or not. */
    public Set<Job> appendersOf(Job job) {
        return appenders.getOrDefault(job, Set.of());
    }

    private void connect(Job job) {
        List<Edge> all = new ArrayList<>();
        for (Footprint.Input input : job.footprint().inputs()) {
            List<Writes.Write> feeding = writes.feeding(input);
            feeding.forEach(it -> edge(job, input, it).ifPresent(all::add));
            if (job.applies(input) && feeding.stream().noneMatch(it -> it.job().equals(job))) {
                external.computeIfAbsent(job, _ -> new ArrayList<>()).add(input);
            }
        }
        WorkflowStep step = job.footprint().step();
        // A scenario that declares no inputs, such as a test or an approval, depends on all that it
        // requires.
        if (step != null) {
            for (Job other : workflowOf(job)) {
                if (step.needs().stream()
                                .anyMatch(it -> it.scenario().equals(other.definition().scenario()))
                        && all.stream().noneMatch(it -> it.writer().equals(other))) {
                    all.add(new Edge(other, null, changed(other), false, false));
                }
            }
        }
        // The latest partition writes the rows that this one has missed.
        if (job.superseded() && !job.footprint().mixesPartitions()) {
            all.add(new Edge(job.representative(), null, RunGroup.NEVER, true, false));
        }
        edges.put(job, all);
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

    private static Optional<Edge> edge(Job reader, Footprint.Input input, Writes.Write write) {
        Job writer = write.job();
        String read = reader.definition().partition();
        String written = writer.definition().partition();
        if (writer.equals(reader)) {
            return Optional.empty();
        }
        boolean replaced = write.replaces();
        if (read.isEmpty() || written.isEmpty()) {
            return Optional.of(
                    new Edge(
                            writer,
                            input,
                            write.changed(),
                            reader.past && !input.partitioned(),
                            replaced));
        }
        // Partitions that share a table or a directory are matched by their times.
        boolean own =
                writer.definition().scenario().equals(reader.definition().scenario())
                        && writer.definition().herd().equals(reader.definition().herd());
        boolean begun = written.compareTo(reader.footprint().lastHour()) <= 0;
        boolean matches =
                input.partitioned()
                        || (reader.footprint().overlaps(writer.footprint())
                                ? !own || written.compareTo(read) < 0
                                : !own && begun && !reader.past);
        return matches
                ? Optional.of(new Edge(writer, input, write.changed(), false, replaced))
                : Optional.empty();
    }

    /** Appends a job after its writers. A chain of partitions is too long for recursion. */
    private void sort(Job start, Set<Job> visited) {
        Deque<Map.Entry<Job, Iterator<Edge>>> path = new ArrayDeque<>();
        if (visited.add(start)) {
            path.push(Map.entry(start, edges(start).iterator()));
        }
        while (!path.isEmpty()) {
            Iterator<Edge> rest = path.getFirst().getValue();
            if (!rest.hasNext()) {
                order.put(path.pop().getKey(), order.size());
                continue;
            }
            Job writer = rest.next().writer();
            if (visited.add(writer)) {
                path.push(Map.entry(writer, edges(writer).iterator()));
            }
        }
    }

    /** Returns all jobs, each after those that it depends on, unless they form a cycle. */
    Set<Job> ordered() {
        return order.keySet();
    }

    List<Edge> edges(Job job) {
        return edges.getOrDefault(job, List.of());
    }

    /** Returns the inputs whose files can outdate a job. It does not write them itself. */
    List<Footprint.Input> foreignInputs(Job job) {
        return external.getOrDefault(job, List.of());
    }

    List<Writes.Write> writes(String uri) {
        return writes.of(uri);
    }

    /** Returns the jobs that must be current before a job runs. */
    public List<Job> upstream(Job job) {
        return edges(job).stream()
                .map(Edge::writer)
                .filter(it -> !it.retired && order.getOrDefault(it, 0) < order.getOrDefault(job, 0))
                .distinct()
                .toList();
    }

    /** Returns whether a new run of any of the given jobs can make a job outdated. */
    public boolean follows(Job job, Predicate<Job> others) {
        return edges(job).stream().anyMatch(it -> !it.frozen() && others.test(it.writer()));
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
            List<String> written = reached.get(i).footprint().written();
            for (Job other : awaiting) {
                if (!seen.contains(other)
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
