package io.runink.compile.contract;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import java.util.Objects;
import java.util.stream.Stream;

/** Inspects the masking marks of nested fields. */
public final class NestedMasks {

    private NestedMasks() {}

    /** Returns the members of a type at any depth. */
    public static Stream<Field> members(DataType type) {
        DataType element = type.element();
        return Stream.concat(
                type.fields().stream()
                        .flatMap(it -> Stream.concat(Stream.of(it), members(it.type()))),
                Stream.ofNullable(element)
                        .map(Objects::requireNonNull)
                        .flatMap(NestedMasks::members));
    }

    /** Returns whether any nested member is marked for masking. */
    public static boolean nested(DataType type) {
        return type.nested() && members(type).anyMatch(it -> it.masking() != null);
    }
}
