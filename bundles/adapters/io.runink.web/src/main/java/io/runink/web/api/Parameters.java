package io.runink.web.api;

import io.runink.json.Json;
import io.runink.web.http.HttpCall;
import io.runink.web.http.WebError;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Parameter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Reads the parameters of an operation from the path, the query and the body. */
final class Parameters {

    /** Parameters are short values such as names, dates and URIs. */
    static final int BODY_BYTES_MAX = 1 << 20;

    /** Matches anything but {@code FILE:LINE}, which 'runi why' also accepts. */
    private static final Pattern NO_ROW = Pattern.compile("(?!.*:[0-9]+\\z).*", Pattern.DOTALL);

    /**
     * Rejects common mistakes early, with status 400. It is not what protects the server's files:
     * services resolve no path for a remote caller.
     */
    private static final Map<String, Pattern> FORMS =
            Map.of(
                    "id", NO_ROW,
                    "name", NO_ROW,
                    "run", Pattern.compile("[0-9][0-9a-z-]*"),
                    "dag", Pattern.compile("sha256:[0-9a-f]{64}"),
                    "channel", Pattern.compile("mail|webhook|slack|teams|openlineage"),
                    "settings", Pattern.compile("(?!ca=).*", Pattern.DOTALL),
                    "digest", Pattern.compile("sha256:[0-9a-f]{64}"));

    private Parameters() {}

    /**
     * Returns the values by name.
     *
     * @param inPath the values of the placeholders
     * @throws io.runink.api.error.RuninkException if a parameter is unknown, missing or malformed
     */
    static Map<String, List<String>> of(
            Operation operation, Map<String, String> inPath, HttpCall call) {
        List<Parameter> others =
                operation.parameters().stream().filter(it -> !it.inPath()).toList();
        List<String> known = others.stream().map(Parameter::name).toList();
        Map<String, List<String>> values = new HashMap<>();
        if (operation.queried()) {
            call.request().query().forEach((name, value) -> values.put(name, List.of(value)));
        } else {
            for (String name : known) {
                // Ignoring it could widen the change, for example from one node to all.
                if (call.request().query().containsKey(name)) {
                    throw WebError.BAD_REQUEST.exception(
                            "parameter '" + name + "' is in the query, expected it in the body",
                            "move it to the JSON body");
                }
            }
            values.putAll(body(call.body().read(BODY_BYTES_MAX), others));
        }
        for (String name : values.keySet()) {
            if (!known.contains(name)) {
                throw WebError.BAD_REQUEST.exception(
                        "unknown parameter '"
                                + name
                                + "', expected "
                                + (known.isEmpty() ? "none" : "any of " + String.join(", ", known)),
                        "see openapi.json");
            }
        }
        for (Parameter parameter : others) {
            String name = parameter.name();
            boolean given =
                    values.getOrDefault(name, List.of()).stream().anyMatch(it -> !it.isEmpty());
            if (!given && parameter.required()) {
                throw WebError.BAD_REQUEST.exception(
                        "required parameter '" + name + "' is missing", "see openapi.json");
            }
        }
        inPath.forEach((name, value) -> values.put(name, List.of(value)));
        FORMS.forEach((name, form) -> {
            for (String value : values.getOrDefault(name, List.of())) {
                if (!form.matcher(value).matches()) {
                    throw WebError.BAD_REQUEST.exception(
                            "'" + value + "' is not a valid " + name + ", expected " + form,
                            name.equals("dag") || name.equals("digest")
                                    ? "use the 'dag' field of a run"
                                    : "values that refer to server files can only be set on the"
                                            + " server");
                }
            }
        });
        return values;
    }

    /** Returns whether a remote caller may specify a value for a parameter. */
    static boolean valid(String name, String value) {
        Pattern form = FORMS.get(name);
        return form == null || form.matcher(value).matches();
    }

    private static Map<String, List<String>> body(byte[] body, List<Parameter> parameters) {
        if (body.length == 0) {
            return Map.of();
        }
        Map<String, List<String>> values = new HashMap<>();
        try {
            SortedMap<String, String> members =
                    Json.members(new String(body, StandardCharsets.UTF_8));
            members.forEach((name, json) -> values.put(name, texts(json)));
            for (Parameter parameter : parameters) {
                String json = members.getOrDefault(parameter.name(), "");
                if (parameter.verbatim() && json.startsWith("[")) {
                    values.put(parameter.name(), List.of(json));
                }
            }
            return Collections.unmodifiableMap(values);
        } catch (IllegalArgumentException e) {
            throw WebError.BAD_REQUEST.exception(
                    "the body is not a JSON object of strings, numbers, booleans and lists of"
                            + " these",
                    "see openapi.json for the request schema");
        }
    }

    private static List<String> texts(String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        if (!json.startsWith("[")) {
            return List.of(Json.read(bytes, String.class));
        }
        List<String> texts = Arrays.asList(Json.read(bytes, String[].class));
        if (texts.contains(null)) {
            throw new IllegalArgumentException("a list contains null");
        }
        return texts;
    }
}
