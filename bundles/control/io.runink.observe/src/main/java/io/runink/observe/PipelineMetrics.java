package io.runink.observe;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.runink.api.barn.Automation;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Metrics by pipeline and deployment. They are separate from those by herd, because further labels
 * would change the results of existing queries.
 */
final class PipelineMetrics {

    /** Number of combinations that get their own labels. Each has about fifteen series. */
    static final int PIPELINES = 1000;

    private static final String LAST_SUCCESS = "runink.pipeline.last.success.timestamp";

    private final MeterRegistry registry;
    private final Map<Tags, AtomicLong> lastSuccess = new HashMap<>();
    private final Set<Tags> known = new HashSet<>();

    PipelineMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Restores the series of the stored deployments, and the time of each last success. */
    synchronized void restore(Automation automation, Collection<RunRecord> runs) {
        dropGauges(it -> !it.isEmpty() && !automation.deployments().containsKey(it));
        automation.deployments().values().forEach(it -> deployed(it.deployment()));
        for (RunRecord run : runs) {
            Tags tags = tags(run.herd(), run.scenario(), deployment(run));
            RunReport report = run.report();
            if (report != null && run.status() == RunStatus.COMPLETED && live(run, automation)) {
                succeeded(tags, run.started().plusMillis(report.millis()));
            }
        }
    }

    /**
     * Starts a deployment's series at zero, because Prometheus detects no increase in the first
     * sample of a series, and cannot select a missing one.
     */
    synchronized void deployed(Deployment it) {
        succeeded(tags(it.herd(), it.scenario(), it.name()), Instant.EPOCH);
    }

    /** Drops the last success of a removed deployment, which would otherwise appear stale. */
    synchronized void removed(String herd, String name) {
        dropGauges(Deployment.key(herd, name)::equals);
    }

    private void dropGauges(Predicate<String> deployment) {
        for (Gauge gauge : registry.find(LAST_SUCCESS).gauges()) {
            String herd = Objects.requireNonNull(gauge.getId().getTag("herd"));
            String name = Objects.requireNonNull(gauge.getId().getTag("deployment"));
            if (deployment.test(name.isEmpty() ? "" : Deployment.key(herd, name))) {
                registry.remove(gauge);
                lastSuccess.remove(Tags.of(gauge.getId().getTags()));
            }
        }
    }

    /** Counts a finished run. The record is null if the Barn cannot be read. */
    synchronized void ended(
            String scenario,
            @Nullable RunRecord run,
            Automation automation,
            RunReport report,
            Instant now) {
        Tags tags = tags(report.herd(), scenario, deployment(run));
        runs(tags, report.status()).increment();
        Timer.builder("runink.pipeline.run.duration")
                .description("Wall-clock time from the request to the end of the run")
                .tags(tags)
                .register(registry)
                .record(Duration.ofMillis(report.millis()));
        rows(tags, "read").increment((double) report.rows().read());
        rows(tags, "quarantined").increment((double) report.rows().quarantined());
        rows(tags, "filtered").increment((double) report.rows().filtered());
        if (report.status().equals(RunStatus.COMPLETED.text())) {
            rows(tags, "written").increment((double) report.rows().written());
            if (run == null || live(run, automation)) {
                succeeded(tags, now);
            }
        }
    }

    private Tags tags(String herd, String scenario, String deployment) {
        Tags tags = labels(herd, scenario, deployment);
        if (known.size() >= PIPELINES && !known.contains(tags)) {
            return labels(RunMetrics.OTHER, RunMetrics.OTHER, RunMetrics.OTHER);
        }
        if (known.add(tags)) {
            Stream.of(RunStatus.COMPLETED, RunStatus.FAILED).forEach(it -> runs(tags, it.text()));
            Stream.of("read", "written", "quarantined", "filtered").forEach(it -> rows(tags, it));
        }
        return tags;
    }

    private static String deployment(@Nullable RunRecord run) {
        return Optional.ofNullable(run)
                .map(RunRecord::origin)
                .map(RunOrigin::deployment)
                .orElse("");
    }

    private static Tags labels(String herd, String scenario, String deployment) {
        return Tags.of("herd", herd, "pipeline", scenario, "deployment", deployment);
    }

    private Counter runs(Tags tags, String status) {
        return Counter.builder("runink.pipeline.runs")
                .description("Finished runs")
                .tags(tags.and("status", status))
                .register(registry);
    }

    private Counter rows(Tags tags, String kind) {
        return Counter.builder("runink.pipeline.rows." + kind)
                .description("Rows " + kind)
                .tags(tags)
                .register(registry);
    }

    /**
     * Whether a run shows that its pipeline's data is current. Replays and backfills load old data,
     * and a removed deployment has no last success.
     */
    private static boolean live(RunRecord run, Automation automation) {
        RunOrigin origin = run.origin();
        if (origin == null || origin.deployment().isEmpty()) {
            return origin == null || origin.replay() == null;
        }
        String key = Deployment.key(run.herd(), origin.deployment());
        QueuedRun queued = automation.queue().get(run.run());
        // A finished run does not record its backfill, which is then inferred.
        boolean backfill =
                queued != null
                        ? !queued.backfill().isEmpty()
                        : automation.backfills().values().stream()
                                .filter(it -> it.key().equals(key))
                                .filter(it -> !run.started().isBefore(it.asked()))
                                .anyMatch(it -> covers(it, origin.partition()));
        return origin.replay() == null && !backfill && automation.deployments().containsKey(key);
    }

    private static boolean covers(Backfill backfill, String partition) {
        return backfill.first().compareTo(partition) <= 0
                && partition.compareTo(backfill.last()) <= 0;
    }

    private void succeeded(Tags tags, Instant at) {
        lastSuccess
                .computeIfAbsent(tags, this::gauge)
                .accumulateAndGet(at.getEpochSecond(), Math::max);
    }

    /** Unlike a counter, a gauge logs a warning if it is registered twice. */
    private AtomicLong gauge(Tags tags) {
        AtomicLong seconds = new AtomicLong();
        Gauge.builder(LAST_SUCCESS, seconds, AtomicLong::get)
                .description("Unix time at which the latest completed run finished, or 0")
                .baseUnit("seconds")
                .tags(tags)
                .register(registry);
        return seconds;
    }
}
