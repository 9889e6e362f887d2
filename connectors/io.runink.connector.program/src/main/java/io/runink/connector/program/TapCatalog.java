package io.runink.connector.program;

import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Singer catalog in which exactly one stream is selected. The other streams remain in it, because
 * some taps treat a missing stream as selected, and others need the parent of a stream.
 */
final class TapCatalog {

    private static final String ID = "tap_stream_id";
    private static final String SELECTED = "selected";
    private static final String METHOD = "replication-method";

    /** The number of streams that a message lists. */
    private static final int LISTED_MAX = 30;

    private final Map<String, Object> root;
    private final Map<String, Object> stream;

    /** Parses a catalog, and selects the stream with the given ID or, failing that, name. */
    TapCatalog(String uri, String json, String name) {
        root = parse(json);
        if (!(root.get("streams") instanceof List)) {
            throw ProgramError.OPTION.exception(
                    "the catalog of '" + uri + "' is not a JSON object with the key 'streams'",
                    "specify a valid one with catalog=\"FILE\", or add select=\"none\" if the tap"
                            + " does not use catalogs");
        }
        List<Map<String, Object>> streams = objects(root.get("streams"));
        List<Map<String, Object>> found =
                Stream.of(ID, "stream")
                        .map(key ->
                                streams.stream().filter(it -> name.equals(it.get(key))).toList())
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElse(List.of());
        if (found.size() != 1) {
            throw ProgramError.STREAM.exception(
                    "the catalog of '%s' has %s named '%s'"
                            .formatted(
                                    uri, found.isEmpty() ? "no stream" : "several streams", name),
                    streams.isEmpty()
                            ? "check the tap's configuration and permissions: it lists no streams"
                            : "use one of " + listed(found.isEmpty() ? streams : found));
        }
        streams.forEach(it -> select(it, false));
        stream = found.getFirst();
        select(stream, true);
    }

    private static Map<String, Object> parse(String json) {
        try {
            return object(Json.read(json.getBytes(StandardCharsets.UTF_8), Map.class));
        } catch (IllegalArgumentException e) {
            return Map.of();
        }
    }

    private static String listed(List<Map<String, Object>> streams) {
        return streams.stream()
                        .limit(LISTED_MAX)
                        .map(it -> String.valueOf(it.getOrDefault(ID, it.get("stream"))))
                        .collect(Collectors.joining(", "))
                + (streams.size() > LISTED_MAX ? ", …" : "");
    }

    /** Older taps look for the selection in the schema, or in the stream itself. */
    private static void select(Map<String, Object> stream, boolean selected) {
        metadata(stream, List.of()).put(SELECTED, selected);
        object(stream.get("schema")).put(SELECTED, selected);
        stream.computeIfPresent(SELECTED, (_, _) -> selected);
    }

    /** Selects all fields, as some taps omit the others, and the full table if there is no key. */
    void selectFields() {
        for (String field : object(object(stream.get("schema")).get("properties")).keySet()) {
            Map<String, Object> metadata = metadata(stream, List.of("properties", field));
            if (!"unsupported".equals(metadata.get("inclusion"))) {
                metadata.put(SELECTED, true);
            }
        }
        Map<String, Object> metadata = metadata(stream, List.of());
        if (Stream.of("replication_method", "replication_key")
                        .allMatch(it -> stream.get(it) == null)
                && Stream.of("forced-replication-method", "valid-replication-keys")
                        .noneMatch(metadata::containsKey)) {
            metadata.putIfAbsent(METHOD, "FULL_TABLE");
        }
    }

    /** Sets the replication key, both where singer-python and where the Meltano SDK expect it. */
    void incremental(String key) {
        metadata(stream, List.of()).putAll(Map.of(METHOD, "INCREMENTAL", "replication-key", key));
        stream.putAll(Map.of("replication_method", "INCREMENTAL", "replication_key", key));
    }

    /** Returns the names of the selected stream; taps differ in which one their messages use. */
    Set<String> names() {
        return Stream.of(ID, "stream", "stream_alias")
                .flatMap(it -> Stream.ofNullable(stream.get(it)))
                .map(Object::toString)
                .collect(Collectors.toSet());
    }

    /** Returns the replication key and the fields with metadata that the stream's schema lacks. */
    Set<String> unknownFields() {
        Set<String> known = object(object(stream.get("schema")).get("properties")).keySet();
        Set<String> named = new TreeSet<>();
        Stream.of(stream.get("replication_key"), metadata(stream, List.of()).get("replication-key"))
                .filter(String.class::isInstance)
                .forEach(it -> named.add(String.valueOf(it)));
        for (Map<String, Object> entry : objects(stream.get("metadata"))) {
            if (entry.get("breadcrumb") instanceof List<?> crumb && crumb.size() > 1) {
                named.add(String.valueOf(crumb.get(1)));
            }
        }
        // A schema without properties allows any field.
        named.removeIf(it -> it.isEmpty() || known.isEmpty() || known.contains(it));
        return named;
    }

    boolean fullTable() {
        return "FULL_TABLE".equals(metadata(stream, List.of()).get(METHOD));
    }

    String json() {
        return Json.text(root);
    }

    /** Returns the modifiable metadata at a breadcrumb, which is added if it is missing. */
    private static Map<String, Object> metadata(Map<String, Object> stream, List<String> crumb) {
        List<Map<String, Object>> all = new ArrayList<>(objects(stream.get("metadata")));
        Optional<Map<String, Object>> found =
                all.stream().filter(it -> crumb.equals(it.get("breadcrumb"))).findFirst();
        Map<String, Object> entry =
                found.orElseGet(() -> new HashMap<>(Map.of("breadcrumb", crumb)));
        if (found.isEmpty()) {
            all.add(entry);
            stream.put("metadata", all);
        }
        Map<String, Object> metadata = object(entry.get("metadata"));
        entry.put("metadata", metadata);
        return metadata;
    }

    @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
    private static Map<String, Object> object(@Nullable Object value) {
        return value instanceof Map ? (Map<String, Object>) value : new HashMap<>();
    }

    private static List<Map<String, Object>> objects(@Nullable Object value) {
        return value instanceof List<?> list
                ? list.stream().map(TapCatalog::object).toList()
                : List.of();
    }
}
