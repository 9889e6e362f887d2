package io.runink.authoring.contract.schema;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.error.Location;
import io.runink.authoring.contract.source.SourceAnnotation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A schema node that rules can apply to: a column, a struct member, the elements of a list or the
 * values of a map.
 *
 * @param path the path from the column
 * @param type the data type
 * @param primitive whether the Java type is primitive and therefore not nullable
 * @param constants the enum constants; empty if the type is not an enum
 * @param name the location of the component name
 * @param annotations the component's annotations; empty for elements and values
 * @param element the element node of a list or map, or null
 * @param members the members of a struct, in order
 * @param field the column or member; null for elements and values
 */
public record SchemaNode(
        FieldPath path,
        DataType type,
        boolean primitive,
        List<String> constants,
        Location name,
        List<SourceAnnotation> annotations,
        @Nullable SchemaNode element,
        List<SchemaNode> members,
        @Nullable Field field) {

    public SchemaNode {
        constants = List.copyOf(constants);
        annotations = List.copyOf(annotations);
        members = List.copyOf(members);
    }

    /** Returns a copy that represents a column or member. */
    SchemaNode asField(Field named, List<SourceAnnotation> annotations) {
        return new SchemaNode(
                path, type, primitive, constants, name, annotations, element, members, named);
    }

    /** Returns the column or member. Fails for list elements and map values. */
    public Field fieldOrThrow() {
        return Objects.requireNonNull(field, "elements have no field");
    }
}
