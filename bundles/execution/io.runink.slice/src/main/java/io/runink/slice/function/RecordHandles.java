package io.runink.slice.function;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.slice.error.SliceError;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Creates method handles that construct and read user records, and checks their types. */
final class RecordHandles {

    private RecordHandles() {}

    /** Returns a handle to the canonical constructor that accepts the components as an array. */
    static MethodHandle constructor(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return MethodHandles.lookup()
                .unreflectConstructor(constructor)
                .asSpreader(Object[].class, components.length)
                .asType(MethodType.methodType(Object.class, Object[].class));
    }

    /** Returns a handle to a component's accessor. */
    static MethodHandle accessor(RecordComponent component) throws ReflectiveOperationException {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        return MethodHandles.lookup()
                .unreflect(accessor)
                .asType(MethodType.methodType(Object.class, Object.class));
    }

    /** Returns the record component that corresponds to a field. */
    static RecordComponent component(String step, Class<?> type, Field field) {
        return Arrays.stream(type.getRecordComponents())
                .filter(c -> c.getName().equals(field.component()))
                .findFirst()
                .orElseThrow(() ->
                        unfit(
                                step,
                                "record '"
                                        + type.getSimpleName()
                                        + "' has no component '"
                                        + field.component()
                                        + "'"));
    }

    /** Returns the field that corresponds to a record component; fails if their types differ. */
    static Field field(String step, String of, List<Field> fields, RecordComponent component) {
        Field field =
                fields.stream()
                        .filter(f -> f.component().equals(component.getName()))
                        .findFirst()
                        .orElseThrow(() ->
                                unfit(
                                        step,
                                        "component '"
                                                + component.getName()
                                                + "' is not a column of '"
                                                + of
                                                + "'"));
        if (!fits(field.type(), component.getGenericType())) {
            throw unfit(
                    step,
                    "component '"
                            + component.getName()
                            + "' has type '"
                            + component.getType().getSimpleName()
                            + "' for a column of type "
                            + field.type());
        }
        return field;
    }

    private static boolean fits(DataType type, Type component) {
        return switch (type.kind()) {
            case STRUCT -> component instanceof Class<?> it && it.isRecord();
            case LIST -> raw(component) == List.class && fits(element(type), argument(component));
            case MAP -> raw(component) == Map.class && fits(element(type), argument(component));
            default -> component instanceof Class<?> it && scalar(type.kind(), it);
        };
    }

    private static boolean scalar(DataType.Kind kind, Class<?> component) {
        return switch (kind) {
            case STRING -> component == String.class || component.isEnum();
            case BOOLEAN -> component == boolean.class || component == Boolean.class;
            case INT8 -> component == byte.class || component == Byte.class;
            case INT16 -> component == short.class || component == Short.class;
            case INT32 -> component == int.class || component == Integer.class;
            case INT64 -> component == long.class || component == Long.class;
            case FLOAT32 -> component == float.class || component == Float.class;
            case FLOAT64 -> component == double.class || component == Double.class;
            case DECIMAL -> component == BigDecimal.class;
            case DATE -> component == LocalDate.class;
            case TIME -> component == LocalTime.class;
            case TIMESTAMP -> component == Instant.class;
            case BYTES -> component == byte[].class;
            case STRUCT, LIST, MAP -> false;
        };
    }

    static Type raw(Type type) {
        return type instanceof ParameterizedType of ? of.getRawType() : type;
    }

    /** Returns the last type argument of a list or map, or any other type unchanged. */
    static Type argument(Type type) {
        if (!(type instanceof ParameterizedType of)) {
            return type;
        }
        Type[] arguments = of.getActualTypeArguments();
        return arguments[arguments.length - 1];
    }

    /** Returns the element type of a list or map. */
    static DataType element(DataType type) {
        DataType element = type.element();
        if (element == null) {
            throw new IllegalArgumentException(type + " has no element type");
        }
        return element;
    }

    static RuninkException unfit(String step, String found) {
        return SliceError.FUNCTION_UNFIT.exception(
                "step '" + step + "' does not match the DAG: " + found, "compile the DAG again");
    }
}
