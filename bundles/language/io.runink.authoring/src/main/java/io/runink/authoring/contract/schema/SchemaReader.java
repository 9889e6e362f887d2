package io.runink.authoring.contract.schema;

import io.runink.api.JsonOf;
import io.runink.api.Missing;
import io.runink.api.Pii;
import io.runink.api.Was;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.DeclarationLocations;
import io.runink.authoring.contract.source.SourceAnnotation;
import io.runink.authoring.contract.source.SourceDeclarations;
import io.runink.authoring.text.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.Name;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the columns of a contract from the components of its record, and the members of nested
 * records.
 */
public final class SchemaReader {

    /**
     * Maximum number of columns and members per contract. Nested records can double the count at
     * each level.
     */
    public static final int NODES_MAX = 10_000;

    private final DeclaredRecords records;
    private final AnnotationMirrors mirrors;
    private final ContractDiagnostics diagnostics;
    private final TypeReader types;
    private final MaskReader masks;
    private int nodes;

    /** Creates a reader for one contract. */
    public SchemaReader(
            DeclaredRecords records, AnnotationMirrors mirrors, ContractDiagnostics diagnostics) {
        this.records = records;
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.types = new TypeReader(this, mirrors, diagnostics);
        this.masks = new MaskReader(mirrors, diagnostics);
    }

    /**
     * Returns the annotations that cannot target a record component, which Java moves to the field,
     * accessor or type.
     */
    private static SortedSet<String> foreignAnnotations(
            RecordComponentElement component, Map<Name, Element> fields) {
        List<AnnotationMirror> all = new ArrayList<>(component.asType().getAnnotationMirrors());
        all.addAll(component.getAccessor().getAnnotationMirrors());
        Element field = fields.get(component.getSimpleName());
        if (field != null) {
            all.addAll(field.getAnnotationMirrors());
        }
        SortedSet<String> names = new TreeSet<>();
        all.forEach(mirror -> names.add(AnnotationMirrors.name(mirror)));
        component
                .getAnnotationMirrors()
                .forEach(mirror -> names.remove(AnnotationMirrors.name(mirror)));
        return names;
    }

    private static Map<Name, Element> fields(TypeElement record) {
        Map<Name, Element> fields = new HashMap<>();
        for (Element member : record.getEnclosedElements()) {
            if (member.getKind().isField()) {
                fields.put(member.getSimpleName(), member);
            }
        }
        return fields;
    }

    /** Returns the columns of a contract record, omitting those with errors. */
    public List<SchemaNode> columns(TypeElement record, SourceDeclarations.Type tree) {
        return nodes(record, tree, null, List.of(record));
    }

    /** Returns the members of a nested record, or empty if the record cannot be nested. */
    Optional<List<SchemaNode>> members(TypeElement record, TypeReader.Use use) {
        Optional<SourceDeclarations.Type> tree = records.declaration(record);
        if (tree.isEmpty() || !record.getTypeParameters().isEmpty()) {
            types.nesting(
                    use,
                    "is a '"
                            + record.getSimpleName()
                            + "', which is "
                            + (tree.isEmpty() ? "not a record in these files" : "generic"),
                    tree.isEmpty()
                            ? "declare it in a contract file"
                            : "declare a record without type parameters");
            return Optional.empty();
        }
        if (record.getRecordComponents().isEmpty()) {
            types.nesting(use, "has no components", "add a component to its record");
            return Optional.empty();
        }
        return Optional.of(nodes(record, tree.get(), use.path(), use.enclosing()));
    }

    private List<SchemaNode> nodes(
            TypeElement record,
            SourceDeclarations.Type tree,
            @Nullable FieldPath holder,
            List<TypeElement> enclosing) {
        List<SchemaNode> found = new ArrayList<>();
        Map<String, String> columns = new HashMap<>();
        Map<Name, Element> fields = fields(record);
        for (RecordComponentElement component : record.getRecordComponents()) {
            DeclarationLocations places =
                    tree.components()
                            .getOrDefault(
                                    component.getSimpleName().toString(),
                                    new DeclarationLocations(tree.name(), Map.of()));
            for (String foreign : foreignAnnotations(component, fields)) {
                diagnostics.ignored(
                        foreign,
                        places.ofAnnotation(foreign.substring(foreign.lastIndexOf('.') + 1)));
            }
            nodes++;
            if (nodes > NODES_MAX) {
                return found;
            }
            node(component, places, holder, enclosing)
                    .filter(it -> uniqueName(columns, it))
                    .ifPresent(found::add);
        }
        return found;
    }

    /** Returns whether the contract exceeds the limit on columns and members. */
    public boolean tooMany() {
        return nodes > NODES_MAX;
    }

    private boolean uniqueName(Map<String, String> columns, SchemaNode node) {
        Field field = node.fieldOrThrow();
        String other = columns.putIfAbsent(field.name(), field.component());
        if (other != null) {
            diagnostics.error(
                    ContractError.DUPLICATE_COLUMN,
                    node.name(),
                    "'"
                            + other
                            + "' and '"
                            + field.component()
                            + "' both map to column '"
                            + field.name()
                            + "'",
                    "rename one, or set its column name with @Name");
        }
        return other == null;
    }

