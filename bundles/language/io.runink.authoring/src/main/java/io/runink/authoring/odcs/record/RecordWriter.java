package io.runink.authoring.odcs.record;

import io.runink.api.Contract;
import io.runink.api.Decodes;
import io.runink.api.Label;
import io.runink.api.Masks;
import io.runink.api.PrimaryKey;
import io.runink.api.Validates;
import io.runink.api.contract.DataType;
import io.runink.api.error.Location;
import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.FormatError;
import io.runink.authoring.odcs.LogicalTypes;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Writes a schema object as an equivalent contract record. */
final class RecordWriter {

    private static final String INDENT = "        ";

    /** The limit on the columns of a contract. */
    private static final int COMPONENTS_MAX = 4_096;

    private final Mapping contract;
    private final Mapping object;
    private final ObjectColumns columns;
    private final ObjectNames names;
    private final JavaSourceBuilder java;
    private final OdcsDiagnostics diagnostics;
    private final List<JavaAnnotation> onRecord = new ArrayList<>();
    private final QualityRules quality;
    private final PropertyReader properties;

    RecordWriter(
            Mapping contract,
            Mapping object,
            ObjectNames names,
            CheckAnnotations annotations,
            JavaSourceBuilder java,
            OdcsDiagnostics diagnostics) {
        this.contract = contract;
        this.object = object;
        this.names = names;
        this.java = java;
        this.diagnostics = diagnostics;
        this.columns = new ObjectColumns(object.mappings("properties"));
        this.quality = new QualityRules(object, columns, annotations, onRecord, diagnostics);
        this.properties = new PropertyReader(names.record(object), java, quality, diagnostics);
    }

    void write() {
        if (columns.all().size() > COMPONENTS_MAX) {
            diagnostics.error(
                    FormatError.VALUE,
                    object.place(),
                    "a schema object has "
                            + columns.all().size()
                            + " properties, expected at most "
                            + COMPONENTS_MAX,
                    "nest some of them in an 'object'");
            return;
        }
        identity();
        List<ObjectColumns.Column> key = key();
        if (key.size() > 1) {
            onRecord.add(
                    JavaAnnotation.of(
                            PrimaryKey.class,
                            LogicalTypes.place(key.getFirst().property(), "primaryKey"),
                            "primaryKey",
                            JavaAnnotation.texts(
                                    "value",
                                    key.stream().map(ObjectColumns.Column::name).toList())));
        }
        Relationships relationships = new Relationships(names, diagnostics);
        onRecord.addAll(relationships.of(object, columns));
        List<PropertyReader.Component> components = new ArrayList<>();
        for (ObjectColumns.Column column : columns.all()) {
            PropertyReader.Component read = properties.read(column, true);
            List<JavaAnnotation> all = new ArrayList<>(read.annotations());
            if (key.equals(List.of(column))) {
                all.addFirst(
                        JavaAnnotation.of(
                                PrimaryKey.class,
                                LogicalTypes.place(column.property(), "primaryKey"),
                                "primaryKey"));
            }
            all.addAll(relationships.of(column));
            components.add(new PropertyReader.Component(read.type(), all));
        }
        object.mappings("quality")
                .forEach(it ->
                        quality.read(
                                it,
                                new QualityRules.Target(
                                        null, DataType.of(DataType.Kind.STRING), false, onRecord)));
        // If two settings select the same rule, the last one wins.
        onRecord.addAll(ViolationSettings.of(contract, "", "", diagnostics));
        onRecord.addAll(ViolationSettings.of(object, "", "", diagnostics));
        text(components);
    }

    private void text(List<PropertyReader.Component> components) {
        java.comment(object.text("description"), "");
        java.lines(onRecord, "");
        String record = names.record(object);
        record("", record, LogicalTypes.place(object, "name"), columns, components);
        java.add(" {");
        String end = "}\n";
        for (PropertyReader.Nested next = properties.nested().poll();
                next != null;
                next = properties.nested().poll()) {
            java.add("\n\n");
            nested(next);
            end = "\n}\n";
        }
        java.add(end);
    }

    private void nested(PropertyReader.Nested nested) {
        if (!nested.constants().isEmpty()) {
            java.add("    enum ").from(nested.place()).add(nested.name()).add(" {\n");
            java.add(INDENT).add(String.join(",\n" + INDENT, nested.constants())).add("\n    }");
            return;
        }
        List<PropertyReader.Component> members =
                nested.columns().all().stream().map(it -> properties.read(it, false)).toList();
        record("    ", nested.name(), nested.place(), nested.columns(), members);
        java.add(" {}");
    }

