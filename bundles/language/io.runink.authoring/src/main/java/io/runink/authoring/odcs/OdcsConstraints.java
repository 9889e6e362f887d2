package io.runink.authoring.odcs;

import io.runink.api.error.Location;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Validates constraints that involve several keys of an ODCS element. */
public final class OdcsConstraints {

    static final List<String> VERSIONS =
            List.of("v3.1.0", "v3.0.2", "v3.0.1", "v3.0.0", "v2.2.2", "v2.2.1", "v2.2.0");

    /** The comparison operators. A quality rule that measures a value has exactly one. */
    static final List<String> OPERATORS =
            List.of(
                    "mustBe",
                    "mustNotBe",
                    "mustBeGreaterThan",
                    "mustBeGreaterOrEqualTo",
                    "mustBeLessThan",
                    "mustBeLessOrEqualTo",
                    "mustBeBetween",
                    "mustNotBeBetween");

    private static final List<String> ARGUMENTS =
            List.of("validValues", "missingValues", "pattern", "properties");

    /** Matches {@code object.property}, or a path of IDs with an optional file name prefix. */
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "[A-Za-z_][A-Za-z0-9_]*\\.[A-Za-z_][A-Za-z0-9_]*"
                            + "|([A-Za-z0-9._:/-]+\\.yaml#)?/?[A-Za-z_][A-Za-z0-9_]*/[A-Za-z0-9_-]+"
                            + "(/[A-Za-z_][A-Za-z0-9_]*/[A-Za-z0-9_-]+)*");

    private OdcsConstraints() {}

    static void contract(Mapping contract, OdcsDiagnostics diagnostics) {
        contract.entry("apiVersion")
                .filter(it -> !VERSIONS.contains(it.value().text()))
                .ifPresent(it ->
                        diagnostics.error(
                                FormatError.VERSION,
                                it.value().place(),
                                "'apiVersion' is '"
                                        + Excerpt.of(it.value().text())
                                        + "', expected one of "
                                        + String.join(", ", VERSIONS),
                                "specify the version of the standard that the contract follows"));
        distinct(contract.mappings("schema"), "schema objects", diagnostics);
    }

    private static void distinct(List<Mapping> named, String what, OdcsDiagnostics diagnostics) {
        Map<String, Location> seen = new HashMap<>();
        for (Mapping each : named) {
            each.entry("name")
                    .ifPresent(name -> {
                        Location first = seen.putIfAbsent(name.value().text(), name.place());
                        if (first != null) {
                            diagnostics.error(
                                    FormatError.CONTRADICTION,
                                    name.value().place(),
                                    "two "
                                            + what
                                            + " are named '"
                                            + Excerpt.of(name.value().text())
                                            + "', the first at "
                                            + first,
                                    "rename one");
                        }
                    });
        }
    }

    /** Validates the properties of a schema object or of a nested property. */
    static void properties(Mapping holder, OdcsDiagnostics diagnostics) {
        List<Mapping> properties = holder.mappings("properties");
        distinct(properties, "properties", diagnostics);
        Map<String, Location> positions = new HashMap<>();
        for (Mapping property : properties) {
            Entry position = property.entry("primaryKeyPosition").orElse(null);
            if (position == null || !property.flag("primaryKey")) {
                continue;
            }
            Location first = positions.putIfAbsent(position.value().text(), position.place());
            if (first != null && !position.value().text().startsWith("-")) {
                diagnostics.error(
                        FormatError.CONTRADICTION,
                        position.value().place(),
                        "two properties have 'primaryKeyPosition' "
                                + position.value().text()
                                + ", the first at "
                                + first,
                        "number them 1, 2, 3");
            }
        }
    }

    /** Returns a quality rule's type. A rule with a metric defaults to {@code library}. */
    public static String qualityType(Mapping rule) {
        String type = rule.text("type");
        if (!type.isEmpty()) {
            return type;
        }
        boolean measured = rule.has("metric") || rule.has("rule") || !operators(rule).isEmpty();
        return measured ? "library" : "text";
    }

    public static List<Entry> operators(Mapping rule) {
        return rule.entries().stream()
                .filter(it -> OPERATORS.contains(it.key()) && !it.value().missing())
                .toList();
    }

    static void quality(Mapping rule, OdcsDiagnostics diagnostics) {
        String type = qualityType(rule);
        if (!type.equals("library") && !type.equals("sql")) {
            return;
        }
        if (type.equals("library")) {
            library(rule, diagnostics);
        }
        List<Entry> operators = operators(rule);
        if (operators.size() != 1) {
            diagnostics.error(
                    FormatError.CONTRADICTION,
                    operators.isEmpty() ? rule.place() : operators.get(1).place(),
                    "a quality rule has "
                            + (operators.isEmpty()
                                    ? "no operator"
                                    : "the operators "
                                            + String.join(
                                                    " and ",
                                                    operators.stream().map(Entry::key).toList()))
                            + ", expected exactly one, such as mustBe",
                    operators.isEmpty()
                            ? "add an operator for the measured value"
                            : "split it into two rules");
        }
        for (Entry operator : operators) {
            if (operator.value() instanceof Sequence range) {
                range(operator.key(), range, diagnostics);
            }
        }
    }

    private static void library(Mapping rule, OdcsDiagnostics diagnostics) {
        if (rule.entry("metric").isEmpty() && rule.entry("rule").isEmpty()) {
            diagnostics.error(
                    FormatError.MISSING_KEY,
                    rule.place(),
                    "a library quality rule has no 'metric'",
                    "add one of " + String.join(", ", QualityMetric.NAMES));
        }
        for (Entry entry : rule.entries()) {
            // Version 3.0 placed validValues directly in the rule.
            boolean earlier = entry.key().equals("validValues") && rule.has("rule");
            if (ARGUMENTS.contains(entry.key()) && !earlier) {
                diagnostics.error(
                        FormatError.UNKNOWN_KEY,
                        entry.place(),
                        "'"
                                + entry.key()
                                + "' is at the same level as 'arguments' instead of inside it",
                        "indent it further than 'arguments:'");
            }
        }
    }

    private static void range(String key, Sequence range, OdcsDiagnostics diagnostics) {
        List<BigDecimal> ends =
                range.items().stream()
                        .filter(it -> it.plain() instanceof BigDecimal)
                        .map(it -> new BigDecimal(it.text()))
                        .toList();
        if (ends.size() == range.items().size()
                && (ends.size() != 2 || ends.get(0).compareTo(ends.get(1)) >= 0)) {
            diagnostics.error(
                    FormatError.VALUE,
                    range.place(),
                    "'" + key + "' is " + ends + ", expected two numbers in ascending order",
                    "write it as [0, 10]");
        }
    }

    static void relationship(Mapping relationship, OdcsDiagnostics diagnostics) {
        for (String end : List.of("from", "to")) {
            YamlNode node = relationship.get(end).orElse(null);
            for (YamlNode each :
                    node instanceof Sequence list
                            ? list.items()
                            : node == null ? List.<YamlNode>of() : List.of(node)) {
                if (!REFERENCE.matcher(each.text()).matches()) {
                    diagnostics.error(
                            FormatError.VALUE,
                            each.place(),
                            "'"
                                    + end
                                    + "' is '"
                                    + Excerpt.of(each.text())
                                    + "', expected object.property",
                            "specify a schema object and its property, such as customers.id");
                }
            }
        }
        if (relationship.entry("from").isPresent()
                && ends(relationship, "from") != ends(relationship, "to")) {
            diagnostics.error(
                    FormatError.CONTRADICTION,
                    relationship.place(),
                    "a relationship has "
                            + ends(relationship, "from")
                            + " 'from' and "
                            + ends(relationship, "to")
                            + " 'to' properties, expected the same number",
                    "pair each property with one property of the other object");
        }
    }

    private static int ends(Mapping relationship, String end) {
        return relationship.get(end).orElse(null) instanceof Sequence list
                ? list.items().size()
                : 1;
    }
}
