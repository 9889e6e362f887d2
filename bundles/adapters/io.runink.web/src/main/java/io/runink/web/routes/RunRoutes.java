package io.runink.web.routes;

import static io.runink.api.access.Action.RUN_OUTPUT;
import static io.runink.api.access.Action.RUN_READ;
import static io.runink.api.access.Action.RUN_RELEASE;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.launch.RunLauncher;
import io.runink.service.launch.RunLauncher.StoredDagRun;
import io.runink.service.launch.RunPreview;
import io.runink.service.preview.WrittenRows.OutputPreview;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunResult;
import io.runink.service.run.RunService;
import io.runink.service.run.RunService.RetryRequest;
import io.runink.service.run.RunService.RunArtifact;
import io.runink.service.run.RunService.RunArtifactList;
import io.runink.service.run.RunService.RunArtifactQuery;
import io.runink.service.run.RunService.RunId;
import io.runink.service.run.RunService.RunLineage;
import io.runink.service.run.RunService.RunList;
import io.runink.service.run.RunService.RunLogPage;
import io.runink.service.run.RunService.RunLogQuery;
import io.runink.service.run.RunService.RunLookup;
import io.runink.service.run.RunService.RunOutputPage;
import io.runink.service.run.RunService.RunOutputQuery;
import io.runink.service.run.RunService.RunQuery;
import io.runink.service.run.RunService.RunRowsQuery;
import io.runink.service.run.RunService.RunWait;
import io.runink.service.run.RunService.SliceList;
import io.runink.service.run.RunService.TaskDecision;
import io.runink.service.run.SubmittedRun;
import io.runink.service.run.TaskStatus;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on runs. */
final class RunRoutes {

    private static final Resource<RunService> RUNS = new Resource<>("runs", RunService.class);

    private static final Resource<RunLauncher> LAUNCHER = new Resource<>("runs", RunLauncher.class);

    static final List<Operation> ALL =
            List.of(
                    RUNS.get("runs", "listRuns", "List runs, newest first")
                            .accepts(
                                    "since",
                                    "herd",
                                    "status",
                                    "pipeline",
                                    "deployment",
                                    "partition",
                                    "trigger",
                                    "user",
                                    "hide-internal=hideInternal",
                                    "limit",
                                    "after")
                            .calls(RUN_READ, RunService::list, RunQuery.class, RunList.class),
                    LAUNCHER.post("runs", "submitRun", "Start a run of a stored DAG")
                            .accepts("partition", "on=engine", "herd", "set", "dag*")
                            .calls(
                                    RUN_START,
                                    RunLauncher::submitStored,
                                    StoredDagRun.class,
                                    SubmittedRun.class),
                    LAUNCHER.post(
                                    "runs/preview",
                                    "previewRun",
                                    "Show what a run would read and write")
                            .accepts("partition", "on=engine", "herd", "set", "dag*")
                            .calls(
                                    RUN_START,
                                    RunLauncher::previewStored,
                                    StoredDagRun.class,
                                    RunPreview.class),
                    RUNS.get("runs/{id}", "getRun", "Get a run with its report")
                            .accepts("wait=timeout")
                            .calls(RUN_READ, RunService::show, RunLookup.class, RunDetail.class),
                    RUNS.get("runs/{id}/why", "explainRunWait", "Explain why a run is waiting")
                            .calls(RUN_READ, RunService::why, RunId.class, RunWait.class),
                    RUNS.get("runs/{id}/log", "getRunLog", "Get the log of a run")
                            .accepts("after")
                            .calls(RUN_READ, RunService::log, RunLogQuery.class, RunLogPage.class),
                    RUNS.get("runs/{id}/output", "getRunOutput", "Get what a run's steps printed")
                            .accepts("step", "after", "tail")
                            .calls(
                                    RUN_OUTPUT,
                                    RunService::output,
                                    RunOutputQuery.class,
                                    RunOutputPage.class),
                    RUNS.get("runs/{id}/artifacts", "listRunArtifacts", "List a run's artifacts")
                            .calls(
                                    RUN_OUTPUT,
                                    RunService::artifacts,
                                    RunId.class,
                                    RunArtifactList.class),
                    RUNS.get("runs/{id}/artifacts/{name}", "getRunArtifact", "Get a run's artifact")
                            .calls(
                                    RUN_OUTPUT,
                                    RunService::artifact,
                                    RunArtifactQuery.class,
                                    RunArtifact.class),
                    RUNS.get("runs/{id}/rows", "previewRunOutput", "Preview an output of a run")
                            .accepts("output", "limit", "profile")
                            .calls(
                                    RUN_START,
                                    RunService::rows,
                                    RunRowsQuery.class,
                                    OutputPreview.class),
                    RUNS.get("runs/{id}/lineage", "getRunLineage", "Get a run's column lineage")
                            .calls(RUN_READ, RunService::lineage, RunId.class, RunLineage.class),
                    RUNS.post("runs/{id}/cancel", "cancelRun", "Cancel a run")
                            .calls(RUN_START, RunService::cancel, RunId.class, RunResult.class),
                    RUNS.post("runs/{id}/decide", "decideRunTask", "Decide on a run's task")
                            .accepts("choice!")
                            .calls(
                                    RUN_RELEASE,
                                    RunService::decide,
                                    TaskDecision.class,
                                    TaskStatus.class),
                    RUNS.post("runs/{id}/publish", "publishRun", "Publish a held run")
                            .calls(RUN_RELEASE, RunService::publish, RunId.class, RunResult.class),
                    RUNS.post("runs/{id}/discard", "discardRun", "Discard a held run")
                            .calls(RUN_RELEASE, RunService::discard, RunId.class, RunResult.class),
                    RUNS.post("runs/{id}/retry", "retryRun", "Retry a failed or cancelled run")
                            .accepts("code", "once")
                            .calls(
                                    RUN_START,
                                    RunService::submitRetry,
                                    RetryRequest.class,
                                    SubmittedRun.class),
                    RUNS.get("slices", "listSlices", "List running slices")
                            .calls(RUN_READ, RunService::slices, SliceList.class));

    private RunRoutes() {}
}
