package io.runink.refresh.rerun;

import io.runink.api.deploy.Deployment;
import io.runink.api.notice.Notice;
import io.runink.refresh.state.Job;
import io.runink.refresh.state.JobState;
import io.runink.refresh.state.MissedRows;
import io.runink.refresh.state.StateSnapshot;
import io.runink.service.history.EndedRun;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.refresh.DatasetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which alerts the states of datasets raise and close. Has no side effects. */
record StateAlerts(StateSnapshot snapshot, Instant now) {

    /**
     * Returns an alert for each deployment with missing partitions, or that a repair has missed.
     */
    List<Notice> problems() {
        List<Notice> alerts = new ArrayList<>();
        for (Notice.Kind kind : List.of(Notice.Kind.INCOMPLETE, Notice.Kind.OUTDATED)) {
            snapshot.states().keySet().stream()
                    .filter(it ->
                            has(it, kind)
                                    && (it.activity() == Job.Activity.IDLE
                                            || missed(it).isPresent())
                                    && it.deployed()
                                            .filter(deployed -> !deployed.paused())
                                            .isPresent())
                    .collect(
                            Collectors.groupingBy(it ->
                                    Deployment.key(
                                            it.definition().herd(), it.definition().deployment())))
                    .values()
                    .forEach(jobs -> alerts.add(alert(kind, jobs)));
        }
        return alerts;
    }

    private boolean has(Job job, Notice.Kind kind) {
        JobState.Cause cause = snapshot.state(job).cause();
        if (kind == Notice.Kind.OUTDATED) {
            return cause == JobState.Cause.REPAIR || missed(job).isPresent();
        }
        // A failed workflow has its own alert.
        return cause == JobState.Cause.NEVER_BUILT
                && !job.definition().partition().isEmpty()
                && snapshot.graph().workflowOf(job).stream()
                        .noneMatch(it -> snapshot.state(it).state() == DatasetState.FAILED);
    }

    /** Regular runs do not apply missed rows, so they neither delay nor renew the alert. */
    private Optional<MissedRows> missed(Job job) {
        return snapshot.state(job).missed().stream().findFirst();
    }

    private Notice alert(Notice.Kind kind, List<Job> jobs) {
        Job last =
                Collections.max(
                        jobs,
                        Comparator.comparing((Job it) ->
                                        missed(it)
                                                .map(rows -> rows.period().until())
                                                .orElse(Instant.MIN))
                                .thenComparing(it -> it.definition().partition()));
        Deployment deployment = last.deployed().orElseThrow().deployment();
        String partition = last.definition().partition();
        long earlier = jobs.stream().map(it -> it.definition().partition()).distinct().count() - 1;
        Optional<MissedRows> missed = missed(last);
        String event =
                MissedRows.event(
                                jobs.stream()
                                        .flatMap(it -> snapshot.state(it).missed().stream())
                                        .toList())
                        .map(it -> Long.toString(it.toEpochMilli()))
                        .or(() -> last.built().map(EndedRun::run))
                        .orElse(partition);
        String text =
                kind == Notice.Kind.OUTDATED
                        ? "scenario '%s' is %s: %s"
                                .formatted(
                                        last.definition().scenario(),
                                        missed.filter(it -> it.kind() == MissedRows.Kind.LOST)
                                                        .isPresent()
                                                ? "incomplete"
                                                : "outdated",
                                        missed.map(MissedRows::reason)
                                                .orElse(snapshot.state(last).reason()))
                        : "no run has processed partition "
                                + partition
                                + (earlier > 0 ? " and " + earlier + " before it" : "");
        return new Notice(
                kind.text() + "/" + deployment.key() + "/" + event,
                kind,
                deployment.herd(),
                deployment.name(),
                "",
                text,
                now,
                deployment.node());
    }

    /** Returns the open alerts whose problems no longer exist. */
    List<Notice> resolved() {
        return snapshot.image().automation().notices().values().stream()
                .filter(it -> !it.acknowledged() && resolved(it))
                .toList();
    }

    private boolean resolved(Notice alert) {
        return switch (alert.kind()) {
            case REJECTED -> repaired(alert);
            case OUTDATED, INCOMPLETE -> jobs(alert).noneMatch(it -> has(it, alert.kind()));
            default -> false;
        };
    }

    private Stream<Job> jobs(Notice alert) {
        return snapshot.states().keySet().stream()
                .filter(it ->
                        it.definition().herd().equals(alert.herd())
                                && it.definition().deployment().equals(alert.about()));
    }

    /** If a run's rejected rows are not retained, nothing shows that they were repaired. */
    private boolean repaired(Notice alert) {
        List<String> rules =
                alert.knownCause().problems().stream()
                        .map(it -> it.substring(it.indexOf('/') + 1))
                        .toList();
        List<QuarantineService.OpenRows> runs =
                snapshot.rejected().stream()
                        .filter(it ->
                                it.run().herd().equals(alert.herd())
                                        && it.run()
                                                .scenario()
                                                .equals(alert.knownCause().scenario()))
                        .toList();
        return runs.stream().anyMatch(it -> it.run().run().equals(alert.run()))
                && runs.stream().allMatch(it -> Collections.disjoint(it.rules(), rules));
    }
}
