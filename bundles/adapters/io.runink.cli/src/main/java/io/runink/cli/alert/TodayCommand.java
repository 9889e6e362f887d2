package io.runink.cli.alert;

import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.deploy.DeploymentScreen;
import io.runink.cli.refresh.RefreshScreen;
import io.runink.service.alert.AlertService;
import io.runink.service.run.RunSummary;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows held runs, open alerts, datasets that are not current, and upcoming runs. */
@Command(
        name = "today",
        description = "Show what needs your attention, what failed, and what runs next.",
        footerHeading = "%nExample:%n",
        footer = "  runi today")
public final class TodayCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    private final Session session;

    public TodayCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        AlertService.Overview overview = session.need(AlertService.class).today(session.caller());
        return session.answer(overview, () -> print(overview));
    }

    private void print(AlertService.Overview overview) {
        Console console = session.console();
        for (RunSummary run : overview.held()) {
            console.line(
                    "Run %s of '%s' is held: review it, then publish or discard it."
                            .formatted(run.run(), run.scenario()));
        }
        AlertScreen alerts = new AlertScreen(session);
        alerts.print(overview.notices());
        alerts.printFailures(overview.receivers());
        console.line("");
        new RefreshScreen(session).printProblems(overview.datasets());
        console.line("");
        DeploymentScreen deployments = new DeploymentScreen(session);
        deployments.printList(overview.deployments());
        overview.deployments().forEach(deployments::printFailures);
        overview.deployments().forEach(deployments::printWaits);
    }
}
