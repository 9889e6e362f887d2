package io.runink.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Reads a record of {@code io.runink.api} through its canonical constructor. These records cannot
 * have Jackson annotations. Jackson's own deserializer still searches for them in every reachable
 * type, which took a quarter of a new slice's CPU time. This one has the same results, and inspects
 * only the types that occur in the input.
 */
final class RecordReader extends JsonDeserializer<Object> {

    /** Selects the records that this class reads. */
    static final Deserializers FACTORY =
            new Deserializers.Base() {
                @Override
                public @Nullable JsonDeserializer<?> findBeanDeserializer(
                        JavaType type, DeserializationConfig config, BeanDescription description) {
                    Class<?> raw = type.getRawClass();
                    return raw.isRecord()
                                    && Modifier.isPublic(raw.getModifiers())
                                    && raw.getName().startsWith("io.runink.api.")
                                    && raw.getTypeParameters().length == 0
                            ? new RecordReader(raw)
                            : null;
                }
            };

    private final Class<?> type;
    private final RecordComponent[] components;
    private final Constructor<?> constructor;
    private final Map<String, Integer> positions = new HashMap<>();
    private final AtomicReferenceArray<@Nullable JsonDeserializer<Object>> readers;

    private RecordReader(Class<?> type) {
        this.type = type;
        this.components = type.getRecordComponents();
        this.readers = new AtomicReferenceArray<>(components.length);
        Class<?>[] parameters = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            positions.put(components[i].getName(), i);
            parameters[i] = components[i].getType();
        }
        try {
            this.constructor = type.getDeclaredConstructor(parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " has no canonical constructor", e);
        }
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
            throws IOException {
        // If Jackson has read a discriminator, the parser is already inside the object.
        JsonToken token =
                parser.isExpectedStartObjectToken() ? parser.nextToken() : parser.currentToken();
        @Nullable Object[] values = new Object[components.length];
        for (; token == JsonToken.FIELD_NAME; token = parser.nextToken()) {
            Integer position = positions.get(parser.currentName());
            parser.nextToken();
            if (position == null) {
                parser.skipChildren();
            } else {
                values[position] = value(position, parser, context);
            }
        }
        if (token != JsonToken.END_OBJECT) {
            return context.handleUnexpectedToken(type, parser);
        }
        try {
            // This also rejects a primitive component that is null or missing.
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            ClassUtil.throwIfError(e.getCause());
            throw context.instantiationException(type, e.getCause());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw context.instantiationException(type, e);
        }
    }

    private @Nullable Object value(int position, JsonParser parser, DeserializationContext context)
            throws IOException {
        if (parser.hasToken(JsonToken.VALUE_NULL)) {
            return null;
        }
        RecordComponent component = components[position];
        try {
            JsonDeserializer<Object> reader = readers.get(position);
            if (reader == null) {
                reader =
                        context.findRootValueDeserializer(
                                context.getTypeFactory().constructType(component.getGenericType()));
                readers.set(position, reader);
            }
            return reader.deserialize(parser, context);
        } catch (JsonMappingException | RuntimeException e) {
            throw JsonMappingException.wrapWithPath(e, type, component.getName());
        }
    }

    @Override
    public Object deserializeWithType(
            JsonParser parser, DeserializationContext context, TypeDeserializer types)
            throws IOException {
        return types.deserializeTypedFromObject(parser, context);
    }

    @Override
    public boolean isCachable() {
        return true;
    }
}
