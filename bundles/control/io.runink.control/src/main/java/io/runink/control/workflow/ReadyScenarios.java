package io.runink.control.workflow;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.error.ErrorType;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.parameter.Parameter;
import io.runink.api.run.RunIds;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart.State;
import io.runink.control.node.DeploymentOwner;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plans and queues the parts of workflows that the Barn has marked as ready. They are planned only
 * now, because the size of their input and the values of their rows were unknown before.
 */
public record ReadyScenarios(
        Barn store, Preparation preparation, InstantSource clock, RandomGenerator random) {
    private static final Logger LOG = LoggerFactory.getLogger(ReadyScenarios.class);

    /** Most Barn errors are transient (a conflict or an election), so the part is tried again. */
    private static final String BARN = "RNK-BARN-";

    /** Plans the runs of a workflow. Its methods throw a {@link RuninkException} if they cannot. */
    public interface Preparation {
        /** Returns the parameters that a scenario declares. */
        List<Parameter> parameters(Workflow.Member member);

        /** Returns whether a ready part must wait until the workflow's lost node returns. */
        default boolean waits(Workflow workflow, String part) {
            return false;
        }

        /** Returns the command that queues the run of a part. */
        EnqueueRun run(Workflow workflow, String part, String run, Instant now);
    }

    /** Processes the ready parts of this node's workflows, and returns whether there were any. */
    public boolean look() {
        BarnImage image = store.image();
        boolean found = false;
        for (Workflow each : image.automation().openWorkflows().toList()) {
            Workflow.Launch launch = each.launch();
            if (DeploymentOwner.is(
                    store.node(),
                    launch.node(),
                    launch.origin().workspace(),
                    launch.origin().engine(),
                    image)) {
                found |= advance(each);
            }
        }
        return found;
    }

    /** Processes the ready parts of one workflow, and returns whether there were any. */
    public boolean advance(Workflow workflow) {
        List<String> ready =
                workflow.parts().keySet().stream()
                        .filter(it -> workflow.part(it).state() == State.READY)
                        .filter(it -> !preparation.waits(workflow, it))
                        .toList();
        for (String key : ready) {
            try {
                start(workflow, key);
            } catch (RuninkException e) {
                LOG.warn("workflow {} will be evaluated again: {}", workflow.id(), e.getMessage());
            }
        }
        return !ready.isEmpty();
    }

    private void start(Workflow workflow, String key) {
        Workflow.Member member = workflow.member(key);
        try {
            Optional<String> skipped =
                    Workflow.isRow(key)
                            ? Optional.empty()
                            : Conditions.skipped(workflow, member, preparation.parameters(member));
            if (skipped.isPresent()) {
                submit(workflow, key, State.SKIPPED, skipped.get(), null);
            } else if (Workflow.isRow(key) || member.step().each().isEmpty()) {
                Instant now = clock.instant();
                submit(
                        workflow,
                        key,
                        State.STARTED,
                        "",
                        preparation.run(workflow, key, RunIds.next(now, random), now));
            } else {
                submit(workflow, key, State.STARTED, "", null);
            }
        } catch (RuninkException e) {
            Problem problem = e.problems().getFirst();
            if (problem.code().startsWith(BARN) && problem.type() != ErrorType.USER) {
                throw e;
            }
            submit(workflow, key, State.FAILED, problem.text(), null);
        }
    }

    private void submit(
            Workflow workflow, String key, State state, String reason, @Nullable EnqueueRun run) {
        store.submit(
                new BarnCommand.ChangeWorkflow(
                        new WorkflowChange.Advance(
                                workflow.id(), workflow.attempt(), key, state, reason, run)));
    }
}
