package io.runink.connector.kafka.read;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.discover.DeclaredColumn;
import io.runink.json.Json;
import io.runink.spi.connector.Catalogue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Describes the fields of an Avro schema as catalog columns. */
final class AvroColumns {

    /** The maximum precision of a decimal column in a contract. */
    private static final int PRECISION_MAX = 38;

    private AvroColumns() {}

    /** Returns the columns, or none if a field is nested, which a catalog cannot describe. */
    static List<Map<String, String>> of(Schema schema) {
        List<Map<String, String>> columns = new ArrayList<>();
        if (schema.getType() != Schema.Type.RECORD) {
            return List.copyOf(columns);
        }
        for (Schema.Field field : schema.getFields()) {
            Schema type = present(field.schema());
            String column = type(type);
            if (column.isEmpty()) {
                return List.of();
            }
            LogicalType logical = type.getLogicalType();
            Map<String, String> row = new HashMap<>();
            row.put(Catalogue.NAME, field.name());
            row.put(Catalogue.TYPE, column);
            row.put(
                    Catalogue.NATIVE_TYPE,
                    logical == null ? type.getType().getName() : logical.getName());
            row.put(Catalogue.REQUIRED, Boolean.toString(!field.schema().isNullable()));
            row.put(
                    Catalogue.LOCAL,
                    Boolean.toString(logical != null && logical.getName().startsWith("local-")));
            if (field.doc() != null) {
                row.put(Catalogue.COMMENT, field.doc());
            }
            if (type.getType() == Schema.Type.ENUM) {
                row.put(Catalogue.VALUES, Json.text(type.getEnumSymbols()));
            }
            columns.add(row);
        }
        return List.copyOf(columns);
    }

    /** Returns the columns of a preview, which may be nested. */
    static List<DeclaredColumn> declared(Schema schema) {
        return schema.getType() == Schema.Type.RECORD
                ? schema.getFields().stream().map(it -> declared(it.name(), it.schema())).toList()
                : List.of(declared(TextDecoder.COLUMN, schema));
    }

    private static DeclaredColumn declared(String name, Schema schema) {
        Part part = new Walk().part(schema);
        DataType type = Objects.requireNonNullElse(part.type(), DataType.of(DataType.Kind.STRING));
        String described = part.described().equals(type.toString()) ? "" : part.described();
        return new DeclaredColumn(name, type, described, part.local());
    }

    /**
     * The type of a field, or of a part of one.
     *
     * @param type null if its values have no single type
     * @param described in the notation of contracts, except for the parts without an equivalent
     */
    private record Part(@Nullable DataType type, String described, boolean local) {}

    /** Visits the parts of one field. */
    private static final class Walk {

        /** A record can contain itself, or repeat others so often that it cannot be spelled out. */
        private static final int RECORDS_MAX = 200;

        private final Set<String> enclosing = new HashSet<>();
        private int records;

        Part part(Schema declared) {
            Schema schema = present(declared);
            return switch (schema.getType()) {
                case ARRAY -> container("list", part(schema.getElementType()), DataType::list);
                case MAP -> container("map", part(schema.getValueType()), DataType::map);
                case RECORD -> struct(schema);
                case UNION -> union(schema);
                default -> scalar(schema);
            };
        }

        private static Part container(String name, Part element, UnaryOperator<DataType> of) {
            DataType type = element.type();
            return new Part(
                    type == null ? null : of.apply(type),
                    name + "<" + element.described() + ">",
                    element.local());
        }

        private Part struct(Schema schema) {
            if (schema.getFields().isEmpty()
                    || ++records > RECORDS_MAX
                    || !enclosing.add(schema.getFullName())) {
                return new Part(null, "record<" + schema.getName() + ">", false);
            }
            List<Field> fields = new ArrayList<>();
            StringJoiner described = new StringJoiner(",", "struct<", ">");
            boolean local = false;
            for (Schema.Field field : schema.getFields()) {
                Part part = part(field.schema());
                DataType type = part.type();
                if (type != null) {
                    fields.add(new Field(field.name(), field.name(), type, false, null, null));
                }
                described.add(field.name() + ":" + part.described());
                local |= part.local();
            }
            enclosing.remove(schema.getFullName());
            boolean typed = fields.size() == schema.getFields().size();
            return new Part(typed ? DataType.struct(fields) : null, described.toString(), local);
        }

        private Part union(Schema schema) {
            String branches =
                    schema.getTypes().stream()
                            .filter(it -> it.getType() != Schema.Type.NULL)
                            .map(it -> part(it).described())
                            .sorted()
                            .collect(Collectors.joining(",", "union<", ">"));
            DataType widest =
                    switch (branches) {
                        case "union<int32,int64>" -> DataType.of(DataType.Kind.INT64);
                        case "union<float32,float64>" -> DataType.of(DataType.Kind.FLOAT64);
                        default -> null;
                    };
            return new Part(widest, branches, false);
        }

        private static Part scalar(Schema schema) {
            String type = type(schema);
            LogicalType logical = schema.getLogicalType();
            String name = logical == null ? schema.getType().getName() : logical.getName();
            boolean equivalent =
                    logical == null
                            ? schema.getType() != Schema.Type.ENUM && !type.isEmpty()
                            : !type.equals("string")
                                    && name.matches("decimal|date|time(stamp)?-(millis|micros)");
            return new Part(
                    type.isEmpty() ? null : DataType.parse(type),
                    equivalent ? type : name,
                    name.startsWith("local-"));
        }
    }

    /** Returns the non-null branch of a nullable union, or otherwise the schema itself. */
    private static Schema present(Schema schema) {
        if (schema.getType() != Schema.Type.UNION) {
            return schema;
        }
        List<Schema> others =
                schema.getTypes().stream().filter(it -> it.getType() != Schema.Type.NULL).toList();
        return others.size() == 1 ? others.getFirst() : schema;
    }

    /** Returns the narrowest scalar type that represents all values, or an empty string. */
    private static String type(Schema schema) {
        LogicalType logical = schema.getLogicalType();
        if (logical instanceof LogicalTypes.Decimal decimal) {
            return decimal.getPrecision() <= PRECISION_MAX
                    ? "decimal(" + decimal.getPrecision() + "," + decimal.getScale() + ")"
                    : "string";
        }
        String name = logical == null ? "" : logical.getName();
        if (name.equals("date")) {
            return "date";
        }
        if (name.startsWith("time-")) {
            return "time";
        }
        if (name.contains("timestamp-")) {
            return "timestamp";
        }
        return switch (schema.getType()) {
            case BOOLEAN -> "boolean";
            case INT -> "int32";
            case LONG -> "int64";
            case FLOAT -> "float32";
            case DOUBLE -> "float64";
            case STRING, ENUM -> "string";
            case BYTES, FIXED -> "bytes";
            case UNION, RECORD, ARRAY, MAP, NULL -> "";
        };
    }
}
