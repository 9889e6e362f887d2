package io.runink.servicekit.deploy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.run.WaitReason;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowError;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowPart.State;
import io.runink.api.workflow.WorkflowRules;
import io.runink.api.workflow.Workflows;
import io.runink.service.ProgressListener;
import io.runink.service.ServiceError;
import io.runink.service.workflow.WorkflowDetail;
import io.runink.service.workflow.WorkflowDetail.WorkflowDependency;
import io.runink.service.workflow.WorkflowDetail.WorkflowScenario;
import io.runink.servicekit.context.ServiceContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and describes the workflows that the caller may see. */
public record WorkflowCatalog(ServiceContext context, Supplier<Workflows> workflows) {
    /** The number of queued runs whose wait is explained. Each needs a scheduling decision. */
    private static final int EXPLAINED_MAX = 10;

    /** Returns the workflow with this ID or prefix, or the one that such a run belongs to. */
    public Optional<Workflow> find(String id) {
        BarnImage image = context.barn().image();
        Collection<Workflow> all = image.automation().workflows().values();
        List<Workflow> named = all.stream().filter(it -> it.id().startsWith(id)).toList();
        List<RunRecord> runs =
                image.runs().values().stream().filter(it -> it.run().startsWith(id)).toList();
        // A prefix is ambiguous if its matches belong to different workflows, or to none.
        List<Optional<Workflow>> found =
                Stream.concat(
                                named.stream().map(Optional::of),
                                runs.stream().map(it -> of(it, all)))
                        .collect(
                                Collectors.toMap(
                                        it -> it.map(Workflow::id).orElse(""),
                                        it -> it,
                                        (one, _) -> one))
                        .values()
                        .stream()
                        .toList();
        if (found.isEmpty()) {
            return all.stream().filter(it -> !id.isEmpty() && it.keyOf(id).isPresent()).findFirst();
        }
        return found.size() == 1 ? found.getFirst() : Optional.empty();
    }

    /** The key of a task also identifies the workflow of its earlier attempts. */
    private static Optional<Workflow> of(RunRecord run, Collection<Workflow> all) {
        RunOrigin origin = run.origin();
        String task = origin == null ? "" : Objects.requireNonNullElse(origin.task(), "");
        return all.stream()
                .filter(it -> task.startsWith(it.id() + "/") || it.keyOf(run.run()).isPresent())
                .findFirst();
    }

    /** Returns the workflow that {@link #find} finds, or rejects the ID. */
    public Workflow require(String id) {
        return find(id).orElseThrow(() ->
                WorkflowError.UNKNOWN.exception(
                        "workflow '" + id + "' was not found, or the ID prefix is ambiguous",
                        "run 'runi workflows list' to see the workflows"));
    }

    /** Rejects an operation that would leave a workflow to a server that does not exist. */
    public void requireServer() {
        if (!context.kernel().server()) {
            throw ServiceError.NO_SERVER.exception(
                    "a detached workflow requires a running server",
                    "start one with 'runi server start'");
        }
    }

    /** See {@link Workflows#open}. */
    public String open(List<RunRequest> scenarios, @Nullable Duration wait) {
        return workflows
                .get()
                .open(context.who(), scenarios, wait, context.caller().listener()::starting);
    }

    /** Starts the next attempt. The command is sent once, because each copy could start one. */
    public void retry(Workflow before, List<String> from) {
        String id = before.id();
        context.starting("workflow", id)
                .submit(
                        context.barn(),
                        new BarnCommand.ChangeWorkflow(new WorkflowChange.Retry(id, from)),
                        it ->
                                retried(
                                        before,
                                        it.automation().workflows().getOrDefault(id, before),
                                        from),
                        _ -> false);
    }

    /** Another user's retry does not count unless it has restarted the same scenarios. */
    private static boolean retried(Workflow before, Workflow now, List<String> from) {
        return now.attempt() > before.attempt()
                && now.members().stream()
                        .map(it -> it.step().scenario())
                        .filter(it -> !now.partOf(it).equals(before.partOf(it)))
                        .collect(Collectors.toSet())
                        .containsAll(from);
    }

