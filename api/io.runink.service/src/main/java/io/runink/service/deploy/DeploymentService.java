package io.runink.service.deploy;

import io.runink.api.deploy.Project;
import io.runink.api.deploy.Trigger;
import io.runink.service.Caller;
import io.runink.service.PageRequest;
import io.runink.service.consumer.ConsumerService;
import io.runink.service.launch.RunPreview;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.run.RunService;
import io.runink.service.run.SubmittedRun;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Manages pipelines that run on a schedule or on events. */
public interface DeploymentService {

    /** Identifies a deployment. The herd may be empty if the name is unique among all herds. */
    record DeploymentName(String herd, String name) {}

    /**
     * A deployment that was created or changed.
     *
     * @param proposed the trigger that its scenario proposes
     * @param removed the overrides that the previous version had and this one lacks, as options
     * @param nodes the nodes that can access its files; empty without a cluster
     */
    record DeployResult(
            DeploymentDetail deployment,
            @Nullable Trigger proposed,
            List<String> removed,
            List<String> nodes) {}

    /** The settings of a deployment without a DAG, and the file to compile. */
    record FileDeployRequest(DeployRequest settings, CompilationRequest file) {}

    /** A page of deployments, ordered by herd and name, and all projects. */
    record DeploymentList(
            List<DeploymentDetail> deployments,
            int total,
            @Nullable String next,
            List<ProjectSummary> projects) {}

    /** A project and its latest applies, oldest first. */
    record ProjectSummary(String herd, String name, List<Project.Apply> applies) {}

    /**
     * Selects a deployment to run now, and the partition that the run completes.
     *
     * @param set the parameter values for this run only, each as {@code NAME=VALUE}
     */
    record ManualRun(String herd, String name, String partition, List<String> set) {}

    /**
     * Selects partitions of a deployment.
     *
     * @param from the first partition; empty for the last 31, or with {@code failed} for all
     * @param to the last partition; empty for the current one, or with {@code failed} for all
     * @param failed whether to select only failed partitions
     */
    record PartitionQuery(String herd, String name, String from, String to, boolean failed) {}

    /**
     * Partitions that were due or have a run, oldest first.
     *
     * @param total the number of matches, of which the newest 2,000 are listed
     * @param incomplete whether this node could not read the whole run history
     */
    record PartitionList(List<PartitionStatus> partitions, int total, boolean incomplete) {}

    /** A deployment that was removed, and what became of its consumers of change logs. */
    record RemovedDeployment(
            String herd,
            String name,
            boolean removed,
            List<ConsumerService.ConsumerRelease> consumers) {}

    /**
     * Calls a hook.
     *
     * @param herd empty if the deployments of only one herd use the hook
     * @param key identifies the event; each deployment runs once for a key
     * @param again whether to start a run although the key was used before
     */
    record HookRequest(String herd, String hook, String key, boolean again) {}

    /**
     * The calls of a hook, by deployment.
     *
     * @param server whether a server runs on this node
     */
    record HookResult(
            String herd,
            String hook,
            String key,
            boolean server,
            SortedMap<String, DeploymentDetail.HookCall> deployments) {}

    /** The ID of a run or backfill, or the name of a deployment. */
    record WaitSubject(String subject) {}

    /** The state of a {@link WaitSubject}. Exactly one component is not null. */
    record WaitExplanation(
            RunService.@Nullable RunWait run,
            @Nullable DeploymentDetail deployment,
            @Nullable BackfillDetail backfill) {}

    /** Creates or changes a deployment, after enforcing the approval of weaker masks. */
    DeployResult deploy(Caller caller, DeployRequest request);

    /** Like {@link #deploy}, for a file that contains one scenario or a workflow. */
    DeployResult deployFile(Caller caller, FileDeployRequest request);

    DeploymentList list(Caller caller, PageRequest page);

    DeploymentDetail show(Caller caller, DeploymentName deployment);

    /** Explains why a run, deployment or backfill is waiting. */
    WaitExplanation why(Caller caller, WaitSubject subject);

    /** Starts no more runs of a deployment. Those that have started continue. */
    DeploymentDetail pause(Caller caller, DeploymentName deployment);

    /** Resumes at the next scheduled time. Missed times are not caught up. */
    DeploymentDetail resume(Caller caller, DeploymentName deployment);

    /** Queues a run in addition to the scheduled ones. */
    SubmittedRun run(Caller caller, ManualRun run);

    /** Returns what {@link #run} would read and write, and starts nothing. */
    RunPreview preview(Caller caller, ManualRun run);

    PartitionList partitions(Caller caller, PartitionQuery query);

    RemovedDeployment remove(Caller caller, DeploymentName deployment);

    HookResult fire(Caller caller, HookRequest request);
}
