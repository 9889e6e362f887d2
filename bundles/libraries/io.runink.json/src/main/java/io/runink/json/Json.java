package io.runink.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.runink.api.contract.DataType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes records as canonical JSON: sorted keys, no insignificant whitespace, UTF-8, and
 * instants in ISO 8601. For a sealed interface, the discriminator {@code type} contains the
 * record's name in kebab-case.
 */
public final class Json {

    private static final ObjectMapper MAPPER =
            configure(JsonMapper.builder().addModule(new RecordModule()));

    private static final ObjectMapper EXACT =
            JsonMapper.builder()
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    private Json() {}

    /** Adds the settings that define the format. They take precedence over earlier modules. */
    static JsonMapper configure(JsonMapper.Builder builder) {
        return builder.annotationIntrospector(
                        AnnotationIntrospector.pair(
                                new AddedComponentFilter(), new SealedTypeIntrospector()))
                .addModule(new JavaTimeModule())
                .addModule(types())
                .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                // A newer writer may add properties. Changes that an older reader must not
                // ignore get a new format version.
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
    }

    private static final class RecordModule extends SimpleModule {
        private static final long serialVersionUID = 1L;

        @Override
        public void setupModule(SetupContext context) {
            context.addDeserializers(RecordReader.FACTORY);
        }
    }

    private static SimpleModule types() {
        SimpleModule module = new SimpleModule("io.runink.json");
        module.addSerializer(DataType.class, new DataTypeWriter());
        module.addDeserializer(DataType.class, new DataTypeReader());
        return module;
    }

    /** Serializes a value to canonical bytes. */
    public static byte[] bytes(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    value.getClass() + " cannot be serialized as JSON", e);
        }
    }

    /** Serializes a value to a canonical string. */
    public static String text(Object value) {
        return new String(bytes(value), StandardCharsets.UTF_8);
    }

    /** Serializes a value with indentation, for display. */
    public static String pretty(Object value) {
        try {
            return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    value.getClass() + " cannot be serialized as JSON", e);
        }
    }

    /**
     * Returns the canonical JSON text of each member of an object, by name. Numbers are preserved
     * as written, and null members are omitted.
     *
     * @throws IllegalArgumentException if the text is not a JSON object; the message contains no
     *     data
     */
    public static SortedMap<String, String> members(String object) {
        try {
            JsonNode node = EXACT.readTree(object);
            if (!node.isObject()) {
                throw new IllegalArgumentException("not a JSON object");
            }
            SortedMap<String, String> members = new TreeMap<>();
            for (Map.Entry<String, JsonNode> member : node.properties()) {
                if (!member.getValue().isNull()) {
                    Object value = EXACT.treeToValue(member.getValue(), Object.class);
                    members.put(member.getKey(), EXACT.writeValueAsString(value));
                }
            }
            return members;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not a JSON object", e);
        }
    }

    /**
     * Parses the output of {@link #bytes}.
     *
     * @throws IllegalArgumentException if the JSON is null or invalid for the type; the message
     *     contains no data
     */
    public static <T> T read(byte[] json, Class<T> type) {
        try {
            T value = MAPPER.readValue(json, type);
            if (value == null) {
                throw new IllegalArgumentException("null is not a valid " + type.getSimpleName());
            }
            return value;
        } catch (IOException e) {
            // Catch IOException, because invalid encodings raise a separate exception type.
            throw new IllegalArgumentException("invalid JSON for " + type.getSimpleName(), e);
        }
    }
}
