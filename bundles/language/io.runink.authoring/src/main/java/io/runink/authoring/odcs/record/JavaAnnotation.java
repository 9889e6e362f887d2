package io.runink.authoring.odcs.record;

import io.runink.api.error.Location;
import io.runink.support.JavaText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A generated annotation on a record or component.
 *
 * @param type the qualified name
 * @param place the location of the originating key in the document
 * @param term the document's name for that key
 */
record JavaAnnotation(String type, List<Element> elements, Location place, String term) {

    /**
     * An annotation element and its value.
     *
     * @param type the qualified enum name if the value is an enum constant; otherwise empty
     */
    record Element(String name, String type, String value) {}

    JavaAnnotation {
        elements = List.copyOf(elements);
    }

    /** Creates a built-in annotation. */
    static JavaAnnotation of(Class<?> type, Location place, String term, Element... elements) {
        return new JavaAnnotation(type.getName(), List.of(elements), place, term);
    }

    static Element text(String name, String value) {
        return new Element(name, "", JavaText.literal(value));
    }

    static Element texts(String name, List<String> values) {
        return new Element(
                name,
                "",
                values.stream().map(JavaText::literal).collect(Collectors.joining(", ", "{", "}")));
    }

    /** Creates an element whose value is a number, boolean or class literal. */
    static Element value(String name, String java) {
        return new Element(name, "", java);
    }

    static Element constant(String name, Enum<?> constant) {
        return new Element(name, constant.getDeclaringClass().getName(), constant.name());
    }

    boolean is(Class<?> other) {
        return type.equals(other.getName());
    }
}
