package io.runink.refresh.state;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partitions;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart;
import io.runink.service.run.RunDefinition;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds what only the Barn knows to jobs: unfinished work, and failures that have no run. */
final class JobActivity {
    private final BarnImage image;
    private final boolean server;
    private final Partitions calendar;
    private final Map<List<String>, Workflow> workflows = new HashMap<>();

    /**
     * Creates the view of an image.
     *
     * @param server whether a server starts the runs that are queued or due
     */
    JobActivity(BarnImage image, boolean server, Partitions calendar) {
        this.image = image;
        this.server = server;
        this.calendar = calendar;
        Comparator<Workflow> recency =
                Comparator.comparing(it -> Objects.requireNonNullElse(it.ended(), Instant.MAX));
        for (Workflow it : image.automation().workflows().values()) {
            RunOrigin origin = it.launch().origin();
            workflows.merge(
                    List.of(
                            it.herd(),
                            origin.asDeployed() ? it.deployment() : "",
                            origin.workspace(),
                            it.name(),
                            origin.partition()),
                    it,
                    BinaryOperator.maxBy(recency));
        }
    }

    /** Returns the activity of an unfinished run. */
    Job.Activity of(RunRecord run) {
        return !server
                        || run.status() == RunStatus.HELD
                        || image.task(run.run()).filter(TaskState::awaitsApproval).isPresent()
                ? Job.Activity.NEEDS_USER
                : Job.Activity.RUNNING;
    }

    void addTo(Job job) {
        Workflow workflow = workflows.get(job.workflowKey());
        String scenario = job.definition().scenario();
        if (workflow != null
                && workflow.members().stream()
                        .anyMatch(it -> it.step().scenario().equals(scenario))) {
            addWorkflow(job, workflow);
        }
        job.deployed().ifPresent(it -> addDeployment(job, it));
        // Without datasets, only a workflow or a failed deployment gives a job something to repair.
        job.retired |=
                job.footprint().outputs().isEmpty()
                        && job.footprint().step() == null
                        && (job.deployed().isEmpty()
                                || (job.definition().partition().isEmpty()
                                        && job.refusal.isEmpty()
                                        && job.latest().isEmpty()));
    }

    private void addWorkflow(Job job, Workflow workflow) {
        job.workflow = workflow;
        Instant ended = workflow.ended();
        WorkflowPart part = part(job, workflow);
        if (ended == null) {
            boolean moving =
                    (server
                                    && workflow.parts().values().stream()
                                            .anyMatch(it -> it.state() == WorkflowPart.State.READY))
                            || workflow.runs()
                                    .flatMap(it -> Stream.ofNullable(image.runs().get(it)))
                                    .anyMatch(it -> of(it) == Job.Activity.RUNNING);
            job.activity = moving ? Job.Activity.RUNNING : Job.Activity.NEEDS_USER;
        } else if (part.state() == WorkflowPart.State.FAILED && part.result() == null) {
            refused(job, ended, part.reason());
        }
    }

    /** Returns the part of a job's row of {@code @each}, or else that of its scenario. */
    private static WorkflowPart part(Job job, Workflow workflow) {
        String scenario = job.definition().scenario();
        Map<String, String> items = job.items(job.definition());
        return workflow.parts().keySet().stream()
                .filter(it ->
                        Workflow.isRow(it)
                                && workflow.part(it).state() == WorkflowPart.State.FAILED)
                .filter(it ->
                        workflow.member(it).step().scenario().equals(scenario)
                                && workflow.values(it).equals(items))
                .map(workflow::part)
                .findFirst()
                .orElseGet(() -> workflow.partOf(scenario));
    }

