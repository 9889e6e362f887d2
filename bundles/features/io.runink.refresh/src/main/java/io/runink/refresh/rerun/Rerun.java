package io.runink.refresh.rerun;

import io.runink.api.deploy.Deployed;
import io.runink.api.run.RunStatus;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowRules;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.state.Job;
import io.runink.refresh.state.JobState;
import io.runink.refresh.state.StateSnapshot;
import io.runink.service.run.RunDefinition;
import io.runink.support.run.RunAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How due jobs are run again, and what else that repeats. Has no side effects.
 *
 * @param due one job, or several of one workflow and partition
 * @param runs all jobs that may run as a result
 */
public record Rerun(Method method, List<Job> due, List<Job> runs) {

    /** The ways to start a job. */
    public enum Method {
        RUN,
        /** A run that ignores its bookmarks. */
        REREAD,
        /** The next attempt of the stored workflow, which applies its conditions and approvals. */
        CONTINUE_WORKFLOW,
        /** A new workflow, because none is stored that has the deployed code. */
        NEW_WORKFLOW
    }

    /** Returns the reruns that the selected jobs need, by each job that they may run. */
    static Map<Job, Rerun> ofAll(List<Job> selected, StateSnapshot snapshot) {
        Set<Job> scope = new HashSet<>(selected);
        Map<Job, Rerun> reruns = new HashMap<>();
        for (Job job : selected) {
            if (snapshot.state(job).pending()
                    && (!reruns.containsKey(job) || snapshot.state(job).due())) {
                Rerun rerun = of(job, List.of(), snapshot);
                rerun.runs().forEach(it -> reruns.put(it, rerun));
            }
        }
        for (Job job : snapshot.states().keySet()) {
            // A scenario that runs only with its workflow still changes what others read.
            if (!reruns.containsKey(job)
                    && scope.contains(job)
                    && snapshot.graph().follows(job, reruns::containsKey)) {
                Rerun rerun = of(job, List.of(), snapshot);
                rerun.runs().forEach(it -> reruns.putIfAbsent(it, rerun));
            }
        }
        return reruns;
    }

    /** Returns the rerun of a job, and of those of the other due jobs that share its workflow. */
    static Rerun of(Job job, Collection<Job> due, StateSnapshot snapshot) {
        if (snapshot.state(job).needsReread()) {
            return new Rerun(Method.REREAD, List.of(job), List.of(job));
        }
        List<Job> members = snapshot.graph().workflowOf(job);
        List<Job> together =
                members.stream().filter(it -> it.equals(job) || due.contains(it)).toList();
        // A condition such as 'written > 0' does not count replayed rows, and would skip it again.
        if (snapshot.state(job).cause() == JobState.Cause.REPAIR
                && skipped(job).isPresent()
                && members.stream().noneMatch(it -> it.footprint().approval())) {
            return new Rerun(Method.RUN, List.of(job), List.of(job));
        }
        Workflow stored =
                job.workflow()
                        .filter(it ->
                                it.ended() != null
                                        && members.stream().allMatch(member -> defines(it, member)))
                        .orElse(null);
        if (stored != null && !snapshot.graph().workflowReplaced(job)) {
            return continuing(stored, together, members);
        }
        return job.deployed().filter(it -> !it.deployment().workflow().isEmpty()).isPresent()
                        && !members.isEmpty()
                ? new Rerun(Method.NEW_WORKFLOW, together, members)
                : new Rerun(Method.RUN, List.of(job), List.of(job));
    }

    /** Returns why the latest attempt of its workflow skipped a job; empty if it did not. */
    static Optional<String> skipped(Job job) {
        return job.workflow()
                .filter(it -> it.status() == RunStatus.COMPLETED)
                .map(it -> it.partOf(job.definition().scenario()))
                .filter(it -> it.state() == WorkflowPart.State.SKIPPED)
                .map(WorkflowPart::reason);
    }

    /** Returns the next attempt of a workflow that has ended. */
    public static Rerun continuing(Workflow workflow, List<Job> changed, List<Job> members) {
        // An earlier approval does not cover new data, so it is requested again.
        Set<String> before = new HashSet<>(scenarios(changed));
        for (Workflow.Member member : workflow.members().reversed()) {
            if (before.contains(member.step().scenario())) {
                member.step().needs().forEach(it -> before.add(it.scenario()));
            }
        }
        List<Job> due =
                members.stream()
                        .filter(it ->
                                changed.contains(it)
                                        || (it.footprint().approval()
                                                && before.contains(it.definition().scenario())))
                        .toList();
        Workflow next = WorkflowRules.retried(workflow, scenarios(due));
        return new Rerun(
                Method.CONTINUE_WORKFLOW,
                due,
                members.stream()
                        .filter(it ->
                                it.workflow().isPresent()
                                        && next.partOf(it.definition().scenario()).state()
                                                == WorkflowPart.State.WAITING)
                        .toList());
    }

    private static boolean defines(Workflow workflow, Job job) {
        RunDefinition wanted = job.definition();
        return workflow.members().stream()
                .anyMatch(it ->
                        it.dag().equals(wanted.dag())
                                && hasValues(it, wanted.bindings().parameters()));
    }

    private static boolean hasValues(Workflow.Member member, Map<String, String> wanted) {
        Map<String, String> fixed = new HashMap<>(member.parameters());
        member.step().items().forEach(fixed::remove);
        return wanted.entrySet().containsAll(fixed.entrySet());
    }

    /** Returns the names of the scenarios of jobs. */
    public static List<String> scenarios(List<Job> jobs) {
        return jobs.stream().map(it -> it.definition().scenario()).distinct().toList();
    }