    private void record(
            String indent,
            String name,
            Location place,
            ObjectColumns columns,
            List<PropertyReader.Component> components) {
        java.add(indent).from(place).add("record ").from(place).add(name).add("(");
        for (int i = 0; i < components.size(); i++) {
            ObjectColumns.Column column = columns.all().get(i);
            java.add(i == 0 ? "\n" : ",\n");
            java.comment(said(column.property()), indent + INDENT);
            java.component(
                    components.get(i).annotations(),
                    components.get(i).type(),
                    column.component(),
                    LogicalTypes.place(column.property(), "name"),
                    indent + INDENT);
        }
        java.add(")");
    }

    private static String said(Mapping property) {
        String description = property.text("description");
        return description.isBlank() ? property.text("businessName") : description;
    }

    /** Returns the primary key properties in order. */
    private List<ObjectColumns.Column> key() {
        return columns.all().stream()
                .filter(it -> it.property().flag("primaryKey"))
                .sorted(Comparator.comparingInt(RecordWriter::position))
                .toList();
    }

    private static int position(ObjectColumns.Column column) {
        String position = column.property().text("primaryKeyPosition");
        return position.matches("[0-9]{1,9}") ? Integer.parseInt(position) : Integer.MAX_VALUE;
    }

    private void identity() {
        String id = ExtensionProperties.text(object, "id");
        YamlNode version = own("version").orElseGet(() -> contract.get("version").orElse(contract));
        List<JavaAnnotation.Element> elements = new ArrayList<>();
        elements.add(
                JavaAnnotation.text("id", id.isEmpty() ? JavaNames.id(names.record(object)) : id));
        elements.add(JavaAnnotation.text("version", semantic(version.text())));
        String owner = own("owner").map(YamlNode::text).orElseGet(this::team);
        if (!owner.isEmpty()) {
            elements.add(JavaAnnotation.text("owner", owner));
        }
        onRecord.add(
                new JavaAnnotation(Contract.class.getName(), elements, version.place(), "version"));
        step("decodes", Decodes.class);
        step("validates", Validates.class);
        step("masks", Masks.class);
        labels().forEach((name, value) ->
                onRecord.add(
                        JavaAnnotation.of(
                                Label.class,
                                value.place(),
                                name,
                                JavaAnnotation.text("name", name),
                                JavaAnnotation.text("value", value.text()))));
    }

    private Optional<YamlNode> own(String name) {
        return ExtensionProperties.get(object, name)
                .or(() -> ExtensionProperties.get(contract, name));
    }

    /** Pads a version with one or two numbers to three, using zeros. */
    private static String semantic(String version) {
        return version.matches("[0-9]+(\\.[0-9]+)?")
                ? version + (version.contains(".") ? ".0" : ".0.0")
                : version;
    }

    /** Returns the team name or, failing that, the member with the owner role. */
    private String team() {
        List<Mapping> members = contract.mappings("team");
        if (contract.get("team").orElse(null) instanceof Mapping team) {
            if (!team.text("name").isEmpty()) {
                return team.text("name");
            }
            members = team.mappings("members");
        }
        Predicate<Mapping> owner = it -> it.text("role").toLowerCase(Locale.ROOT).endsWith("owner");
        return members.stream()
                .filter(owner)
                .filter(it -> it.text("dateOut").isEmpty())
                .map(it -> it.text("username"))
                .findFirst()
                .orElse("");
    }

    private void step(String name, Class<?> annotation) {
        ExtensionProperties.get(object, name)
                .ifPresent(it ->
                        onRecord.add(
                                JavaAnnotation.of(
                                        annotation,
                                        it.place(),
                                        ExtensionProperties.PREFIX + name,
                                        JavaAnnotation.text("value", it.text()))));
    }

    /** Returns the catalog labels. The object's values override the contract's. */
    private Map<String, YamlNode> labels() {
        Map<String, YamlNode> labels = new TreeMap<>();
        for (String key : List.of("domain", "dataProduct", "tenant")) {
            contract.get(key).ifPresent(it -> labels.put(JavaNames.label(key), it));
        }
        for (Mapping holder : List.of(contract, object)) {
            for (Mapping custom : holder.mappings("customProperties")) {
                String property = custom.text("property");
                boolean own = property.startsWith(ExtensionProperties.PREFIX);
                String name =
                        own ? property.substring(ExtensionProperties.PREFIX.length()) : property;
                String label = JavaNames.label(name);
                YamlNode value = custom.get("value").orElse(custom);
                if ((!own || ExtensionProperties.LABELS.contains(name))
                        && value instanceof YamlNode.Scalar
                        && ColumnName.validKebab(label)) {
                    labels.put(label, value);
                }
            }
        }
        for (String mark : List.of("eventTime", "recordKey", "subjectKey")) {
            columns.all().stream()
                    .filter(it -> ExtensionProperties.text(it.property(), mark).equals("true"))
                    .findFirst()
                    .ifPresent(it ->
                            labels.put(
                                    JavaNames.label(mark),
                                    YamlNode.of(it.name(), it.property().place())));
        }
        return labels;
    }
}
