package io.runink.authoring.odcs;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.error.Location;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.spi.format.SqlTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives scalar column types from the logical type, its format and the physical type. */
public final class LogicalTypes {

    static final List<String> NAMES =
            List.of(
                    "string",
                    "date",
                    "timestamp",
                    "time",
                    "number",
                    "integer",
                    "object",
                    "array",
                    "boolean");

    static final List<String> INTEGERS =
            List.of("i8", "i16", "i32", "i64", "i128", "u8", "u16", "u32", "u64", "u128");

    /** Unsigned integers map to the next larger type, and the largest formats map to decimals. */
    private static final Map<String, DataType> FORMATS =
            Map.ofEntries(
                    Map.entry("i8", DataType.of(Kind.INT8)),
                    Map.entry("i16", DataType.of(Kind.INT16)),
                    Map.entry("i32", DataType.of(Kind.INT32)),
                    Map.entry("i64", DataType.of(Kind.INT64)),
                    Map.entry("u8", DataType.of(Kind.INT16)),
                    Map.entry("u16", DataType.of(Kind.INT32)),
                    Map.entry("u32", DataType.of(Kind.INT64)),
                    Map.entry("u64", DataType.decimal(20, 0)),
                    Map.entry("i128", DataType.decimal(38, 0)),
                    Map.entry("u128", DataType.decimal(38, 0)),
                    Map.entry("f32", DataType.of(Kind.FLOAT32)),
                    Map.entry("f64", DataType.of(Kind.FLOAT64)));

    private LogicalTypes() {}

    /** Returns the type of a scalar property. */
    public static DataType of(Mapping property, OdcsDiagnostics diagnostics) {
        Optional<YamlNode> own = ExtensionProperties.get(property, "type");
        if (own.isPresent()) {
            return own(own.get(), diagnostics);
        }
        String physical = property.text("physicalType");
        Optional<DataType> stored = SqlTypes.parse(physical);
        return switch (property.text("logicalType")) {
            case "boolean" -> DataType.of(Kind.BOOLEAN);
            case "date" -> date(property, stored, diagnostics);
            case "time" -> DataType.of(Kind.TIME);
            case "timestamp" -> DataType.of(Kind.TIMESTAMP);
            case "integer" ->
                    format(property)
                            .or(() -> stored.filter(it -> integer(it.kind())))
                            .orElse(DataType.of(Kind.INT64));
            case "number" ->
                    format(property)
                            .or(() -> stored.filter(it -> it.kind().numeric()))
                            .map(it -> digits(it, property, diagnostics))
                            .orElse(DataType.of(Kind.FLOAT64));
            case "" -> stored.orElseGet(() -> untyped(property, diagnostics));
            default -> DataType.of(Kind.STRING);
        };
    }

    private static boolean integer(Kind kind) {
        return switch (kind) {
            case INT8, INT16, INT32, INT64 -> true;
            default -> false;
        };
    }

    private static Optional<DataType> format(Mapping property) {
        return property.get("logicalTypeOptions")
                .filter(Mapping.class::isInstance)
                .map(it -> FORMATS.get(((Mapping) it).text("format")));
    }

    private static DataType own(YamlNode type, OdcsDiagnostics diagnostics) {
        try {
            DataType parsed = DataType.parse(type.text());
            if (!parsed.nested()) {
                return parsed;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        ExtensionProperties.wrong(
                type, "type", "a column type such as bytes or int32", diagnostics);
        return DataType.of(Kind.STRING);
    }

    private static DataType date(
            Mapping property, Optional<DataType> stored, OdcsDiagnostics diagnostics) {
        if (stored.filter(it -> it.kind() == Kind.TIMESTAMP).isPresent()) {
            diagnostics.notEnforced(
                    place(property, "logicalType"),
                    "a 'date' that is stored with a time is read as a date, so rows with a time"
                            + " other than midnight are rejected",
                    "set its 'logicalType' to timestamp, unless it contains only dates");
        }
        return DataType.of(Kind.DATE);
    }

    private static DataType digits(DataType type, Mapping property, OdcsDiagnostics diagnostics) {
        if (SqlTypes.anyDigits(property.text("physicalType"))) {
            diagnostics.notEnforced(
                    place(property, "physicalType"),
                    "exact numbers without a precision are read as " + type,
                    "specify the precision and scale, as in numeric(18,2)");
        }
        return type;
    }

    private static DataType untyped(Mapping property, OdcsDiagnostics diagnostics) {
        diagnostics.notEnforced(
                property.place(),
                "a property without a recognized type is read as a string",
                "add a 'logicalType'");
        return DataType.of(Kind.STRING);
    }

    public static Location place(Mapping of, String key) {
        return of.entry(key).map(it -> it.value().place()).orElse(of.place());
    }
}
