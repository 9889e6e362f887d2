package io.runink.slice.repair;

import io.runink.api.contract.DataType;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the members of a JSON object in a column. */
final class JsonMembers {

    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    private JsonMembers() {}

    /** Returns a member as text, or null if it is missing or the column is not an object. */
    static @Nullable String get(@Nullable String object, String member) {
        if (object == null) {
            return null;
        }
        try {
            String json = Json.members(object).get(member);
            return json == null || !json.startsWith("\"")
                    ? json
                    : Json.read(json.getBytes(StandardCharsets.UTF_8), String.class);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /**
     * Returns the object with one member replaced, or the input unchanged if it is not an object.
     *
     * @param member a name, or a path with dots
     */
    static String with(String object, String member, @Nullable String value, DataType type) {
        SortedMap<String, String> members;
        try {
            members = Json.members(object);
        } catch (IllegalArgumentException e) {
            return object;
        }
        int dot = member.indexOf('.');
        if (dot >= 0) {
            String outer = member.substring(0, dot);
            String inner = members.getOrDefault(outer, "{}");
            members.put(outer, with(inner, member.substring(dot + 1), value, type));
        } else if (value == null) {
            members.remove(member);
        } else {
            members.put(member, json(value, type));
        }
        StringBuilder text = new StringBuilder("{");
        members.forEach((name, json) ->
                text.append(text.length() == 1 ? "" : ",")
                        .append(Json.text(name))
                        .append(':')
                        .append(json));
        return text.append('}').toString();
    }

    private static String json(String value, DataType type) {
        boolean plain =
                (type.kind().numeric() && NUMBER.matcher(value).matches())
                        || (type.kind() == DataType.Kind.BOOLEAN && value.matches("true|false"))
                        || (type.nested() && isJson(value));
        return plain ? value : Json.text(value);
    }

    private static boolean isJson(String value) {
        try {
            Object read = Json.read(value.getBytes(StandardCharsets.UTF_8), Object.class);
            return !(read instanceof String);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