    /** Waits for a workflow, and passes on each run that ends. */
    public WorkflowDetail follow(String id, Consumer<RunRecord> ended) {
        Workflow workflow;
        try (ProgressListener progress = context.caller().listener().progress()) {
            workflow = workflows.get().follow(context.who(), id, ended, progress);
        }
        // After a cancellation by interrupt, the Barn must still be read once.
        boolean interrupted = Thread.interrupted();
        try {
            return describe(workflow);
        } catch (RuninkException e) {
            if (workflow.ended() == null) {
                throw e;
            }
            // The outcome is known. The state would add only the details of unfinished runs.
            context.caller().listener().warn(e.problems());
            return describe(workflow, BarnImage.EMPTY);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Describes a workflow with its scenarios. */
    public WorkflowDetail describe(Workflow workflow) {
        return describe(workflow, context.platformBarn().image());
    }

    private WorkflowDetail describe(Workflow workflow, BarnImage image) {
        Set<String> explained =
                workflow.runs()
                        .filter(it -> status(it, image) == RunStatus.PENDING)
                        .limit(EXPLAINED_MAX)
                        .collect(Collectors.toSet());
        List<WorkflowScenario> scenarios = new ArrayList<>();
        int row = 0;
        for (String key : workflow.parts().keySet()) {
            WorkflowPart part = workflow.part(key);
            WorkflowStep step = workflow.member(key).step();
            row = Workflow.isRow(key) ? row + 1 : 0;
            String reason =
                    explained.contains(part.run())
                            ? context.runs().why(part.run()).map(WaitReason::reason).orElse("")
                            : reason(workflow, key);
            scenarios.add(
                    new WorkflowScenario(
                            step.scenario(),
                            row == 0 ? null : row,
                            workflow.values(key),
                            step.describe(),
                            row == 0 ? dependencies(step) : List.of(),
                            state(part, image),
                            part.run().isEmpty() ? null : part.run(),
                            reason,
                            part.result() == null ? null : part.outcome().rows()));
        }
        return detail(workflow, image, scenarios);
    }

    private static List<WorkflowDependency> dependencies(WorkflowStep step) {
        return step.needs().stream()
                .map(it -> new WorkflowDependency(it.scenario(), it.on().text()))
                .distinct()
                .toList();
    }

    /** Describes a workflow without its scenarios. */
    public WorkflowDetail summary(Workflow workflow, BarnImage image) {
        return detail(workflow, image, List.of());
    }

    private WorkflowDetail detail(
            Workflow workflow, BarnImage image, List<WorkflowScenario> scenarios) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        IntStream.range(0, workflow.members().size())
                .forEach(it ->
                        counts.merge(
                                state(workflow.part(Workflow.key(it)), image), 1, Integer::sum));
        boolean held =
                workflow.runs().findAny().isPresent()
                        && workflow.runs().allMatch(it -> status(it, image) == RunStatus.HELD);
        return new WorkflowDetail(
                workflow.id(),
                workflow.herd(),
                workflow.name(),
                workflow.deployment(),
                workflow.launch().origin().partition(),
                (held ? RunStatus.HELD : workflow.status()).text(),
                workflow.launch().started(),
                workflow.ended(),
                workflow.attempt(),
                context.kernel().server(),
                counts,
                scenarios);
    }

    private static RunStatus status(String run, BarnImage image) {
        RunRecord known = image.runs().get(run);
        return known == null ? RunStatus.RUNNING : known.status();
    }

    private static String state(WorkflowPart part, BarnImage image) {
        return switch (part.state()) {
            case READY -> RunStatus.PENDING.text();
            case STARTED -> status(part.run(), image).text();
            default -> part.state().text();
        };
    }

    private String reason(Workflow workflow, String key) {
        WorkflowPart part = workflow.part(key);
        WorkflowStep step = workflow.member(key).step();
        if (part.state() == State.READY && !context.barn().alone()) {
            return workflows.get().obstacle(workflow, key).orElse(part.reason());
        }
        if (part.state() != State.WAITING) {
            return part.reason();
        }
        if (Workflow.isRow(key)) {
            return "at most " + step.together() + " rows run at a time";
        }
        return "waits for "
                + WorkflowRules.quoted(
                        step.needs().stream()
                                .map(WorkflowStep.Need::scenario)
                                .distinct()
                                .filter(it -> !workflow.partOf(it).state().decided())
                                .toList());
    }
}
