package io.runink.agent.depot;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Project;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.QueuedRun;
import io.runink.api.workflow.Workflow;

/**
 * Prefetches the DAGs of queued runs and deployments, and plugin builds. Otherwise, the only copy
 * could be lost with its node before this node executes the run.
 */
public final class RunPrefetcher {

    private final FileFetcher depot;
    private final boolean server;
    private final PluginBuildFetcher builds;
    private final RetryingFetcher copies = new RetryingFetcher();

    /** Whether nodes execute each other's runs. Older versions do not serve files. */
    private volatile boolean spread;

    /**
     * Creates an idle instance.
     *
     * @param server whether this node executes runs of other nodes
     */
    public RunPrefetcher(FileFetcher depot, Plugins plugins, boolean server) {
        this.depot = depot;
        this.builds = new PluginBuildFetcher(depot, plugins);
        this.server = server;
    }

    /** Fetches the files that were requested while this node was offline. */
    public void follow(BarnImage image) {
        spread = !image.nodes().isEmpty();
        image.automation().queue().values().forEach(this::ofRun);
        image.automation().deployments().values().forEach(this::ofDeployment);
        image.automation().projects().values().forEach(this::ofProject);
        image.automation().openWorkflows().forEach(this::ofWorkflow);
        if (server && spread) {
            builds.follow(image);
        }
    }

    /** Fetches the files that a record refers to. */
    public void follow(BarnRecord record) {
        switch (record) {
            case BarnRecord.NodePut _ -> spread = true;
            case BarnRecord.RunQueued waiting -> ofRun(waiting.queued());
            case BarnRecord.DeploymentPut put -> ofDeployment(put.deployed());
            case BarnRecord.WorkflowPut put -> ofWorkflow(put.workflow());
            case BarnRecord.ProjectPut put -> ofProject(put.project());
            default -> {}
        }
        if (server && spread) {
            builds.follow(record);
        }
    }

    private void ofRun(QueuedRun waiting) {
        copy(waiting.assignment().plan().dagDigest());
    }

    private void ofWorkflow(Workflow workflow) {
        workflow.members().forEach(it -> copy(it.dag()));
    }

    private void ofDeployment(Deployed deployed) {
        deployed.deployment().members().forEach(it -> copy(it.dagDigest()));
    }

    /** The scripts of a remote apply are in no workspace, so each node needs a copy. */
    private void ofProject(Project project) {
        if (server && spread) {
            project.files().forEach(depot::hasFile);
        }
    }

    private void copy(String digest) {
        if (server && spread && !depot.hasDag(digest)) {
            copies.begin(digest, () -> depot.has(digest));
        }
    }
}
