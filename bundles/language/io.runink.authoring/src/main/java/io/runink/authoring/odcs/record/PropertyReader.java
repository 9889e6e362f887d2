package io.runink.authoring.odcs.record;

import io.runink.api.Decimal;
import io.runink.api.JsonOf;
import io.runink.api.Required;
import io.runink.api.RequiredElements;
import io.runink.api.Unique;
import io.runink.api.Was;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.error.Location;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.LogicalTypes;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.SourceVersion;

/** Converts a property to a record component with a type and annotations. */
final class PropertyReader {

    /** Options that constrain the items of an array or the properties of an object. */
    private static final Set<String> COUNTS =
            Set.of("minItems", "maxItems", "uniqueItems", "minProperties", "maxProperties");

    /**
     * A type declared inside the record.
     *
     * @param constants the enum constants; empty for a record
     * @param columns the record components
     */
    record Nested(String name, List<String> constants, ObjectColumns columns, Location place) {}

    /**
     * A record component.
     *
     * @param type the Java type
     */
    record Component(String type, List<JavaAnnotation> annotations) {}

    /**
     * The position of a property within a column.
     *
     * @param column the enclosing component
     * @param path the path from the component, such as {@code lines[]}
     * @param inside whether the property is nested in the column
     */
    private record Place(ObjectColumns.Column column, String path, boolean inside) {

        Place into(String step) {
            return new Place(column, path + step, true);
        }

        /** Returns the name prefix for rules on elements. */
        String prefix() {
            return path.endsWith("]") || path.endsWith("}") ? path + "." : "";
        }
    }

    private final String record;
    private final JavaSourceBuilder java;
    private final QualityRules quality;
    private final OdcsDiagnostics diagnostics;
    private final Set<String> taken = new HashSet<>();
    private final Deque<Nested> nested = new ArrayDeque<>();

    PropertyReader(
            String record,
            JavaSourceBuilder java,
            QualityRules quality,
            OdcsDiagnostics diagnostics) {
        this.record = record;
        this.java = java;
        this.quality = quality;
        this.diagnostics = diagnostics;
    }

    /** Returns the queue of nested types that the components read so far require. */
    Deque<Nested> nested() {
        return nested;
    }

    /**
     * Reads a column or member.
     *
     * @param top whether it is a top-level column of the contract
     */
    Component read(ObjectColumns.Column column, boolean top) {
        Mapping property = column.property();
        List<JavaAnnotation> annotations = new ArrayList<>();
        column.naming().ifPresent(annotations::add);
        if (property.flag("required")) {
            annotations.add(
                    JavaAnnotation.of(
                            Required.class,
                            LogicalTypes.place(property, "required"),
                            "required",
                            blank(property)));
        }
        if (property.flag("unique")) {
            if (top) {
                annotations.add(
                        JavaAnnotation.of(
                                Unique.class, LogicalTypes.place(property, "unique"), "unique"));
            } else {
                notEnforced(
                        property, "unique", "uniqueness is not supported for nested properties");
            }
        }
        if (property.flag("primaryKey") && !top) {
            notEnforced(property, "primaryKey", "a nested property cannot be a primary key");
        }
        String type = type(property, new Place(column, column.name(), !top), annotations);
        return new Component(type, annotations);
    }

    private JavaAnnotation.Element[] blank(Mapping property) {
        ExtensionProperties.get(property, "blank")
                .filter(it -> !Set.of("true", "false").contains(it.text()))
                .ifPresent(
                        it -> ExtensionProperties.wrong(it, "blank", "true or false", diagnostics));
        return ExtensionProperties.text(property, "blank").equals("true")
                ? new JavaAnnotation.Element[] {JavaAnnotation.value("blank", "true")}
                : new JavaAnnotation.Element[0];
    }

    private void notEnforced(Mapping property, String key, String why) {
        diagnostics.notEnforced(
                LogicalTypes.place(property, key),
                why,
                "flatten the rows, and declare it on the resulting property");
    }

    /**
     * Returns the Java type of a property or element, and adds the annotations that it requires.
     */
    private String type(Mapping property, Place place, List<JavaAnnotation> annotations) {
        annotations.addAll(MaskProperties.of(property, diagnostics));
        ExtensionProperties.get(property, "was")
                .ifPresent(it ->
                        annotations.add(
                                JavaAnnotation.of(
                                        Was.class,
                                        it.place(),
                                        "runink.was",
                                        JavaAnnotation.text("value", it.text()))));
        ExtensionProperties.get(property, "jsonOf")
                .ifPresent(it ->
                        annotations.add(
                                JavaAnnotation.of(
                                        JsonOf.class,
                                        it.place(),
                                        "runink.jsonOf",
                                        JavaAnnotation.value(
                                                "value", JavaNames.type(it.text()) + ".class"))));
        String type = declared(property, place, annotations);
        annotations.addAll(ViolationSettings.of(property, place.prefix(), "", diagnostics));
        return type;
    }

