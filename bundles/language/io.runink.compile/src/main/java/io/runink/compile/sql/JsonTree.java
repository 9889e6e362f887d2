package io.runink.compile.sql;

import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A part of a JSON document. A missing member behaves like an empty one. */
record JsonTree(@Nullable Object value) {

    /** Parses an object. Invalid or too deeply nested JSON results in an empty tree. */
    static JsonTree parse(String json) {
        try {
            return new JsonTree(Json.read(json.getBytes(StandardCharsets.UTF_8), Map.class));
        } catch (IllegalArgumentException e) {
            return new JsonTree(null);
        }
    }

    JsonTree get(String key) {
        return new JsonTree(value instanceof Map<?, ?> map ? map.get(key) : null);
    }

    List<JsonTree> items() {
        return value instanceof List<?> list
                ? list.stream().map(JsonTree::new).toList()
                : List.of();
    }

    List<JsonTree> items(String key) {
        return get(key).items();
    }

    String text() {
        return value instanceof String text ? text : "";
    }

    String text(String key) {
        return get(key).text();
    }

    boolean flag(String key) {
        return get(key).value() instanceof Boolean flag && flag;
    }

    /** Returns an index; -1 if it is missing or is one of DuckDB's large special values. */
    int index() {
        return value instanceof Integer index ? index : -1;
    }

    /** Returns a copy of an object without some of its members. */
    JsonTree without(String... keys) {
        if (!(value instanceof Map<?, ?> map)) {
            return this;
        }
        Map<?, ?> rest = new LinkedHashMap<>(map);
        rest.keySet().removeIf(it -> List.of(keys).contains(String.valueOf(it)));
        return new JsonTree(rest);
    }

    /** Returns this object and the objects in it at any depth, except under the given keys. */
    List<JsonTree> objects(String... skipped) {
        List<JsonTree> found = new ArrayList<>();
        Deque<JsonTree> open = new ArrayDeque<>(List.of(this));
        while (!open.isEmpty()) {
            JsonTree next = open.pop();
            open.addAll(next.items());
            if (next.value() instanceof Map<?, ?> map) {
                found.add(next);
                map.forEach((key, member) -> {
                    if (!List.of(skipped).contains(String.valueOf(key))) {
                        open.add(new JsonTree(member));
                    }
                });
            }
        }
        return found;
    }
}
