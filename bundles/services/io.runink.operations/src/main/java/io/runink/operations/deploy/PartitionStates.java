package io.runink.operations.deploy;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partitions;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.Workflow;
import io.runink.service.ServiceError;
import io.runink.service.deploy.DeploymentDetail.FailedPartitions;
import io.runink.service.deploy.DeploymentService.PartitionList;
import io.runink.service.deploy.DeploymentService.PartitionQuery;
import io.runink.service.deploy.PartitionStatus;
import io.runink.service.deploy.PartitionStatus.PartitionState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the state of each partition of a deployment from its latest attempt. Has no effects. */
public final class PartitionStates {

    /** Five years of days, or eleven weeks of hours. */
    private static final int LISTED_MAX = 2_000;

    private static final int LISTED_BY_DEFAULT = 31;
    private static final int LATEST_FAILURES = 5;

    private final Deployed deployed;
    private final Deployment deployment;
    private final Partitions calendar;
    private final boolean incomplete;
    private final NavigableMap<String, Attempt> attempts = new TreeMap<>();

    private record Attempt(Instant at, PartitionState state, @Nullable String run, String reason) {}

    PartitionStates(Deployed deployed, PartitionRuns runs, Partitions calendar) {
        this.deployed = deployed;
        this.deployment = deployed.deployment();
        this.calendar = calendar;
        this.incomplete = runs.incomplete();
        // Only failures are read from the history, so any completed run counts as a later one.
        runs.failed().getOrDefault(deployment.key(), List.of()).stream()
                .filter(it -> !complete(it.partition()))
                .forEach(this::addRun);
        List<RunRecord> recent = runs.recent().getOrDefault(deployment.key(), List.of());
        if (deployment.workflow().isEmpty()) {
            recent.forEach(this::addRun);
        }
        runs.automation().workflows().values().stream()
                .filter(it -> Deployment.key(it.herd(), it.deployment()).equals(deployment.key()))
                .filter(it -> it.launch().origin().asDeployed())
                .forEach(this::addWorkflow);
        deployed.moments().latest().stream()
                .filter(it -> it.reason() == Moments.Reason.REFUSED)
                .forEach(this::addRefusal);
        runs.automation().backfills().values().stream()
                .filter(it -> it.key().equals(deployment.key()))
                .forEach(it -> addBackfill(it, recent));
    }

    private void addRun(RunRecord run) {
        add(run.partition(), run.started(), run.status(), run.run(), reason(run));
    }

    private static String reason(RunRecord run) {
        RunReport report = run.report();
        return report == null || report.problems().isEmpty()
                ? ""
                : report.problems().getFirst().text();
    }

    private void addWorkflow(Workflow workflow) {
        String reason =
                workflow.firstFailure()
                        .map(it ->
                                "%s (scenario '%s')"
                                        .formatted(
                                                workflow.part(it).reason(),
                                                workflow.member(it).step().scenario()))
                        .orElse("");
        add(
                workflow.launch().origin().partition(),
                Objects.requireNonNullElse(workflow.ended(), Instant.MAX),
                workflow.status(),
                workflow.id(),
                reason);
    }

    private void addRefusal(Moments.Decided refusal) {
        String key = calendar.of(deployment, refusal).map(PartitionKey::text).orElse("");
        if (!complete(key)) {
            add(key, refusal.span().last(), RunStatus.FAILED, null, refusal.detail());
        }
    }

    /** The Barn removes a failure from a backfill as soon as any run completes the partition. */
    private void addBackfill(Backfill backfill, List<RunRecord> recent) {
        for (PartitionKey key : backfill.failed().keys().toList()) {
            // This is either an error or the ID of a run, and is stored only for the last failures.
            String stored = backfill.reasons().getOrDefault(key.text(), "");
            if (stored.isEmpty() || stored.startsWith("RNK-")) {
                add(key.text(), backfill.asked(), RunStatus.FAILED, null, stored);
            } else {
                String reason =
                        recent.stream()
                                .filter(it -> it.run().equals(stored))
                                .map(PartitionStates::reason)
                                .findFirst()
                                .orElse("");
                add(key.text(), backfill.asked(), RunStatus.FAILED, stored, reason);
            }
        }
    }

