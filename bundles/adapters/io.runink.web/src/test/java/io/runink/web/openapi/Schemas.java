package io.runink.web.openapi;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.json.Json;
import io.runink.service.OneOf;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the JSON schemas of records from the properties that {@link Json} serializes. It is
 * test code because the nullness annotations are not available at run time.
 */
final class Schemas {

    /** The product's mapper, so that its rules for names and omitted values apply. */
    static final ObjectMapper MAPPER = mapper();

    private static final Set<Class<?>> INTEGERS =
            Set.of(int.class, Integer.class, long.class, Long.class, short.class);
    private static final Set<Class<?>> NUMBERS = Set.of(double.class, float.class, Duration.class);
    private static final List<Class<?>> STRINGS =
            List.of(String.class, char.class, Path.class, URI.class, ZoneId.class, Temporal.class);

    private final SortedMap<String, ObjectNode> named = new TreeMap<>();
    private final Map<String, Class<?>> owners = new HashMap<>();

    private static ObjectMapper mapper() {
        try {
            var field = Json.class.getDeclaredField("MAPPER");
            field.setAccessible(true);
            return (ObjectMapper) field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Json has no mapper", e);
        }
    }

    /** Returns the schemas that the results of {@link #of} refer to. */
    SortedMap<String, ObjectNode> named() {
        return named;
    }

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    static ObjectNode type(String name) {
        return object().put("type", name);
    }

    static ObjectNode array(JsonNode items) {
        return type("array").set("items", items);
    }

    static ObjectNode strings(Stream<String> values) {
        ObjectNode schema = type("string");
        values.forEach(schema.putArray("enum")::add);
        return schema;
    }

    /** Returns the schema of a class: a reference for records, enums and sealed interfaces. */
    ObjectNode of(Class<?> type) {
        if (INTEGERS.contains(type)) {
            boolean wide = type == long.class || type == Long.class;
            return type("integer").put("format", wide ? "int64" : "int32");
        }
        if (NUMBERS.contains(type) || Number.class.isAssignableFrom(type)) {
            return type("number");
        }
        if (type == boolean.class || type == Boolean.class) {
            return type("boolean");
        }
        if (type == Instant.class || type == LocalDate.class) {
            return type("string").put("format", type == Instant.class ? "date-time" : "date");
        }
        if (type == byte[].class) {
            return type("string").put("contentEncoding", "base64");
        }
        if (STRINGS.stream().anyMatch(it -> it.isAssignableFrom(type))) {
            return type("string");
        }
        if (type == Object.class) {
            return object();
        }
        String name = name(type);
        if (claim(name, type)) {
            named.put(name, define(type));
        }
        return reference(name);
    }

    /** Returns the schema of the {@code text()} values of an enum. */
    ObjectNode texts(Class<?> type) {
        ObjectNode schema = strings(Stream.of(type.getEnumConstants()).map(Schemas::text));
        String name = name(type) + (schema.equals(define(type)) ? "" : "Name");
        if (claim(name, type)) {
            named.put(name, schema);
        }
        return reference(name);
    }

    private static String text(Object constant) {
        try {
            return (String) constant.getClass().getMethod("text").invoke(constant);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(constant.getClass() + " has no text()", e);
        }
    }

    private static ObjectNode reference(String name) {
        return object().put("$ref", "#/components/schemas/" + name);
    }

    private boolean claim(String name, Class<?> type) {
        Class<?> owner = owners.putIfAbsent(name, type);
        if (owner != null && owner != type) {
            throw new IllegalArgumentException(
                    "%s and %s have the same schema name".formatted(owner, type));
        }
        return owner == null;
    }

    /** Qualifies a nested type of the platform, or one whose name is a single word. */
    private static String name(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        String own = type.getSimpleName();
        if (outer == null) {
            return own;
        }
        boolean qualified =
                !type.getName().matches("io\\.runink\\.(service|web\\.api)\\..*")
                        || (own.matches("[A-Z][a-z]+") && (outer.isRecord() || outer.isSealed()));
        return qualified ? name(outer) + own : own;
    }

