package io.runink.refresh.state;

import io.runink.api.deploy.Deployed;
import io.runink.api.run.RunRecord;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.Workflow;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.InputFiles;
import io.runink.refresh.footprint.Route;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.history.Timeline;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.run.RunDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One partition of one scenario, with all runs that have built it. It is the unit that a refresh
 * runs, whereas its {@link Branch}es have the states. Only the evaluation that creates a job
 * changes it.
 */
public final class Job {
    /** The runs of one definition, with the datasets that they used. */
    record Version(RunGroup runs, Footprint footprint) {}

    /** The rows that one node of a run has rejected, with the datasets of that run. */
    record Rejection(QuarantineService.OpenRows rows, Footprint footprint) {

        /** Returns the route that an output had in that run, if it had any. */
        Route route(Footprint.Output output) {
            return footprint.counterpart(output).orElse(output).route();
        }
    }

    /** Whether a job has an unfinished run. */
    public enum Activity {
        IDLE,
        /** A run is queued or running, or a trigger is about to start one. */
        RUNNING,
        /** A run is held, or its task waits for an approval. */
        NEEDS_USER
    }

    private final RunDefinition definition;

    /** The datasets in its DAG. Unlike the footprint, they do not change with a run. */
    final Footprint declared;

    private Footprint footprint;
    private final @Nullable Deployed deployed;

    /** The time zone of its partition; empty if it was run manually. */
    final String zone;

    /** Newest first. */
    final List<Version> versions = new ArrayList<>();

    /** Whether it only explains past writes. It then has no state, and is never run. */
    boolean retired;

    /** Whether its pipeline has built a later partition. */
    boolean past;

    /** The partition with the newest code of its pipeline. Manual partitions keep their own. */
    Job newest = this;

    /** When its pipeline first began to build a later partition. */
    Instant overtaken = Instant.MAX;

    /** The partitions with which it shares a bookmark; null if it shares none, or was not built. */
    @Nullable BookmarkUse shared;

    /** When users accepted its outputs despite missed rows. */
    final NavigableSet<Instant> accepted = new TreeSet<>();

    /** The time of an acceptance that is only planned; {@link StateRules#OPEN} for none. */
    Instant accepting = StateRules.OPEN;

    /** Whether the Barn lists its partition as complete, even if the history has no run of it. */
    boolean complete;

    /** Why its latest run could not be created; empty if it could. */
    String refusal = "";

    final List<Rejection> rejections = new ArrayList<>();

    /** The rejected rows whose corrections its runs may have applied. */
    final List<Rejection> corrections = new ArrayList<>();

    /** The groups of its outputs, which {@link JobGraph} sets. */
    List<Branch> branches = List.of();

    /** Whether it was retired because its datasets now belong to another pipeline. */
    boolean replaced;

    /** Whether the home is standalone, so that no other node can have its files. */
    boolean alone;

    /** The URIs of the files that its last run wrote and that no longer exist. */
    final Set<String> deleted = new HashSet<>();

    /** Whether something other than a pipeline has changed the files of an incremental input. */
    boolean inputEdited;

    /** The outputs that the parts of its task have reported. */
    final Set<String> reported = new LinkedHashSet<>();

    /** Whether the parts of its last completed run cannot be read. */
    boolean partsDamaged;

    /** The runs that built the outputs of its last completed run. */
    List<String> attempts = List.of();

    /**
     * The ID of an erasure without dataset records that its reported outputs predate; else empty.
     */
    String erasure = "";

    @Nullable RunRecord held;

    Activity activity = Activity.IDLE;
    @Nullable Workflow workflow;

    Job(RunDefinition definition, Footprint footprint, @Nullable Deployed deployed) {
        this.definition = definition;
        this.declared = footprint;
        this.footprint = footprint;
        this.deployed = deployed;
        this.zone = deployed == null ? "" : deployed.deployment().trigger().zone();
    }

    /** Returns the definition of its next run. */
    public RunDefinition definition() {
        return definition;
    }

    public Footprint footprint() {
        return footprint;
    }

    void extend(Footprint withParts) {
        footprint = withParts;
    }

