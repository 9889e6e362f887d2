package io.runink.observe;

import io.runink.api.dag.Dag;
import io.runink.api.lineage.RunEvents;
import io.runink.api.run.RunReport;
import io.runink.observe.otlp.OtlpExporter;
import io.runink.observe.otlp.OtlpSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exports telemetry if the environment specifies a collector, and otherwise does nothing. */
@Component(service = RunEvents.class)
public final class OtlpComponent implements RunEvents {

    private static final Logger LOG = LoggerFactory.getLogger(OtlpComponent.class);

    private final @Nullable OtlpExporter exporter;

    @Activate
    public OtlpComponent(@Reference MetricsComponent metrics) {
        exporter = exporter(metrics);
    }

    private static @Nullable OtlpExporter exporter(MetricsComponent metrics) {
        try {
            return OtlpSettings.of(System.getenv())
                    .map(it ->
                            new OtlpExporter(
                                    it, metrics.metrics().map(Metrics::registry).orElse(null)))
                    .orElse(null);
        } catch (IllegalArgumentException e) {
            LOG.error("telemetry export is disabled: {}", e.getMessage());
            return null;
        }
    }

    @Override
    public void started(String run, String herd, Dag dag, Map<String, String> uris) {}

    @Override
    public void held(Dag dag, Map<String, String> uris, RunReport report) {}

    @Override
    public void ended(Dag dag, Map<String, String> uris, RunReport report) {
        if (exporter != null) {
            exporter.ended(dag.scenario(), report);
        }
    }

    @Deactivate
    void stop() {
        if (exporter != null) {
            exporter.close();
        }
    }
}
