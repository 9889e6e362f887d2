package io.runink.observe.otlp;

import io.runink.api.run.RunIds;
import io.runink.api.run.RunReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a run to a trace. The run's stages are its child spans, slices are under the work stage,
 * and steps are under their slice. IDs derive from the run ID, so a run's trace is easy to find.
 * Pure.
 */
final class RunTrace {

    /** The name of the stage in which rows are processed; see {@link RunReport#stages}. */
    private static final String WORK = "work";

    private static final int INTERNAL = 1;
    private static final int ERROR = 2;
    private static final int SPAN_DIGITS = 16;

    private final RunReport report;
    private final String trace;
    private final List<Map<String, Object>> spans = new ArrayList<>();

    private RunTrace(RunReport report) {
        this.report = report;
        this.trace = RunIds.trace(report.run());
    }

    /**
     * Returns the export request for a run's trace.
     *
     * @param scenario the name of the run's scenario
     * @param end the time at which the run finished
     */
    static Map<String, Object> request(
            Map<String, String> resource, String scenario, RunReport report, Instant end) {
        RunTrace trace = new RunTrace(report);
        trace.run(scenario, end);
        return OtlpJson.request(resource, "resourceSpans", "scopeSpans", "spans", trace.spans);
    }

    private void run(String scenario, Instant end) {
        Instant start = end.minusMillis(report.millis());
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put("runink.run", report.run());
        attributes.put("runink.herd", report.herd());
        attributes.put("runink.status", report.status());
        attributes.put("runink.dag", report.dag());
        attributes.put("runink.rows.read", report.rows().read());
        attributes.put("runink.rows.written", report.rows().written());
        attributes.put("runink.rows.quarantined", report.rows().quarantined());
        attributes.put("runink.rows.filtered", report.rows().filtered());
        Map<String, Object> span = span("run " + scenario, "", start, end, attributes);
        if (!report.problems().isEmpty()) {
            span.put(
                    "status",
                    Map.of("code", ERROR, "message", report.problems().getFirst().code()));
        }
        Instant at = start;
        String work = "";
        Instant began = start;
        for (RunReport.Stage stage : report.stages()) {
            Instant next = at.plusNanos(stage.micros() * 1_000);
            span(stage.name(), report.run(), at, next, Map.of());
            if (stage.name().equals(WORK)) {
                work = stage.name();
                began = at;
            }
            at = next;
        }
        slices(work.isEmpty() ? report.run() : work, began);
    }

    private void slices(String parent, Instant began) {
        Map<String, List<RunReport.StepFigures>> slices = new LinkedHashMap<>();
        report.steps()
                .forEach(it -> slices.computeIfAbsent(it.slice(), _ -> new ArrayList<>()).add(it));
        slices.forEach((slice, steps) -> {
            RunReport.StepFigures first = steps.getFirst();
            Map<String, Object> attributes = new LinkedHashMap<>();
            attributes.put("process.pid", first.pid());
            attributes.put("runink.isolation", first.isolation());
            attributes.put("runink.memory.peak", first.memoryPeakBytes());
            attributes.put("runink.memory.limit", first.memoryLimitBytes());
            String name = "slice " + slice;
            long longest = steps.stream().mapToLong(RunReport.StepFigures::millis).max().orElse(0);
            span(name, parent, began, began.plusMillis(longest), attributes);
            steps.forEach(it -> step(it, name, began));
        });
    }

    private void step(RunReport.StepFigures step, String slice, Instant began) {
        span(
                "step " + step.step(),
                slice,
                began,
                began.plus(Duration.ofMillis(step.millis())),
                Map.of(
                        "runink.rows.in", step.rowsIn(),
                        "runink.rows.out", step.rowsOut(),
                        "runink.rows.rejected", step.rejected()));
    }

    /**
     * Adds a span.
     *
     * @param parent the parent's name, the run ID if the parent is the root, or empty for none
     */
    private Map<String, Object> span(
            String name,
            String parent,
            Instant start,
            Instant end,
            Map<String, ? extends Object> attributes) {
        Map<String, Object> span = new LinkedHashMap<>();
        span.put("traceId", trace);
        span.put("spanId", spanId(parent.isEmpty() ? report.run() : name));
        if (!parent.isEmpty()) {
            span.put("parentSpanId", spanId(parent));
        }
        span.put("name", name);
        span.put("kind", INTERNAL);
        span.put("startTimeUnixNano", OtlpJson.nanos(start));
        span.put("endTimeUnixNano", OtlpJson.nanos(end));
        span.put(
                "attributes",
                attributes.entrySet().stream()
                        .map(it -> OtlpJson.attribute(it.getKey(), it.getValue()))
                        .toList());
        spans.add(span);
        return span;
    }

    private String spanId(String name) {
        return RunIds.trace(report.run() + "/" + name).substring(0, SPAN_DIGITS);
    }
}