    /** Returns why one of its jobs needs a user's consent; empty if it is safe to run. */
    public String caution(Job job, StateSnapshot snapshot) {
        List<String> cautions = new ArrayList<>();
        Footprint footprint = job.footprint();
        if (job.mayHaveRun() && footprint.unsafeTask()) {
            cautions.add("its task is not declared idempotent");
        }
        if (job.mayHaveRun()
                && (!readsOnlyNewRows(job)
                        || snapshot.state(job).imminent()
                        || snapshot.graph().mayReceiveAgain(job))) {
            String unless = method == Method.REREAD ? ", unless you have emptied it" : "";
            footprint.outputs().stream()
                    .filter(it -> it.effect() == WriteEffect.APPEND)
                    .forEach(it ->
                            cautions.add(
                                    "it may append the same rows to '"
                                            + it.uri()
                                            + "' again"
                                            + unless));
        }
        if (job.mayHaveRun()
                && footprint.inputs().stream().anyMatch(Footprint.Input::onlyNewRows)) {
            footprint.outputs().stream()
                    .filter(it -> it.effect().replaces())
                    .forEach(it ->
                            cautions.add(
                                    "it would replace '"
                                            + it.uri()
                                            + "' with other rows of its source"));
        }
        // A primary key accepts the first row of a run, and rejects the later ones.
        if (method == Method.REREAD && footprint.upsertsVersions()) {
            cautions.add("it reads all versions of each key together, and may restore the oldest");
        }
        cautions.addAll(mixedPartitions(job));
        if (job.deployed().filter(Deployed::paused).isPresent()) {
            cautions.add("its deployment is paused");
        }
        WorkflowStep step = footprint.step();
        if ((method == Method.RUN || method == Method.REREAD)
                && step != null
                && !step.needs().isEmpty()) {
            cautions.add("it runs without the conditions and approvals of its workflow");
        }
        triggers(job, snapshot).forEach(cautions::add);
        rewrites(job, snapshot).forEach(cautions::add);
        return String.join(", and ", cautions);
    }

    private List<String> mixedPartitions(Job job) {
        List<String> cautions = new ArrayList<>();
        Footprint footprint = job.footprint();
        // A reread combines the rows of all partitions with the inputs of this one.
        if (job.past()
                || (method == Method.REREAD
                        && footprint.inputs().stream().anyMatch(Footprint.Input::partitioned))) {
            String others = job.past() ? "later" : "earlier";
            footprint.outputs().stream()
                    .filter(it ->
                            !it.partitioned()
                                    && (it.effect() == WriteEffect.REPLACE
                                            || it.effect() == WriteEffect.UPSERT))
                    .forEach(it ->
                            cautions.add(
                                    "it may overwrite rows of "
                                            + others
                                            + " partitions in '"
                                            + it.uri()
                                            + "'"));
        }
        if (method == Method.REREAD && footprint.mixesPartitions()) {
            cautions.add("it would write the rows of all partitions to this one");
        }
        if (job.superseded()
                && (footprint.stepUsesPartition()
                        || footprint.mixesPartitions()
                        || footprint.inputs().stream().anyMatch(Footprint.Input::partitioned))) {
            cautions.add("it would read the new rows of later partitions");
        }
        return cautions;
    }

    /**
     * A trigger needs no consent. After a failure or a missing run, it fires for the first time.
     */
    private static Stream<String> triggers(Job job, StateSnapshot snapshot) {
        return job.built().isEmpty() || snapshot.state(job).cause() == JobState.Cause.FAILURE
                ? Stream.empty()
                : snapshot.graph().triggeredBy(job).stream()
                        .filter(it -> it.footprint().accumulates())
                        .map(it -> named(it, job))
                        .distinct()
                        .map(it -> "it triggers " + it + ", which is not safe to repeat");
    }

    /** A schedule or a trigger would run the appending reader without asking. */
    private Stream<String> rewrites(Job job, StateSnapshot snapshot) {
        boolean repeats =
                method == Method.REREAD
                        || (!job.footprint().hasBookmark()
                                && job.built().isPresent()
                                && (snapshot.state(job).cause() != JobState.Cause.FAILURE
                                        || !job.definition().partition().isEmpty()));
        return snapshot.graph().appendersOf(job).stream()
                .filter(it -> repeats && it.built().isPresent())
                .map(it -> "it rewrites rows that " + named(it, job) + " may append again")
                .distinct();
    }

    private static String named(Job other, Job job) {
        return other.definition().herd().equals(job.definition().herd())
                ? "'" + other.definition().scenario() + "'"
                : "a pipeline of another herd";
    }

    private boolean readsOnlyNewRows(Job job) {
        boolean rewinds =
                method == Method.REREAD
                        || (method == Method.CONTINUE_WORKFLOW
                                && job.workflow()
                                        .filter(it ->
                                                RunAttributes.of(it.launch().origin()).goesBack())
                                        .isPresent());
        // A manual run with other datasets advances no bookmark.
        boolean bookmarked =
                job.deployed().isPresent() || job.definition().bindings().replaced().isEmpty();

        return !rewinds && bookmarked && job.footprint().readsOnlyNewRows();
    }

    /** Returns whether the user has named every scenario that has a caution. */
    boolean confirmedBy(List<String> repeat, StateSnapshot snapshot) {
        return runs.stream()
                .allMatch(it ->
                        caution(it, snapshot).isEmpty()
                                || repeat.contains(it.definition().scenario()));
    }
}
