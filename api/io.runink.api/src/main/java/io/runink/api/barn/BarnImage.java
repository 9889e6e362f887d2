package io.runink.api.barn;

import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Project;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.notice.Notice;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Barn's state at one revision. Immutable.
 *
 * @param revision the Raft index of the last applied entry
 * @param herds the herds by name
 * @param contracts the contract hashes by {@code herd/id/version}
 * @param dags the scenario names by {@code herd/digest}
 * @param runs the runs by ID
 * @param assignments the assignments of unfinished runs, by run ID
 * @param recorded when each contract was first recorded, by {@code herd/id/version}
 * @param governance the vaults, policies and sessions
 * @param bookmarks the bookmarks by {@code herd/scenario/source}, and the resolutions of rejected
 *     rows by {@code herd//dlq:run}
 * @param progress the source positions of held and committing runs, by run ID
 * @param automation the scheduling and alerting state
 * @param nodes the current and former nodes that execute runs, by name; empty if there is no
 *     cluster
 */
public record BarnImage(
        long revision,
        SortedMap<String, Herd> herds,
        SortedMap<String, String> contracts,
        SortedMap<String, String> dags,
        SortedMap<String, RunRecord> runs,
        SortedMap<String, Assignment> assignments,
        SortedMap<String, Instant> recorded,
        Governance governance,
        SortedMap<String, String> bookmarks,
        SortedMap<String, SortedMap<String, Bookmark>> progress,
        Automation automation,
        SortedMap<String, NodeState> nodes) {

    /** The herd of scenarios that specify none, as long as no other herd exists. */
    private static final String UNNAMED = "default";

    /** The number of finished runs that an image retains, which limits its size. */
    public static final int ENDED_RUNS = 1000;

    /** The state before the first entry. */
    public static final BarnImage EMPTY =
            new BarnImage(
                    0,
                    new TreeMap<>(Map.of()),
                    new TreeMap<>(Map.of()),
                    new TreeMap<>(Map.of()),
                    new TreeMap<>(Map.of()),
                    new TreeMap<>(Map.of()));

    public BarnImage {
        herds = fixed(herds);
        contracts = fixed(contracts);
        dags = fixed(dags);
        runs = fixed(runs);
        assignments = fixed(assignments);
        // Missing from snapshots of earlier versions.
        recorded = fixed(Objects.requireNonNullElseGet(recorded, TreeMap::new));
        governance = Objects.requireNonNullElse(governance, Governance.NONE);
        // Omitted from JSON if empty.
        bookmarks = fixed(Objects.requireNonNullElseGet(bookmarks, TreeMap::new));
        progress = fixed(Objects.requireNonNullElseGet(progress, TreeMap::new));
        automation = Objects.requireNonNullElse(automation, Automation.NONE);
        nodes = fixed(Objects.requireNonNullElseGet(nodes, TreeMap::new));
    }

    /** The Barn's own maps are persistent: immutable, and shared with the previous image. */
    private static <V> SortedMap<String, V> fixed(SortedMap<String, V> map) {
        return map instanceof TreeMap ? Collections.unmodifiableSortedMap(map) : map;
    }

    /** Creates an image without cluster nodes. */
    public BarnImage(
            long revision,
            SortedMap<String, Herd> herds,
            SortedMap<String, String> contracts,
            SortedMap<String, String> dags,
            SortedMap<String, RunRecord> runs,
            SortedMap<String, Assignment> assignments,
            SortedMap<String, Instant> recorded,
            Governance governance,
            SortedMap<String, String> bookmarks,
            SortedMap<String, SortedMap<String, Bookmark>> progress,
            Automation automation) {
        this(
                revision,
                herds,
                contracts,
                dags,
                runs,
                assignments,
                recorded,
                governance,
                bookmarks,
                progress,
                automation,
                new TreeMap<>());
    }

    /** Creates an image without bookmarks or scheduling state. */
    public BarnImage(
            long revision,
            SortedMap<String, Herd> herds,
            SortedMap<String, String> contracts,
            SortedMap<String, String> dags,
            SortedMap<String, RunRecord> runs,
            SortedMap<String, Assignment> assignments,
            SortedMap<String, Instant> recorded,
            Governance governance) {
        this(
                revision,
                herds,
                contracts,
                dags,
                runs,
                assignments,
                recorded,
                governance,
                new TreeMap<>(),
                new TreeMap<>(),
                Automation.NONE);
    }

    /** Creates an image without contract timestamps or governance state. */
    public BarnImage(
            long revision,
            SortedMap<String, Herd> herds,
            SortedMap<String, String> contracts,
            SortedMap<String, String> dags,
            SortedMap<String, RunRecord> runs,
            SortedMap<String, Assignment> assignments) {
        this(revision, herds, contracts, dags, runs, assignments, new TreeMap<>(), Governance.NONE);
    }

    /**
     * Returns the candidate herds for a scenario that specifies none. If no herd exists, the first
     * such run creates {@code default}. An unmodified default herd is superseded when a user
     * defines exactly one other herd, and remains in effect when there are several.
     */
    public List<Herd> unnamed() {
        Herd standard = Herd.named(UNNAMED);
        Herd made = herds.getOrDefault(UNNAMED, standard);
        List<Herd> others = herds.values().stream().filter(it -> !it.equals(made)).toList();
        boolean stepsBack = made.equals(standard) && !others.isEmpty();
        return stepsBack && (others.size() == 1 || !herds.containsKey(UNNAMED))
                ? others
                : List.of(made);
    }

    /** Returns a copy with the given assignments. */
    public BarnImage assigned(SortedMap<String, Assignment> others) {
        return new BarnImage(
                revision,
                herds,
                contracts,
                dags,
                runs,
                others,
                recorded,
                governance,
                bookmarks,
                progress,
                automation,
                nodes);
    }

    /**
     * Returns a copy for a home whose only node has been renamed. Other nodes, and requirements of
     * runs that refer to them, are removed.
     */
    public BarnImage renamed(String node) {
        SortedMap<String, Assignment> placed = new TreeMap<>(assignments);
        placed.replaceAll((_, it) -> it.placedOn(node));
        SortedMap<String, QueuedRun> queue = new TreeMap<>(automation.queue());
        queue.replaceAll((_, it) -> it.placedOn(node).reaching(null).standing(null));
        SortedMap<String, Deployed> deployments = new TreeMap<>(automation.deployments());
        deployments.replaceAll((_, it) -> it.with(it.deployment().placedOn(node)));
        SortedMap<String, Notice> notices = new TreeMap<>(automation.notices());
        notices.replaceAll((_, it) -> it.placedOn(node));
        SortedMap<String, Workflow> workflows = new TreeMap<>(automation.workflows());
        workflows.replaceAll((_, it) -> it.placedOn(node));
        return new BarnImage(
                revision,
                herds,
                contracts,
                dags,
                runs,
                placed,
                recorded,
                governance,
                bookmarks,
                progress,
                automation
                        .runs(queue, automation.cancelling())
                        .deployed(deployments)
                        .noting(notices)
                        .withWorkflows(workflows));
    }

    /**
     * Returns the node that performs transferable work for a node: the node itself or, if it is
     * lost or forgotten, the first ready node. A restricted worker performs none.
     */
    public String standIn(String node) {
        NodeState known = nodes.get(node);
        boolean works = known != null && known.status() != NodeState.Status.LOST;
        return works && !Facts.restricts(node, this)
                ? node
                : nodes.values().stream()
                        .filter(it -> it.status() == NodeState.Status.READY)
                        .map(NodeState::name)
                        .filter(it -> !Facts.restricts(it, this))
                        .findFirst()
                        .orElse(node);
    }

    /**
     * Returns the running runs, which use CPU and memory. Runs that are held or waiting for their
     * output directories need only disk space.
     */
    public List<Assignment> running() {
        return assignments.values().stream()
                .filter(it -> isIn(it.run(), RunStatus.RUNNING))
                .toList();
    }

    /** Returns the runs that are waiting to be placed. */
    public List<QueuedRun> waiting() {
        return automation.queue().values().stream()
                .filter(it -> isIn(it.run(), RunStatus.PENDING))
                .toList();
    }

    private boolean isIn(String run, RunStatus status) {
        RunRecord record = runs.get(run);
        return record != null && record.status() == status;
    }

    /** Returns the idempotency key of a run's task; empty if the run may not execute a task. */
    public String taskKey(String run) {
        RunRecord record = runs.get(run);
        RunOrigin origin = record == null ? null : record.origin();
        return origin == null ? "" : Objects.requireNonNullElse(origin.task(), "");
    }

    /** Returns the state of a run's task, which may outlive the run's record. */
    public Optional<TaskState> task(String run) {
        return runs.containsKey(run)
                ? Optional.ofNullable(automation.tasks().get(taskKey(run)))
                : automation.tasks().values().stream()
                        .filter(it -> it.run().equals(run))
                        .findFirst();
    }

    /** Returns the position from which the next run reads a source; empty to read everything. */
    public String bookmark(String herd, String scenario, String source) {
        return bookmarks.getOrDefault(bookmarkKey(herd, scenario, source), "");
    }

    /**
     * Returns a bookmark's key. Herd and source names contain no slashes. A dead-letter queue's key
     * has no scenario, because another scenario may replay its rows.
     */
    public static String bookmarkKey(String herd, String scenario, String source) {
        return herd + "/" + (RowReplay.isQueue(source) ? "" : scenario) + "/" + source;
    }

    /** Returns the state that the checks of a draft depend on: the herd and its deployments. */
    public List<Object> basis(String herd) {
        return List.of(Stream.ofNullable(herds.get(herd)).toList(), automation.deployments(herd));
    }

    /**
     * Returns the state that a plan depends on: the herd, the project's last apply, its
     * deployments, and those that the plan would replace. Runs and pauses do not change it.
     *
     * @param names the names of the deployments in the plan
     */
    public List<Object> basis(String herd, String project, Collection<String> names) {
        Set<String> planned = Set.copyOf(names);
        Project known = automation.projects().get(Deployment.key(herd, project));
        return List.of(
                Stream.ofNullable(herds.get(herd)).toList(),
                known == null ? 0 : known.last().number(),
                automation.deployments(herd).stream()
                        .filter(it -> it.project().equals(project) || planned.contains(it.name()))
                        .toList());
    }

    /** Returns the resolutions of a run's rejected rows; empty for none. */
    public String settled(String herd, String run) {
        return bookmark(herd, "", RowReplay.queue(run));
    }

    /** Returns the keys of a scenario's bookmarks. Scenario names may contain slashes. */
    public List<String> bookmarkKeys(String herd, String scenario) {
        String prefix = bookmarkKey(herd, scenario, "");
        return bookmarks.tailMap(prefix).keySet().stream()
                .takeWhile(key -> key.startsWith(prefix))
                .filter(key -> key.lastIndexOf('/') == prefix.length() - 1)
                .filter(key -> !RowReplay.isQueue(key.substring(prefix.length())))
                .toList();
    }

    /**
     * Returns why a scenario cannot give its bookmarks to a new name: a run under the former name
     * would read the same rows again.
     *
     * @param remaining the deployments that exist after the rename
     */
    public Optional<String> scenarioInUse(
            String herd, String scenario, List<Deployment> remaining) {
        return Stream.concat(
                        remaining.stream()
                                .flatMap(it -> it.members().stream())
                                .filter(it -> it.scenario().equals(scenario))
                                .map(it -> "deployment '" + it.name() + "' still uses it"),
                        runs.values().stream()
                                .filter(it -> it.herd().equals(herd) && !it.status().ended())
                                .filter(it -> it.scenario().equals(scenario))
                                .map(it -> "its run '" + it.run() + "' has not finished"))
                .findFirst()
                .or(() ->
                        automation
                                .openWorkflows()
                                .filter(it -> it.herd().equals(herd))
                                .filter(it ->
                                        it.members().stream()
                                                .anyMatch(one ->
                                                        one.step().scenario().equals(scenario)))
                                .map(it -> "its workflow '" + it.id() + "' has not finished")
                                .findFirst());
    }

    /**
     * Returns why a deployment cannot be renamed: its runs, retries and backfills would be lost.
     */
    public Optional<String> deploymentInUse(Deployment deployment) {
        return Stream.concat(
                        automation
                                .unfinished()
                                .filter(it -> deploymentKey(it).equals(deployment.key()))
                                .map(it -> "its run '" + it.run() + "' has not finished"),
                        automation.backfills().values().stream()
                                .filter(it ->
                                        it.key().equals(deployment.key())
                                                && !it.stopped()
                                                && !it.decided())
                                .map(it -> "its backfill '" + it.id() + "' has not finished"))
                .findFirst();
    }

    /** Returns the key of a run's deployment, or "". Only its origin names it for a manual run. */
    public String deploymentKey(QueuedRun queued) {
        RunRecord run = runs.get(queued.run());
        RunOrigin origin = run == null ? null : run.origin();
        String name = origin == null ? queued.deployment() : origin.deployment();
        return name.isEmpty() ? "" : Deployment.key(queued.assignment().plan().herd(), name);
    }

    /** Returns the unfinished runs and workflows that can complete a backfill's partitions. */
    public List<QueuedRun> unfinished(Backfill backfill) {
        return automation.unfinished(backfill, runs);
    }
}
