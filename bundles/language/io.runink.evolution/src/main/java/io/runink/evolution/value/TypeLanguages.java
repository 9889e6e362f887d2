package io.runink.evolution.value;

import io.runink.api.contract.DataType;
import io.runink.evolution.language.Expression;
import io.runink.evolution.language.Language;
import io.runink.evolution.language.TrivialLanguages;
import io.runink.spi.contract.Lexemes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Describes the strings that represent values of a type. */
final class TypeLanguages {

    private TypeLanguages() {}

    /** Returns whether a string is a valid value of a type. */
    static boolean reads(DataType type, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Lexemes.of(type).read(bytes, 0, bytes.length);
    }

    /** Returns a subset of the strings that are valid for a type. */
    static Language surely(DataType type) {
        return switch (type.kind()) {
            case STRING -> TrivialLanguages.ALL;
            case BOOLEAN -> Expression.of("true|false");
            case INT8 -> Expression.of("-?[0-9]{1,2}");
            case INT16 -> Expression.of("-?[0-9]{1,4}");
            case INT32 -> Expression.of("-?[0-9]{1,9}");
            case INT64 -> Expression.of("-?[0-9]{1,18}");
            case FLOAT32, FLOAT64 -> Expression.of("-?[0-9]{1,30}(\\.[0-9]{1,30})?");
            case DECIMAL ->
                    type.precision() == type.scale()
                            ? Expression.of("-?0(\\.[0-9]{1," + type.scale() + "})?")
                            : Expression.of(
                                    "-?[0-9]{1,"
                                            + (type.precision() - type.scale())
                                            + "}"
                                            + fraction(type.scale()));
            case DATE, TIME, TIMESTAMP, BYTES, STRUCT, LIST, MAP -> TrivialLanguages.NONE;
        };
    }

    private static String fraction(int scale) {
        return scale == 0 ? "" : "(\\.[0-9]{1," + scale + "})?";
    }

    /**
     * Returns a pattern that matches the simplest spelling of every value, or empty if there is no
     * useful one. Other spellings, such as 5.0 for 5, need not match.
     */
    static Optional<Language> plainly(DataType type) {
        return switch (type.kind()) {
            case BOOLEAN -> Optional.of(Expression.of("true|false"));
            case INT8 -> Optional.of(Expression.of("-?[0-9]{1,3}"));
            case INT16 -> Optional.of(Expression.of("-?[0-9]{1,5}"));
            case INT32 -> Optional.of(Expression.of("-?[0-9]{1,10}"));
            case INT64 -> Optional.of(Expression.of("-?[0-9]{1,19}"));
            case DECIMAL ->
                    Optional.of(
                            Expression.of(
                                    "-?[0-9]{1,"
                                            + Math.max(1, type.precision() - type.scale())
                                            + "}"
                                            + fraction(type.scale())));
            case DATE -> Optional.of(Expression.of("[0-9]{4}-[0-9]{2}-[0-9]{2}"));
            case STRING, FLOAT32, FLOAT64, TIME, TIMESTAMP, BYTES, STRUCT, LIST, MAP ->
                    Optional.empty();
        };
    }
}
