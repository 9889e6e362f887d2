package io.runink.refresh.state;

import io.runink.api.run.RunRecord;
import io.runink.refresh.state.JobState.Cause;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.refresh.DatasetState;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.history.WriteEffect;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The only definition of the states of datasets. Has no side effects. */
final class StateRules {
    /** The end of a period in which rows are still missing. */
    static final Instant OPEN = Instant.MAX;

    static final String WITHDRAWN = "a correction of its rows was withdrawn";

    private final JobGraph graph;
    private final BiPredicate<Footprint.Input, EndedRun> filesChanged;
    private final Map<Job, JobState> states = new LinkedHashMap<>();

    private final Gaps gaps;

    private StateRules(JobGraph graph, BiPredicate<Footprint.Input, EndedRun> filesChanged) {
        this.graph = graph;
        this.gaps = new Gaps(graph);
        this.filesChanged = filesChanged;
    }

    /**
     * Returns the states of the jobs that are not retired, in the order of their dependencies.
     *
     * @param filesChanged whether the local files of an input differ from those that a run read
     */
    static Map<Job, JobState> of(
            JobGraph graph, BiPredicate<Footprint.Input, EndedRun> filesChanged) {
        StateRules rules = new StateRules(graph, filesChanged);
        for (Job job : graph.ordered()) {

            if (!job.retired) {
                rules.states.put(job, rules.state(job));
            }
        }
        return rules.states;
    }

    private JobState state(Job job) {
        List<MissedRows> open =
                gaps.missed(job).stream()
                        .filter(MissedRows::open)
                        .sorted(
                                Comparator.comparing((MissedRows it) -> it.period().until())
                                        .reversed())
                        .toList();
        JobState state =
                failure(job)
                        .or(() -> neverBuilt(job))
                        .map(it ->
                                heldLast(job).map(run -> held(Cause.NEVER_BUILT, run)).orElse(it))
                        .or(() -> correctable(job, open))
                        .or(() -> withdrawn(job))
                        .or(() -> repaired(job))
                        .or(() -> deferred(job))
                        .or(() -> erased(job))
                        .or(() -> changedInput(job))
                        .or(() -> redefined(job))
                        .or(() -> deleted(job))
                        .or(() -> inherited(job).filter(JobState::pending))
                        .or(() -> uncorrectable(open))
                        .or(() -> rowsMissing(job))
                        .or(() -> inherited(job))
                        .or(() -> accepted(job))
                        .orElse(JobState.CURRENT);
        return new JobState(state.cause(), state.reason(), open);
    }

    /** A reread must not hide the changes that it cannot apply. */
    private static Optional<JobState> correctable(Job job, List<MissedRows> open) {
        return open.isEmpty() || !open.stream().allMatch(MissedRows::correctable)
                ? Optional.empty()
                : because(
                        job.superseded() ? Cause.UPSTREAM : Cause.REPAIR_BEHIND_BOOKMARK,
                        reasons(open));
    }

    private static Optional<JobState> uncorrectable(List<MissedRows> open) {
        return open.isEmpty()
                ? Optional.empty()
                : because(Cause.UNCORRECTABLE, reasons(open) + ", which a refresh cannot correct");
    }

    /** An acceptance covers all of them, so the user must see them all. */
    private static String reasons(List<MissedRows> open) {
        return open.stream()
                .map(MissedRows::reason)
                .distinct()
                .collect(Collectors.joining(", and "));
    }

    private Optional<JobState> accepted(Job job) {
        return gaps.missed(job).stream()
                .filter(it -> it.wasAccepted() && it.reread().equals(OPEN))
                .map(MissedRows::accepted)
                .max(Comparator.naturalOrder())
                .map(it ->
                        new JobState(
                                Cause.NONE,
                                "a user accepted its earlier rows at "
                                        + it.truncatedTo(ChronoUnit.SECONDS)));
    }

    private static Optional<JobState> because(Cause cause, String reason) {
        return Optional.of(new JobState(cause, reason));
    }

    private static Optional<JobState> failure(Job job) {
        if (!job.refusal.isEmpty()) {
            return because(Cause.FAILURE, "its run could not start: " + job.refusal);
        }
        return job.latest()
                .filter(it -> !it.error().isEmpty())
                .map(run -> {
                    boolean partial =
                            job.regular().anyMatch(it -> it.partial().equals(run.until()));
                    return new JobState(
                            Cause.FAILURE,
                            "run %s failed%s: %s"
                                    .formatted(
                                            run.run(),
                                            partial ? ", and may have made some changes" : "",
                                            run.error()));
                });
    }

