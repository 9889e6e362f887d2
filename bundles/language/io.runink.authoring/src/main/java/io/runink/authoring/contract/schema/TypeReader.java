package io.runink.authoring.contract.schema;

import io.runink.api.Decimal;
import io.runink.api.contract.DataType;
import io.runink.api.contract.FieldPath;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.DeclarationLocations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.Nullable;

/** Reads the type of a component and the types nested in it. */
final class TypeReader {

    /** Maximum number of steps in a path, which limits recursion. */
    static final int DEPTH_MAX = 16;

    private final SchemaReader fields;
    private final AnnotationMirrors mirrors;
    private final ContractDiagnostics diagnostics;

    TypeReader(SchemaReader fields, AnnotationMirrors mirrors, ContractDiagnostics diagnostics) {
        this.fields = fields;
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    /**
     * The context in which a type is used.
     *
     * @param component the component whose type is or contains this type
     * @param places the component's source locations
     * @param path the path to values of the type
     * @param enclosing the enclosing records, used to detect recursive nesting
     */
    record Use(
            RecordComponentElement component,
            DeclarationLocations places,
            FieldPath path,
            List<TypeElement> enclosing) {

        Use at(FieldPath inside) {
            return new Use(component, places, inside, enclosing);
        }
    }

    /** Returns the schema node for a component, or reports an error and returns empty. */
    Optional<SchemaNode> read(TypeMirror type, Use use) {
        Optional<AnnotationMirror> decimal = AnnotationMirrors.find(use.component(), Decimal.class);
        if (decimal.isPresent() && !ColumnTypes.decimal(ColumnTypes.innermost(type))) {
            diagnostics.error(
                    ContractError.DECIMAL,
                    use.places().ofAnnotation(Decimal.class),
                    "'@Decimal' does not apply to '"
                            + use.component().getSimpleName()
                            + "' of type '"
                            + type
                            + "', expected BigDecimal",
                    "remove it, or change the component's type to BigDecimal");
        }
        return node(type, use);
    }

    private Optional<SchemaNode> node(TypeMirror type, Use use) {
        if (use.path().steps().size() > DEPTH_MAX) {
            nesting(use, "is nested more than " + DEPTH_MAX + " levels deep", "reduce the nesting");
            return Optional.empty();
        }
        if (ColumnTypes.decimal(type)) {
            return decimal(use).map(found -> leaf(found, type, use));
        }
        Optional<DataType> scalar = ColumnTypes.of(type);
        if (scalar.isPresent()) {
            return Optional.of(leaf(scalar.get(), type, use));
        }
        if (type instanceof DeclaredType declared
                && declared.asElement() instanceof TypeElement element) {
            switch (element.getQualifiedName().toString()) {
                case "java.util.List" -> {
                    return list(declared, use);
                }
                case "java.util.Map" -> {
                    return map(declared, use);
                }
                case "java.util.Set", "java.util.Collection" -> {
                    nesting(use, "is a '" + type + "', which is unordered", "use a List");
                    return Optional.empty();
                }
                default -> {
                    if (ColumnTypes.record(element)) {
                        return struct(element, use);
                    }
                }
            }
        }
        diagnostics.error(
                ContractError.NO_COLUMN_TYPE,
                use.places().name(),
                "'"
                        + use.component().getSimpleName()
                        + "' has type '"
                        + type
                        + "', which is not a supported column type",
                "use " + ColumnTypes.WORDS);
        return Optional.empty();
    }

    private static SchemaNode leaf(DataType found, TypeMirror type, Use use) {
        return node(found, use, type, null, List.of());
    }

    private static SchemaNode node(
            DataType found,
            Use use,
            TypeMirror type,
            @Nullable SchemaNode element,
            List<SchemaNode> members) {
        return new SchemaNode(
                use.path(),
                found,
                type.getKind().isPrimitive(),
                ColumnTypes.constants(type),
                use.places().name(),
                List.of(),
                element,
                members,
                null);
    }

    private Optional<SchemaNode> list(DeclaredType type, Use use) {
        if (type.getTypeArguments().size() != 1) {
            nesting(
                    use,
                    "is a List without an element type",
                    "specify the element type, as in List<String>");
            return Optional.empty();
        }
        return node(type.getTypeArguments().getFirst(), use.at(use.path().elements()))
                .map(it -> node(DataType.list(it.type()), use, type, it, List.of()));
    }

    private Optional<SchemaNode> map(DeclaredType type, Use use) {
        List<? extends TypeMirror> arguments = type.getTypeArguments();
        if (arguments.size() != 2 || !ColumnTypes.text(arguments.getFirst())) {
            nesting(use, "is a '" + type + "', whose keys are not strings", "use String keys");
            return Optional.empty();
        }
        return node(arguments.getLast(), use.at(use.path().values()))
                .map(it -> node(DataType.map(it.type()), use, type, it, List.of()));
    }

    private Optional<SchemaNode> struct(TypeElement element, Use use) {
        if (use.enclosing().contains(element)) {
            nesting(
                    use,
                    "nests '"
                            + element.getSimpleName()
                            + "' inside '"
                            + element.getSimpleName()
                            + "' recursively",
                    "refer to it by a key, or store it as a JSON string");
            return Optional.empty();
        }
        List<TypeElement> enclosing = new ArrayList<>(use.enclosing());
        enclosing.add(element);
        Optional<List<SchemaNode>> members =
                fields.members(
                        element,
                        new Use(use.component(), use.places(), use.path(), List.copyOf(enclosing)));
        return members.filter(it -> !it.isEmpty())
                .map(it ->
                        node(
                                DataType.struct(it.stream().map(SchemaNode::fieldOrThrow).toList()),
                                use,
                                element.asType(),
                                null,
                                it));
    }

    /** Reports invalid nesting. */
    void nesting(Use use, String fault, String remedy) {
        diagnostics.error(
                ContractError.NESTING,
                use.places().name(),
                "'" + use.path() + "' " + fault,
                remedy);
    }

    private Optional<DataType> decimal(Use use) {
        Optional<AnnotationMirror> decimal = AnnotationMirrors.find(use.component(), Decimal.class);
        if (decimal.isEmpty()) {
            diagnostics.error(
                    ContractError.DECIMAL,
                    use.places().name(),
                    "BigDecimal '" + use.component().getSimpleName() + "' has no @Decimal",
                    "specify its precision and scale, as in @Decimal(precision = 18, scale = 4)");
            return Optional.empty();
        }
        int precision = (Integer) mirrors.value(decimal.get(), "precision");
        int scale = (Integer) mirrors.value(decimal.get(), "scale");
        if (precision < 1 || precision > 38 || scale < 0 || scale > precision) {
            diagnostics.error(
                    ContractError.DECIMAL,
                    use.places().ofAnnotation(Decimal.class),
                    "'"
                            + use.component().getSimpleName()
                            + "' has precision "
                            + precision
                            + " and scale "
                            + scale
                            + ", expected a precision from 1 to 38 and a scale from 0 to the"
                            + " precision",
                    "correct @Decimal");
            return Optional.empty();
        }
        return Optional.of(DataType.decimal(precision, scale));
    }
}
