package io.runink.barn.state.workflow;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowError;
import io.runink.api.workflow.WorkflowPart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides how backfills start workflows and count their outcomes. Has no side effects. */
public final class WorkflowBackfills {
    private WorkflowBackfills() {}

    /**
     * Returns the failed workflow that a backfill continues in place of a new one, so that no
     * append or task of the partition is repeated.
     *
     * @throws RuninkException if the partition can neither start nor continue
     */
    static Optional<Workflow> toContinue(Workflow planned, Backfill backfill, BarnImage image) {
        String partition = planned.launch().origin().partition();
        for (TaskState task : image.automation().tasks().values()) {
            if (task.phase() == TaskState.Phase.UNKNOWN
                    && task.work().startsWith(backfill.key() + "/")
                    && task.work().contains("/" + partition + "/")) {
                throw new RuninkException(task.unknown());
            }
        }
        Workflow earlier =
                image.automation().workflows().values().stream()
                        .filter(it ->
                                concerns(it, backfill)
                                        && it.launch().origin().partition().equals(partition))
                        .max(Comparator.comparing(it -> it.launch().started()))
                        .orElse(null);
        if (earlier == null || backfill.again() || earlier.status() == RunStatus.COMPLETED) {
            return Optional.empty();
        }
        if (earlier.members().equals(planned.members())) {
            return Optional.of(earlier);
        }
        if (earlier.parts().values().stream()
                .anyMatch(it -> it.state() == WorkflowPart.State.COMPLETED)) {
            throw WorkflowError.WRONG_STATE.exception(
                    "workflow '" + earlier.id() + "' completed some scenarios with other code",
                    "retry that workflow, or add --again to repeat all scenarios");
        }
        return Optional.empty();
    }

    /** Returns the backfills as they are after a workflow has ended; only those that change. */
    static Stream<Backfill> after(Workflow ended, Collection<Backfill> backfills) {
        PartitionKey partition =
                PartitionKey.parse(ended.launch().origin().partition()).orElse(null);
        if (partition == null) {
            return Stream.empty();
        }
        Predicate<Backfill> own = it -> it.id().equals(ended.launch().backfill());
        Stream<Backfill> concerned = backfills.stream().filter(it -> concerns(ended, it));
        return ended.status() == RunStatus.COMPLETED
                ? concerned
                        .filter(own.or(it -> it.failed().contains(partition)))
                        .map(it -> it.done(partition))
                : concerned.filter(own).map(it -> it.failed(partition, ended.id()));
    }

    /** Returns a command's records, followed by the changes of backfills whose workflows end. */
    public static List<BarnRecord> counted(List<BarnRecord> records, BarnImage image) {
        List<Workflow> ended = WorkflowRecords.ended(records, image.automation());
        if (ended.isEmpty()) {
            return records;
        }
        Map<String, Backfill> backfills = new TreeMap<>(image.automation().backfills());
        for (BarnRecord record : records) {
            if (record instanceof BarnRecord.BackfillPut(Backfill put)) {
                backfills.put(put.id(), put);
            }
        }
        List<BarnRecord> all = new ArrayList<>(records);
        for (Workflow workflow : ended) {
            for (Backfill changed : after(workflow, backfills.values()).toList()) {
                backfills.put(changed.id(), changed);
                all.add(new BarnRecord.BackfillPut(changed));
            }
        }
        return all;
    }

    private static boolean concerns(Workflow workflow, Backfill backfill) {
        return workflow.launch().origin().asDeployed()
                && Deployment.key(workflow.herd(), workflow.deployment()).equals(backfill.key());
    }
}