    private static Optional<JobState> neverBuilt(Job job) {
        return job.complete || job.built().isPresent()
                ? Optional.empty()
                : because(Cause.NEVER_BUILT, "no run has completed it");
    }

    private static Optional<RunRecord> heldLast(Job job) {
        return Optional.ofNullable(job.held)
                .filter(run ->
                        job.refusal.isEmpty()
                                && job.latest()
                                        .filter(it -> it.from().isAfter(run.started()))
                                        .isEmpty());
    }

    private static JobState held(Cause cause, RunRecord run) {
        return new JobState(cause, "a run is held; see 'runi runs show " + run.run() + "'");
    }

    private static Optional<JobState> deleted(Job job) {
        return job.deleted.isEmpty()
                ? Optional.empty()
                : because(Cause.DEFINITION, "'" + job.deleted + "' no longer exists");
    }

    private static Optional<JobState> erased(Job job) {
        return job.erasure.isEmpty()
                ? Optional.empty()
                : because(
                        Cause.REPAIR,
                        "it was built before erasure "
                                + job.erasure
                                + "; first delete the person from the tables that a run does not"
                                + " replace");
    }

    private static Optional<JobState> withdrawn(Job job) {
        return !job.footprint().hasBookmark() && job.read().isBefore(job.withdrawn)
                ? because(Cause.REPAIR, WITHDRAWN)
                : Optional.empty();
    }

    private Optional<JobState> repaired(Job job) {
        Instant read = job.read();
        return graph.edges(job).stream()
                .filter(it -> it.input() != null && job.applies(it.input()))
                .filter(edge ->
                        gaps.of(edge).stream().anyMatch(it -> repairedAfter(read, edge, it)))
                .findFirst()
                .map(it ->
                        new JobState(
                                Cause.REPAIR, it.subject() + " was repaired after it was read"));
    }

    private boolean repairedAfter(Instant read, JobGraph.Edge edge, Period gap) {
        return !gap.until().equals(OPEN)
                && (edge.frozen() ? gap.contains(read) : read.isBefore(gap.until()))
                && (edge.changed().isAfter(read) || gaps.endedElsewhere(edge, gap));
    }

    private Optional<JobState> deferred(Job job) {
        for (JobGraph.Edge edge : graph.edges(job)) {
            Footprint.Input input = edge.input();
            if (input == null || !input.incremental() || !job.applies(input)) {
                continue;
            }
            // An acceptance upstream ends a gap without a write.
            boolean repair =
                    gaps.of(edge).stream()
                            .map(Period::until)
                            .anyMatch(
                                    it -> !it.equals(OPEN) && DeferredRows.awaits(job, input, it));
            if (repair || DeferredRows.awaits(job, input, edge.changed())) {
                return because(
                        repair ? Cause.REPAIR : Cause.INPUT,
                        "%s has rows that the last run left to a later one; see 'runi runs show %s'"
                                .formatted(edge.subject(), job.built().orElseThrow().run()));
            }
        }
        return Optional.empty();
    }

    private Optional<JobState> changedInput(Job job) {
        Instant read = job.read();
        return graph.edges(job).stream()
                .filter(it ->
                        (!it.frozen() && it.changed().isAfter(read))
                                || arrivedAfter(read, arrival(job, it, JobState::pending)))
                .filter(it -> job.applies(it.input()))
                .map(it -> it.subject() + (it.input() == null ? " has run again" : " has changed"))
                .findFirst()
                .or(() ->
                        job.built()
                                .flatMap(run ->
                                        graph.foreignInputs(job).stream()
                                                .filter(it ->
                                                        (it.partitioned() || !job.past)
                                                                && filesChanged.test(it, run))
                                                .map(it ->
                                                        "the files of '"
                                                                + it.uri()
                                                                + "' have changed")
                                                .findFirst()))
                .map(it -> new JobState(Cause.INPUT, it));
    }

    private static boolean arrivedAfter(Instant read, Instant arrival) {
        return arrival.isAfter(read) && !arrival.equals(OPEN);
    }