    private String declared(Mapping property, Place place, List<JavaAnnotation> annotations) {
        List<Mapping> members = property.mappings("properties");
        counts(property);
        if (property.get("items").orElse(null) instanceof Mapping items) {
            return list(property, items, place, annotations);
        }
        if (property.text("logicalType").equals("array")) {
            diagnostics.notEnforced(
                    LogicalTypes.place(property, "logicalType"),
                    "an 'array' without 'items' is read as a list of strings",
                    "specify the element type in 'items'");
            return java.type(List.class) + "<String>";
        }
        if (!members.isEmpty()) {
            if (ExtensionProperties.text(property, "type").equals("map")) {
                quality(property, DataType.of(Kind.STRING), place, annotations);
                String value = type(members.getFirst(), place.into("{}"), annotations);
                return java.type(Map.class) + "<String, " + value + ">";
            }
            quality(property, DataType.of(Kind.STRING), place, annotations);
            return struct(property, members, place);
        }
        if (property.text("logicalType").equals("object")) {
            diagnostics.notEnforced(
                    LogicalTypes.place(property, "logicalType"),
                    "an 'object' without 'properties' is read as a string",
                    "list its 'properties', or use the type of its values");
        }
        return single(property, place, annotations);
    }

    private String list(
            Mapping property, Mapping items, Place place, List<JavaAnnotation> annotations) {
        quality(property, DataType.of(Kind.STRING), place, annotations);
        if (items.flag("required")) {
            if (place.path().equals(place.column().name())) {
                annotations.add(
                        JavaAnnotation.of(
                                RequiredElements.class,
                                LogicalTypes.place(items, "required"),
                                "required"));
            } else {
                notEnforced(items, "required", "nested lists can contain nulls");
            }
        }
        return java.type(List.class) + "<" + type(items, place.into("[]"), annotations) + ">";
    }

    /** Warns about count options, which are not enforced. */
    private void counts(Mapping property) {
        if (property.get("logicalTypeOptions").orElse(null) instanceof Mapping options) {
            options.entries().stream()
                    .filter(it -> COUNTS.contains(it.key()) && !it.value().text().equals("0"))
                    .filter(it -> !it.value().text().equals("false"))
                    .forEach(it ->
                            diagnostics.notEnforced(
                                    it.value().place(),
                                    "'" + it.key() + "' is not checked",
                                    "flatten the rows, and declare the limit on the result"));
        }
    }

    private String struct(Mapping property, List<Mapping> members, Place place) {
        Set<String> required = new HashSet<>();
        if (property.get("logicalTypeOptions").orElse(null) instanceof Mapping options) {
            required.addAll(options.texts("required"));
        }
        members.stream()
                .filter(it -> required.contains(it.text("name")) && !it.flag("required"))
                .forEach(it ->
                        diagnostics.notEnforced(
                                it.place(),
                                "an option of the parent object requires this property, but the"
                                        + " property is not marked as required",
                                "add 'required: true'"));
        return nested(place, List.of(), new ObjectColumns(members), property.place());
    }

    private String nested(Place place, List<String> constants, ObjectColumns columns, Location at) {
        String name =
                JavaNames.free(
                        JavaNames.type(place.column().component()),
                        it -> taken.contains(it) || it.equals(record));
        taken.add(name);
        nested.add(new Nested(name, constants, columns, at));
        return record + "." + name;
    }

    private String single(Mapping property, Place place, List<JavaAnnotation> annotations) {
        DataType type = LogicalTypes.of(property, diagnostics);
        if (type.kind() == Kind.DECIMAL) {
            String key = property.text("physicalType").isEmpty() ? "logicalType" : "physicalType";
            annotations.add(
                    JavaAnnotation.of(
                            Decimal.class,
                            LogicalTypes.place(property, key),
                            key,
                            JavaAnnotation.value("precision", "" + type.precision()),
                            JavaAnnotation.value("scale", "" + type.scale())));
        }
        annotations.addAll(TypeOptions.rules(property, type, diagnostics));
        Optional<Mapping> constants =
                property.mappings("quality").stream().filter(PropertyReader::constants).findFirst();
        property.mappings("quality").stream()
                .filter(it -> constants.filter(it::equals).isEmpty())
                .forEach(it -> rule(it, type, place, annotations));
        return constants
                .map(it ->
                        nested(
                                place,
                                ((Mapping) it.get("arguments").orElseThrow()).texts("validValues"),
                                new ObjectColumns(List.of()),
                                it.place()))
                .orElseGet(() -> java(type));
    }

    /** Returns whether a rule lists the constants of an enum exported from a Java contract. */
    private static boolean constants(Mapping rule) {
        return ExtensionProperties.text(rule, "rule").equals("enum")
                && rule.get("arguments").orElse(null) instanceof Mapping arguments
                && !arguments.texts("validValues").isEmpty()
                && arguments.texts("validValues").stream()
                        .allMatch(it ->
                                SourceVersion.isIdentifier(it) && !SourceVersion.isKeyword(it));
    }

    private void quality(
            Mapping property, DataType type, Place place, List<JavaAnnotation> annotations) {
        property.mappings("quality").forEach(it -> rule(it, type, place, annotations));
    }

    private void rule(Mapping rule, DataType type, Place place, List<JavaAnnotation> annotations) {
        quality.read(
                rule, new QualityRules.Target(place.column(), type, place.inside(), annotations));
    }

    private String java(DataType type) {
        return switch (type.kind()) {
            case BOOLEAN -> "Boolean";
            case INT8 -> "Byte";
            case INT16 -> "Short";
            case INT32 -> "Integer";
            case INT64 -> "Long";
            case FLOAT32 -> "Float";
            case FLOAT64 -> "Double";
            case DECIMAL -> java.type(BigDecimal.class);
            case DATE -> java.type(LocalDate.class);
            case TIME -> java.type(LocalTime.class);
            case TIMESTAMP -> java.type(Instant.class);
            case BYTES -> "byte[]";
            case STRING, STRUCT, LIST, MAP -> "String";
        };
    }
}
