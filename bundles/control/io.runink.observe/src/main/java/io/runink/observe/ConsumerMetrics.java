package io.runink.observe;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.runink.service.consumer.ConsumerFigures.Figures;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The lag and the retained log of each consumer of a change log. Unknown figures have no series.
 */
final class ConsumerMetrics {

    private final MultiGauge lag;
    private final MultiGauge retained;
    private final InstantSource clock;
    private final Map<Tags, Figures> latest = new ConcurrentHashMap<>();

    ConsumerMetrics(MeterRegistry registry, InstantSource clock) {
        this.clock = clock;
        this.lag =
                MultiGauge.builder("runink.consumer.lag")
                        .description("Time since all changes were last read")
                        .baseUnit("seconds")
                        .register(registry);
        this.retained =
                MultiGauge.builder("runink.consumer.retained")
                        .description("Change log that the source database retains")
                        .baseUnit("bytes")
                        .register(registry);
    }

    /** Replaces all figures. The lag continues to grow between calls. */
    synchronized void update(List<Figures> all) {
        all.forEach(it -> latest.put(tags(it), it));
        latest.values().retainAll(all);
        register(lag, this::lag);
        register(retained, it -> it.retainedBytes() < 0 ? Double.NaN : (double) it.retainedBytes());
    }

    private double lag(Figures of) {
        Instant complete = of.complete();
        return complete == null
                ? Double.NaN
                : Math.max(0, clock.millis() - complete.toEpochMilli()) / 1000.0;
    }

    private void register(MultiGauge gauge, Function<Figures, Double> value) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        latest.forEach((tags, figures) -> {
            if (!value.apply(figures).isNaN()) {
                rows.add(
                        MultiGauge.Row.of(
                                tags, () -> value.apply(latest.getOrDefault(tags, figures))));
            }
        });
        gauge.register(rows);
    }

    private static Tags tags(Figures of) {
        return Tags.of("herd", of.herd(), "pipeline", of.scenario(), "consumer", of.name());
    }
}
