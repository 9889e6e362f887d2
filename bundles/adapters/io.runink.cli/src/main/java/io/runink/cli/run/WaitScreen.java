package io.runink.cli.run;

import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.deploy.BackfillScreen;
import io.runink.cli.deploy.DeploymentScreen;
import io.runink.service.deploy.BackfillDetail;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.deploy.DeploymentService.WaitExplanation;
import io.runink.service.deploy.DeploymentService.WaitSubject;
import io.runink.service.run.RunService.RunWait;
import io.runink.service.workflow.WorkflowDetail;
import io.runink.service.workflow.WorkflowService;
import java.util.Optional;

/** Prints why a run, deployment or backfill is waiting. */
public record WaitScreen(Session session) {

    /** Explains the wait of a run or backfill, given its ID, or of a deployment, given its name. */
    public void answer(String subject) {
        // The ID of a run is explained as a run, even if it is part of a workflow.
        Optional<WorkflowDetail> workflow =
                session.need(WorkflowService.class)
                        .find(session.caller(), new WorkflowService.WorkflowId(subject))
                        .filter(it -> !subject.isEmpty() && it.id().startsWith(subject));
        if (workflow.isPresent()) {
            new WorkflowScreen(session).answer(workflow.get());
            return;
        }
        WaitExplanation why =
                session.need(DeploymentService.class)
                        .why(session.caller(), new WaitSubject(subject));
        Console console = session.console();
        DeploymentDetail deployment = why.deployment();
        BackfillDetail backfill = why.backfill();
        RunWait run = why.run();
        if (deployment != null) {
            console.answer(deployment, () -> new DeploymentScreen(session).print(deployment));
        } else if (backfill != null) {
            console.answer(backfill, () -> new BackfillScreen(session).print(backfill));
        } else if (run != null) {
            console.answer(run, () -> print(run));
        }
    }

    private void print(RunWait run) {
        Console console = session.console();
        if (run.cause() == null) {
            console.line("Run " + run.run() + " is " + run.status() + ".");
            return;
        }
        console.line("Run " + run.run() + " is waiting: " + run.cause());
        console.line("  " + run.reason());
        if (run.change() != null && !run.change().isEmpty()) {
            console.line("  " + run.change());
        }
        if (run.idle()) {
            console.line("  No server is running. Start one with 'runi server start'.");
        }
    }
}
