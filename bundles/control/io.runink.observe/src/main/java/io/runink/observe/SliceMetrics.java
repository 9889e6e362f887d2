package io.runink.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.SliceMonitor;
import io.runink.api.slice.SliceMonitor.PoolFigures;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Metrics for slices by state, and for the use of the warm pool. */
final class SliceMetrics {

    private SliceMetrics() {}

    static void bind(MeterRegistry registry, SliceMonitor monitor) {
        for (LiveSlice.State state : LiveSlice.State.values()) {
            Gauge.builder("runink.slices", monitor, it -> count(it, state))
                    .description("Live slices")
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        claims(registry, monitor, "reused", PoolFigures::reused);
        claims(registry, monitor, "warm", PoolFigures::warm);
        claims(registry, monitor, "cold", PoolFigures::cold);
        claims(registry, monitor, "fallback", PoolFigures::fallbacks);
        FunctionCounter.builder(
                        "runink.slices.failed.checks", monitor, it -> it.pool().failedChecks())
                .description("Slices that were not reused because they failed the release check")
                .register(registry);
        Gauge.builder("runink.slices.parked", monitor, it -> it.pool().parkedBytes())
                .description("Memory used by idle and warm slices")
                .baseUnit("bytes")
                .register(registry);
    }

    private static double count(SliceMonitor monitor, LiveSlice.State state) {
        return monitor.slices().stream().filter(it -> it.state() == state).count();
    }

    private static void claims(
            MeterRegistry registry,
            SliceMonitor monitor,
            String start,
            ToDoubleFunction<PoolFigures> of) {
        FunctionCounter.builder("runink.slices.claims", monitor, it -> of.applyAsDouble(it.pool()))
                .description("Slices that were assigned work, by type of start")
                .tag("start", start)
                .register(registry);
    }
}
