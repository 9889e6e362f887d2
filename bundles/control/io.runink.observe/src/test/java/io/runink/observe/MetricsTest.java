package io.runink.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.runink.api.barn.Automation;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.DlqFigures;
import io.runink.api.run.RunReport.Rows;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.SliceMonitor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class MetricsTest {

    private static final Deployment DAILY =
            new Deployment(
                    "farm",
                    "daily",
                    "A \"b\"",
                    "d",
                    new Trigger("every hour", Trigger.UTC, Duration.ZERO),
                    Rules.STANDARD,
                    "n1",
                    "/",
                    new TreeMap<>(),
                    new TreeMap<>(),
                    null,
                    "");

    private static final Automation DEPLOYED =
            Automation.NONE.deployed(
                    new TreeMap<>(
                            Map.of(
                                    DAILY.key(),
                                    new Deployed(
                                            DAILY,
                                            false,
                                            Instant.EPOCH,
                                            Moments.after(Instant.EPOCH)))));

    private final Metrics metrics = new Metrics();

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void anEndedRunIsCountedWithItsRowsAndViolations() {
        metrics.runs().started("r1", "farm", dag(), Map.of());
        assertThat(metrics.scrape()).contains("runink_runs_running 1.0");

        ended("r1", "farm", Map.of("price.required", 3L));
        assertThat(metrics.scrape())
                .contains("runink_runs_running 0.0")
                .contains("runink_runs_total{herd=\"farm\",status=\"completed\"} 1.0")
                .contains("runink_rows_read_total{herd=\"farm\"} 10.0")
                .contains("runink_rows_written_total{herd=\"farm\"} 6.0")
                .contains("runink_rows_quarantined_total{herd=\"farm\"} 3.0")
                .contains("runink_rows_filtered_total{herd=\"farm\"} 1.0")
                .contains("runink_rule_violations_total{herd=\"farm\",rule=\"price.required\"} 3.0")
                .contains("runink_run_duration_seconds_count")
                .contains("runink_run_duration_seconds_bucket");
    }

    @Test
    void claimsAreCountedByHowTheirSlicesStarted() {
        SliceMonitor monitor =
                new SliceMonitor() {
                    @Override
                    public List<LiveSlice> slices() {
                        return List.of();
                    }

                    @Override
                    public PoolFigures pool() {
                        return new PoolFigures(7, 2, 1, 100, 56, 11, 3, "");
                    }
                };
        metrics.slices(monitor);

        assertThat(metrics.scrape())
                .contains("runink_slices{state=\"parked\"} 0.0")
                .contains("runink_slices_claims_total{start=\"warm\"} 7.0")
                .contains("runink_slices_claims_total{start=\"reused\"} 11.0")
                .contains("runink_slices_failed_checks_total 3.0")
                .contains("runink_slices_claims_total{start=\"cold\"} 2.0")
                .contains("runink_slices_claims_total{start=\"fallback\"} 1.0")
                .contains("runink_slices_parked_bytes 56.0");
    }

    @Test
    void theSeriesOfRulesAndHerdsAreBounded() {
        for (int i = 0; i < RunMetrics.RULES + 50; i++) {
            ended("r" + i, "farm", Map.of("c" + i + ".type", 1L));
        }
        for (int i = 0; i < RunMetrics.HERDS + 50; i++) {
            ended("s" + i, "herd-" + i, Map.of());
        }

        String scrape = metrics.scrape();
        assertThat(scrape)
                .contains("runink_rule_violations_total{herd=\"farm\",rule=\"other\"} 50.0")
                .contains("runink_rows_read_total{herd=\"other\"} 510.0");
        assertThat(scrape.lines().filter(it -> it.startsWith("runink_rule_violations_total")))
                .hasSize(RunMetrics.RULES + 1);
    }

    @Test
    void theJvmTellsItsBasics() {
        assertThat(metrics.scrape())
                .contains("jvm_memory_used_bytes")
                .contains("jvm_threads_live_threads")
                .contains("process_uptime_seconds")
                .contains("process_cpu_usage");
    }

    @Test
    void aDeploymentHasItsOwnSeriesAndAFailureDoesNotAdvanceItsLastSuccess() {
        metrics.pipelines().restore(DEPLOYED, List.of(stored("2027-03-28", 100)));
        String labels = "{deployment=\"daily\",herd=\"farm\",pipeline=\"A \\\"b\\\"\"";
        assertThat(metrics.scrape())
                .contains("runink_pipeline_runs_total" + labels + ",status=\"failed\"} 0.0");

        metrics.pipelines()
                .ended(
                        "A \"b\"",
                        stored("", 200),
                        DEPLOYED,
                        report("r2", "farm", "failed", Map.of()),
                        Instant.now());

        assertThat(metrics.scrape())
                .contains("runink_pipeline_runs_total" + labels + ",status=\"failed\"} 1.0")
                .contains("runink_pipeline_rows_quarantined_total" + labels + "} 3.0")
                .contains("runink_pipeline_rows_written_total" + labels + "} 0.0")
                .contains("runink_pipeline_run_duration_seconds_sum" + labels + "} 1.5")
                .contains("runink_pipeline_last_success_timestamp_seconds" + labels + "} 101.0");
    }

    @Test
    void aDeploymentHasALastSuccessFromItsCreationToItsRemoval() {
        metrics.pipelines().deployed(DAILY);
        assertThat(lastSuccess()).containsExactly("0.0");
        assertThat(metrics.scrape()).contains("status=\"failed\"} 0.0");

        metrics.pipelines().restore(DEPLOYED, List.of(stored("", 100)));
        metrics.pipelines().deployed(DAILY);
        assertThat(lastSuccess()).containsExactly("101.0");

        metrics.pipelines().removed("farm", "daily");
        assertThat(lastSuccess()).isEmpty();
        metrics.pipelines().deployed(DAILY);
        assertThat(lastSuccess()).containsExactly("0.0");

        metrics.pipelines().restore(Automation.NONE, List.of(stored("", 100)));
        assertThat(lastSuccess()).isEmpty();
    }

    @Test
    void theLastSuccessIsRegisteredOnce() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        PipelineMetrics pipelines = new PipelineMetrics(registry);
        pipelines.deployed(DAILY);
        assertThat(registry.find("runink.pipeline.last.success.timestamp").gauges()).hasSize(1);
        // A second registration would now add the gauge again, instead of logging a warning.
        registry.clear();

        pipelines.restore(DEPLOYED, List.of(stored("", 100)));

        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void aBackfillDoesNotAdvanceTheLastSuccess() {
        Backfill backfill =
                new Backfill(
                        "b1",
                        DAILY,
                        new PartitionKey("2027-03-01"),
                        new PartitionKey("2027-03-28"),
                        1,
                        true,
                        Instant.ofEpochSecond(150));
        Automation filling = DEPLOYED.filling(new TreeMap<>(Map.of("b1", backfill)));

        metrics.pipelines()
                .restore(filling, List.of(stored("2027-03-28", 100), stored("2027-03-01", 200)));
        assertThat(lastSuccess()).containsExactly("101.0");

        metrics.pipelines().restore(filling, List.of(stored("2027-03-29", 300)));
        assertThat(lastSuccess()).containsExactly("301.0");
    }

    private List<String> lastSuccess() {
        return metrics.scrape()
                .lines()
                .filter(it -> it.startsWith("runink_pipeline_last_success"))
                .map(it -> it.substring(it.lastIndexOf(' ') + 1))
                .toList();
    }

    /** Returns a completed run of {@link #DAILY}. */
    private static RunRecord stored(String partition, long started) {
        return new RunRecord(
                "r1",
                "farm",
                DAILY.scenario(),
                "d",
                List.of(),
                Instant.ofEpochSecond(started),
                RunStatus.COMPLETED,
                List.of(),
                report("r1", "farm", "completed", Map.of()),
                new RunOrigin(
                        "daily",
                        partition,
                        "",
                        "/",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        ""));
    }

    @Test
    void theNumberOfPipelineSeriesIsLimited() {
        for (int i = 0; i < PipelineMetrics.PIPELINES + 5; i++) {
            metrics.pipelines()
                    .ended(
                            "p" + i,
                            null,
                            Automation.NONE,
                            report("r", "farm", "completed", Map.of()),
                            Instant.EPOCH);
        }

        assertThat(
                        metrics.scrape()
                                .lines()
                                .filter(it -> it.startsWith("runink_pipeline_rows_read")))
                .hasSize(PipelineMetrics.PIPELINES + 1)
                .anyMatch(it -> it.endsWith("pipeline=\"other\"} 50.0"));
    }

    private void ended(String run, String herd, Map<String, Long> byRule) {
        metrics.runs().ended(dag(), Map.of(), report(run, herd, "completed", byRule));
    }

    private static RunReport report(
            String run, String herd, String status, Map<String, Long> byRule) {
        return new RunReport(
                run,
                herd,
                status,
                "sha256:d",
                "process",
                new Rows(10, 6, 3, 1),
                List.of(),
                List.of(),
                new DlqFigures("", 3, new TreeMap<>(byRule)),
                1500,
                List.of());
    }

    private static Dag dag() {
        Field field = new Field("a", "a", DataType.of(DataType.Kind.STRING), false, null, null);
        Contract contract =
                new Contract(
                        "A", "a", "1.0.0", "", "A", List.of(field), List.of(), null, null, null);
        return new Dag(
                Dag.FORMAT,
                "s",
                "farm",
                new TreeMap<>(),
                List.of(contract),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>());
    }
}
