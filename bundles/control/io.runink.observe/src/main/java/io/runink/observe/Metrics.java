package io.runink.observe;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.runink.api.lineage.RunEvents;
import io.runink.api.slice.SliceMonitor;
import java.time.InstantSource;

/** The meters of one process: run metrics and basic JVM metrics. */
final class Metrics implements AutoCloseable {

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final RunMetrics runs = new RunMetrics(registry);
    private final PipelineMetrics pipelines = new PipelineMetrics(registry);
    private final ConsumerMetrics consumers = new ConsumerMetrics(registry, InstantSource.system());

    Metrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections.bindTo(registry);
    }

    MeterRegistry registry() {
        return registry;
    }

    /** Returns the listener that must be notified of runs. */
    RunEvents runs() {
        return runs;
    }

    ConsumerMetrics consumers() {
        return consumers;
    }

    PipelineMetrics pipelines() {
        return pipelines;
    }

    /** Registers the slice metrics. */
    void slices(SliceMonitor monitor) {
        SliceMetrics.bind(registry, monitor);
    }

    /** Returns all meters in the Prometheus text format. */
    String scrape() {
        return registry.scrape();
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
