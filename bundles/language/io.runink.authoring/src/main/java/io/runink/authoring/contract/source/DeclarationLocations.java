package io.runink.authoring.contract.source;

import io.runink.api.error.Location;
import java.util.List;
import java.util.Map;

/**
 * The source locations of the name and annotations of a record or component.
 *
 * @param name the location of the name
 * @param annotations the locations by simple annotation name, in source order
 */
public record DeclarationLocations(Location name, Map<String, List<Location>> annotations) {

    /** Returns the annotation's first location, or the name's if the annotation is absent. */
    public Location ofAnnotation(String simpleName) {
        return ofAnnotation(simpleName, 0);
    }

    /** Returns the annotation's first location, or the name's if the annotation is absent. */
    public Location ofAnnotation(Class<?> annotation) {
        return ofAnnotation(annotation.getSimpleName());
    }

    /** Returns the location of a repeated annotation by zero-based index. */
    Location ofAnnotation(String simpleName, int index) {
        List<Location> places = annotations.getOrDefault(simpleName, List.of());
        return index < places.size() ? places.get(index) : name;
    }
}
