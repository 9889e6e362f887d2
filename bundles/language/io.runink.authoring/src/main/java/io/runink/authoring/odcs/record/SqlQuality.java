package io.runink.authoring.odcs.record;

import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.OdcsConstraints;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a quality rule's query as a boolean query over the table {@code rows}. The document's
 * names for the object and its properties remain valid in the query.
 */
final class SqlQuality {

    /** The table name under which SQL rules see the rows. */
    private static final String ROWS = "rows";

    private static final Map<String, String> OPERATORS =
            Map.of(
                    "mustBe", "=",
                    "mustNotBe", "<>",
                    "mustBeGreaterThan", ">",
                    "mustBeGreaterOrEqualTo", ">=",
                    "mustBeLessThan", "<",
                    "mustBeLessOrEqualTo", "<=");

    private final Mapping object;
    private final ObjectColumns columns;
    private final Set<String> ids = new HashSet<>();

    SqlQuality(Mapping object, ObjectColumns columns) {
        this.object = object;
        this.columns = columns;
    }

    /** Returns a unique rule ID, based on the rule's own name or ID if possible. */
    String id(Mapping rule, String otherwise) {
        String named = rule.text(rule.entry("name").isPresent() ? "name" : "id");
        String label = JavaNames.label(named);
        String id = JavaNames.free(ColumnName.validKebab(label) ? label : otherwise, ids::contains);
        ids.add(id);
        return id;
    }

    String rowCount(Mapping rule) {
        return "SELECT " + compared("(SELECT count(*) FROM rows)", rule);
    }

    /** Returns the rule's query combined with the comparison of its result. */
    String query(Mapping rule, ObjectColumns.@Nullable Column column) {
        String query = rule.text("query").strip().replaceAll(";\\s*$", "");
        Set<String> names = names();
        boolean named = names.stream().anyMatch(query.toLowerCase(Locale.ROOT)::contains);
        boolean renamed =
                columns.all().stream()
                        .anyMatch(it ->
                                !it.source().isEmpty()
                                        || !it.property().text("name").equals(it.name()));
        boolean alias = !names.isEmpty() && (named || renamed);
        String table = alias ? quoted(names.iterator().next()) : ROWS;
        query = replaced(query, List.of("object", "table", "model"), table);
        if (column != null) {
            query = replaced(query, List.of("property", "column", "field"), quoted(column.name()));
        }
        return (alias ? aliases(names) : "") + "SELECT " + compared("(" + query + ")", rule);
    }

    private static String replaced(String query, List<String> places, String by) {
        String replaced = query;
        for (String place : places) {
            replaced = replaced.replace("${" + place + "}", by).replace("{" + place + "}", by);
        }
        return replaced;
    }

    /** Returns the object's names in lowercase, because SQL identifiers are case-insensitive. */
    private Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        for (String name : List.of(object.text("name"), object.text("physicalName"))) {
            if (!name.isBlank() && !name.equalsIgnoreCase(ROWS)) {
                names.add(name.toLowerCase(Locale.ROOT));
            }
        }
        return names;
    }

    /** Returns a {@code WITH} clause that exposes the rows and columns under all their names. */
    private String aliases(Set<String> names) {
        Map<String, String> selected = new LinkedHashMap<>();
        for (ObjectColumns.Column column : columns.all()) {
            for (String name :
                    List.of(
                            column.name(),
                            column.property().text("name"),
                            column.property().text("physicalName"))) {
                if (!name.isBlank()) {
                    selected.putIfAbsent(
                            name.toLowerCase(Locale.ROOT),
                            quoted(column.name()) + " AS " + quoted(name));
                }
            }
        }
        String rows = " AS (SELECT " + String.join(", ", selected.values()) + " FROM " + ROWS + ")";
        return names.stream()
                .map(it -> quoted(it) + rows)
                .collect(Collectors.joining(", ", "WITH ", " "));
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    private static String compared(String measured, Mapping rule) {
        Entry operator = OdcsConstraints.operators(rule).getFirst();
        if (operator.value() instanceof Sequence range && range.items().size() == 2) {
            String least = range.items().getFirst().text();
            String most = range.items().getLast().text();
            boolean exclusive = ExtensionProperties.text(rule, "between").equals("exclusive");
            String between =
                    exclusive
                            ? "(%1$s > %2$s AND %1$s < %3$s)".formatted(measured, least, most)
                            : "(%s BETWEEN %s AND %s)".formatted(measured, least, most);
            return operator.key().equals("mustBeBetween") ? between : "NOT " + between;
        }
        return measured
                + " "
                + OPERATORS.getOrDefault(operator.key(), "=")
                + " "
                + literal(operator.value());
    }

    private static String literal(YamlNode value) {
        return value instanceof YamlNode.Scalar scalar && scalar.kind() == YamlNode.Kind.TEXT
                ? "'" + value.text().replace("'", "''") + "'"
                : value.text();
    }
}
