package io.runink.cli.deploy;

import io.runink.cli.command.IsolationOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.scenario.DatasetOptions;
import io.runink.service.ServiceError;
import io.runink.service.deploy.DeployRequest;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.registry.CompilationRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deploys a DAG, which then runs on a schedule or on events. */
@Command(
        name = "deploy",
        description = {
            "Deploy a DAG to run on a schedule, or when a dataset, file or hook triggers it.",
            "",
            "Runs have the permissions of the DAG's herd. Relative paths are resolved against"
                    + " this workspace. Deploying an existing name updates that deployment. An"
                    + " omitted option keeps its previously specified value, or else uses the"
                    + " value that the scenario proposes."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi deploy --dag dags/orders.jar --name orders --every day --at 06:00 \\",
            "    --in Europe/Berlin",
            "  runi deploy --dag dags/orders.jar --name orders --cron \"0 6 * * 1-5\"",
            "  runi deploy --dag dags/orders.jar --name orders --on-file \"csv://inbox/*.csv\""
        })
public final class DeployCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Option(
            names = "--dag",
            paramLabel = "DAG.jar",
            description = "Compiled DAG, or the digest of a DAG that has run here.")
    @Nullable String dag;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "Compile and deploy this scenario or workflow instead of --dag.")
    @Nullable String scenario;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            required = true,
            description = "Deployment name, unique within the herd.")
    String name = "";

    @Mixin TriggerOptions when = new TriggerOptions();

    @Mixin RunPolicyOptions rules = new RunPolicyOptions();

    @Option(
            names = "--proposed",
            description =
                    "Reset all previously specified options, including --input, --output, --set"
                            + " and --on.")
    boolean proposed;

    @Mixin DatasetOptions datasets = new DatasetOptions();

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Value of a parameter for all runs of the deployment. Repeatable.")
    List<String> values = new ArrayList<>();

    @Mixin IsolationOption isolation = new IsolationOption();

    @Option(
            names = "--on",
            paramLabel = "ENGINE",
            description =
                    "Distribute the rows of each run on this engine. An empty name removes the"
                            + " engine.")
    @Nullable String engine;

    private final Session session;

    public DeployCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if ((dag == null) == (scenario == null)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "exactly one of '--dag' and '--scenario' is required",
                    "see 'runi deploy --help'");
        }
        DeployRequest request =
                new DeployRequest(
                        name,
                        "",
                        dag == null ? null : session.folders().input(dag),
                        when.request(),
                        rules.request(),
                        proposed,
                        datasets.inputs(),
                        datasets.outputs(),
                        isolation.level(),
                        engine,
                        values,
                        "",
                        null);
        DeploymentService service = session.need(DeploymentService.class);
        DeploymentService.DeployResult result =
                scenario == null
                        ? service.deploy(session.caller(), request)
                        : service.deployFile(
                                session.caller(),
                                new DeploymentService.FileDeployRequest(
                                        request,
                                        CompilationRequest.of(session.folders().input(scenario))));
        return session.answer(
                result.deployment(), () -> new DeploymentScreen(session).printResult(result));
    }
}
