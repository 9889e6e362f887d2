package io.runink.web.routes;

import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.Caller;
import io.runink.service.PageRequest;
import io.runink.service.ServiceError;
import io.runink.service.deploy.BackfillDetail;
import io.runink.service.deploy.BackfillService;
import io.runink.service.deploy.BackfillService.BackfillId;
import io.runink.service.deploy.BackfillService.BackfillList;
import io.runink.service.deploy.BackfillService.BackfillRequest;
import io.runink.service.deploy.DeployRequest;
import io.runink.service.deploy.DeployRequest.RuleSettings;
import io.runink.service.deploy.DeployRequest.TriggerSettings;
import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.deploy.DeploymentService;
import io.runink.service.deploy.DeploymentService.DeploymentList;
import io.runink.service.deploy.DeploymentService.DeploymentName;
import io.runink.service.deploy.DeploymentService.HookRequest;
import io.runink.service.deploy.DeploymentService.HookResult;
import io.runink.service.deploy.DeploymentService.ManualRun;
import io.runink.service.deploy.DeploymentService.RemovedDeployment;
import io.runink.service.deploy.ProjectService;
import io.runink.service.launch.RunPreview;
import io.runink.service.run.SubmittedRun;
import io.runink.service.verify.VerifyService;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operations on deployments, projects, backfills and hooks. */
final class DeploymentRoutes {

    private static final Resource<DeploymentService> DEPLOYMENTS =
            new Resource<>("deployments", DeploymentService.class);

    private static final Resource<BackfillService> BACKFILLS =
            new Resource<>("backfills", BackfillService.class);

    private static final Resource<ProjectService> PROJECTS =
            new Resource<>("deployments", ProjectService.class);

    private static final Resource<VerifyService> TARGETS =
            new Resource<>("deployments", VerifyService.class);

    private static final String[] SETTINGS =
            ("dag* every at cron in=zone spread on-dataset on-hook on-stale late overlap expires"
                            + " priority partition by on=engine proposed"
                            + " input=inputs output=outputs set=parameters herd")
                    .split(" ", -1);

    private static final String[] VERIFY =
            "name=deployment herd sink=sinks set=parameters partition limit unmasked"
                    .split(" ", -1);

