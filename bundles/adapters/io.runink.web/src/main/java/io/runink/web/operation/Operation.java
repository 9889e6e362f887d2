package io.runink.web.operation;

import io.runink.api.access.Action;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One operation of the API: an HTTP method and path that call one method of a service.
 *
 * @param path relative to the API, with placeholders: {@code runs/{id}}
 * @param id the OpenAPI operation ID
 * @param tag the group in the OpenAPI document
 * @param action what policies must permit; the service enforces it
 * @param upload the file name of the request body; null if the body is not a file
 */
public record Operation(
        String method,
        String path,
        String id,
        String summary,
        String tag,
        Action action,
        List<Parameter> parameters,
        @Nullable String upload,
        ServiceCall<?, ?, ?> endpoint) {

    /** Returns whether parameters are in the query. The callers of hooks send their own bodies. */
    public boolean queried() {
        return method.equals("GET")
                || method.equals("DELETE")
                || path.startsWith("hooks/")
                || upload != null;
    }

    /** Finds the operation that reads the resource which this one changes. */
    public Optional<Operation> reader(List<Operation> operations) {
        return operations.stream()
                .filter(it -> it.method.equals("GET") && it.path.contains("{"))
                .filter(it -> (path + "/").startsWith(it.path + "/"))
                .max(Comparator.comparingInt(it -> it.path.length()));
    }

    /** Returns the values of the placeholders, or empty if the segments do not match the path. */
    public Optional<Map<String, String>> match(List<String> segments) {
        String[] expected = path.split("/", -1);
        if (expected.length != segments.size()) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < expected.length; i++) {
            String segment = segments.get(i);
            if (expected[i].startsWith("{") && !segment.isEmpty()) {
                values.put(expected[i].substring(1, expected[i].length() - 1), segment);
            } else if (!expected[i].equals(segment)) {
                return Optional.empty();
            }
        }
        return Optional.of(values);
    }
}
