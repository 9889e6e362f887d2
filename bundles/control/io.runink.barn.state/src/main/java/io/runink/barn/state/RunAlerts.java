package io.runink.barn.state;

import static io.runink.barn.state.alert.AlertTexts.cause;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.BackfillMoved;
import io.runink.api.barn.BarnRecord.MomentsDecided;
import io.runink.api.barn.BarnRecord.NoticePut;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.barn.BarnRecord.RunHeld;
import io.runink.api.barn.BarnRecord.RunQueued;
import io.runink.api.barn.BarnRecord.RunReleased;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Notice.Kind;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.barn.state.alert.AlertCauses;
import io.runink.barn.state.alert.AlertResolution;
import io.runink.barn.state.alert.AlertTexts;
import io.runink.barn.state.decision.Decision;
import io.runink.barn.state.workflow.WorkflowRecords;
import io.runink.support.run.ContinuousRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Derives alerts from the records that a command produces. An alert is in the same log entry as its
 * cause, so a crash cannot lose or duplicate it. All methods are pure.
 */
final class RunAlerts {

    /** The error that a slice reports when a rule's violations exceed its budget. */
    private static final String BUDGET = "RNK-SLICE-023";

    private RunAlerts() {}

    /**
     * Returns the decision with any resulting alerts appended.
     *
     * @param upgraded whether all nodes are known to support {@link FormatVersion#SEVENTH}
     */
    static Decision told(Decision decision, BarnImage image, Instant now, boolean upgraded) {
        List<BarnRecord> records = decision.records();
        List<BarnRecord> all = new ArrayList<>(records);
        BarnImage seen = image;
        for (BarnRecord record : records) {
            List<BarnRecord> alerts =
                    switch (record) {
                        case RunEnded ended -> ended(ended, records, seen, now);
                        case RunHeld held -> raised(held(held, records, seen, now), seen);
                        case MomentsDecided decided -> raised(refused(decided, seen, now), seen);
                        case BackfillMoved moved ->
                                new BackfillAlerts(records, seen, now).moved(moved);
                        case BarnRecord.WorkflowMoved moved -> workflow(moved, seen, now);
                        case BarnRecord.TaskPut put ->
                                raised(approval(put.task(), seen, now), seen);
                        default -> List.of();
                    };
            all.addAll(alerts);
            if (records.size() > 1 && record instanceof RunEnded ended) {
                seen = after(ended, alerts, seen);
            }
        }
        for (Workflow ended : WorkflowRecords.ended(records, image.automation())) {
            all.addAll(new BackfillAlerts(records, seen, now).ended(ended));
        }
        if (all.stream().noneMatch(NoticePut.class::isInstance)) {
            return decision;
        }
        return new Decision(
                upgraded || Alerts.extended(image.automation())
                        ? all
                        : all.stream().flatMap(Alerts::forOlderNodes).toList(),
                null);
    }

    /** Returns a command's records, followed by those that close the alerts that it resolves. */
    static List<BarnRecord> resolving(List<BarnRecord> records, BarnImage image) {
        if (!AlertResolution.possible(records, image)) {
            return records;
        }
        BarnImage after = image;
        for (BarnRecord record : records) {
            after = Replay.replay(after, image.revision(), record);
        }
        List<BarnRecord> all = new ArrayList<>(records);
        all.addAll(
                new AlertResolution(
                                records, WorkflowRecords.ended(records, image.automation()), after)
                        .changes());
        return all;
    }

    /** Returns the deployment of a run, even if a user or a workflow queued it; empty for none. */
    private static String deployment(QueuedRun queued, BarnImage image) {
        return queued.deployment().isEmpty()
                ? Optional.ofNullable(image.runs().get(queued.run()))
                        .map(RunRecord::origin)
                        .filter(RunOrigin::asDeployed)
                        .map(RunOrigin::deployment)
                        .orElse("")
                : queued.deployment();
    }

    private static Optional<Notice> approval(TaskState task, BarnImage image, Instant now) {
        RunRecord run = image.runs().get(task.run());
        QueuedRun queued = image.automation().queue().get(task.run());
        TaskState.Pause pause = task.pause();
        if (run == null || queued == null || pause == null || !task.awaitsApproval()) {
            return Optional.empty();
        }
        String deployment = deployment(queued, image);
        return Optional.of(
                AlertCauses.decision(
                        new Notice(
                                "approval/" + run.run(),
                                Kind.APPROVAL,
                                run.herd(),
                                deployment.isEmpty() ? run.scenario() : deployment,
                                run.run(),
                                "scenario '" + run.scenario() + "' " + pause.text(),
                                now,
                                teller(queued, image))));
    }

