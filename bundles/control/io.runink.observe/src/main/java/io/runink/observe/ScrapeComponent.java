package io.runink.observe;

import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the metrics endpoint in a server. A port change applies immediately and resets no meter. */
@Component(
        service = ScrapeComponent.class,
        immediate = true,
        configurationPid = ScrapeComponent.PID)
@Designate(ocd = ScrapeComponent.Config.class)
public final class ScrapeComponent {

    static final String PID = "io.runink.observe";

    /** The address to listen on. It is not a setting, because settings are integers. */
    private static final String HOST = "RUNINK_METRICS_HOST";

    private static final Logger LOG = LoggerFactory.getLogger(ScrapeComponent.class);

    /** The endpoint settings. {@code $_$} stands for a hyphen. */
    @ObjectClassDefinition(name = "Metrics", description = "Prometheus endpoint of a server")
    @interface Config {
        @AttributeDefinition(
                name = "metrics-port",
                description =
                        "TCP port, or 0 for any free port; the port in use is"
                                + " written to run/metrics.url in the home",
                min = "0",
                max = "65535")
        int metrics$_$port() default 9464;
    }

    private final @Nullable ScrapeEndpoint endpoint;

    @Activate
    public ScrapeComponent(
            @Reference KernelInfo kernel, @Reference MetricsComponent metrics, Config config) {
        endpoint =
                metrics.metrics().map(it -> open(config.metrics$_$port(), kernel, it)).orElse(null);
    }

    private static @Nullable ScrapeEndpoint open(int port, KernelInfo kernel, Metrics metrics) {
        String host = System.getenv().getOrDefault(HOST, "").strip();
        try {
            ScrapeEndpoint opened =
                    ScrapeEndpoint.open(
                            host.isEmpty() ? "127.0.0.1" : host,
                            port,
                            kernel.home().resolve("run/metrics.url"),
                            metrics::scrape);
            LOG.info("serving metrics at {}", opened.url());
            return opened;
        } catch (RuninkException e) {
            LOG.error("{}", e.getMessage());
            return null;
        }
    }

    @Deactivate
    void stop() {
        if (endpoint != null) {
            endpoint.close();
        }
    }
}
