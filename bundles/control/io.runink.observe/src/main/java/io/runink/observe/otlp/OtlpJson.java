package io.runink.observe.otlp;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The OTLP JSON structures that traces and metrics share. */
final class OtlpJson {

    private static final Map<String, Object> SCOPE = Map.of("name", "io.runink");

    private OtlpJson() {}

    /** Returns an attribute. Numbers and booleans retain their type. */
    static Map<String, Object> attribute(String key, Object value) {
        Map<String, Object> typed =
                switch (value) {
                    // The Protocol Buffers JSON mapping encodes 64-bit integers as strings.
                    case Long number -> Map.of("intValue", number.toString());
                    case Boolean flag -> Map.of("boolValue", flag);
                    default -> Map.of("stringValue", value.toString());
                };
        return Map.of("key", key, "value", typed);
    }

    /** Returns an export request with this process's items for one signal. */
    static Map<String, Object> request(
            Map<String, String> attributes,
            String resources,
            String scopes,
            String name,
            List<?> items) {
        Map<String, Object> resource =
                Map.of(
                        "attributes",
                        attributes.entrySet().stream()
                                .map(it -> attribute(it.getKey(), it.getValue()))
                                .toList());
        return Map.of(
                resources,
                List.of(
                        Map.of(
                                "resource",
                                resource,
                                scopes,
                                List.of(Map.of("scope", SCOPE, name, items)))));
    }

    /** Returns the nanoseconds since the Unix epoch. */
    static String nanos(Instant moment) {
        return moment.getEpochSecond() + String.format("%09d", moment.getNano());
    }
}