    private void addDeployment(Job job, Deployed deployed) {
        Moments moments = deployed.moments();
        String partition = job.definition().partition();
        Function<Instant, String> key =
                at -> calendar.of(deployed.deployment(), at).map(PartitionKey::text).orElse("");
        moments.latest().stream()
                .filter(it ->
                        it.reason() == Moments.Reason.REFUSED
                                && calendar.of(deployed.deployment(), it)
                                        .map(PartitionKey::text)
                                        .orElse("")
                                        .equals(partition))
                .forEach(it -> refused(job, it.span().last(), it.detail()));
        List<Backfill> backfills =
                image.automation().backfills().values().stream()
                        .filter(it -> it.key().equals(deployed.deployment().key()))
                        .toList();
        backfills.forEach(it -> addRefusal(job, it));
        if (deployed.paused() || job.activity != Job.Activity.IDLE) {
            return;
        }
        boolean triggered = triggered(deployed, partition, key.apply(Instant.now()));
        if (!server) {
            // The next server runs it in any case, which would repeat the effects of a run now.
            job.activity =
                    (triggered || unseenFiles(deployed, job)) && job.footprint().accumulates()
                            ? Job.Activity.NEEDS_USER
                            : Job.Activity.IDLE;
            return;
        }
        Instant waiting = moments.waiting();
        boolean due =
                triggered
                        || moments.news().calls().stream().anyMatch(it -> !it.taken())
                        || (waiting != null
                                && !moments.news().knownBacklog().reasons().containsKey("")
                                && key.apply(waiting).equals(partition))
                        || moments.missed().stream()
                                .anyMatch(it ->
                                        between(
                                                key.apply(it.first()),
                                                partition,
                                                key.apply(it.last())))
                        || backfills.stream()
                                .filter(it -> !it.stopped() && !it.decided())
                                .filter(it -> it.next().length() == partition.length())
                                .anyMatch(it -> between(it.next(), partition, it.last()));
        if (due) {
            // The run may have to wait for an earlier one, which a user must release.
            job.activity = stuck(deployed) ? Job.Activity.NEEDS_USER : Job.Activity.RUNNING;
        }
    }

    /**
     * Returns whether events start a run of a partition as soon as a server can. One that waits for
     * an input is left to a refresh.
     */
    private static boolean triggered(Deployed deployed, String partition, String current) {
        News news = deployed.moments().news();
        Backlog backlog = news.knownBacklog();
        List<String> awaited = deployed.deployment().trigger().datasets();
        return (partition.equals(current)
                        && !awaited.isEmpty()
                        && news.published().keySet().containsAll(awaited))
                || !backlog.changes().isEmpty()
                || PartitionKey.parse(partition).filter(backlog::ready).isPresent();
    }

    /** Returns whether the next server takes the files of a partition for new ones. */
    private static boolean unseenFiles(Deployed deployed, Job job) {
        String partition = job.definition().partition();
        Collection<SortedMap<String, String>> consumed =
                deployed.moments().news().knownBacklog().files().values();
        return !job.complete
                && !consumed.isEmpty()
                && consumed.stream().noneMatch(it -> it.containsKey(partition));
    }

    private boolean stuck(Deployed deployed) {
        return image.automation().queue().keySet().stream()
                .flatMap(it -> Stream.ofNullable(image.runs().get(it)))
                .filter(it ->
                        RunDefinition.of(it)
                                .filter(run ->
                                        Deployment.key(run.herd(), run.deployment())
                                                .equals(deployed.deployment().key()))
                                .isPresent())
                .anyMatch(it -> of(it) == Job.Activity.NEEDS_USER);
    }

    /** A backfill records the partitions for which it could not create a run or a workflow. */
    private static void addRefusal(Job job, Backfill backfill) {
        String partition = job.definition().partition();
        if (job.latest().isEmpty()
                && job.workflow().isEmpty()
                && PartitionKey.parse(partition).filter(backfill.failed()::contains).isPresent()) {
            job.refusal =
                    backfill.reasons()
                            .getOrDefault(
                                    partition, "see 'runi backfill show " + backfill.id() + "'");
        }
    }

    private static boolean between(String first, String key, String last) {
        return first.compareTo(key) <= 0 && key.compareTo(last) <= 0;
    }

    private static void refused(Job job, Instant at, String reason) {
        if (job.latest().filter(it -> it.from().isAfter(at)).isEmpty()) {
            job.refusal = reason;
        }
    }
}
