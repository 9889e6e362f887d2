package io.runink.cel;

import io.runink.api.contract.DataType;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/** The type of an expression. Its string form is the name shown in messages. */
sealed interface Type {

    /** Types without parameters. Each constant documents the Java class of its values. */
    enum Simple implements Type {
        /** The type of {@code null}, which is assignable to every type. */
        ABSENT("null"),
        /** Boolean. */
        BOOLEAN("boolean"),
        /** Long. */
        INT("int64"),
        /** Double. */
        FLOAT("float64"),
        /** String. */
        STRING("string"),
        /** byte[]. */
        BYTES("bytes"),
        /** LocalDate. */
        DATE("date"),
        /** LocalTime. */
        TIME("time"),
        /** Instant. */
        TIMESTAMP("timestamp"),
        /** Duration. */
        DURATION("duration");

        private final String word;

        Simple(String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    /** A decimal type. Values are BigDecimals with exactly this scale. */
    record Decimal(int precision, int scale) implements Type {

        /** Returns the number of integer digits. */
        int whole() {
            return precision - scale;
        }

        @Override
        public String toString() {
            return "decimal(" + precision + "," + scale + ")";
        }
    }

    /** A list type. Values are java.util.Lists. */
    record ListOf(Type element) implements Type {
        @Override
        public String toString() {
            return "list<" + element + ">";
        }
    }

    /** A map type. Values are java.util.Maps with string, int64 or boolean keys. */
    record MapOf(Type key, Type value) implements Type {
        @Override
        public String toString() {
            return key == Simple.STRING ? "map<" + value + ">" : "map<" + key + "," + value + ">";
        }
    }

    /**
     * A struct type. Values are java.util.Maps keyed by member name.
     *
     * @param source the column type, of kind STRUCT
     */
    record Struct(DataType source) implements Type {

        /** Returns the member types by name, in declaration order. */
        SequencedMap<String, Type> fields() {
            SequencedMap<String, Type> fields = new LinkedHashMap<>();
            source.fields().forEach(it -> fields.put(it.name(), Type.of(it.type())));
            return fields;
        }

        @Override
        public String toString() {
            return source.toString();
        }
    }

    /** Returns the expression type for a column type. */
    static Type of(DataType type) {
        if (type.equals(JsonExpression.UNKNOWN)) {
            return Simple.ABSENT;
        }
        return switch (type.kind()) {
            case STRING -> Simple.STRING;
            case BOOLEAN -> Simple.BOOLEAN;
            case INT8, INT16, INT32, INT64 -> Simple.INT;
            case FLOAT32, FLOAT64 -> Simple.FLOAT;
            case DECIMAL -> new Decimal(type.precision(), type.scale());
            case DATE -> Simple.DATE;
            case TIME -> Simple.TIME;
            case TIMESTAMP -> Simple.TIMESTAMP;
            case BYTES -> Simple.BYTES;
            case STRUCT -> new Struct(type);
            case LIST -> new ListOf(element(type));
            case MAP -> new MapOf(Simple.STRING, element(type));
        };
    }

    private static Type element(DataType type) {
        return of(Objects.requireNonNull(type.element(), "a list or map has no element type"));
    }

    /** Returns whether the type is a list, map or struct, which are stored as JSON text. */
    default boolean nested() {
        return !(this instanceof Simple || this instanceof Decimal);
    }

    /** Returns the column type that can store values of this type, if there is one. */
    static Optional<DataType> column(Type type) {
        return switch (type) {
            case Decimal it -> Optional.of(DataType.decimal(it.precision(), it.scale()));
            case Struct it -> Optional.of(it.source());
            case ListOf it -> column(it.element()).map(DataType::list);
            case MapOf it ->
                    it.key() == Simple.STRING
                            ? column(it.value()).map(DataType::map)
                            : Optional.empty();
            case Simple it -> kind(it).map(DataType::of);
        };
    }

    private static Optional<DataType.Kind> kind(Simple type) {
        return switch (type) {
            case ABSENT, DURATION -> Optional.empty();
            case BOOLEAN -> Optional.of(DataType.Kind.BOOLEAN);
            case INT -> Optional.of(DataType.Kind.INT64);
            case FLOAT -> Optional.of(DataType.Kind.FLOAT64);
            case STRING -> Optional.of(DataType.Kind.STRING);
            case BYTES -> Optional.of(DataType.Kind.BYTES);
            case DATE -> Optional.of(DataType.Kind.DATE);
            case TIME -> Optional.of(DataType.Kind.TIME);
            case TIMESTAMP -> Optional.of(DataType.Kind.TIMESTAMP);
        };
    }
}
