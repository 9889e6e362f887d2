package io.runink.synth;

import io.runink.synth.file.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The strings of a JSON row, as a pipeline would read them. */
final class RowText {

    private RowText() {}

    /** Returns the strings by column; nested values are JSON, and nulls are omitted. */
    static Map<String, String> members(String line) {
        Map<String, String> texts = new LinkedHashMap<>();
        if (PlainJson.read(line) instanceof Map<?, ?> row) {
            row.forEach((name, value) -> {
                if (value != null) {
                    texts.put(
                            name.toString(),
                            value instanceof PlainJson.Text text ? text.content() : written(value));
                }
            });
        }
        return texts;
    }

    private static String written(@Nullable Object value) {
        StringBuilder out = new StringBuilder();
        switch (value) {
            case null -> out.append("null");
            case PlainJson.Text text -> JsonText.quoted(out, text.content());
            case List<?> list -> {
                out.append('[');
                list.forEach(it -> out.append(out.length() == 1 ? "" : ",").append(written(it)));
                out.append(']');
            }
            case Map<?, ?> map -> {
                out.append('{');
                map.forEach((name, it) -> {
                    out.append(out.length() == 1 ? "" : ",");
                    JsonText.quoted(out, name.toString());
                    out.append(':').append(written(it));
                });
                out.append('}');
            }
            default -> out.append(value);
        }
        return out.toString();
    }
}
