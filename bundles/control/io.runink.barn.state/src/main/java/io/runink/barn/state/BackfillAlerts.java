package io.runink.barn.state;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.BackfillMoved;
import io.runink.api.barn.BarnRecord.NoticePut;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.barn.BarnRecord.RunQueued;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Notice.Kind;
import io.runink.api.run.QueuedRun;
import io.runink.api.workflow.Workflow;
import io.runink.barn.state.alert.AlertTexts;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a backfill's alerts: one when its first partition fails, which counts later failures, and
 * a summary when it finishes. All methods are pure.
 *
 * @param records the records of the command
 * @param image the image before the record
 */
record BackfillAlerts(List<BarnRecord> records, BarnImage image, Instant now) {

    /** Returns the alerts for the last attempt of a partition, with its failure if it has one. */
    List<BarnRecord> ended(RunEnded ended, QueuedRun queued, @Nullable Notice failure) {
        Backfill after =
                Backfills.ended(image, image.revision(), ended)
                        .automation()
                        .backfills()
                        .get(queued.backfill());
        if (after == null) {
            return failure == null ? List.of() : Alerts.raised(failure, image);
        }
        if (finished(after, ended.run())) {
            return summary(after, failure);
        }
        // A partition that was only interrupted is not marked as failed, and runs again.
        boolean failed =
                PartitionKey.parse(queued.assignment().partition())
                        .filter(after.failed()::contains)
                        .isPresent();
        return failure != null && failed
                ? partitionFailed(
                        alert(after, "partitions/", failure.kind(), failure.run(), failure.text()))
                : List.of();
    }

    /** Returns the alerts for the end of a workflow that a backfill has started. */
    List<BarnRecord> ended(Workflow workflow) {
        Backfill after =
                records.reversed().stream()
                        .flatMap(it ->
                                it instanceof BarnRecord.BackfillPut put
                                        ? Stream.of(put.backfill())
                                        : Stream.<Backfill>empty())
                        .filter(it -> it.id().equals(workflow.launch().backfill()))
                        .findFirst()
                        .orElse(null);
        if (after == null) {
            return List.of();
        }
        Notice failure =
                workflow.firstFailure()
                        .map(workflow::part)
                        .map(it ->
                                alert(
                                        after,
                                        "partitions/",
                                        Kind.FAILED,
                                        it.run(),
                                        "%s (partition %s)"
                                                .formatted(
                                                        it.reason(),
                                                        workflow.launch().origin().partition())))
                        .orElse(null);
        if (finished(after, workflow.id())) {
            return summary(after, failure);
        }
        return failure == null ? List.of() : partitionFailed(failure);
    }

    /** Returns the alerts for a step, in which a partition's run may have been rejected. */
    List<BarnRecord> moved(BackfillMoved moved) {
        Backfill after =
                Objects.requireNonNull(
                        Backfills.moved(image, image.revision(), moved)
                                .automation()
                                .backfills()
                                .get(moved.backfill()));
        String text = moved.reason() + " (partition " + moved.refused() + ")";
        Notice failure =
                moved.refused().isEmpty()
                        ? null
                        : alert(after, "partitions/", Kind.FAILED, "", text);
        if (finished(after, "")) {
            return summary(after, failure);
        }
        return failure == null ? List.of() : partitionFailed(failure);
    }

    private boolean finished(Backfill backfill, String endedRun) {
        return backfill.decided()
                && records.stream().noneMatch(BackfillAlerts::starts)
                && image.automation().open(backfill).stream()
                        .allMatch(it -> it.run().equals(endedRun));
    }

    private static boolean starts(BarnRecord record) {
        return record instanceof RunQueued
                || (record instanceof BarnRecord.WorkflowPut put
                        && put.workflow().cancelledBy().isEmpty());
    }

    private List<BarnRecord> partitionFailed(Notice alert) {
        Notice first = image.automation().notices().get(alert.key());
        return first == null
                ? Alerts.raised(alert, image)
                : List.of(new NoticePut(first.again(now)));
    }

    /** Returns the summary, which includes the cause if the last partition has just failed. */
    private List<BarnRecord> summary(Backfill backfill, @Nullable Notice failure) {
        String text =
                "backfill %s finished; completed partitions: %s"
                        .formatted(backfill.id(), backfill.done());
        if (backfill.failed().isEmpty()) {
            return Alerts.raised(alert(backfill, "", Kind.SUCCEEDED, "", text), image);
        }
        text +=
                backfill.failed()
                        .keys()
                        .limit(AlertTexts.NAMED)
                        .map(PartitionKey::text)
                        .collect(
                                Collectors.joining(
                                        ", ",
                                        "; failed: ",
                                        AlertTexts.more(backfill.failed().size())));
        return Alerts.raised(
                failure == null
                        ? alert(backfill, "", Kind.FAILED, "", text)
                        : alert(
                                backfill,
                                "",
                                failure.kind(),
                                failure.run(),
                                text + "; " + failure.text()),
                image);
    }

    private Notice alert(Backfill backfill, String part, Kind kind, String run, String text) {
        Deployed deployed = image.automation().deployments().get(backfill.key());
        return new Notice(
                "backfill/" + part + backfill.id(),
                kind,
                backfill.herd(),
                backfill.deployment(),
                run,
                text,
                now,
                deployed == null ? anyNode() : deployed.deployment().node());
    }

    /** Returns a node that can deliver the alerts of a deployment that was removed. */
    private String anyNode() {
        return image.nodes().isEmpty() ? Barn.ALONE : image.nodes().firstKey();
    }
}