    /** Returns its deployment; empty if it was run manually. */
    public Optional<Deployed> deployed() {
        return Optional.ofNullable(deployed);
    }

    /** Returns the latest stored workflow that has its scenario and partition. */
    public Optional<Workflow> workflow() {
        return Optional.ofNullable(workflow);
    }

    /** Returns whether its pipeline has built a later partition. */
    public boolean past() {
        return past;
    }

    public boolean complete() {
        return complete;
    }

    public Activity activity() {
        return activity;
    }

    /** Returns a key that identifies it across evaluations. */
    public List<String> key() {
        return List.of(
                definition.herd(),
                definition.deployment(),
                definition.scenario(),
                definition.partition(),
                items(definition).toString(),
                declared.written().toString());
    }

    /** Returns a key that the scenarios of one workflow share for one partition. */
    public List<String> workflowKey() {
        WorkflowStep step = footprint.step();
        return List.of(
                definition.herd(),
                definition.deployment(),
                definition.workspace(),
                step == null ? "" : step.workflow(),
                definition.partition());
    }

    /** Returns the values that a row of {@code @each} has supplied to a run of this scenario. */
    Map<String, String> items(RunDefinition run) {
        WorkflowStep step = footprint.step();
        Map<String, String> values = new TreeMap<>(run.bindings().parameters());
        values.keySet().retainAll(step == null ? List.of() : step.items());
        return values;
    }

    void add(Rejection rejection) {
        rejections.add(rejection);
        corrections.add(rejection);
    }

    public List<Branch> branches() {
        return branches;
    }

    Stream<RunGroup> regular() {
        return versions.stream().map(Version::runs).filter(it -> !it.definition().replay());
    }

    /** Returns the last completed run that is not a replay. */
    public Optional<EndedRun> built() {
        return regular().flatMap(it -> Stream.ofNullable(it.completed())).max(EndedRun.BY_END);
    }

    /** Returns the last completed or failed run that is not a replay. */
    public Optional<EndedRun> latest() {
        return regular().flatMap(RunGroup::runs).max(EndedRun.BY_END);
    }

    /**
     * Returns whether a run may have had effects already. The history does not reach back forever.
     */
    public boolean mayHaveRun() {
        return complete
                || (versions.isEmpty() && definition.partition().isEmpty())
                || regular()
                        .anyMatch(it ->
                                it.completed() != null || it.partial().isAfter(RunGroup.NEVER));
    }

    /** Returns the time before which its last completed run read nothing. */
    Instant read() {
        return built().map(EndedRun::from).orElse(RunGroup.NEVER);
    }

    /** Returns when its first completed run began to read. */
    Instant firstRead() {
        return regular()
                .filter(it -> it.completed() != null)
                .map(RunGroup::first)
                .min(Comparator.naturalOrder())
                .orElse(RunGroup.NEVER);
    }

    /** Returns when a completed run last ignored its bookmarks. */
    Instant restarted() {
        return regular()
                .flatMap(it -> it.rereads().before(Instant.MAX).stream())
                .map(Period::from)
                .reduce(RunGroup.NEVER, RunGroup::later);
    }

    /** Returns when a completed run last read any rows behind its bookmarks. */
    Instant rewound() {
        return regular()
                .flatMap(it -> it.rewinds().before(Instant.MAX).stream())
                .map(Period::from)
                .reduce(RunGroup.NEVER, RunGroup::later);
    }

    /** Returns the periods from a failure to the end of the next completed run. */
    Stream<Period> outages() {
        return regular()
                .flatMap(it -> it.failures().from(Instant.MIN))
                .map(Period::from)
                .collect(
                        Collectors.toMap(
                                this::firstBuildAfter,
                                it -> it,
                                BinaryOperator.<Instant>minBy(Comparator.naturalOrder())))
                .entrySet()
                .stream()
                .map(it -> new Period(it.getValue(), it.getKey()));
    }

    /** Returns what distinguishes the bookmarks of one scenario: parameters and sinks. */
    static List<Object> consumer(RunDefinition definition, Footprint footprint) {
        return List.of(
                definition.bindings().parameters(),
                footprint.outputs().stream()
                        .filter(it -> !it.partitioned())
                        .map(Footprint.Output::uri)
                        .toList());
    }

