package io.runink.barn.state.alert;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.RunCause;
import io.runink.api.notice.Notice;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Closes the alerts whose problems a command has ended. Has no side effects.
 *
 * @param records the records of the command
 * @param workflows the workflows that they end
 * @param after the image with those records applied
 */
public record AlertResolution(List<BarnRecord> records, List<Workflow> workflows, BarnImage after) {

    /** Returns whether a command can close an alert. Most commands cannot. */
    public static boolean possible(List<BarnRecord> records, BarnImage before) {
        return records.stream()
                        .anyMatch(it ->
                                it instanceof BarnRecord.RunEnded
                                        || it instanceof BarnRecord.WorkflowMoved
                                        || it instanceof BarnRecord.TaskPut
                                        || it instanceof BarnRecord.DeploymentRemoved)
                && before.automation().notices().values().stream()
                        .anyMatch(AlertResolution::followed);
    }

    /** Acknowledged drift suppresses its repeats, so its end must be recorded too. */
    private static boolean followed(Notice alert) {
        return alert.kind() == Notice.Kind.DRIFT
                ? !alert.knownCause().resolved()
                : !alert.acknowledged();
    }

    /** Returns the records that update the alerts. */
    public List<BarnRecord> changes() {
        List<BarnRecord> changes = new ArrayList<>();
        for (Notice alert : after.automation().notices().values()) {
            Notice next = followed(alert) ? next(alert) : alert;
            if (!next.equals(alert)) {
                changes.add(new BarnRecord.NoticePut(next));
            }
        }
        return changes;
    }

    private Notice next(Notice alert) {
        if (ended(alert)) {
            return alert.resolve();
        }
        if (!alert.kind().trouble() || alert.ofBackfill()) {
            return alert;
        }
        List<RunOrigin> completed = completions(alert).toList();
        List<String> left = new ArrayList<>(alert.knownCause().partitions());
        // Without a known partition, only a live run shows that the deployment works again.
        boolean progress =
                left.isEmpty()
                        ? completed.stream()
                                .anyMatch(it ->
                                        RunCause.of(it).trigger() != RunCause.Kind.BACKFILL
                                                && !behind(alert.herd(), it, after))
                        : left.removeAll(completed.stream().map(RunOrigin::partition).toList());
        if (!progress) {
            return alert;
        }
        return left.isEmpty() ? alert.resolve() : alert.causedBy(alert.knownCause().in(left));
    }

    private boolean ended(Notice alert) {
        boolean removed =
                records.contains(new BarnRecord.DeploymentRemoved(alert.herd(), alert.about()));
        if (alert.ofBackfill()) {
            Backfill backfill =
                    after.automation()
                            .backfills()
                            .get(alert.key().substring(alert.key().lastIndexOf('/') + 1));
            return removed
                    || (backfill != null && backfill.decided() && backfill.failed().isEmpty());
        }
        RunRecord run = after.runs().get(alert.run());
        return switch (alert.kind()) {
            case HELD -> run == null || run.status().ended();
            case APPROVAL -> after.task(alert.run()).filter(TaskState::awaitsApproval).isEmpty();
            case DRIFT -> removed || completedRuns(alert).anyMatch(it -> disproves(it, alert));
            case LATE ->
                    removed
                            || (alert.count() == 1
                                    && run != null
                                    && run.status() == RunStatus.COMPLETED);
            case FAILED, QUARANTINE, OUTDATED, INCOMPLETE -> removed;
            case REJECTED, RECOVERED, SUCCEEDED, FLOOD, TEST -> false;
        };
    }

    /** A run that reads no rows may not have seen any columns, unless its contracts are new. */
    private boolean disproves(RunRecord run, Notice drift) {
        RunReport report = run.report();
        RunRecord first = after.runs().get(drift.run());
        return report != null
                && run.scenario().equals(drift.knownCause().scenario())
                && (report.rows().read() > 0
                        || (first != null && !first.dagDigest().equals(run.dagDigest())))
                && Collections.disjoint(
                        AlertCauses.driftProblems(report), drift.knownCause().problems());
    }

    /** Returns the origins of the runs or workflows with which the alert's deployment completes. */
    private Stream<RunOrigin> completions(Notice alert) {
        Deployed deployed =
                after.automation().deployments().get(Deployment.key(alert.herd(), alert.about()));
        return deployed == null || deployed.deployment().workflow().isEmpty()
                ? completedRuns(alert).flatMap(it -> Stream.ofNullable(it.origin()))
                : workflows.stream()
                        .filter(it ->
                                it.status() == RunStatus.COMPLETED
                                        && concerns(alert, it.herd(), it.launch().origin()))
                        .map(it -> it.launch().origin());
    }

    private Stream<RunRecord> completedRuns(Notice alert) {
        return records.stream()
                .flatMap(it ->
                        it instanceof BarnRecord.RunEnded ended
                                ? Stream.ofNullable(after.runs().get(ended.run()))
                                : Stream.<RunRecord>empty())
                .filter(it ->
                        it.status() == RunStatus.COMPLETED
                                && concerns(alert, it.herd(), it.origin()));
    }

    private static boolean concerns(Notice alert, String herd, @Nullable RunOrigin origin) {
        return origin != null
                && origin.asDeployed()
                && origin.replay() == null
                && herd.equals(alert.herd())
                && origin.deployment().equals(alert.about());
    }

    /** Returns whether a run is for an earlier partition than the one that was last due. */
    public static boolean behind(String herd, @Nullable RunOrigin origin, BarnImage image) {
        Deployed deployed =
                origin == null
                        ? null
                        : image.automation()
                                .deployments()
                                .get(Deployment.key(herd, origin.deployment()));
        return origin != null
                && deployed != null
                && deployed.moments().latest().stream()
                        .anyMatch(it ->
                                origin.partition().compareTo(partition(deployed.deployment(), it))
                                        < 0);
    }

    /** Returns the partition of an outcome's event or last time; empty if it has no partition. */
    public static String partition(Deployment deployment, Moments.Decided decided) {
        if (!decided.partition().isEmpty()) {
            return decided.partition();
        }
        Instant moment = decided.span().last();
        Partition partition = deployment.rules().partition();
        return partition == Partition.NONE
                ? ""
                : PartitionKey.of(
                                partition.unit(),
                                LocalDateTime.ofInstant(
                                        moment, ZoneId.of(deployment.trigger().zone())))
                        .text();
    }
}
