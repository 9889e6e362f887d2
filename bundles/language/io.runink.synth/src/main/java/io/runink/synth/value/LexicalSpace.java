package io.runink.synth.value;

import io.runink.api.contract.DataType;
import java.util.Base64;

/** Determines which strings are valid values of a type. */
public final class LexicalSpace {

    private LexicalSpace() {}

    public static boolean contains(DataType type, String text) {
        return switch (type.kind()) {
            case STRING, STRUCT, LIST, MAP -> true;
            case BOOLEAN -> text.equals("true") || text.equals("false");
            case BYTES -> base64(text);
            default -> NumberLine.of(type).contains(text);
        };
    }

    /**
     * Whether a non-empty string is only whitespace, which counts as missing in a required column.
     */
    public static boolean blank(String text) {
        return !text.isEmpty()
                && text.chars().allMatch(it -> Character.isWhitespace(it) || it == 0xA0);
    }

    private static boolean base64(String text) {
        try {
            byte[] bytes = Base64.getDecoder().decode(text);
            return Base64.getEncoder().encodeToString(bytes).equals(text);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
