package io.runink.authoring.odcs.record;

import io.runink.api.References;
import io.runink.authoring.odcs.LogicalTypes;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts relationships between the objects of one compilation to foreign keys. */
final class Relationships {

    private final ObjectNames names;
    private final OdcsDiagnostics diagnostics;

    Relationships(ObjectNames names, OdcsDiagnostics diagnostics) {
        this.names = names;
        this.diagnostics = diagnostics;
    }

    /** Returns the foreign keys of a column. */
    List<JavaAnnotation> of(ObjectColumns.Column column) {
        List<JavaAnnotation> keys = new ArrayList<>();
        for (Mapping relationship : column.property().mappings("relationships")) {
            List<String> to = ends(relationship, "to");
            if (to.size() != 1) {
                notEnforced(
                        relationship,
                        "a property can refer to only one property, not " + to.size());
                continue;
            }
            found(relationship, to)
                    .ifPresent(it -> keys.add(annotation(relationship, List.of(), it)));
        }
        return keys;
    }

    /** Returns the foreign keys of an object. */
    List<JavaAnnotation> of(Mapping object, ObjectColumns columns) {
        List<JavaAnnotation> keys = new ArrayList<>();
        for (Mapping relationship : object.mappings("relationships")) {
            List<String> from = new ArrayList<>();
            for (String end : ends(relationship, "from")) {
                names.end(end)
                        .filter(it -> it.record().equals(names.record(object)))
                        .flatMap(it -> columns.find(it.column().property().text("name")))
                        .ifPresent(it -> from.add(it.name()));
            }
            if (from.size() != ends(relationship, "from").size()) {
                notEnforced(relationship, "'from' does not refer to a property of this object");
                continue;
            }
            found(relationship, ends(relationship, "to"))
                    .ifPresent(it -> keys.add(annotation(relationship, from, it)));
        }
        return keys;
    }

    private static List<String> ends(Mapping relationship, String end) {
        YamlNode node = relationship.get(end).orElse(relationship);
        return node instanceof Sequence list
                ? list.items().stream().map(YamlNode::text).toList()
                : List.of(node.text());
    }

    private Optional<List<ObjectNames.End>> found(Mapping relationship, List<String> references) {
        List<ObjectNames.End> ends = new ArrayList<>();
        for (String reference : references) {
            Optional<ObjectNames.End> end = names.end(reference);
            if (end.isEmpty()) {
                notEnforced(
                        relationship,
                        "'" + Excerpt.of(reference) + "' is not in any of the specified files");
                return Optional.empty();
            }
            ends.add(end.get());
        }
        if (ends.stream().map(ObjectNames.End::record).distinct().count() != 1) {
            notEnforced(relationship, "'to' refers to properties of several objects");
            return Optional.empty();
        }
        if (!names.key(ends)) {
            notEnforced(
                    relationship,
                    "'" + String.join(", ", references) + "' is not a unique key of the target");
            return Optional.empty();
        }
        return Optional.of(ends);
    }

    private void notEnforced(Mapping relationship, String why) {
        diagnostics.notEnforced(
                relationship.place(),
                why + ", so the relationship is not checked",
                "refer to the primary key or unique properties of an object, and pass that"
                        + " object's file as well");
    }

    private static JavaAnnotation annotation(
            Mapping relationship, List<String> from, List<ObjectNames.End> to) {
        List<JavaAnnotation.Element> elements = new ArrayList<>();
        elements.add(JavaAnnotation.value("value", to.getFirst().record() + ".class"));
        if (!from.isEmpty()) {
            elements.add(JavaAnnotation.texts("columns", from));
        }
        elements.add(
                JavaAnnotation.texts("to", to.stream().map(it -> it.column().name()).toList()));
        return new JavaAnnotation(
                References.class.getName(),
                elements,
                LogicalTypes.place(relationship, "to"),
                "relationship");
    }
}