    private static List<BarnRecord> workflow(
            BarnRecord.WorkflowMoved moved, BarnImage image, Instant now) {
        return WorkflowRecords.alerts(
                        moved,
                        image,
                        now,
                        it ->
                                !AlertResolution.behind(it.herd(), it.launch().origin(), image)
                                        && Alerts.troubled(it.herd(), it.deployment(), image))
                .flatMap(it -> Alerts.raised(it, image).stream())
                .toList();
    }

    /** Applies the end of a run and its alerts, because one command can end several runs. */
    private static BarnImage after(RunEnded ended, List<BarnRecord> alerts, BarnImage image) {
        long index = image.revision();
        BarnImage after =
                RunQueue.settled(Backfills.ended(image, index, ended), index, ended.run());
        for (BarnRecord alert : alerts) {
            after = Alerts.put(after, index, (NoticePut) alert);
        }
        return after;
    }

    private static List<BarnRecord> raised(Optional<Notice> notice, BarnImage image) {
        return notice.map(it -> Alerts.raised(it, image)).orElse(List.of());
    }

    /** Returns the alerts for a finished run of a deployment. */
    private static List<BarnRecord> ended(
            RunEnded ended, List<BarnRecord> records, BarnImage image, Instant now) {
        QueuedRun queued = image.automation().queue().get(ended.run());
        boolean another =
                records.stream()
                        .anyMatch(it ->
                                it instanceof RunQueued next
                                        && next.queued().previous().equals(ended.run()));
        RunRecord run = image.runs().get(ended.run());
        String deployment = queued == null ? "" : deployment(queued, image);
        if (queued == null || run == null || deployment.isEmpty() || another) {
            return List.of();
        }
        String herd = queued.assignment().plan().herd();
        String partition = queued.assignment().partition();
        BiFunction<Kind, String, Notice> alert =
                (kind, text) ->
                        new Notice(
                                kind.text() + "/" + ended.run(),
                                kind,
                                herd,
                                deployment,
                                ended.run(),
                                partition.isEmpty()
                                        ? text
                                        : text + " (partition " + partition + ")",
                                now,
                                teller(queued, image));
        List<BarnRecord> alerts = new ArrayList<>();
        // A workflow reports its own failure or success.
        boolean alone = image.automation().workflowOf(ended.run()).isEmpty();
        Notice failure = null;
        if (ended.status() == RunStatus.COMPLETED) {
            alerts.addAll(completed(run, ended.report(), queued, alone, alert, image));
        } else if (alone && failed(ended, queued, image, now)) {
            Kind kind = overBudget(ended.report()) ? Kind.QUARANTINE : Kind.FAILED;
            String error = cause(ended.report());
            String text = AlertCauses.rollback(run, ended.report(), deployment, image) + error;
            failure =
                    AlertCauses.failure(
                            alert.apply(kind, text), run.scenario(), error, partition, image);
        }
        if (queued.backfill().isEmpty()) {
            alerts.addAll(raised(Optional.ofNullable(failure), image));
        } else {
            alerts.addAll(new BackfillAlerts(records, image, now).ended(ended, queued, failure));
        }
        return List.copyOf(alerts);
    }

