package io.runink.refresh.rerun;

import io.runink.api.access.Action;
import io.runink.api.barn.Barn;
import io.runink.api.error.RuninkException;
import io.runink.api.scenario.WorkflowStep;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.Periods;
import io.runink.refresh.state.Acceptances;
import io.runink.refresh.state.Branch;
import io.runink.refresh.state.Job;
import io.runink.refresh.state.JobState;
import io.runink.refresh.state.StateReader;
import io.runink.refresh.state.StateSnapshot;
import io.runink.service.history.EndedRun;
import io.runink.service.refresh.RefreshService.RefreshOutcome;
import io.runink.service.refresh.RefreshService.RefreshRequest;
import io.runink.service.refresh.RefreshService.RefreshResult;
import io.runink.service.refresh.RefreshService.RefreshStep;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.DatasetChangeLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One refresh. It evaluates the states again after each run, so it skips jobs whose inputs stayed
 * the same and jobs that a trigger has started. It stores nothing: repeating it continues it.
 */
public final class Refresh {
    /** The number of runs and workflows to queue at a time, so that live runs do not wait long. */
    private static final int STARTED_MAX = 4;

    /** A change of a local file or a lost leader ends no run, so the states are also polled. */
    private static final int POLL_SECONDS = 5;

    /** The Barn's error code for work that an unfinished run is doing. */
    private static final String ALREADY_RUNNING = "RNK-BARN-072";

    private static final String ACCEPTED = "the request accepts its earlier rows";

    private final ServiceContext context;
    private final RerunStarter starter;
    private final StateReader reader;
    private final RefreshRequest request;
    private StateSnapshot snapshot;

    /** The planned steps by the keys of their jobs. Later ones are added only for masks. */
    private final Map<List<String>, RefreshStep> steps = new LinkedHashMap<>();

    private final Set<List<String>> remasking = new HashSet<>();
    private final List<RunDefinition> plannedJobs = new ArrayList<>();
    private final Set<List<String>> selection = new HashSet<>();
    private final Set<String> pipelines = new HashSet<>();

    /** The outputs of the selected jobs that the request does not need, by the keys of the jobs. */
    private final Map<List<String>, Set<String>> unwanted = new HashMap<>();

    private final Set<String> earlierRuns = new HashSet<>();
    private final Set<List<String>> started = new HashSet<>();

    /** The workflows that this refresh has started. They may also run jobs that are current. */
    private final Set<String> workflows = new HashSet<>();

    private final Set<List<String>> rereads = new HashSet<>();
    private final Map<List<String>, String> errors = new HashMap<>();

    /** An acceptance covers only the changes that the plan has seen. */
    private final Instant planned = Instant.now();

    private final Set<List<String>> accepted = new HashSet<>();
    private final Map<Dataset, String> acceptedDatasets = new HashMap<>();
    private final Map<Acceptances, Instant> acceptances = new HashMap<>();

    /** Plans a refresh. */
    public Refresh(
            ServiceContext context,
            RerunStarter starter,
            StateReader reader,
            RefreshRequest request) {
        this.context = context;
        this.starter = starter;
        this.reader = reader;
        this.request = request;
        this.snapshot = read(Map.of());
        if (!request.accept().isEmpty()) {
            assumeAccepted();
        }
        RefreshScope scope = new RefreshScope(context, snapshot);
        List<Job> selected = scope.of(request);
        Set<Branch> needed = scope.branches(request);
        selected.stream()
                .flatMap(it -> it.branches().stream())
                .filter(it -> !needed.contains(it))
                .forEach(it ->
                        unwanted.computeIfAbsent(it.job().key(), _ -> new HashSet<>())
                                .addAll(it.written()));
        snapshot = snapshot.limitedTo(this::wanted);
        Map<Job, Rerun> reruns = Rerun.ofAll(selected, snapshot);
        selected.forEach(it -> selection.add(it.key()));
        selected.forEach(it -> pipelines.add(pipeline(it)));
        for (Job job : snapshot.states().keySet()) {
            Rerun rerun = reruns.get(job);
            boolean uncorrectable =
                    selection.contains(job.key()) && snapshot.state(job).needsUser();
            if (rerun != null || uncorrectable || accepted.contains(job.key())) {
                addStep(job, rerun);
            }
        }
    }

    private void addStep(Job job, @Nullable Rerun rerun) {
        job.latest().ifPresent(it -> earlierRuns.add(it.run()));
        plannedJobs.add(job.definition());
        steps.put(job.key(), rerun == null ? withoutRun(job) : planned(job, rerun));
    }

