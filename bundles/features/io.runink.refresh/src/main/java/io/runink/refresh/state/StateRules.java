package io.runink.refresh.state;

import io.runink.api.run.RunRecord;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.state.JobState.Cause;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.history.RunGroup.Period;
import io.runink.service.refresh.DatasetState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    private final Map<Branch, JobState> states = new LinkedHashMap<>();

    private final Gaps gaps;

    private StateRules(JobGraph graph, BiPredicate<Footprint.Input, EndedRun> filesChanged) {
        this.graph = graph;
        this.gaps = new Gaps(graph);
        this.filesChanged = filesChanged;
    }

    /**
     * Returns the states of the branches of all jobs that are not retired, in the order of their
     * dependencies.
     *
     * @param filesChanged whether the local files of an input differ from those that a run read
     */
    static Map<Branch, JobState> of(
            JobGraph graph, BiPredicate<Footprint.Input, EndedRun> filesChanged) {
        StateRules rules = new StateRules(graph, filesChanged);
        Set<Branch> wanted =
                graph.ordered().stream()
                        .filter(it -> !it.retired)
                        .flatMap(it -> it.branches.stream())
                        .collect(Collectors.toSet());
        for (Branch branch : graph.orderedBranches()) {
            if (wanted.contains(branch)) {
                rules.states.put(branch, rules.state(branch));
            }
        }
        return rules.states;
    }

    private JobState state(Branch branch) {
        Job job = branch.job;
        List<MissedRows> open =
                gaps.missed(branch).stream()
                        .filter(MissedRows::open)
                        .sorted(MissedRows.NEWEST_FIRST)
                        .toList();
        JobState state =
                failure(job)
                        .or(() -> neverBuilt(job))
                        .map(it ->
                                heldLast(job).map(run -> held(Cause.NEVER_BUILT, run)).orElse(it))
                        .or(() -> correctable(branch, open))
                        .or(() -> withdrawn(branch))
                        .or(() ->
                                new StoredRowRules(branch, graph)
                                        .outdated()
                                        .or(() -> gaps.erasures.outdated(branch))
                                        .map(it -> new JobState(Cause.REPAIR, it)))
                        .or(() -> repaired(branch))
                        .or(() -> deferred(branch))
                        .or(() -> erased(job))
                        .or(() -> changedInput(branch))
                        .or(() -> obsolete(branch))
                        .or(() -> inherited(branch).filter(JobState::pending))
                        .or(() -> uncorrectable(open))
                        .or(() -> rowsMissing(branch))
                        .or(() -> inherited(branch))
                        .or(() -> accepted(branch))
                        .orElse(JobState.CURRENT);
        return new JobState(state.cause(), state.reason(), open);
    }

    /**
     * A reread covers the whole job, and must not hide the changes that it cannot apply. Weak masks
     * stay on record, so they prevent only a reread with earlier code.
     */
    private Optional<JobState> correctable(Branch branch, List<MissedRows> open) {
        Job job = branch.job;
        List<MissedRows> due = open.stream().filter(MissedRows::correctable).toList();
        return due.isEmpty()
                        || gaps.erasures.blocksReread(job)
                        || job.branches.stream()
                                .flatMap(it -> gaps.missed(it).stream())
                                .filter(it ->
                                        it.kind() != MissedRows.Kind.WEAK_MASK
                                                || !job.newest.equals(job))
                                .anyMatch(it -> it.open() && !it.correctable())
                ? Optional.empty()
                : because(reread(branch, due), MissedRows.reasons(due));
    }

    private static Cause reread(Branch branch, List<MissedRows> open) {
        if (open.stream().allMatch(it -> it.kind() == MissedRows.Kind.LOST)) {
            return branch.superseded() ? Cause.UPSTREAM_MISSING : Cause.LOST_CHANGE;
        }
        return branch.superseded() ? Cause.UPSTREAM : Cause.REPAIR_BEHIND_BOOKMARK;
    }

    private static Optional<JobState> uncorrectable(List<MissedRows> open) {
        return open.isEmpty() ? Optional.empty() : Optional.of(JobState.uncorrectable(open));
    }

    private Optional<JobState> accepted(Branch branch) {
        return gaps.missed(branch).stream()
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

    private static Optional<JobState> obsolete(Branch branch) {
        String reason = branch.history.obsolete();
        return reason.isEmpty() ? Optional.empty() : because(Cause.DEFINITION, reason);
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

    private static Optional<JobState> withdrawn(Branch branch) {
        return !branch.footprint.hasBookmark()
                        && branch.job.read().isBefore(branch.history.withdrawn())
                ? because(Cause.REPAIR, WITHDRAWN)
                : Optional.empty();
    }

    private Optional<JobState> repaired(Branch branch) {
        Job job = branch.job;
        Instant read = job.read();
        return graph.edges(branch).stream()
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

    private Optional<JobState> deferred(Branch branch) {
        Job job = branch.job;
        for (JobGraph.Edge edge : graph.edges(branch)) {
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

    private Optional<JobState> changedInput(Branch branch) {
        Job job = branch.job;
        Instant read = job.read();
        return graph.edges(branch).stream()
                .filter(it ->
                        (!it.frozen() && it.changed().isAfter(read))
                                || arrivedAfter(read, arrival(branch, it, JobState::pending)))
                .filter(it -> job.applies(it.input()))
                .map(it -> it.subject() + (it.input() == null ? " has run again" : " has changed"))
                .findFirst()
                .or(() ->
                        job.built()
                                .flatMap(run ->
                                        graph.foreignInputs(branch).stream()
                                                .filter(it ->
                                                        (it.partitioned() || !job.past)
                                                                && filesChanged.test(
                                                                        it,
                                                                        sinceRewrite(
                                                                                branch, it, run)))
                                                .map(it ->
                                                        "the files of '"
                                                                + it.uri()
                                                                + "' have changed")
                                                .findFirst()))
                .map(it -> new JobState(Cause.INPUT, it));
    }

    /** A replay can rewrite a file with the same rows, which changes only its time. */
    private EndedRun sinceRewrite(Branch branch, Footprint.Input input, EndedRun run) {
        Instant from = run.from();
        for (JobGraph.Edge edge : graph.edges(branch)) {
            Job writer = edge.writer().job;
            Footprint.Output output = edge.writer().footprint.output(input.uri()).orElse(null);
            for (Job.Version version : writer.versions) {
                if (output != null && OutputHistory.untouched(writer, version, output)) {
                    from =
                            RunGroup.later(
                                    from,
                                    Objects.requireNonNull(version.runs().completed()).until());
                }
            }
        }
        return new EndedRun(
                run.run(),
                from,
                run.until(),
                run.error(),
                run.inputs(),
                run.outputs(),
                run.rejected());
    }

    private static boolean arrivedAfter(Instant read, Instant arrival) {
        return arrival.isAfter(read) && !arrival.equals(OPEN);
    }

    /** Returns when the rows of a past partition's own period last reached one of its inputs. */
    private Instant arrival(Branch branch, JobGraph.Edge edge, Predicate<JobState> lacking) {
        Job job = branch.job;
        Footprint.Input input = edge.input();
        return job.past
                        && input != null
                        && branch.footprint.selectsPeriod(input)
                        && job.applies(input)
                ? new Arrivals(
                                graph,
                                gaps,
                                it -> lacking.test(states.getOrDefault(it, JobState.CURRENT)),
                                job)
                        .of(edge)
                : RunGroup.NEVER;
    }

    private static Optional<JobState> rowsMissing(Branch branch) {
        Job job = branch.job;
        if (!branch.rejected.isEmpty()) {
            long rows = branch.rejected.values().stream().mapToLong(Long::longValue).sum();
            return because(
                    Cause.ROWS_MISSING,
                    "%s open; see 'runi quarantine show %s'"
                            .formatted(
                                    rows == 1 ? "1 rejected row is" : rows + " rejected rows are",
                                    branch.rejected.lastKey()));
        }
        return Optional.ofNullable(job.held).map(it -> held(Cause.ROWS_MISSING, it));
    }

    /** Returns the most severe state that follows from those of the inputs. */
    private Optional<JobState> inherited(Branch branch) {
        Job job = branch.job;
        List<JobState> found = new ArrayList<>();
        for (JobGraph.Edge edge : graph.edges(branch)) {
            JobState latest = states.getOrDefault(edge.writer().representative(), JobState.CURRENT);
            boolean awaited =
                    latest.cause() != Cause.NONE
                            && arrival(branch, edge, it -> it.cause() != Cause.NONE).equals(OPEN);
            JobState other =
                    awaited ? latest : states.getOrDefault(edge.writer(), JobState.CURRENT);
            if (other.cause() != Cause.NONE
                    && (awaited
                            || !edge.frozen()
                            || gaps.erasures.pending(branch)
                            || gaps.awaitsMask(branch, edge)
                            || gaps.of(edge).stream().anyMatch(it -> it.contains(job.read())))) {
                Cause cause =
                        other.state() != DatasetState.INCOMPLETE
                                ? other.pending() ? Cause.UPSTREAM : Cause.UPSTREAM_BLOCKED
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