    private ObjectNode define(Class<?> type) {
        if (type == DataType.class) {
            return dataType();
        }
        if (type.isEnum()) {
            return strings(
                    Stream.of(type.getEnumConstants()).map(it -> MAPPER.valueToTree(it).asText()));
        }
        if (type.isInterface() && type.isSealed()) {
            return union(Stream.of(type.getPermittedSubclasses()));
        }
        AnnotatedMember value = describe(type).findJsonValueAccessor();
        if (value != null) {
            return of(declared(value), null);
        }
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type + " has no schema: use a record");
        }
        List<RecordComponent> components = List.of(type.getRecordComponents());
        if (components.size() > 1 && components.stream().allMatch(Schemas::isAlternative)) {
            return union(components.stream().map(RecordComponent::getType));
        }
        ObjectNode schema = type("object");
        schema.putObject("properties");
        String variant =
                MAPPER.getSerializationConfig()
                        .getAnnotationIntrospector()
                        .findTypeName(describe(type).getClassInfo());
        if (variant != null) {
            add(schema, "type", strings(Stream.of(variant)), true);
        }
        addProperties(schema, type, true);
        return schema;
    }

    /** A record of nothing but nullable, unwrapped components contains exactly one of them. */
    private static boolean isAlternative(RecordComponent component) {
        return component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)
                && component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    private ObjectNode union(Stream<Class<?>> types) {
        ObjectNode schema = object();
        ArrayNode variants = schema.putArray("oneOf");
        types.forEach(it -> variants.add(of(it)));
        return schema;
    }

    /** Defines one object for all variants of a sealed type that is written without its tag. */
    ObjectNode untagged(String name, Class<?> sealed) {
        ObjectNode schema = type("object");
        Class<?>[] variants = sealed.getPermittedSubclasses();
        Stream.of(variants).forEach(it -> addProperties(schema, it, true));
        List<String> names = schema.path("required").valueStream().map(JsonNode::asText).toList();
        names.stream()
                .distinct()
                .filter(it -> Collections.frequency(names, it) == variants.length)
                .forEach(schema.putArray("required")::add);
        named.put(name, schema);
        return reference(name);
    }

    /** Describes the custom serializer of {@link DataType}. */
    private ObjectNode dataType() {
        ObjectNode nested = type("object");
        add(nested, "kind", type("string"), true);
        add(nested, "element", of(DataType.class), false);
        add(nested, "fields", array(of(Field.class)), false);
        ObjectNode schema = object();
        schema.putArray("oneOf").add(type("string")).add(nested);
        return schema;
    }

    private static BeanDescription describe(Class<?> type) {
        return MAPPER.getSerializationConfig().introspect(MAPPER.constructType(type));
    }

    private void addProperties(ObjectNode schema, Class<?> type, boolean present) {
        BeanDescription bean = describe(type);
        for (BeanPropertyDefinition property : bean.findProperties()) {
            AnnotatedMember member = property.getAccessor();
            if (member == null) {
                continue;
            }
            AnnotatedType declared = declared(member);
            boolean nullable = declared.isAnnotationPresent(Nullable.class);
            if (member.hasAnnotation(JsonUnwrapped.class)) {
                addProperties(schema, member.getRawType(), present && !nullable);
                continue;
            }
            JsonInclude.Include inclusion =
                    bean.findPropertyInclusion(JsonInclude.Value.empty())
                            .withOverrides(property.findInclusion())
                            .getValueInclusion();
            boolean always =
                    switch (inclusion) {
                        case ALWAYS, USE_DEFAULTS -> true;
                        case NON_NULL, NON_ABSENT -> !nullable;
                        default -> false;
                    };
            JsonSerialize custom = member.getAnnotation(JsonSerialize.class);
            ObjectNode value =
                    custom != null && custom.using() == ToStringSerializer.class
                            ? type("string")
                            : nonNull(declared, oneOf(type, member.getName()));
            add(
                    schema,
                    property.getName(),
                    nullable && always ? nullable(value) : value,
                    present && always);
        }
    }

    static void add(ObjectNode schema, String name, JsonNode value, boolean required) {
        schema.withObjectProperty("properties").set(name, value);
        if (required) {
            schema.withArrayProperty("required").add(name);
        }
    }

    private static AnnotatedType declared(AnnotatedMember member) {
        return member.getMember() instanceof Method method
                ? method.getAnnotatedReturnType()
                : ((java.lang.reflect.Field) member.getMember()).getAnnotatedType();
    }

    private static @Nullable OneOf oneOf(Class<?> type, String name) {
        for (RecordComponent component : type.getRecordComponents()) {
            if (component.getName().equals(name)) {
                return component.getAnnotation(OneOf.class);
            }
        }
        return null;
    }

    private ObjectNode of(AnnotatedType type, @Nullable OneOf texts) {
        ObjectNode schema = nonNull(type, texts);
        return type.isAnnotationPresent(Nullable.class) ? nullable(schema) : schema;
    }

    private ObjectNode nonNull(AnnotatedType type, @Nullable OneOf texts) {
        if (type instanceof AnnotatedWildcardType wildcard) {
            return nonNull(wildcard.getAnnotatedUpperBounds()[0], texts);
        }
        Class<?> raw = MAPPER.constructType(type.getType()).getRawClass();
        if (type instanceof AnnotatedParameterizedType generic) {
            AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
            ObjectNode element = of(arguments[arguments.length - 1], texts);
            if (Collection.class.isAssignableFrom(raw)) {
                return array(element);
            }
            if (Map.class.isAssignableFrom(raw)) {
                return type("object").set("additionalProperties", element);
            }
            throw new IllegalArgumentException(type + " has no schema: use a non-generic record");
        }
        if (raw.isArray() && raw != byte[].class) {
            return array(of(raw.getComponentType()));
        }
        return texts != null && raw == String.class ? texts(texts.value()) : of(raw);
    }

    private static ObjectNode nullable(ObjectNode schema) {
        // These permit null already, and null would match both variants of a union.
        if (schema.isEmpty() || schema.equals(reference("DataValue"))) {
            return schema;
        }
        if (schema.has("type")) {
            return or(schema, "null");
        }
        ObjectNode either = object();
        either.putArray("oneOf").add(schema).add(type("null"));
        return either;
    }

    /** Adds a second type to a schema. */
    static ObjectNode or(ObjectNode schema, String other) {
        String first = schema.path("type").asText();
        schema.putArray("type").add(first).add(other);
        return schema;
    }
}
