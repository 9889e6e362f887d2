package io.runink.cli.deploy;

import io.runink.service.deploy.DeploymentService;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that identify a deployment. */
final class DeploymentArgument {

    @Parameters(paramLabel = "NAME", description = "Deployment name.")
    String name = "";

    @Option(
            names = "--herd",
            paramLabel = "H",
            description = "Herd of the deployment, if the name exists in several herds.")
    String herd = "";

    DeploymentService.DeploymentName request() {
        return new DeploymentService.DeploymentName(herd, name);
    }
}
