package io.runink.authoring.odcs.record;

import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.odcs.LogicalTypes;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Maps the properties of a schema object or nested property to columns or members. */
final class ObjectColumns {

    /**
     * A property and its names.
     *
     * @param component the record component name
     * @param name the column name
     * @param source the name in data sources; empty if it equals the column name
     */
    record Column(Mapping property, String component, String name, String source) {

        /** Returns the {@code @Name} annotation, or empty if the component name is sufficient. */
        Optional<JavaAnnotation> naming() {
            boolean named = !name.equals(ColumnName.of(component));
            if (!named && source.isEmpty()) {
                return Optional.empty();
            }
            List<JavaAnnotation.Element> elements = new ArrayList<>();
            boolean plain = !named && !ColumnName.valid(source);
            if (named || plain) {
                elements.add(JavaAnnotation.text("value", named ? name : source));
            }
            if (!source.isEmpty() && !plain) {
                elements.add(JavaAnnotation.text("source", source));
            }
            String key = property.text("physicalName").isEmpty() ? "name" : "physicalName";
            return Optional.of(
                    new JavaAnnotation(
                            io.runink.api.Name.class.getName(),
                            elements,
                            LogicalTypes.place(property, key),
                            key));
        }
    }

    private final List<Column> columns = new ArrayList<>();

    ObjectColumns(List<Mapping> properties) {
        Set<String> taken = new HashSet<>();
        for (Mapping property : properties) {
            String name = property.text("name");
            String component = JavaNames.component(name, taken::contains);
            taken.add(component);
            String column = ColumnName.valid(name) ? name : ColumnName.of(component);
            String physical = property.text("physicalName");
            String source = physical.isBlank() ? name : physical;
            columns.add(
                    new Column(property, component, column, source.equals(column) ? "" : source));
        }
    }

    List<Column> all() {
        return columns;
    }

    /** Finds a column by its name or physical name. */
    Optional<Column> find(String name) {
        return columns.stream()
                .filter(it -> it.property().text("name").equals(name))
                .findFirst()
                .or(() ->
                        columns.stream()
                                .filter(it -> it.property().text("physicalName").equals(name))
                                .findFirst());
    }
}