    static final List<Operation> ALL =
            List.of(
                    DEPLOYMENTS
                            .get("deployments", "listDeployments", "List deployments")
                            .accepts("limit", "after")
                            .calls(
                                    RUN_READ,
                                    DeploymentService::list,
                                    PageRequest.class,
                                    DeploymentList.class),
                    DEPLOYMENTS
                            .get("deployments/{name}", "getDeployment", "Get a deployment")
                            .accepts("herd")
                            .calls(
                                    RUN_READ,
                                    DeploymentService::show,
                                    DeploymentName.class,
                                    DeploymentDetail.class),
                    DEPLOYMENTS
                            .get(
                                    "deployments/{name}/why",
                                    "explainDeploymentWait",
                                    "Explain why a deployment is waiting")
                            .calls(
                                    RUN_READ,
                                    DeploymentService::show,
                                    DeploymentName.class,
                                    DeploymentDetail.class),
                    DEPLOYMENTS
                            .post(
                                    "deployments/{name}/run",
                                    "runDeployment",
                                    "Start a run of a deployment now")
                            .accepts("herd", "partition", "set")
                            .calls(
                                    RUN_START,
                                    DeploymentService::run,
                                    ManualRun.class,
                                    SubmittedRun.class),
                    DEPLOYMENTS
                            .post(
                                    "deployments/{name}/preview",
                                    "previewDeploymentRun",
                                    "Show what a run of a deployment would read and write")
                            .accepts("herd", "partition", "set")
                            .calls(
                                    RUN_START,
                                    DeploymentService::preview,
                                    ManualRun.class,
                                    RunPreview.class),
                    DEPLOYMENTS
                            .get(
                                    "deployments/{name}/partitions",
                                    "listPartitions",
                                    "List the partitions of a deployment, with their states")
                            .accepts("herd", "from", "to", "failed")
                            .calls(
                                    RUN_READ,
                                    DeploymentService::partitions,
                                    DeploymentService.PartitionQuery.class,
                                    DeploymentService.PartitionList.class),
                    TARGETS.post(
                                    "deployments/{name}/verify",
                                    "verifyDeployment",
                                    "Compare the targets of a deployment with its sources")
                            .accepts(VERIFY)
                            .calls(
                                    RUN_START,
                                    VerifyService::verify,
                                    VerifyService.VerifyRequest.class,
                                    VerifyService.TargetVerification.class),
                    DEPLOYMENTS
                            .post(
                                    "deployments/{name}/pause",
                                    "pauseDeployment",
                                    "Pause a deployment")
                            .accepts("herd")
                            .calls(
                                    RUN_START,
                                    DeploymentService::pause,
                                    DeploymentName.class,
                                    DeploymentDetail.class),
                    DEPLOYMENTS
                            .post(
                                    "deployments/{name}/resume",
                                    "resumeDeployment",
                                    "Resume a deployment")
                            .accepts("herd")
                            .calls(
                                    RUN_START,
                                    DeploymentService::resume,
                                    DeploymentName.class,
                                    DeploymentDetail.class),
                    DEPLOYMENTS
                            .put(
                                    "deployments/{name}",
                                    "putDeployment",
                                    "Create or change a deployment")
                            .accepts(SETTINGS)
                            .calls(
                                    RUN_START,
                                    DeploymentRoutes::deploy,
                                    DeployRequest.class,
                                    DeploymentDetail.class),
                    DEPLOYMENTS
                            .delete("deployments/{name}", "deleteDeployment", "Delete a deployment")
                            .accepts("herd")
                            .calls(
                                    RUN_START,
                                    DeploymentService::remove,
                                    DeploymentName.class,
                                    RemovedDeployment.class),
                    PROJECTS.post("projects/apply", "applyProject", "Apply a compiled project")
                            .accepts("revision", "prune")
                            .uploads("project.json")
                            .calls(
                                    RUN_START,
                                    ProjectService::applyFile,
                                    ProjectService.ApplyUpload.class,
                                    ProjectService.ApplyResult.class),
                    PROJECTS.post(
                                    "projects/back",
                                    "rollBackProject",
                                    "Undo the last apply of a project")
                            .accepts("herd!", "project", "accept=accepted")
                            .calls(
                                    RUN_START,
                                    ProjectService::rollBack,
                                    ProjectService.RollbackRequest.class,
                                    ProjectService.ApplyResult.class),
                    DEPLOYMENTS
                            .post(
                                    "hooks/{hook}",
                                    "callHook",
                                    "Start the deployments that use a hook")
                            .accepts("herd", "key*", "again")
                            .calls(
                                    RUN_START,
                                    DeploymentRoutes::fire,
                                    HookRequest.class,
                                    HookResult.class),
                    BACKFILLS
                            .get("backfills", "listBackfills", "List backfills, newest first")
                            .accepts("limit", "after")
                            .calls(
                                    RUN_READ,
                                    BackfillService::list,
                                    PageRequest.class,
                                    BackfillList.class),
                    BACKFILLS
                            .post(
                                    "backfills",
                                    "createBackfill",
                                    "Run a deployment for past partitions")
                            .accepts(
                                    "herd",
                                    "from",
                                    "to",
                                    "together",
                                    "missed",
                                    "again",
                                    "deployment*")
                            .calls(
                                    RUN_START,
                                    DeploymentRoutes::backfill,
                                    BackfillRequest.class,
                                    BackfillDetail.class),
                    BACKFILLS
                            .get("backfills/{id}", "getBackfill", "Get a backfill")
                            .calls(
                                    RUN_READ,
                                    BackfillService::show,
                                    BackfillId.class,
                                    BackfillDetail.class),
                    BACKFILLS
                            .post("backfills/{id}/stop", "stopBackfill", "Stop a backfill")
                            .calls(
                                    RUN_START,
                                    BackfillService::stop,
                                    BackfillId.class,
                                    BackfillDetail.class),
                    BACKFILLS
                            .post("backfills/{id}/resume", "resumeBackfill", "Resume a backfill")
                            .calls(
                                    RUN_START,
                                    BackfillService::resume,
                                    BackfillId.class,
                                    BackfillDetail.class));

    private DeploymentRoutes() {}

    private static DeploymentDetail deploy(
            DeploymentService service, Caller caller, DeployRequest sent) {
        TriggerSettings trigger = sent.trigger();
        RuleSettings rules = sent.rules();
        DeployRequest request =
                new DeployRequest(
                        sent.name(),
                        sent.dag(),
                        null,
                        new TriggerSettings(
                                given(trigger.every()),
                                given(trigger.at()),
                                given(trigger.cron()),
                                given(trigger.zone()),
                                trigger.spread(),
                                trigger.onDataset(),
                                List.of(),
                                null,
                                trigger.onHook(),
                                given(trigger.onStale())),
                        new RuleSettings(
                                rules.late(),
                                rules.overlap(),
                                rules.expires(),
                                rules.priority(),
                                rules.partition(),
                                given(rules.by())),
                        sent.proposed(),
                        sent.inputs(),
                        sent.outputs(),
                        null,
                        given(sent.engine()),
                        sent.parameters(),
                        sent.herd(),
                        null);
        return service.deploy(caller, request).deployment();
    }

    private static BackfillDetail backfill(
            BackfillService service, Caller caller, BackfillRequest sent) {
        return service.create(
                caller,
                new BackfillRequest(
                        sent.herd(),
                        sent.deployment(),
                        given(sent.from()),
                        given(sent.to()),
                        sent.together(),
                        sent.missed(),
                        sent.again()));
    }

    /** A missing key is a usage error, whereas the Barn reports an invalid one. */
    private static HookResult fire(DeploymentService service, Caller caller, HookRequest request) {
        if (request.key().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no key is specified, expected one that identifies the event",
                    "add the query parameter 'key'");
        }
        return service.fire(caller, request);
    }

    /** An omitted parameter is bound as an empty string, which would remove a stored setting. */
    private static @Nullable String given(@Nullable String value) {
        return value == null || value.isEmpty() ? null : value;
    }
}
