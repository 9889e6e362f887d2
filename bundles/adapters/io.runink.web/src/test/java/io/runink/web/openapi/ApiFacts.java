package io.runink.web.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists what clients rely on in an OpenAPI document, as words such as {@code query:limit} and
 * {@code 200.runs[].run:string}.
 */
record ApiFacts(JsonNode document) {

    /** Limits recursive schemas. */
    private static final int DEPTH_MAX = 8;

    /** Returns the facts by method and path, such as {@code GET runs/{id}}. */
    SortedMap<String, SortedSet<String>> byOperation() {
        SortedMap<String, SortedSet<String>> all = new TreeMap<>();
        for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                all.put(
                        method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey().substring(1),
                        of(method.getValue()));
            }
        }
        return all;
    }

    private SortedSet<String> of(JsonNode operation) {
        SortedSet<String> facts = new TreeSet<>();
        if (operation.has("x-action")) {
            facts.add("action:" + operation.path("x-action").asText());
        }
        for (JsonNode reference : operation.path("parameters")) {
            JsonNode parameter = resolve(reference);
            facts.add(parameter.path("in").asText() + ":" + parameter.path("name").asText());
        }
        content("body", operation.path("requestBody"), facts);
        for (String status : List.of("200", "202")) {
            content(status, operation.path("responses").path(status), facts);
        }
        return facts;
    }

    private void content(String name, JsonNode holder, SortedSet<String> facts) {
        for (Map.Entry<String, JsonNode> media : resolve(holder).path("content").properties()) {
            facts.add(name + ":" + media.getKey());
            keys(name, media.getValue().path("schema"), 0, facts);
        }
    }

    private void keys(String at, JsonNode reference, int depth, SortedSet<String> facts) {
        if (reference.isMissingNode() || depth > DEPTH_MAX) {
            return;
        }
        JsonNode schema = resolve(reference);
        JsonNode types = schema.path("type");
        if (depth > 0) {
            facts.add(at);
            for (JsonNode type : types.isTextual() ? List.of(types) : types) {
                if (!type.asText().equals("null")) {
                    facts.add(at + ":" + type.asText().replace("integer", "number"));
                }
            }
        }
        for (Map.Entry<String, JsonNode> it : schema.path("properties").properties()) {
            keys(at + "." + it.getKey(), it.getValue(), depth + 1, facts);
        }
        if (!schema.path("items").isEmpty()) {
            keys(at + "[]", schema.path("items"), depth + 1, facts);
        }
        if (!schema.path("additionalProperties").isEmpty()) {
            keys(at + ".*", schema.path("additionalProperties"), depth + 1, facts);
        }
        schema.path("oneOf").forEach(it -> keys(at, it, depth, facts));
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref")
                ? resolve(document.at(node.path("$ref").asText().substring(1)))
                : node;
    }
}
