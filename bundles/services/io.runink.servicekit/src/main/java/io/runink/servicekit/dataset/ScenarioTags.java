package io.runink.servicekit.dataset;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.scenario.ScenarioStyle;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Formats the tags of a scenario. */
public final class ScenarioTags {

    private ScenarioTags() {}

    /** Returns a string literal. */
    public static String quoted(String text) {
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
    public static String dataset(String tag, String uri, Map<String, List<String>> arguments) {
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
    public static String formatted(Supplier<ScenarioStyle> style, String file, String text) {
        return file.endsWith(".dsl") ? style.get().format(file, text).orThrow() : text;
    }

    /** Returns the columns that a contract masks. */
    public static List<String> masked(Contract contract) {
        return contract.fields().stream()
                .filter(it -> it.masking() != null)
                .map(Field::name)
                .toList();
    }

    /** Returns the personal columns without a mask, which a sink must list in {@code reveal}. */
    public static List<String> revealed(Contract contract) {
        return contract.fields().stream()
                .filter(it -> it.pii() && it.masking() == null)
                .map(Field::name)
                .toList();
    }

    /** Renders a mask step. Without the list, it would also redact the revealed columns. */
    public static String mask(List<String> columns, String arguments) {
        return "@step(\"mask\", %s%s)"
                .formatted(columns.stream().map(ScenarioTags::quoted).toList(), arguments);
    }
}
