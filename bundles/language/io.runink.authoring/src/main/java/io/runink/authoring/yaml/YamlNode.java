package io.runink.authoring.yaml;

import io.runink.api.error.Location;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A YAML value with its source location. */
public sealed interface YamlNode {

    /** The type of a scalar. */
    enum Kind {
        TEXT,
        NUMBER,
        FLAG,
        NOTHING
    }

    Location place();

    /**
     * A scalar value.
     *
     * @param text the value as written, without quotes
     */
    record Scalar(Location place, Kind kind, String text) implements YamlNode {}

    /** An ordered list of values. */
    record Sequence(Location place, List<YamlNode> items) implements YamlNode {
        public Sequence {
            items = List.copyOf(items);
        }
    }

    /**
     * A key and its value.
     *
     * @param place the location of the key
     */
    record Entry(Location place, String key, YamlNode value) {}

    /** An ordered mapping with unique keys. */
    record Mapping(Location place, List<Entry> entries) implements YamlNode {
        public Mapping {
            entries = List.copyOf(entries);
        }

        /** Returns the entry for a key, or empty if it is absent or its value is null. */
        public Optional<Entry> entry(String key) {
            return entries.stream()
                    .filter(it -> it.key().equals(key) && !it.value().missing())
                    .findFirst();
        }

        public Optional<YamlNode> get(String key) {
            return entry(key).map(Entry::value);
        }

        /** Returns whether the key is present, even with a null value. */
        public boolean has(String key) {
            return entries.stream().anyMatch(it -> it.key().equals(key));
        }

        /** Returns the text of a scalar value, or an empty string if there is none. */
        public String text(String key) {
            return get(key).map(YamlNode::text).orElse("");
        }

        public boolean flag(String key) {
            return text(key).equals("true");
        }

        /** Returns the scalar items of a list. */
        public List<String> texts(String key) {
            return items(key).stream()
                    .filter(it -> it instanceof Scalar && !it.missing())
                    .map(YamlNode::text)
                    .toList();
        }

        public List<YamlNode> items(String key) {
            return get(key).orElse(null) instanceof Sequence list ? list.items() : List.of();
        }

        /** Returns the mapping items of a list. */
        public List<Mapping> mappings(String key) {
            return items(key).stream()
                    .filter(Mapping.class::isInstance)
                    .map(Mapping.class::cast)
                    .toList();
        }
    }

    /** Returns whether the value is null. */
    default boolean missing() {
        return this instanceof Scalar scalar && scalar.kind() == Kind.NOTHING;
    }

    /** Returns the text of a scalar, or an empty string for other nodes. */
    default String text() {
        return this instanceof Scalar scalar ? scalar.text() : "";
    }

    /**
     * Converts the node to maps, lists, strings, booleans and exact numbers, preserving key order.
     */
    default @Nullable Object plain() {
        return switch (this) {
            case Scalar scalar ->
                    switch (scalar.kind()) {
                        case TEXT -> scalar.text();
                        case FLAG -> Boolean.valueOf(scalar.text());
                        case NUMBER -> new BigDecimal(scalar.text());
                        case NOTHING -> null;
                    };
            case Sequence list -> {
                List<@Nullable Object> items = new ArrayList<>();
                list.items().forEach(it -> items.add(it.plain()));
                yield items;
            }
            case Mapping mapping -> {
                Map<String, @Nullable Object> members = new LinkedHashMap<>();
                mapping.entries().forEach(it -> members.put(it.key(), it.value().plain()));
                yield members;
            }
        };
    }

    /** Converts a result of {@link #plain()} back to a node. */
    static YamlNode of(@Nullable Object plain, Location place) {
        return switch (plain) {
            case null -> new Scalar(place, Kind.NOTHING, "");
            case Boolean flag -> new Scalar(place, Kind.FLAG, flag.toString());
            case BigDecimal number -> new Scalar(place, Kind.NUMBER, number.toPlainString());
            case Number number -> new Scalar(place, Kind.NUMBER, number.toString());
            case List<?> list ->
                    new Sequence(place, list.stream().map(it -> of(it, place)).toList());
            case Map<?, ?> map ->
                    new Mapping(
                            place,
                            map.entrySet().stream()
                                    .map(it ->
                                            new Entry(
                                                    place,
                                                    String.valueOf(it.getKey()),
                                                    of(it.getValue(), place)))
                                    .toList());
            default -> new Scalar(place, Kind.TEXT, plain.toString());
        };
    }
}