    /** Returns when the rows of a past partition's own period last reached one of its inputs. */
    private Instant arrival(Job job, JobGraph.Edge edge, Predicate<JobState> lacking) {
        Footprint.Input input = edge.input();
        return job.past
                        && input != null
                        && job.footprint().selectsPeriod(input)
                        && job.applies(input)
                ? new Arrivals(
                                graph,
                                gaps,
                                it -> lacking.test(states.getOrDefault(it, JobState.CURRENT)),
                                job)
                        .of(edge)
                : RunGroup.NEVER;
    }

    private Optional<JobState> redefined(Job job) {
        EndedRun built = job.built().orElse(null);
        if (built == null) {
            return Optional.empty();
        }
        if (job.partsDamaged) {
            return because(Cause.DEFINITION, "the parts of run " + built.run() + " cannot be read");
        }
        // All partitions report the same tables, so only the latest has to restore them.
        for (Footprint.Output output : (job.past ? job.declared : job.footprint()).outputs()) {
            if (graph.writes(output.uri()).stream()
                    .anyMatch(it ->
                            it.changed().isAfter(built.until())
                                    && overwrites(it.job(), job, output))) {
                return because(
                        Cause.DEFINITION,
                        "another pipeline or partition has overwritten '" + output.uri() + "'");
            }
        }
        RunDefinition wanted = job.definition();
        for (Job.Version version : job.versions) {
            RunDefinition used = version.runs().definition();
            // A later replay counts too, because it rebuilds the outputs that are replaced.
            EndedRun run = version.runs().completed();
            boolean rebuilt =
                    run != null
                            && job.deployed().isPresent()
                            && run.until().isAfter(built.until())
                            && version.footprint().outputs().stream()
                                    .anyMatch(it -> it.effect() == WriteEffect.REPLACE);
            if (job.past || !(built.equals(run) || rebuilt)) {
                continue;
            }
            if (!used.dag().equals(wanted.dag())) {
                return because(Cause.DEFINITION, "it was built with other code");
            }
            if (!used.bindings().parameters().equals(wanted.bindings().parameters())
                    || (!rebuilt
                            && !(version.footprint().read().equals(job.footprint().read())
                                    && version.footprint()
                                            .written()
                                            .equals(job.footprint().written())))) {
                return because(Cause.DEFINITION, "it was built with other parameters or datasets");
            }
        }
        return Optional.empty();
    }

    /**
     * Two deployments that replace one dataset would outdate each other forever, so they do not.
     */
    private static boolean overwrites(Job later, Job job, Footprint.Output output) {
        return (output.effect() == WriteEffect.REPLACE
                        || later.declared.replaces(output.uri())
                        || (later.retired && later.reported.contains(output.uri())))
                && (later.retired || (later.past && !job.past));
    }

    private static Optional<JobState> rowsMissing(Job job) {
        if (!job.rejected.isEmpty()) {
            long rows = job.rejected.values().stream().mapToLong(Long::longValue).sum();
            return because(
                    Cause.ROWS_MISSING,
                    "%s open; see 'runi quarantine show %s'"
                            .formatted(
                                    rows == 1 ? "1 rejected row is" : rows + " rejected rows are",
                                    job.rejected.lastKey()));
        }
        return Optional.ofNullable(job.held).map(it -> held(Cause.ROWS_MISSING, it));
    }

    /** Returns the most severe state that follows from those of the inputs. */
    private Optional<JobState> inherited(Job job) {
        List<JobState> found = new ArrayList<>();
        for (JobGraph.Edge edge : graph.edges(job)) {
            JobState latest = states.getOrDefault(edge.writer().representative(), JobState.CURRENT);
            boolean awaited =
                    latest.cause() != Cause.NONE
                            && arrival(job, edge, it -> it.cause() != Cause.NONE).equals(OPEN);
            JobState other =
                    awaited ? latest : states.getOrDefault(edge.writer(), JobState.CURRENT);
            if (other.cause() != Cause.NONE
                    && (awaited
                            || !edge.frozen()
                            || gaps.of(edge).stream().anyMatch(it -> it.contains(job.read())))) {
                Cause cause =
                        other.state() != DatasetState.INCOMPLETE
                                ? Cause.UPSTREAM
                                : other.pending() ? Cause.UPSTREAM_MISSING : Cause.ROWS_MISSING;
                found.add(
                        new JobState(
                                cause,
                                edge.subject()
                                        + (other.state() == DatasetState.FAILED ? " has " : " is ")
                                        + other.state().text()));
            }
        }
        return found.stream().max(Comparator.comparing(JobState::cause));
    }
}