    private static List<BarnRecord> completed(
            RunRecord run,
            RunReport report,
            QueuedRun queued,
            boolean alone,
            BiFunction<Kind, String, Notice> alert,
            BarnImage image) {
        // A user who replays rejected rows sees the result.
        if (queued.assignment().replay() != null) {
            return List.of();
        }
        List<BarnRecord> alerts = new ArrayList<>();
        // A past partition does not show that the live runs work again.
        boolean live = alone && queued.backfill().isEmpty();
        if (live
                && !AlertResolution.behind(run.herd(), run.origin(), image)
                && Alerts.troubled(run.herd(), deployment(queued, image), image)) {
            alerts.addAll(
                    Alerts.raised(
                            alert.apply(Kind.RECOVERED, "run " + queued.run() + " is complete"),
                            image));
        }
        RunReport.Rows rows = report.rows();
        if (rows.quarantined() > 0) {
            String text =
                    "run %s completed, but rejected %s of %s rows%s"
                            .formatted(
                                    queued.run(),
                                    rows.quarantined(),
                                    rows.read(),
                                    AlertTexts.rules(report) + AlertTexts.widenings(report));
            Notice rejected =
                    AlertCauses.rejection(
                            alert.apply(Kind.REJECTED, text), run.scenario(), report, image);
            alerts.addAll(Alerts.raised(rejected, rows, image));
        }
        List<String> drifts = AlertCauses.drifts(report);
        if (!drifts.isEmpty()) {
            Notice drift = alert.apply(Kind.DRIFT, String.join("; ", drifts));
            alerts.addAll(
                    Alerts.raised(AlertCauses.drift(drift, run.scenario(), report, image), image));
        }
        if (live && !ContinuousRuns.compact(run)) {
            String text =
                    "run %s completed: %s rows read, %s written, %s rejected"
                            .formatted(
                                    queued.run(), rows.read(), rows.written(), rows.quarantined());
            alerts.addAll(Alerts.raised(alert.apply(Kind.SUCCEEDED, text), image));
        }
        return List.copyOf(alerts);
    }

    /** Returns the deployment's node, because a retry may have been assigned to another node. */
    private static String teller(QueuedRun queued, BarnImage image) {
        String herd = queued.assignment().plan().herd();
        Deployed known =
                image.automation().deployments().get(Deployment.key(herd, queued.deployment()));
        return known == null ? queued.assignment().agent() : known.deployment().node();
    }

    /** Whether the run failed, or was abandoned because it could not start in time. */
    private static boolean failed(RunEnded ended, QueuedRun queued, BarnImage image, Instant now) {
        RunRecord run = image.runs().get(ended.run());
        boolean waited = run != null && run.status() == RunStatus.PENDING;
        Instant until = queued.until();
        return ended.status() == RunStatus.FAILED
                || (waited && until != null && !now.isBefore(until));
    }

    private static boolean overBudget(RunReport report) {
        return report.problems().stream().anyMatch(it -> it.code().equals(BUDGET));
    }

    /** Returns the alert for a held run, regardless of who started it. */
    private static Optional<Notice> held(
            RunHeld held, List<BarnRecord> records, BarnImage image, Instant now) {
        RunRecord run = image.runs().get(held.run());
        Assignment assignment = image.assignments().get(held.run());
        QueuedRun queued = image.automation().queue().get(held.run());
        String deployment = queued == null ? "" : deployment(queued, image);
        // A commit with a report is logged as a hold followed by a release.
        boolean released = records.stream().anyMatch(RunReleased.class::isInstance);
        boolean unheard = deployment.isEmpty() && image.automation().receivers().isEmpty();
        if (run == null || assignment == null || released || unheard) {
            return Optional.empty();
        }
        return Optional.of(
                        new Notice(
                                "held/" + held.run(),
                                Kind.HELD,
                                run.herd(),
                                deployment.isEmpty() ? run.scenario() : deployment,
                                held.run(),
                                cause(held.report()),
                                now,
                                assignment.agent()))
                .map(AlertCauses::decision);
    }

    /** Returns the alert for a scheduled time whose run could not be created. */
    private static Optional<Notice> refused(MomentsDecided decided, BarnImage image, Instant now) {
        Deployed known =
                image.automation()
                        .deployments()
                        .get(Deployment.key(decided.herd(), decided.name()));
        List<Moments.Decided> latest = decided.moments().latest();
        if (known == null
                || latest.isEmpty()
                || latest.getLast().reason() != Moments.Reason.REFUSED
                || known.moments().latest().contains(latest.getLast())) {
            return Optional.empty();
        }
        String moment = latest.getLast().span().last().toString().replaceAll("[-:.]", "");
        return Optional.of(
                        new Notice(
                                "failed/" + known.deployment().key() + "/" + moment,
                                Kind.FAILED,
                                decided.herd(),
                                decided.name(),
                                "",
                                latest.getLast().detail(),
                                now,
                                known.deployment().node()))
                .map(it ->
                        AlertCauses.failure(
                                it,
                                "",
                                it.text(),
                                AlertResolution.partition(known.deployment(), latest.getLast()),
                                image));
    }
}
