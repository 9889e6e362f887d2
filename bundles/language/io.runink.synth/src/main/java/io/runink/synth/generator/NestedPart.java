package io.runink.synth.generator;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.value.LexicalSpace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value inside a nested column, with the rules that apply to it.
 *
 * @param path the path of the value
 * @param field the field at that path
 * @param required whether the value is never null when its parent is present
 * @param constraints the constraints on a scalar
 * @param generator the generator for a scalar; null for a nested type
 * @param parts the members of a struct, or the single element type of a list or map
 */
public record NestedPart(
        FieldPath path,
        Field field,
        boolean required,
        List<Constraint> constraints,
        @Nullable ValueGenerator generator,
        List<NestedPart> parts) {

    public NestedPart {
        constraints = List.copyOf(constraints);
        parts = List.copyOf(parts);
    }

    DataType.Kind kind() {
        return field.type().kind();
    }

    /** Whether a path refers to this part or to one inside it. */
    boolean leadsTo(FieldPath other) {
        return other.column().equals(path.column())
                && other.steps().size() >= path.steps().size()
                && other.steps().subList(0, path.steps().size()).equals(path.steps());
    }

    /** Returns the part at a path. */
    public NestedPart at(FieldPath other) {
        for (NestedPart part : parts) {
            if (part.leadsTo(other)) {
                return part.at(other);
            }
        }
        return this;
    }

    /** Whether a string counts as present and satisfies the rules. */
    boolean accepts(String text) {
        return !field.missing().contains(text)
                && !(required && LexicalSpace.blank(text))
                && constraints.stream().allMatch(it -> it.holds(text));
    }

    /** Returns this part's name as a struct member. */
    String member() {
        return path.steps().getLast().member();
    }
}