    /** An acceptance or a task can reveal weak copies that the plan could not predict. */
    private void addRemasking() {
        for (Job job : snapshot.states().keySet()) {
            if (snapshot.state(job).pending()
                    && !steps.containsKey(job.key())
                    && selected(job)
                    && (job.branches().stream().anyMatch(Branch::hasWeakRows)
                            || snapshot.graph().upstream(job).stream()
                                    .map(Job::key)
                                    .anyMatch(remasking::contains))) {
                remasking.add(job.key());
                addStep(job, Rerun.of(job, List.of(), snapshot));
            }
        }
    }

    private StateSnapshot read(Map<Acceptances, Instant> assumed) {
        return reader.read(
                assumed,
                settled -> {
                    // The jobs of the steps must remain after they have become current.
                    plannedJobs.forEach(settled::unsettle);
                    // A scope follows dependencies through all partitions, even settled ones.
                    if (!request.deployment().isEmpty()) {
                        settled.writing(_ -> true).forEach(settled::include);
                    } else if (!request.dataset().isEmpty()) {
                        settled.writing(RefreshScope.mayName(request.dataset()))
                                .forEach(settled::trace);
                    }
                });
    }

    /** A past partition may have been settled, and so unknown, when the steps were planned. */
    private boolean selected(Job job) {
        boolean scoped = !request.dataset().isEmpty() || !request.deployment().isEmpty();
        return selection.contains(job.key())
                || (!scoped && job.past() && pipelines.contains(pipeline(job)));
    }

    private boolean wanted(Branch branch) {
        Set<String> others = unwanted.isEmpty() ? null : unwanted.get(branch.job().key());
        return others == null || !others.containsAll(branch.written());
    }

    private void assumeAccepted() {
        List<Job> jobs = new RefreshScope(context, snapshot).acceptedBy(request);
        acceptedDatasets.putAll(Acceptances.datasets(jobs, snapshot));
        for (Job job : jobs) {
            accepted.add(job.key());
            acceptances.put(Acceptances.of(job), planned);
        }
        snapshot = read(acceptances);
    }

    /** Stores the acceptances that the plan assumes, if the caller may store all of them. */
    public void accept() {
        acceptances.keySet().forEach(it -> context.require(Action.RUN_RELEASE, it.herd()));
        synchronized (reader) {
            acceptedDatasets.forEach((it, reference) ->
                    new DatasetChangeLog(context)
                            .record(
                                    List.of(it),
                                    Periods.ALL,
                                    DatasetChange.Cause.ACCEPTANCE,
                                    reference));
            acceptances.forEach((it, time) ->
                    context.barn().submit(it.adding(time, context.platformBarn().image())));
        }
    }

    private RefreshStep withoutRun(Job job) {
        return accepted.contains(job.key())
                ? step(job, ACCEPTED, "", RefreshOutcome.ACCEPTED)
                : step(job, snapshot.state(job).reason(), "", RefreshOutcome.BLOCKED);
    }

    private RefreshStep step(Job job, String reason, String caution, RefreshOutcome outcome) {
        RunDefinition it = job.definition();
        boolean acceptable =
                snapshot.state(job).missed().stream()
                        .anyMatch(rows ->
                                !rows.imminent()
                                        && (!rows.correctable()
                                                || !caution.isEmpty()
                                                || outcome == RefreshOutcome.BLOCKED));
        return new RefreshStep(
                it.herd(),
                it.scenario(),
                it.partition(),
                job.footprint().written(),
                accepted.contains(job.key()) && !reason.startsWith(ACCEPTED)
                        ? ACCEPTED + "; " + reason
                        : reason,
                caution,
                acceptable,
                outcome,
                newRun(job).map(EndedRun::run).orElse(null));
    }

    /** A superseded partition that only waits for the latest one has no separate step. */
    private boolean shown(Job job) {
        JobState state = snapshot.state(job);
        return !job.superseded()
                || job.footprint().step() != null
                || state.due()
                || state.needsUser()
                || accepted.contains(job.key())
                || started.contains(job.key());
    }

    private RefreshStep planned(Job job, Rerun rerun) {
        JobState state = snapshot.state(job);
        String reason =
                state.pending()
                        ? state.reason()
                        : rerun.due().contains(job)
                                ? "an earlier step writes one of its inputs"
                                : "it runs with the rest of its workflow";
        RefreshOutcome outcome =
                job.activity() != Job.Activity.IDLE
                        ? RefreshOutcome.RUNNING
                        : rerun.confirmedBy(request.repeat(), snapshot)
                                ? RefreshOutcome.PLANNED
                                : RefreshOutcome.UNCONFIRMED;
        return step(job, reason, rerun.caution(job, snapshot), outcome);
    }

