package io.runink.authoring.contract.source;

import io.runink.api.error.Location;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;

/**
 * An annotation with its source location.
 *
 * @param mirror the annotation
 * @param place the source location
 */
public record SourceAnnotation(AnnotationMirror mirror, Location place) {

    /**
     * Returns the annotations in source order, unwrapping repeated annotations from their
     * container.
     */
    public static List<SourceAnnotation> of(
            List<? extends AnnotationMirror> mirrors, DeclarationLocations places) {
        List<SourceAnnotation> annotations = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        for (AnnotationMirror mirror : mirrors) {
            List<AnnotationMirror> held = held(mirror);
            for (AnnotationMirror each : held.isEmpty() ? List.of(mirror) : held) {
                String name = AnnotationMirrors.simpleName(each);
                int index = seen.merge(name, 1, Integer::sum) - 1;
                annotations.add(new SourceAnnotation(each, places.ofAnnotation(name, index)));
            }
        }
        return annotations;
    }

    /**
     * Returns the repeated annotations in a container, or an empty list for any other annotation.
     */
    private static List<AnnotationMirror> held(AnnotationMirror mirror) {
        List<AnnotationMirror> held = new ArrayList<>();
        for (AnnotationValue value : mirror.getElementValues().values()) {
            if (value.getValue() instanceof List<?> list) {
                for (Object item : list) {
                    if (item instanceof AnnotationValue each
                            && each.getValue() instanceof AnnotationMirror inner) {
                        held.add(inner);
                    }
                }
            }
        }
        return held;
    }

    /** Returns the annotation's qualified name. */
    public String name() {
        return AnnotationMirrors.name(mirror);
    }

    /** Returns the name formatted for messages. */
    public String shown() {
        return "'@" + AnnotationMirrors.simpleName(mirror) + "'";
    }
}
