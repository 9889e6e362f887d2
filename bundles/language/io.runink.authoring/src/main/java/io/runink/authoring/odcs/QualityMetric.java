package io.runink.authoring.odcs;

import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;

/** The metrics of the ODCS quality library. */
public final class QualityMetric {

    public static final List<String> NAMES =
            List.of("nullValues", "missingValues", "invalidValues", "duplicateValues", "rowCount");

    /** Maps the rule names of version 3.0 to metrics. */
    private static final Map<String, String> EARLIER =
            Map.of(
                    "nullCheck", "nullValues",
                    "validValues", "invalidValues",
                    "duplicateCount", "duplicateValues",
                    "duplicateValues", "duplicateValues",
                    "rowCount", "rowCount");

    private QualityMetric() {}

    /** Returns a rule's metric. An unknown name is returned unchanged. */
    public static String of(Mapping rule) {
        String metric = rule.text("metric");
        String earlier = rule.text("rule");
        return metric.isEmpty() ? EARLIER.getOrDefault(earlier, earlier) : metric;
    }
}
