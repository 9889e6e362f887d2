package io.runink.authoring.odcs.record;

import io.runink.api.error.Location;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds Java source and tracks the document location that each part was generated from. */
final class JavaSourceBuilder {

    /** Maximum line width. */
    private static final int WIDTH = 100;

    private static final int COMMENT_WIDTH = 88;

    private final StringBuilder body = new StringBuilder();
    private final NavigableMap<Integer, Location> origins = new TreeMap<>();
    private final Map<Location, String> terms = new HashMap<>();

    /** Simple names by qualified name. */
    private final Map<String, String> imports = new TreeMap<>();

    JavaSourceBuilder add(String text) {
        body.append(text);
        return this;
    }

    /** Sets the document location for the text that follows. */
    JavaSourceBuilder from(Location place) {
        origins.put(body.length(), place);
        return this;
    }

    /** Imports a type and returns its simple name. */
    String type(String qualified) {
        String simple = qualified.substring(qualified.lastIndexOf('.') + 1);
        if (!qualified.startsWith("java.lang.")) {
            imports.put(qualified, simple);
        }
        return simple;
    }

    String type(Class<?> type) {
        return type(type.getName());
    }

    private String text(JavaAnnotation annotation) {
        List<JavaAnnotation.Element> elements = annotation.elements();
        // A single element named 'value' can omit its name.
        boolean plain = elements.size() == 1 && elements.getFirst().name().equals("value");
        String inside =
                elements.stream()
                        .map(it -> (plain ? "" : it.name() + " = ") + value(it))
                        .collect(Collectors.joining(", "));
        return "@" + type(annotation.type()) + (inside.isEmpty() ? "" : "(" + inside + ")");
    }

    private String value(JavaAnnotation.Element element) {
        return element.type().isEmpty()
                ? element.value()
                : type(element.type()) + "." + element.value();
    }

    private void add(JavaAnnotation annotation) {
        terms.putIfAbsent(annotation.place(), annotation.term());
        from(annotation.place()).add(text(annotation));
    }

    /** Writes a record's annotations, one per line. */
    void lines(List<JavaAnnotation> annotations, String indent) {
        for (JavaAnnotation annotation : annotations) {
            add(indent);
            add(annotation);
            add("\n");
        }
    }

    /** Writes a component on one line or, if that is too long, with one annotation per line. */
    void component(
            List<JavaAnnotation> annotations,
            String type,
            String name,
            Location place,
            String indent) {
        int length = indent.length() + type.length() + name.length() + 2;
        for (JavaAnnotation annotation : annotations) {
            length += text(annotation).length() + 1;
        }
        String behind = length <= WIDTH ? " " : "\n" + indent;
        add(indent);
        for (JavaAnnotation annotation : annotations) {
            add(annotation);
            add(behind);
        }
        from(place).add(type).add(" ").from(place).add(name);
    }

    /** Writes a description from the document as line comments. */
    void comment(String said, String indent) {
        // Java translates Unicode escapes in comments, so an escaped newline could inject code.
        String words =
                said.replaceAll("[\\p{Cntrl}\\p{Cf}\\p{Zl}\\p{Zp}\\s]+", " ")
                        .replace("\\", "\\\\")
                        .strip();
        while (!words.isEmpty()) {
            int blank =
                    words.length() <= COMMENT_WIDTH ? -1 : words.lastIndexOf(' ', COMMENT_WIDTH);
            int end = blank > 0 ? blank : words.length();
            add(indent).add("// ").add(words.substring(0, end)).add("\n");
            words = words.substring(end).strip();
        }
    }

    /** Returns the complete source file. */
    String text() {
        return header() + body;
    }

    private String header() {
        StringBuilder header = new StringBuilder();
        imports.keySet().forEach(it -> header.append("import ").append(it).append(";\n"));
        return header.isEmpty() ? "" : header.append('\n').toString();
    }

    /**
     * Maps offsets in the complete file to the document locations that they were generated from.
     */
    NavigableMap<Integer, Location> origins(Location file) {
        int before = header().length();
        NavigableMap<Integer, Location> shifted = new TreeMap<>();
        shifted.put(0, file);
        origins.forEach((offset, place) -> shifted.put(offset + before, place));
        return shifted;
    }

    /** Returns the document's term for each location that produced an annotation. */
    Map<Location, String> terms() {
        return terms;
    }
}
