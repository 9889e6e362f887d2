package io.runink.authoring.contract.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/** Reads annotation values from the compiler's model without loading the annotation classes. */
public final class AnnotationMirrors {

    private final Elements elements;

    public AnnotationMirrors(Elements elements) {
        this.elements = elements;
    }

    public static String name(AnnotationMirror mirror) {
        return ((TypeElement) mirror.getAnnotationType().asElement()).getQualifiedName().toString();
    }

    public static String simpleName(AnnotationMirror mirror) {
        return mirror.getAnnotationType().asElement().getSimpleName().toString();
    }

    public static Optional<AnnotationMirror> find(Element element, Class<?> annotation) {
        return find(element.getAnnotationMirrors(), annotation);
    }

    public static Optional<AnnotationMirror> find(
            List<? extends AnnotationMirror> mirrors, Class<?> annotation) {
        for (AnnotationMirror mirror : mirrors) {
            if (name(mirror).equals(annotation.getName())) {
                return Optional.of(mirror);
            }
        }
        return Optional.empty();
    }

    /** Returns the value of an annotation element, or its default. */
    public Object value(AnnotationMirror mirror, String element) {
        for (Map.Entry<? extends ExecutableElement, ? extends AnnotationValue> entry :
                elements.getElementValuesWithDefaults(mirror).entrySet()) {
            if (entry.getKey().getSimpleName().contentEquals(element)) {
                return entry.getValue().getValue();
            }
        }
        throw new IllegalArgumentException(name(mirror) + " has no element " + element);
    }

    public String text(AnnotationMirror mirror, String element) {
        return text(value(mirror, element)).getFirst();
    }

    /** Returns the values of an array element as strings. */
    public List<String> texts(AnnotationMirror mirror, String element) {
        return text(value(mirror, element));
    }

    /** Returns all element values as strings, omitting empty arrays. */
    public SortedMap<String, List<String>> parameters(AnnotationMirror mirror) {
        SortedMap<String, List<String>> parameters = new TreeMap<>();
        elements.getElementValuesWithDefaults(mirror)
                .forEach((element, value) -> {
                    List<String> texts = text(value.getValue());
                    if (!texts.isEmpty()) {
                        parameters.put(element.getSimpleName().toString(), texts);
                    }
                });
        return parameters;
    }

    private static List<String> text(Object value) {
        return switch (value) {
            case List<?> list -> {
                List<String> texts = new ArrayList<>();
                for (Object item : list) {
                    texts.addAll(text(((AnnotationValue) item).getValue()));
                }
                yield texts;
            }
            case VariableElement constant -> List.of(constant.getSimpleName().toString());
            case TypeMirror type -> List.of(type.toString());
            default -> List.of(value.toString());
        };
    }
}