    /** Returns the steps as they were planned. */
    public RefreshResult plan() {
        return new RefreshResult(
                jobs().stream().filter(this::shown).map(it -> steps.get(it.key())).toList());
    }

    /** Runs the steps until none can start or end without a user. An interrupt starts no more. */
    public RefreshResult finish() {
        Barn barn = context.platformBarn();
        Semaphore changed = new Semaphore(0);
        try (Barn.Watch _ =
                barn.watch(
                        barn.image().revision(),
                        it -> changed.release(StateReader.affectedBy(it.record()) ? 1 : 0))) {
            while (!steps.isEmpty() && !Thread.currentThread().isInterrupted() && advance()) {
                boolean _ =
                        changed.tryAcquire(
                                context.kernel().server() ? POLL_SECONDS : 0, TimeUnit.SECONDS);
                changed.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return result(RefreshOutcome.BLOCKED);
    }

    /** Starts the jobs that are ready, and returns whether any is running. */
    public boolean advance() {
        // Two refreshes of this node must not both see a job as idle.
        synchronized (reader) {
            snapshot = read(Map.of()).limitedTo(this::wanted);
            addRemasking();
            List<Job> jobs = jobs();
            jobs.forEach(this::allowReread);
            // Any run of a writer can change a reader's input, so it goes first if it can run.
            return advance(jobs, this::writersSettled) || advance(jobs, this::inputsSettled);
        }
    }

    private boolean advance(List<Job> jobs, Predicate<Job> unblocked) {
        long running =
                jobs.stream()
                        .filter(it -> it.activity() == Job.Activity.RUNNING && awaited(it))
                        .map(it -> it.footprint().step() == null ? it.key() : it.workflowKey())
                        .distinct()
                        .count();
        Set<Job> ready =
                jobs.stream()
                        .filter(it -> ready(it) && unblocked.test(it))
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        // The partitions of one deployment run in order, as in a backfill.
        Set<String> busy =
                jobs.stream()
                        .filter(it -> it.activity() == Job.Activity.RUNNING)
                        .map(Refresh::pipeline)
                        .collect(Collectors.toCollection(HashSet::new));
        boolean deferred = false;
        for (Job job : ready) {
            Rerun rerun = Rerun.of(job, ready, snapshot);
            if (running >= STARTED_MAX || busy.contains(pipeline(job))) {
                deferred = true;
            } else if (rerun.confirmedBy(request.repeat(), snapshot) && start(rerun)) {
                busy.add(pipeline(job));
                running++;
            }
        }
        return running > 0 || deferred;
    }

    private boolean awaited(Job job) {
        // A continuous deployment always has a run, so one must do.
        if (job.deployed().flatMap(it -> it.deployment().trigger().continuous()).isPresent()
                && newRun(job).isPresent()) {
            return false;
        }
        return snapshot.state(job).pending()
                || (started.contains(job.key()) && newRun(job).isEmpty())
                || inOwnWorkflow(job);
    }

    private boolean inOwnWorkflow(Job job) {
        return job.workflow()
                .filter(it -> it.ended() == null && workflows.contains(it.id()))
                .isPresent();
    }

    /**
     * A failure hides the need to read all rows, so the run that ends it can reveal one more.
     * Consent to one append does not cover that.
     */
    private void allowReread(Job job) {
        JobState.Cause cause = snapshot.state(job).cause();
        if ((cause == JobState.Cause.REPAIR_BEHIND_BOOKMARK || cause == JobState.Cause.LOST_CHANGE)
                && !job.footprint().appends()
                && rereads.add(job.key())) {
            started.remove(job.key());
        }
    }

    private static String pipeline(Job job) {
        RunDefinition it = job.definition();
        WorkflowStep step = job.footprint().step();
        return it.herd()
                + "/"
                + it.deployment()
                + "/"
                + (step == null ? it.scenario() : step.workflow());
    }

    private List<Job> jobs() {
        return snapshot.states().keySet().stream()
                .filter(it -> steps.containsKey(it.key()))
                .toList();
    }

    private boolean ready(Job job) {
        return snapshot.state(job).due()
                && job.activity() == Job.Activity.IDLE
                && !started.contains(job.key())
                && newRun(job).filter(it -> !it.error().isEmpty()).isEmpty();
    }

    private boolean writersSettled(Job job) {
        return inputsSettled(job)
                && snapshot.graph().upstream(job).stream()
                        .allMatch(it -> !snapshot.state(it).pending() || hasRun(it));
    }

    /** Unlike {@link #writersSettled}, ignores the outputs that the job does not read. */
    private boolean inputsSettled(Job job) {
        Set<Job> earlier = new HashSet<>(snapshot.graph().upstream(job));
        return job.branches().stream()
                .filter(this::wanted)
                .flatMap(it -> snapshot.graph().upstream(it).stream())
                .allMatch(it ->
                        !earlier.contains(it.job())
                                || !snapshot.state(it).pending()
                                || hasRun(it.job()));
    }

    /** A job whose input changes all the time is outdated again at once, so one run must do. */
    private boolean hasRun(Job job) {
        return started.contains(job.key())
                && job.activity() == Job.Activity.IDLE
                && newRun(job).filter(it -> it.error().isEmpty()).isPresent();
    }

    private Optional<EndedRun> newRun(Job job) {
        return job.latest().filter(it -> !earlierRuns.contains(it.run()));
    }

    private boolean start(Rerun rerun) {
        // Consent covers one repetition.
        List<List<String>> unsafe =
                rerun.runs().stream()
                        .filter(it -> !rerun.caution(it, snapshot).isEmpty())
                        .map(Job::key)
                        .toList();
        if (!Collections.disjoint(started, unsafe)
                || rerun.due().stream().allMatch(it -> started.contains(it.key()))) {
            return false;
        }
        started.addAll(unsafe);
        rerun.due().forEach(it -> started.add(it.key()));
        try {
            starter.start(rerun, snapshot.image()).ifPresent(workflows::add);
            return true;
        } catch (RuninkException e) {
            if (e.problems().getFirst().code().equals(ALREADY_RUNNING)) {
                return true;
            }
            rerun.due().forEach(it -> errors.put(it.key(), e.problems().getFirst().text()));
            return false;
        }
    }

    /** Returns the progress of the steps, given the outcome of those that have not started. */
    public RefreshResult result(RefreshOutcome notStarted) {
        // Jobs that became due after the plan do not run, but the refresh must report them.
        Stream<RefreshStep> unplanned =
                snapshot.states().keySet().stream()
                        .filter(it ->
                                it.activity() == Job.Activity.IDLE
                                        && (snapshot.state(it).due()
                                                || snapshot.state(it).acceptable())
                                        && selected(it)
                                        && !steps.containsKey(it.key()))
                        .map(this::withoutRun);
        return new RefreshResult(
                Stream.concat(
                                jobs().stream()
                                        .filter(this::shown)
                                        .map(it -> progress(it, notStarted)),
                                unplanned)
                        .toList());
    }

    private RefreshStep progress(Job job, RefreshOutcome notStarted) {
        RefreshStep step = Objects.requireNonNull(steps.get(job.key()));
        JobState state = snapshot.state(job);
        Optional<EndedRun> run = newRun(job);
        String reason = state.pending() ? state.reason() : step.reason();
        String caution = step.caution();
        RefreshOutcome outcome;
        if (errors.containsKey(job.key()) || run.filter(it -> !it.error().isEmpty()).isPresent()) {
            outcome = RefreshOutcome.FAILED;
            reason = errors.getOrDefault(job.key(), reason);
        } else if (state.needsUser()) {
            outcome = RefreshOutcome.BLOCKED;
            reason = state.reason();
        } else if (!state.pending() && run.isEmpty() && accepted.contains(job.key())) {
            return withoutRun(job);
        } else if (!state.pending() && (run.isPresent() || !inOwnWorkflow(job))) {
            outcome = run.isPresent() ? RefreshOutcome.COMPLETED : RefreshOutcome.UNNEEDED;
        } else if (job.activity() != Job.Activity.IDLE) {
            outcome = RefreshOutcome.RUNNING;
            reason =
                    job.activity() == Job.Activity.NEEDS_USER
                            ? "a run waits for a user or for a server; see 'runi today'"
                            : reason;
        } else if (run.isPresent() && state.needsReread() && job.footprint().appends()) {
            outcome = RefreshOutcome.UNCONFIRMED;
            caution = Rerun.of(job, List.of(), snapshot).caution(job, snapshot);
        } else if (started.contains(job.key())) {
            outcome = notStarted;
            reason = Rerun.skipped(job).map(it -> "its workflow skipped it: " + it).orElse(reason);
        } else {
            Rerun rerun = Rerun.of(job, List.of(), snapshot);
            caution = rerun.caution(job, snapshot);
            outcome =
                    rerun.confirmedBy(request.repeat(), snapshot)
                            ? notStarted
                            : RefreshOutcome.UNCONFIRMED;
        }
        boolean unfinished =
                outcome == RefreshOutcome.BLOCKED || outcome == RefreshOutcome.UNCONFIRMED;
        String prefix = unfinished && run.isPresent() ? "it has run, but " : "";
        return step(job, prefix + reason, caution, outcome);
    }
}
