package io.runink.cli.deploy;

import io.runink.api.error.RuninkException;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.ProblemDetail;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.deploy.DeploymentService.DeploymentList;
import io.runink.service.deploy.DeploymentService.ManualRun;
import io.runink.service.deploy.DeploymentService.RemovedDeployment;
import io.runink.service.launch.RunPreview;
import io.runink.service.run.SubmittedRun;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists, shows, pauses, resumes and removes deployments. */
@Command(
        name = "deployments",
        addMethodSubcommands = false,
        description = "List, run, pause and remove deployments.",
        synopsisSubcommandLabel = "(list | show | partitions | run | pause | resume | remove)",
        footerHeading = "%nExample:%n",
        footer = "  runi deployments list")
public final class DeploymentsCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;
    private final DeploymentScreen screen;

    public DeploymentsCommand(Session session) {
        this.session = session;
        this.screen = new DeploymentScreen(session);
    }

    @Command(
            name = "list",
            description = "List every deployment, with its next run.",
            footer = "  runi deployments list --json")
    int list(@Mixin StandardOptions standard, @Mixin PageOptions part) {
        DeploymentList list = deployments().list(session.caller(), part.request());
        return session.answer(
                list,
                () -> {
                    screen.printList(list.deployments());
                    screen.printProjects(list.projects());
                });
    }

    @Command(
            name = "show",
            description =
                    "Show a deployment's schedule, what it is waiting for, and its recent runs.",
            footer = "  runi deployments show daily-orders")
    int show(@Mixin StandardOptions standard, @Mixin DeploymentArgument deployment) {
        DeploymentDetail found = deployments().show(session.caller(), deployment.request());
        return session.answer(found, () -> screen.print(found));
    }

    @Command(
            name = "pause",
            description = "Pause a deployment. Only a continuous run is canceled.",
            footer = "  runi deployments pause daily-orders")
    int pause(@Mixin StandardOptions standard, @Mixin DeploymentArgument deployment) {
        return changed(deployments().pause(session.caller(), deployment.request()));
    }

    @Command(
            name = "resume",
            description =
                    "Resume a deployment at its next scheduled time. Missed runs are not caught"
                            + " up.",
            footer = "  runi deployments resume daily-orders")
    int resume(@Mixin StandardOptions standard, @Mixin DeploymentArgument deployment) {
        return changed(deployments().resume(session.caller(), deployment.request()));
    }

    @Command(
            name = "run",
            description = {
                "Start a run of a deployment now, in addition to its scheduled runs.",
                "",
                "The server executes the run, and the command prints its ID. For a partitioned"
                        + " deployment, the run counts toward the specified partition."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi deployments run daily-orders",
                "  runi deployments run daily-orders --partition 2027-03-28"
            })
    int run(
            @Mixin StandardOptions standard,
            @Mixin DeploymentArgument deployment,
            @Option(
                            names = "--partition",
                            paramLabel = "PARTITION",
                            defaultValue = "",
                            description = "Partition to run, such as a day.")
                    String partition,
            @Option(
                            names = "--set",
                            paramLabel = "NAME=VALUE",
                            description =
                                    "Value of a parameter, for this run only."
                                            + " Other values complete no partition.")
                    @Nullable List<String> set,
            @Option(names = "--dry-run", description = "Show what the run would read and write.")
                    boolean dryRun) {
        ManualRun request =
                new ManualRun(
                        deployment.herd, deployment.name, partition, set == null ? List.of() : set);
        if (dryRun) {
            RunPreview preview = deployments().preview(session.caller(), request);
            if (!preview.problems().isEmpty()) {
                throw new RuninkException(ProblemDetail.problems(preview.problems()));
            }
            return session.answer(preview, () -> screen.printPreview(preview));
        }
        SubmittedRun run = deployments().run(session.caller(), request);
        return session.answer(run, run.run());
    }

    @Command(
            name = "partitions",
            description = "List a deployment's partitions, and why they failed.",
            footer = "  runi deployments partitions daily-orders --failed")
    int partitions(
            @Mixin StandardOptions standard,
            @Mixin DeploymentArgument deployment,
            @Option(
                            names = "--from",
                            paramLabel = "PARTITION",
                            defaultValue = "",
                            description = "First partition (default: 30 before the last).")
                    String from,
            @Option(
                            names = "--to",
                            paramLabel = "PARTITION",
                            defaultValue = "",
                            description = "Last partition (default: the current one).")
                    String to,
            @Option(names = "--failed", description = "Only failed partitions, of any age.")
                    boolean failed) {
        DeploymentService.PartitionQuery query =
                new DeploymentService.PartitionQuery(
                        deployment.herd, deployment.name, from, to, failed);
        DeploymentService.PartitionList list = deployments().partitions(session.caller(), query);
        return session.answer(list, () -> screen.printPartitions(list));
    }

    private DeploymentService deployments() {
        return session.need(DeploymentService.class);
    }

    private int changed(DeploymentDetail deployment) {
        return session.answer(deployment, () -> screen.printNext(deployment));
    }

    @Command(
            name = "remove",
            description = "Remove a deployment and cancel its waiting runs. Its history remains.",
            footer = "  runi deployments remove daily-orders")
    int remove(@Mixin StandardOptions standard, @Mixin DeploymentArgument deployment) {
        RemovedDeployment gone = deployments().remove(session.caller(), deployment.request());
        List<String> lines = new ArrayList<>(List.of("Removed deployment '" + gone.name() + "'."));
        gone.consumers().forEach(it -> lines.add(it.detail()));
        return session.answer(gone, () -> lines.forEach(session.console()::line));
    }
}