    BookmarkUse bookmarkUse() {
        return shared == null ? BookmarkUse.of(List.of(this)) : shared;
    }

    /** Returns the latest partition that shares its bookmark, which may be itself. */
    Job representative() {
        return shared == null ? this : shared.latest();
    }

    /** Returns whether a later partition has advanced its bookmark, so it cannot be repeated. */
    public boolean superseded() {
        return !representative().equals(this);
    }

    /**
     * Returns why running it again would lose or duplicate rows, or fail; empty if it would not.
     * The regular runs of a job without a partition repeat it anyway.
     */
    String obstacle() {
        if (!definition.partition().isEmpty()) {
            if (superseded()
                    || (footprint.inputs().stream().anyMatch(Footprint.Input::onlyNewRows)
                            && footprint.outputs().stream()
                                    .anyMatch(it -> it.partitioned() && it.effect().replaces()))) {
                return "its bookmark has passed its rows";
            }
            // The latest partition of a task can be repeated with a user's consent.
            if (reported.isEmpty() && footprint.accumulates() && (past || footprint.appends())) {
                return "it is not safe to repeat";
            }
            if (past
                    && footprint.outputs().stream()
                            .anyMatch(it ->
                                    it.partitioned()
                                            && it.effect() == WriteEffect.REPLACE
                                            && absent(it.uri()))) {
                return "its output is missing";
            }
        }
        return footprint.task() == null
                        && footprint.inputs().stream()
                                .anyMatch(it -> !it.incremental() && absent(it.uri()))
                ? "its input is missing"
                : "";
    }

    /** A node of a cluster that lacks the workspace cannot tell whether its files exist. */
    private boolean absent(String uri) {
        return InputFiles.absent(uri) && (alone || Files.exists(Path.of(definition.workspace())));
    }

    /** Returns the {@link DatasetChange#owner}s of its runs. */
    Stream<String> owners() {
        return regular()
                .map(RunGroup::definition)
                .map(it -> DatasetChange.owner(it.scenario(), it.bindings()))
                .distinct();
    }

    /** Returns whether only the latest partition can read the changes of an input. */
    boolean leavesToLatest(Footprint.@Nullable Input input) {
        return superseded() && input != null && input.followsSharedBookmark();
    }

    /** Returns whether a regular run of it applies the changes of an input. */
    boolean applies(Footprint.@Nullable Input input) {
        return input == null || !(leavesToLatest(input) || input.affectsOnlyNewRows());
    }

    /** Returns the first acceptance after a time, or {@link StateRules#OPEN}. */
    Instant acceptedAfter(Instant time) {
        return Objects.requireNonNullElse(accepted.ceiling(time), StateRules.OPEN);
    }

    /** Returns whether a completed run, or its latest replay, was in progress at a time. */
    boolean runningAt(Instant time) {
        return ranDuring(new Period(time, time))
                || versions.stream()
                        .flatMap(it -> Stream.ofNullable(it.runs().completed()))
                        .anyMatch(it -> new Period(it.from(), it.until()).contains(time));
    }

    /** Returns whether a regular run ended at a time. */
    boolean builtAt(Instant time) {
        return regular()
                .flatMap(it -> it.periods().before(time).stream())
                .anyMatch(it -> it.until().equals(time));
    }

    boolean ranDuring(Period period) {
        return regular()
                .flatMap(it -> it.periods().before(period.until()).stream())
                .anyMatch(it -> it.until().isAfter(period.from()));
    }

    /** Returns the end of the first run that began after a time, or {@link StateRules#OPEN}. */
    Instant firstBuildAfter(Instant time) {
        return firstAfter(time, RunGroup::periods);
    }

    /** Likewise, for the runs that ignored their bookmarks. */
    Instant firstRereadAfter(Instant time) {
        return firstAfter(time, RunGroup::rereads);
    }

    private Instant firstAfter(Instant time, Function<RunGroup, Timeline> runs) {
        return regular()
                .flatMap(it -> runs.apply(it).from(time).limit(1))
                .map(Period::until)
                .min(Comparator.naturalOrder())
                .orElse(StateRules.OPEN);
    }
}
