package io.runink.authoring.odcs.record;

import io.runink.api.Aggregate;
import io.runink.api.RowCount;
import io.runink.api.Sql;
import io.runink.api.error.EditDistance;
import io.runink.authoring.contract.schema.ColumnName;
import io.runink.authoring.odcs.FormatError;
import io.runink.authoring.odcs.LogicalTypes;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Kind;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Scalar;
import io.runink.authoring.yaml.YamlNode.Sequence;
import io.runink.support.JavaText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads custom rules for the engine {@code runink}. A rule specifies any annotation of an installed
 * check by its kebab-case name, followed by its elements.
 */
final class CustomRules {

    static final String ENGINE = "runink";

    private static final String RULE = "rule";

    private static final Pattern CONSTANT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,20}(\\.[0-9]{1,20})?");

    private final CheckAnnotations annotations;
    private final OdcsDiagnostics diagnostics;

    CustomRules(CheckAnnotations annotations, OdcsDiagnostics diagnostics) {
        this.annotations = annotations;
        this.diagnostics = diagnostics;
    }

    /** Returns whether an annotation is allowed only on records. */
    static boolean onRecordOnly(JavaAnnotation annotation) {
        return annotation.is(Aggregate.class)
                || annotation.is(RowCount.class)
                || annotation.is(Sql.class);
    }

    /** Returns the name by which violation settings refer to the annotation's rule. */
    static String name(JavaAnnotation annotation) {
        String simple = annotation.type().substring(annotation.type().lastIndexOf('.') + 1);
        for (JavaAnnotation.Element element : annotation.elements()) {
            String text = element.value().replace("\"", "");
            if (element.name().equals("id")) {
                return text;
            }
            if (annotation.is(Aggregate.class) && element.name().equals("value")) {
                return text.replaceFirst("\\(.*", "").strip();
            }
        }
        return ColumnName.kebab(simple);
    }

    /** Returns the annotation for a rule, or reports an error and returns empty. */
    Optional<JavaAnnotation> read(Mapping rule) {
        YamlNode implementation = rule.get("implementation").orElse(rule);
        if (!(implementation instanceof Mapping mapping) || mapping.text(RULE).isEmpty()) {
            diagnostics.error(
                    FormatError.OWN_PROPERTY,
                    implementation.place(),
                    "a rule for engine 'runink' is missing 'rule' in its 'implementation'",
                    "add 'rule: check' and its values under 'implementation:'");
            return Optional.empty();
        }
        String name = mapping.text(RULE);
        Optional<CheckAnnotations.Declared> found = annotations.of(name);
        if (found.isEmpty()) {
            diagnostics.error(
                    FormatError.OWN_PROPERTY,
                    LogicalTypes.place(mapping, RULE),
                    "no installed check provides rule '" + Excerpt.of(name) + "'",
                    "install the plugin that provides it, or correct the name");
            return Optional.empty();
        }
        Map<String, String> types = found.get().elements();
        List<JavaAnnotation.Element> elements = new ArrayList<>();
        for (Entry entry : mapping.entries()) {
            if (!entry.key().equals(RULE) && !entry.value().missing()) {
                element(name, entry, types).ifPresent(elements::add);
            }
        }
        return Optional.of(new JavaAnnotation(found.get().name(), elements, mapping.place(), name));
    }

    private Optional<JavaAnnotation.Element> element(
            String rule, Entry entry, Map<String, String> types) {
        String type = types.getOrDefault(entry.key(), "");
        if (type.isEmpty() && !types.isEmpty()) {
            diagnostics.error(
                    FormatError.OWN_PROPERTY,
                    entry.place(),
                    "rule '" + rule + "' has no parameter '" + Excerpt.of(entry.key()) + "'",
                    EditDistance.nearest(entry.key(), types.keySet())
                            .map(it -> "write '" + it + "'")
                            .orElse(
                                    "use "
                                            + types.keySet().stream()
                                                    .sorted()
                                                    .collect(Collectors.joining(", "))));
            return Optional.empty();
        }
        boolean array = type.startsWith("[");
        List<YamlNode> values =
                entry.value() instanceof Sequence list ? list.items() : List.of(entry.value());
        List<String> texts = new ArrayList<>();
        for (YamlNode value : values) {
            Optional<String> text = value(value, array ? type.substring(1) : type);
            if (text.isEmpty() || !CONSTANT.matcher(entry.key()).matches()) {
                diagnostics.error(
                        FormatError.OWN_PROPERTY,
                        value.place(),
                        "parameter '"
                                + Excerpt.of(entry.key())
                                + "' of rule '"
                                + rule
                                + "' has the invalid value '"
                                + Excerpt.of(value.text())
                                + "'",
                        "use a Java value, such as a number or a string");
                return Optional.empty();
            }
            texts.add(text.get());
        }
        return Optional.of(
                new JavaAnnotation.Element(
                        entry.key(),
                        "",
                        array || texts.size() != 1
                                ? "{" + String.join(", ", texts) + "}"
                                : texts.getFirst()));
    }

    /** Formats a value as a Java literal of the type, or returns empty if it is invalid. */
    private static Optional<String> value(YamlNode node, String type) {
        if (!(node instanceof Scalar scalar)) {
            return Optional.empty();
        }
        String text = scalar.text();
        boolean number = NUMBER.matcher(text).matches();
        return switch (type) {
            case "Ljava/lang/String;" -> Optional.of(JavaText.literal(text));
            case "I", "S", "B" -> Optional.of(text).filter(it -> number && !it.contains("."));
            case "J" -> Optional.of(text + "L").filter(it -> number && !it.contains("."));
            case "D", "F" -> Optional.of(text).filter(_ -> number);
            case "Z" -> Optional.of(text).filter(it -> it.equals("true") || it.equals("false"));
            case "" -> Optional.of(scalar.kind() == Kind.TEXT ? JavaText.literal(text) : text);
            default ->
                    // An enum constant, written with its fully qualified name.
                    CONSTANT.matcher(text).matches() && type.startsWith("L")
                            ? Optional.of(
                                    type.substring(1, type.length() - 1)
                                                    .replace('/', '.')
                                                    .replace('$', '.')
                                            + "."
                                            + text)
                            : Optional.empty();
        };
    }
}
