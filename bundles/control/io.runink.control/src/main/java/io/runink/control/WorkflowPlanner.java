package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.RunCause;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.plan.Assignment;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRequest;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowAdmission;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowRules;
import io.runink.control.partition.PartitionFiller;
import io.runink.control.workflow.ReadyScenarios;
import io.runink.support.run.Contact;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Plans workflows and their runs, in the same way as the runs of single scenarios.
 *
 * @param dags opens a DAG by its digest
 */
record WorkflowPlanner(
        RunPlanner planner,
        Function<String, DagArchive> dags,
        WorkflowAdmission admission,
        Barn store)
        implements ReadyScenarios.Preparation {

    /** Returns a request in which the parameters of {@code @each} have sample values. */
    static RunRequest withSamples(RunRequest request) {
        Dag dag = request.archive().dag();
        WorkflowStep step = dag.policy().step();
        Map<String, String> values = new TreeMap<>(request.parameters());
        dag.parameters().stream()
                .filter(it -> step != null && step.items().contains(it.name()))
                .forEach(it -> values.putIfAbsent(it.name(), it.sample().text()));
        return request.toBuilder().parameters(values).build();
    }

    /** Returns the scenarios of a workflow, with the parameter values that the requests specify. */
    static List<Workflow.Member> members(List<RunRequest> requests) {
        List<WorkflowStep> steps =
                WorkflowRules.steps(requests.stream().map(it -> it.archive().dag()).toList());
        return IntStream.range(0, steps.size())
                .mapToObj(it ->
                        new Workflow.Member(
                                steps.get(it),
                                requests.get(it).archive().digest(),
                                requests.get(it).parameters()))
                .toList();
    }

    /**
     * Returns a new workflow. Every scenario is planned once, so that a missing grant, plugin or
     * parameter is reported before the first one has an effect.
     *
     * @param start the scheduled time and priority; its cause is ignored
     */
    static Workflow plan(
            RunPlanner planner,
            Barn store,
            List<RunRequest> requests,
            Herd herd,
            String id,
            Due.Start start,
            RunCause cause) {
        // The caller of a hook does not watch its workflow, so a failure must raise an alert.
        boolean scheduled = cause.user().isEmpty() || cause.trigger() == RunCause.Kind.HOOK;
        Instant now = scheduled ? Instant.now() : start.moment();
        String moment = scheduled ? start.key() : "";
        List<Workflow.Member> members = new ArrayList<>();
        BarnImage image = store.image();
        for (Workflow.Member member : members(requests)) {
            RunRequest request = requests.get(members.size());
            PlannedRun planned = planner.later(withSamples(request), herd, store, false);
            Assignment _ = planner.placed(planned, id, store, image, List.of());
            // The defaults of the environment are fixed now, so that all scenarios agree on them.
            SortedMap<String, String> values = new TreeMap<>(planned.request().parameters());
            values.keySet()
                    .removeIf(it ->
                            member.step().items().contains(it)
                                    && !request.parameters().containsKey(it));
            members.add(new Workflow.Member(member.step(), member.dag(), values));
        }
        RunRequest first = PartitionFiller.zoned(requests.getFirst(), () -> store, herd::name);
        RunOrigin origin =
                new RunOrigin(
                        first.deployment(),
                        first.partition(),
                        "",
                        first.workspace().toAbsolutePath().toString(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        first.isolation(),
                        RunAttributes.of(first).withZoneOf(first).withCause(cause).entries(),
                        first.access(),
                        null,
                        first.engine());
        return Workflow.of(
                id,
                herd.name(),
                new Workflow.Launch(
                        now, store.node(), origin, moment, start.priority(), start.until()),
                members);
    }

    /** See {@link Workflows#open}. */
    String open(
            Principal who,
            List<RunRequest> requests,
            @Nullable Duration wait,
            Instant now,
            Consumer<String> starting) {
        Herd herd = RunPlanner.herd(requests.getFirst(), who, store);
        String id = RunIds.next(now, new SecureRandom());
        Due.Start start = new Due.Start(now, Priority.LIVE, wait == null ? null : now.plus(wait));
        Workflow workflow =
                plan(
                        planner,
                        store,
                        requests,
                        herd,
                        id,
                        start,
                        RunCause.requested(requests.getFirst(), who));
        Barn caller = store.as(who);
        Map<String, String> recorded = store.image().dags();
        for (RunRequest request : requests) {
            DagArchive archive = request.archive();
            planner.keep(archive);
            if (!recorded.containsKey(herd.name() + "/" + archive.digest())) {
                caller.submit(
                        new BarnCommand.PutDag(
                                herd.name(), archive.dag().scenario(), archive.digest()));
            }
        }
        new Contact(store, "workflow", id)
                .announce(starting)
                .start(
                        caller,
                        new BarnCommand.ChangeWorkflow(new WorkflowChange.Open(workflow, null)));
        return id;
    }

    @Override
    public List<Parameter> parameters(Workflow.Member member) {
        return dags.apply(member.dag()).dag().parameters();
    }

    @Override
    public boolean waits(Workflow workflow, String part) {
        BarnImage image = store.image();
        return image.nodes().containsKey(workflow.launch().node())
                && obstacle(workflow, part, image).isPresent();
    }

    /** Explains why no node can plan one of the ready parts of a workflow whose node is absent. */
    Optional<String> obstacle(Workflow workflow, BarnImage image) {
        return workflow.parts().keySet().stream()
                .filter(it -> workflow.part(it).state() == WorkflowPart.State.READY)
                .flatMap(it -> obstacle(workflow, it, image).stream())
                .findFirst();
    }

    /** Like {@link #obstacle(Workflow, BarnImage)}, for one part. */
    Optional<String> obstacle(Workflow workflow, String part, BarnImage image) {
        return EligibleNodes.obstacle(
                planner.plugins(),
                workflow.launch().node(),
                workflow.herd(),
                () -> List.of(withSamples(request(workflow, part))),
                image);
    }

    @Override
    public EnqueueRun run(Workflow workflow, String part, String run, Instant now) {
        Workflow.Member member = workflow.member(part);
        Workflow.Launch launch = workflow.launch();
        RunRequest request = request(workflow, part);
        BarnImage image = store.image();
        Herd herd = HerdResolver.of(image, workflow.herd());
        PlannedRun planned = planner.later(request, herd, store, true);
        // A row or a changed connection may select a dataset that has stricter masks.
        // The masks may also have become stricter since a completed scenario first ran.
        if (Workflow.isRow(part)
                || workflow.part(part).generation() > 0
                || !planned.request().connections().isEmpty()) {
            admission.admit(request);
        }
        boolean first =
                member.step().needs().isEmpty()
                        && workflow.attempt() == 1
                        && workflow.part(part).run().isEmpty();
        QueuedRun queued =
                new QueuedRun(
                        planner.placed(planned, run, store, image, List.of()),
                        launch.priority(),
                        now,
                        first ? launch.until() : null,
                        1,
                        "",
                        // The overlap rule and the deadline apply only to live runs.
                        workflow.scheduled() && launch.backfill().isEmpty()
                                ? workflow.deployment()
                                : "",
                        launch.moment());
        // The user who retries a workflow may not be the one who started it.
        RunCause cause =
                workflow.attempt() == 1
                        ? RunCause.of(launch.origin())
                        : new RunCause(RunCause.Kind.RETRY, "");
        return new EnqueueRun(
                planned.opened(run, now, cause),
                queued.reaching(planner.reach(planned, image, store.node(), launch.node()))
                        .standing(EligibleNodes.standing(planned, image, null)));
    }

    private RunRequest request(Workflow workflow, String part) {
        RunOrigin origin = workflow.launch().origin();
        Workflow.Member member = workflow.member(part);
        Map<String, String> values = new TreeMap<>(member.parameters());
        values.putAll(workflow.values(part));
        return RunRequest.builder(
                        dags.apply(member.dag()).inHerd(workflow.herd()),
                        Path.of(origin.workspace()))
                .isolation(origin.isolation())
                .access(origin.access())
                .again(RunAttributes.of(origin).withoutCause().entries())
                .partition(origin.partition())
                .deployment(origin.deployment())
                .retried(workflow.part(part).run())
                .engine(origin.engine())
                .parameters(values)
                .task(workflow.taskKey(part))
                .build()
                .inZone(origin.zone());
    }
}
