package io.runink.operations.run;

import io.runink.api.run.RunIds;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the links to a run's trace and dashboard in external systems. The URL templates are
 * environment variables of the server.
 */
public final class RunLinks {

    /** The environment variable of each link. */
    private static final Map<String, String> VARIABLES =
            Map.of("trace", "RUNINK_TRACE_URL", "dashboard", "RUNINK_DASHBOARD_URL");

    /** Metrics are scraped at intervals, so a short run can fall between two samples. */
    private static final Duration MARGIN = Duration.ofMinutes(2);

    private RunLinks() {}

    /** Returns the configured links, by name. */
    public static SortedMap<String, String> of(RunRecord run, Map<String, String> environment) {
        SortedMap<String, String> links = new TreeMap<>();
        VARIABLES.forEach((name, variable) -> {
            String template = environment.getOrDefault(variable, "").strip();
            // The console renders them as links, and another scheme could execute a script.
            if (template.startsWith("https://") || template.startsWith("http://")) {
                links.put(name, filled(template, run));
            }
        });
        return links;
    }

    private static String filled(String template, RunRecord run) {
        RunReport report = run.report();
        Instant from = run.started().minus(MARGIN);
        String to =
                report == null
                        ? "now"
                        : String.valueOf(
                                run.started()
                                        .plusMillis(report.millis())
                                        .plus(MARGIN)
                                        .toEpochMilli());
        return template.replace("{trace}", RunIds.trace(run.run()))
                .replace("{run}", encoded(run.run()))
                .replace("{herd}", encoded(run.herd()))
                .replace("{from}", String.valueOf(from.toEpochMilli()))
                .replace("{to}", to);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
