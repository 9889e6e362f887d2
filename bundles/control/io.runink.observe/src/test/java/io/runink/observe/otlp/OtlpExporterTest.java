package io.runink.observe.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.trace.v1.Span;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses a collector on loopback that parses with the official protocol definition. */
final class OtlpExporterTest {

    private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    private HttpServer collector;
    private volatile int status = 200;

    private record Received(String path, String secret, String body) {}

    @BeforeEach
    void listen() throws IOException {
        collector =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext(
                "/",
                exchange -> {
                    String body =
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8);
                    received.add(
                            new Received(
                                    exchange.getRequestURI().getPath(),
                                    exchange.getRequestHeaders().getFirst("x-key"),
                                    body));
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        collector.start();
    }

    @AfterEach
    void close() {
        collector.stop(0);
    }

    private OtlpSettings settings() {
        String endpoint = "http://127.0.0.1:" + collector.getAddress().getPort() + "/";
        return OtlpSettings.of(
                        Map.of(
                                "OTEL_EXPORTER_OTLP_ENDPOINT",
                                endpoint,
                                "OTEL_EXPORTER_OTLP_HEADERS",
                                "x-key=a%20b,other=1"))
                .orElseThrow();
    }

    private static RunReport report() {
        RunReport.StepFigures step =
                new RunReport.StepFigures(
                        "filter", "steps", 42, 0, "full", 10, 9, 1, 1, 30, 1000, 2000, 0,
                        List.of());
        return new RunReport(
                "20261220-120000-abcde",
                "sales",
                "completed",
                "sha256:d",
                "full",
                new RunReport.Rows(10, 9, 1, 0),
                List.of(step),
                List.of(),
                null,
                100,
                List.of(),
                List.of(),
                List.of(),
                List.of(
                        new RunReport.Stage("schedule", 20_000),
                        new RunReport.Stage("work", 70_000)),
                List.of());
    }

    @Test
    void aRunIsATraceOfStagesSlicesAndSteps() throws Exception {
        try (OtlpExporter exporter = new OtlpExporter(settings(), null)) {
            exporter.ended("Settle", report());
        }

        Received request = received.poll(10, TimeUnit.SECONDS);
        assertThat(request.path()).isEqualTo("/v1/traces");
        assertThat(request.secret()).isEqualTo("a b");
        ExportTraceServiceRequest.Builder traces = ExportTraceServiceRequest.newBuilder();
        parse(request.body(), traces);
        List<Span> spans = traces.getResourceSpans(0).getScopeSpans(0).getSpansList();
        Map<Object, Span> byId =
                spans.stream().collect(Collectors.toMap(Span::getSpanId, it -> it));
        assertThat(spans)
                .extracting(it ->
                        it.getName()
                                + " < "
                                + (byId.containsKey(it.getParentSpanId())
                                        ? byId.get(it.getParentSpanId()).getName()
                                        : ""))
                .containsExactly(
                        "run Settle < ",
                        "schedule < run Settle",
                        "work < run Settle",
                        "slice steps < work",
                        "step filter < slice steps");
        Span run = spans.getFirst();
        assertThat(run.getEndTimeUnixNano() - run.getStartTimeUnixNano())
                .isEqualTo(Duration.ofMillis(100).toNanos());
        // The protocol encodes IDs in JSON as hexadecimal; Protocol Buffers use Base64.
        assertThat(Base64.getEncoder().encodeToString(run.getTraceId().toByteArray()))
                .isEqualTo(RunIds.trace("20261220-120000-abcde"));
    }

    @Test
    void metersAreSentWithTheirKind() throws Exception {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        registry.counter("runink.runs", "herd", "sales").increment(3);
        registry.gauge("runink.slices", 2);
        registry.gauge("no.number", Double.NaN);
        registry.timer("runink.run.duration").record(Duration.ofMillis(1500));

        new OtlpExporter(settings(), registry).close();

        ExportMetricsServiceRequest.Builder metrics = ExportMetricsServiceRequest.newBuilder();
        parse(received.poll(10, TimeUnit.SECONDS).body(), metrics);
        Map<String, Metric> byName =
                metrics.getResourceMetrics(0).getScopeMetrics(0).getMetricsList().stream()
                        .collect(Collectors.toMap(Metric::getName, it -> it));
        assertThat(byName).containsOnlyKeys("runink.runs", "runink.slices", "runink.run.duration");
        Metric runs = Objects.requireNonNull(byName.get("runink.runs"));
        assertThat(runs.getSum().getDataPoints(0).getAsDouble()).isEqualTo(3);
        assertThat(runs.getSum().getIsMonotonic()).isTrue();
        Metric duration = Objects.requireNonNull(byName.get("runink.run.duration"));
        assertThat(duration.getHistogram().getDataPoints(0).getSum()).isEqualTo(1.5);
    }

    private static void parse(String json, com.google.protobuf.Message.Builder into)
            throws InvalidProtocolBufferException {
        JsonFormat.parser().merge(json, into);
    }

    @Test
    void settingsAreThoseOfOpenTelemetry() {
        assertThat(OtlpSettings.of(Map.of())).isEmpty();
        assertThat(
                        OtlpSettings.of(
                                Map.of(
                                        "OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1",
                                        "OTEL_SDK_DISABLED", "true")))
                .isEmpty();
        assertThatThrownBy(() ->
                        OtlpSettings.of(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "127.0.0.1:4318")))
                .hasMessageContaining("http://127.0.0.1:4318");
        assertThatThrownBy(() ->
                        OtlpSettings.of(
                                Map.of(
                                        "OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1",
                                        "OTEL_EXPORTER_OTLP_PROTOCOL", "grpc")))
                .hasMessageContaining("http/json");
    }

    @Test
    void aSignalsOwnVariablesAndTheResourceAttributesApply() throws Exception {
        String url = "http://127.0.0.1:" + collector.getAddress().getPort();
        OtlpSettings settings =
                OtlpSettings.of(
                                Map.of(
                                        "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", url + "/spans",
                                        "OTEL_EXPORTER_OTLP_HEADERS", "x-key=common",
                                        "OTEL_EXPORTER_OTLP_TRACES_HEADERS", "x-key=own",
                                        "OTEL_RESOURCE_ATTRIBUTES",
                                                "service.name=etl,host.name=n%201"))
                        .orElseThrow();
        try (OtlpExporter exporter = new OtlpExporter(settings, new SimpleMeterRegistry())) {
            exporter.ended("Settle", report());
        }

        Received request = received.poll(10, TimeUnit.SECONDS);
        assertThat(request.path()).isEqualTo("/spans");
        assertThat(request.secret()).isEqualTo("own");
        ExportTraceServiceRequest.Builder traces = ExportTraceServiceRequest.newBuilder();
        parse(request.body(), traces);
        assertThat(traces.getResourceSpans(0).getResource().getAttributesList())
                .extracting(it -> it.getKey() + "=" + it.getValue().getStringValue())
                .containsExactlyInAnyOrder("service.name=etl", "host.name=n 1");
        assertThat(received).isEmpty();
    }
}