    private void add(
            String key, Instant at, RunStatus status, @Nullable String run, String reason) {
        // A cancellation neither causes nor clears a failure.
        if (status == RunStatus.CANCELLED
                || PartitionKey.parse(key).filter(deployment.rules().partition()::has).isEmpty()) {
            return;
        }
        PartitionState state =
                switch (status) {
                    case COMPLETED -> PartitionState.COMPLETED;
                    case FAILED -> PartitionState.FAILED;
                    case HELD -> PartitionState.HELD;
                    default -> PartitionState.RUNNING;
                };
        attempts.merge(
                key,
                new Attempt(status.ended() ? at : Instant.MAX, state, run, reason),
                BinaryOperator.maxBy(Comparator.comparing(Attempt::at)));
    }

    private boolean complete(String key) {
        return PartitionKey.parse(key).filter(deployed.complete()::contains).isPresent();
    }

    private PartitionKey keyAt(Instant moment) {
        return calendar.of(deployment, moment).orElseThrow();
    }

    private Stream<String> failedKeys() {
        return attempts.entrySet().stream()
                .filter(it -> it.getValue().state() == PartitionState.FAILED)
                .map(Map.Entry::getKey);
    }

    FailedPartitions failures() {
        List<String> keys = failedKeys().toList();
        return new FailedPartitions(
                keys.size(), statuses(keys, LATEST_FAILURES).reversed(), incomplete);
    }

    /** Returns the selected partitions. */
    public PartitionList list(PartitionQuery query, Instant now) {
        ChronoUnit unit = deployment.rules().partition().unit();
        PartitionKey last =
                query.to().isEmpty() ? keyAt(now) : bound("--to", query.to()).last(unit);
        PartitionKey first =
                query.from().isEmpty()
                        ? last.plus(1 - LISTED_BY_DEFAULT)
                        : bound("--from", query.from()).first(unit);
        List<String> keys =
                query.failed()
                        ? failedKeys()
                                .filter(it ->
                                        query.from().isEmpty() || it.compareTo(first.text()) >= 0)
                                .filter(it ->
                                        query.to().isEmpty() || it.compareTo(last.text()) <= 0)
                                .toList()
                        : between(first, last, now);
        return new PartitionList(statuses(keys, LISTED_MAX), keys.size(), incomplete);
    }

    /** The neighbors of a bound are computed, and keys have years of four digits. */
    private static PartitionKey bound(String option, String text) {
        PartitionKey key = NewBackfill.key(option, text);
        if (key.start().getYear() < 1000 || key.start().getYear() > 9000) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '%s' is '%s', expected a year from 1000 to 9000"
                            .formatted(option, text),
                    "correct the year");
        }
        return key;
    }

    private List<String> between(PartitionKey first, PartitionKey last, Instant now) {
        long size = first.unit().between(first.start(), last.start()) + 1;
        if (size < 1 || size > LISTED_MAX) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the range '%s' to '%s' is empty, or has more than %d partitions"
                            .formatted(first, last, LISTED_MAX),
                    "correct '--from' or '--to'");
        }
        Set<PartitionKey> due = Set.copyOf(calendar.between(deployment, first, last, now));
        return LongStream.range(0, size)
                .mapToObj(first::plus)
                .filter(it ->
                        due.contains(it)
                                || attempts.containsKey(it.text())
                                || deployed.complete().contains(it))
                .map(PartitionKey::text)
                .toList();
    }

    private List<PartitionStatus> statuses(List<String> keys, int limit) {
        return keys.stream().skip(Math.max(0, keys.size() - limit)).map(this::status).toList();
    }

    private PartitionStatus status(String key) {
        Attempt attempt = attempts.get(key);
        if (attempt != null) {
            return new PartitionStatus(
                    key, attempt.state().text(), attempt.run(), attempt.reason());
        }
        PartitionState state = complete(key) ? PartitionState.COMPLETED : PartitionState.MISSING;
        String awaited = deployed.moments().news().knownBacklog().reasons().get(key);
        return new PartitionStatus(
                key, state.text(), null, awaited == null ? "" : "waits for " + awaited);
    }
}
