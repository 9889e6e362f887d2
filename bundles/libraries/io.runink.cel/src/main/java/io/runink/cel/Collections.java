package io.runink.cel;

import static io.runink.cel.Type.Simple.BOOLEAN;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Membership ({@code in}) and indexing of lists and maps. */
final class Collections {

    private Collections() {}

    /** Compiles a membership test on a list literal, whose elements adopt the value's type. */
    static TypedExpr among(TypedExpr value, List<TypedExpr> elements, int offset) {
        List<TypedExpr> all = new ArrayList<>(elements);
        all.add(value);
        Type type = Coercion.common(all);
        if (type == null) {
            for (TypedExpr element : elements) {
                if (Operators.equality(true, value, element, offset) == null) {
                    throw new CelException(
                            element.offset(), ErrorHints.mismatch("==", List.of(value, element)));
                }
            }
            return contains(value, Compiler.list(elements, offset), offset);
        }
        TypedExpr list = Compiler.list(type, elements, offset);
        Node converted = Coercion.to(type, value).node();
        if (list.constantValue() instanceof List<?> values && hashable(type)) {
            Set<?> set = new HashSet<>(values);
            boolean unknown = set.remove(null);
            Node.Unary member = it -> set.contains(it) ? (Boolean) true : unknown ? null : false;
            return new TypedExpr(BOOLEAN, Node.of(converted, member), offset);
        }
        return new TypedExpr(BOOLEAN, Node.of(converted, list.node(), Comparison::among), offset);
    }

    /**
     * Returns whether equal values have equal hash codes. They do not for decimals (scale), floats
     * (signed zero) or bytes.
     */
    private static boolean hashable(Type type) {
        return type instanceof Type.Simple
                && type != Type.Simple.FLOAT
                && type != Type.Simple.BYTES;
    }

    /**
     * Compiles a membership test on a list or on map keys, or returns null for incompatible types.
     */
    static @Nullable TypedExpr in(TypedExpr value, TypedExpr all, int offset) {
        if (all.type() instanceof Type.MapOf map) {
            if (Coercion.common(value.type(), map.key()) == null) {
                return null;
            }
            Node.Binary has = (_, it, entries) -> ((Map<?, ?>) entries).get(it) != null;
            return new TypedExpr(BOOLEAN, Node.of(value.node(), all.node(), has), offset);
        }
        if (!(all.type() instanceof Type.ListOf list)) {
            return null;
        }
        TypedExpr element = new TypedExpr(list.element(), Node.Constant.of(null), offset);
        return Operators.equality(true, value, element, offset) == null
                ? null
                : contains(value, all, offset);
    }

    private static TypedExpr contains(TypedExpr value, TypedExpr list, int offset) {
        boolean decimals =
                list.type() instanceof Type.ListOf it && it.element() instanceof Type.Decimal;
        Type.Decimal exact = decimals ? Coercion.decimal(value) : null;
        Node converted = exact == null ? value.node() : Coercion.to(exact, value).node();
        return new TypedExpr(BOOLEAN, Node.of(converted, list.node(), Comparison::among), offset);
    }

    /**
     * Compiles a list index or map lookup, which evaluates to null if the element does not exist.
     */
    static @Nullable TypedExpr index(TypedExpr all, TypedExpr place, int offset) {
        if (all.type() instanceof Type.MapOf map && place.type().equals(map.key())) {
            Node.Binary get = (_, entries, key) -> ((Map<?, ?>) entries).get(key);
            return new TypedExpr(map.value(), Node.of(all.node(), place.node(), get), offset);
        }
        if (!(all.type() instanceof Type.ListOf list) || place.type() != Type.Simple.INT) {
            return null;
        }
        Node.Binary get =
                (_, elements, at) -> {
                    List<?> values = (List<?>) elements;
                    long index = (long) at;
                    return index < 0 || index >= values.size() ? null : values.get((int) index);
                };
        return new TypedExpr(list.element(), Node.of(all.node(), place.node(), get), offset);
    }
}
