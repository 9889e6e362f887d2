package io.runink.observe.otlp;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Converts a registry's meters to OTLP, with values accumulated since the process started. Pure.
 */
final class MeterExport {

    /** Cumulative temporality: counts are since the process started, not since the last export. */
    private static final int CUMULATIVE = 2;

    private final String start;
    private final String now;

    private MeterExport(Instant start, Instant now) {
        this.start = OtlpJson.nanos(start);
        this.now = OtlpJson.nanos(now);
    }

    static Map<String, Object> request(
            Map<String, String> resource, MeterRegistry registry, Instant start, Instant now) {
        MeterExport export = new MeterExport(start, now);
        List<Map<String, Object>> metrics =
                registry.getMeters().stream().map(export::metric).filter(Objects::nonNull).toList();
        return OtlpJson.request(
                resource, "resourceMetrics", "scopeMetrics", "metrics", List.copyOf(metrics));
    }

    private @Nullable Map<String, Object> metric(Meter meter) {
        return switch (meter) {
            case Counter counter -> sum(meter, counter.count());
            case FunctionCounter counter -> sum(meter, counter.count());
            case TimeGauge gauge -> gauge(meter, gauge.value(TimeUnit.SECONDS));
            case Gauge gauge -> gauge(meter, gauge.value());
            case Timer timer -> histogram(timer);
            default -> null;
        };
    }

    private @Nullable Map<String, Object> sum(Meter meter, double value) {
        Map<String, Object> sum =
                Map.of(
                        "aggregationTemporality",
                        CUMULATIVE,
                        "isMonotonic",
                        true,
                        "dataPoints",
                        List.of(point(meter, value)));
        return Double.isFinite(value) ? metric(meter, "sum", sum) : null;
    }

    /** Skips non-finite values, which JSON cannot represent. */
    private @Nullable Map<String, Object> gauge(Meter meter, double value) {
        return Double.isFinite(value)
                ? metric(meter, "gauge", Map.of("dataPoints", List.of(point(meter, value))))
                : null;
    }

    private Map<String, Object> histogram(Timer timer) {
        HistogramSnapshot snapshot = timer.takeSnapshot();
        List<Double> bounds = new ArrayList<>();
        List<String> counts = new ArrayList<>();
        double before = 0;
        for (CountAtBucket bucket : snapshot.histogramCounts()) {
            if (Double.isFinite(bucket.bucket())) {
                bounds.add(bucket.bucket(TimeUnit.SECONDS));
                counts.add(Long.toString(Math.round(bucket.count() - before)));
                before = bucket.count();
            }
        }
        counts.add(Long.toString(Math.round(snapshot.count() - before)));
        Map<String, Object> point = new LinkedHashMap<>(point(timer));
        point.put("count", Long.toString(snapshot.count()));
        point.put("sum", snapshot.total(TimeUnit.SECONDS));
        point.put("explicitBounds", bounds);
        point.put("bucketCounts", counts);
        return metric(
                timer,
                "histogram",
                Map.of("aggregationTemporality", CUMULATIVE, "dataPoints", List.of(point)));
    }

    private static Map<String, Object> metric(Meter meter, String kind, Map<String, Object> data) {
        Meter.Id id = meter.getId();
        Map<String, Object> metric = new LinkedHashMap<>();
        metric.put("name", id.getName());
        metric.put("description", Objects.requireNonNullElse(id.getDescription(), ""));
        metric.put("unit", meter instanceof Timer ? "s" : unit(id));
        metric.put(kind, data);
        return metric;
    }

    private static String unit(Meter.Id id) {
        String unit = Objects.requireNonNullElse(id.getBaseUnit(), "");
        return unit.equals("bytes") ? "By" : unit.equals("seconds") ? "s" : unit;
    }

    private Map<String, Object> point(Meter meter, double value) {
        Map<String, Object> point = new LinkedHashMap<>(point(meter));
        point.put("asDouble", value);
        return point;
    }

    private Map<String, Object> point(Meter meter) {
        return Map.of(
                "startTimeUnixNano",
                start,
                "timeUnixNano",
                now,
                "attributes",
                meter.getId().getTags().stream()
                        .map(it -> OtlpJson.attribute(it.getKey(), it.getValue()))
                        .toList());
    }
}
