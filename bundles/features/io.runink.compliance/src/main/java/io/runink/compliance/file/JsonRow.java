package io.runink.compliance.file;

import io.runink.json.Json;
import io.runink.service.DataValue;
import java.util.Map;
import java.util.Objects;

/** A row in JSON whose members are only known at run time. */
public record JsonRow(DataValue json) {

    /** Parses an object, or throws {@link IllegalArgumentException}. */
    public static JsonRow parse(byte[] text) {
        return new JsonRow(new DataValue(Json.read(text, Map.class)));
    }

    /** Returns a member; it has no members itself if it is absent or is not an object. */
    public JsonRow member(String name) {
        return new JsonRow(
                new DataValue(json.value() instanceof Map<?, ?> it ? it.get(name) : null));
    }

    /** Returns a member as a string; empty if it is absent. */
    public String text(String name) {
        return Objects.toString(member(name).json.value(), "");
    }

    /** Returns whether a member is this number. */
    public boolean has(String name, long number) {
        return member(name).json.value() instanceof Number it && it.longValue() == number;
    }
}