    private Optional<SchemaNode> node(
            RecordComponentElement component,
            DeclarationLocations places,
            @Nullable FieldPath holder,
            List<TypeElement> enclosing) {
        String name = component.getSimpleName().toString();
        Optional<String> given = given(component);
        String column = given.filter(ColumnName::valid).orElseGet(() -> ColumnName.of(name));
        if (!ColumnName.valid(column) || given.filter(it -> !ColumnName.source(it)).isPresent()) {
            diagnostics.error(
                    ContractError.COLUMN_NAME,
                    places.ofAnnotation("Name"),
                    "'"
                            + Excerpt.of(given.filter(it -> !ColumnName.source(it)).orElse(column))
                            + "' is not a valid column name, expected a lowercase letter followed"
                            + " by at most 62 characters from a-z, 0-9 and _, or, in @Name, the"
                            + " name used in the data files",
                    "rename component '"
                            + Excerpt.of(name)
                            + "', or set the column name with @Name(\"…\")");
            return Optional.empty();
        }
        FieldPath path = holder == null ? FieldPath.of(column) : holder.member(column);
        Optional<SchemaNode> typed =
                types.read(
                        component.asType(), new TypeReader.Use(component, places, path, enclosing));
        return typed.map(node ->
                node.asField(
                        field(component, column, node, places),
                        SourceAnnotation.of(component.getAnnotationMirrors(), places)));
    }

    private Field field(
            RecordComponentElement component,
            String column,
            SchemaNode node,
            DeclarationLocations places) {
        MaskReader.Declared mask = masks.read(component, column, node, places);
        return new Field(
                column,
                component.getSimpleName().toString(),
                node.type(),
                AnnotationMirrors.find(component, Pii.class).isPresent()
                        || node.members().stream().anyMatch(it -> it.fieldOrThrow().pii())
                        || elementPii(node),
                mask.masking(),
                jsonOf(component, node, places),
                mask.reveal(),
                missing(component, node, places),
                mask.key(),
                sourceName(component).filter(it -> !it.equals(column)).orElse(null),
                mask.to(),
                was(component, places));
    }

    private @Nullable String was(RecordComponentElement component, DeclarationLocations places) {
        Optional<String> was =
                AnnotationMirrors.find(component, Was.class).map(it -> mirrors.text(it, "value"));
        was.filter(it -> !ColumnName.source(it))
                .ifPresent(it ->
                        diagnostics.error(
                                ContractError.COLUMN_NAME,
                                places.ofAnnotation("Was"),
                                "'" + Excerpt.of(it) + "' is not a valid column name",
                                "specify the name that the column had in the table"));
        return was.orElse(null);
    }

    /**
     * Returns the column name from {@code @Name}, or empty if it specifies only the source name.
     */
    private Optional<String> given(RecordComponentElement component) {
        return AnnotationMirrors.find(component, io.runink.api.Name.class)
                .filter(it ->
                        !mirrors.text(it, "value").isEmpty()
                                || mirrors.text(it, "source").isEmpty())
                .map(it -> mirrors.text(it, "value"));
    }

    private Optional<String> sourceName(RecordComponentElement component) {
        return AnnotationMirrors.find(component, io.runink.api.Name.class)
                .map(it -> mirrors.text(it, "source"))
                .filter(it -> !it.isEmpty())
                .or(() -> given(component));
    }

    /** A column that contains any personal data is treated as personal as a whole. */
    private static boolean elementPii(SchemaNode node) {
        SchemaNode element = node.element();
        return element != null
                && (elementPii(element)
                        || element.members().stream().anyMatch(it -> it.fieldOrThrow().pii()));
    }

    private List<String> missing(
            RecordComponentElement component, SchemaNode node, DeclarationLocations places) {
        Optional<AnnotationMirror> mirror = AnnotationMirrors.find(component, Missing.class);
        if (mirror.isEmpty()) {
            return List.of();
        }
        List<String> texts = mirrors.texts(mirror.get(), "value");
        String fault = "";
        if (node.type().nested()) {
            fault =
                    "is not allowed on a "
                            + node.type().kind().name().toLowerCase(java.util.Locale.ROOT);
        } else if (texts.isEmpty()) {
            fault = "lists no strings";
        } else if (new HashSet<>(texts).size() < texts.size()) {
            fault = "lists a string twice";
        }
        if (!fault.isEmpty()) {
            diagnostics.error(
                    ContractError.PARAMETER,
                    places.ofAnnotation(Missing.class),
                    "'@Missing' on '" + node.path() + "' " + fault,
                    "list each string that marks a missing value once, on a column that is not"
                            + " nested");
        }
        return texts;
    }

    private @Nullable String jsonOf(
            RecordComponentElement component, SchemaNode node, DeclarationLocations places) {
        Optional<AnnotationMirror> mirror = AnnotationMirrors.find(component, JsonOf.class);
        if (mirror.isEmpty()) {
            return null;
        }
        boolean text = node.type().kind() == DataType.Kind.STRING && node.constants().isEmpty();
        if (!text || node.path().nested()) {
            diagnostics.error(
                    ContractError.JSON_OF,
                    places.ofAnnotation(JsonOf.class),
                    "'@JsonOf' does not apply to '"
                            + node.path()
                            + "' of type '"
                            + node.type()
                            + "', expected "
                            + (text ? "a top-level column" : "String"),
                    text ? "nest the record directly" : "change the component's type to String");
        }
        Object value = mirrors.value(mirror.get(), "value");
        Optional<String> contract =
                value instanceof DeclaredType declared
                        ? records.contractName(declared.asElement())
                        : Optional.empty();
        if (contract.isEmpty()) {
            diagnostics.error(
                    ContractError.JSON_OF,
                    places.ofAnnotation(JsonOf.class),
                    "'@JsonOf' refers to '" + value + "', which is not a contract in these files",
                    "refer to a record with @Contract, and pass its file with --contract");
            return null;
        }
        return contract.get();
    }
}
