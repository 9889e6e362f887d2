package io.runink.synth.mutation;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.synth.value.LexicalSpace;
import io.runink.synth.value.NumberLine;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Strings that are not valid values of a type. */
final class IllTypedValues {

    /** Strings that are not JSON objects. None is empty, because CSV would treat it as absent. */
    static final List<String> NO_OBJECTS =
            List.of("not json", "[1,2,3]", "{\"open\":", "\"text\"", "12");

    /** Strings that are not JSON arrays. */
    private static final List<String> NO_ARRAYS =
            List.of("not json", "{\"a\":1}", "[1,", "\"text\"", "12");

    private IllTypedValues() {}

    /** Returns invalid values for a field; none for a string field, where every value is valid. */
    static List<String> of(Field field) {
        return switch (field.type().kind()) {
            case STRUCT, MAP -> NO_OBJECTS;
            case LIST -> NO_ARRAYS;
            default ->
                    candidates(field.type()).stream()
                            .filter(text -> !LexicalSpace.contains(field.type(), text))
                            .toList();
        };
    }

    private static List<String> candidates(DataType type) {
        return switch (type.kind()) {
            case STRING, STRUCT, LIST, MAP -> List.of();
            case BOOLEAN -> List.of("maybe", "truth", "2");
            case BYTES -> List.of("%%%%", "*not base64*");
            case INT8, INT16, INT32, INT64 -> {
                NumberLine numberLine = NumberLine.of(type);
                yield List.of(
                        "twelve",
                        "12x",
                        "1.5",
                        numberLine.lastTick().add(BigInteger.ONE).toString(),
                        numberLine.firstTick().subtract(BigInteger.ONE).toString());
            }
            case FLOAT32, FLOAT64 -> List.of("twelve", "1.5x", "1,5", "--2");
            case DECIMAL -> {
                List<String> texts = new ArrayList<>(List.of("twelve", "1,5x", "--2"));
                texts.add("1" + "0".repeat(type.precision() - type.scale()));
                texts.add("0." + "0".repeat(type.scale()) + "1");
                yield texts;
            }
            case DATE -> List.of("someday", "2024-02-30", "2024-13-01");
            case TIME -> List.of("noon", "24:61:00", "12:00:60x");
            case TIMESTAMP -> List.of("soon", "2024-02-30T00:00:00Z", "2024-01-01T25:00:00Z");
        };
    }
}
