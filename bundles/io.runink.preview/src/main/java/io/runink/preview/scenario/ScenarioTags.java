package io.runink.preview;

import io.runink.api.scenario.ScenarioStyle;
import io.runink.service.context.ServiceContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats the tags of a scenario. */
final class ScenarioTags {

    private ScenarioTags() {}

    /** Returns a string literal. */
    static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\t' -> quoted.append("\\t");
                default -> {
                    if (Character.isISOControl(c)) {
                        quoted.append(String.format("\\u%04x", (int) c));
                    } else {
                        quoted.append(c);
                    }
                }
            }
        }
        return quoted.append('"').toString();
    }

    /** Returns the tag of a source, step or sink. */
    static String dataset(String tag, String uri, Map<String, List<String>> arguments) {
        StringBuilder text = new StringBuilder("@").append(tag).append('(').append(quoted(uri));
        new TreeMap<>(arguments)
                .forEach((key, values) ->
                        text.append(", ").append(key).append('=').append(value(values)));
        return text.append(')').toString();
    }

    private static String value(List<String> values) {
        if (values.size() == 1) {
            String only = values.getFirst();
            return only.matches("0|[1-9][0-9]{0,8}") ? only : quoted(only);
        }
        return values.stream()
                .map(ScenarioTags::quoted)
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** Formats a scenario file as {@code runi check} requires. Other files are left unchanged. */
    static String formatted(ServiceContext context, String file, String text) {
        return file.endsWith(".dsl")
                ? context.need(ScenarioStyle.class).format(file, text).orThrow()
                : text;
    }
}
