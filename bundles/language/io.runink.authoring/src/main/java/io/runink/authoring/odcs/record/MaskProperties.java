package io.runink.authoring.odcs.record;

import io.runink.api.Mask;
import io.runink.api.Masking;
import io.runink.api.Missing;
import io.runink.api.Pii;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.LogicalTypes;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads a property's personal data classification, mask and missing-value markers. */
final class MaskProperties {

    /** Classifications and tags that mean personal data. */
    private static final Set<String> PERSONAL =
            Set.of("pii", "personal", "personal data", "personal-data");

    private static final Set<String> KEYS = Set.of("masking", "key", "to", "reveal");

    private MaskProperties() {}

    static List<JavaAnnotation> of(Mapping property, OdcsDiagnostics diagnostics) {
        List<JavaAnnotation> annotations = new ArrayList<>();
        ExtensionProperties.get(property, "missing")
                .ifPresent(it ->
                        annotations.add(
                                JavaAnnotation.of(
                                        Missing.class,
                                        it.place(),
                                        "runink.missing",
                                        JavaAnnotation.texts("value", texts(it)))));
        personal(property).ifPresent(annotations::add);
        ExtensionProperties.get(property, "mask")
                .flatMap(it -> mask(it, diagnostics))
                .ifPresent(annotations::add);
        return annotations;
    }

    private static List<String> texts(YamlNode node) {
        return node instanceof YamlNode.Sequence list
                ? list.items().stream().map(YamlNode::text).toList()
                : List.of(node.text());
    }

    private static Optional<JavaAnnotation> personal(Mapping property) {
        Optional<YamlNode> own = ExtensionProperties.get(property, "pii");
        if (own.isPresent()) {
            return own.filter(it -> it.text().equals("true"))
                    .map(it -> JavaAnnotation.of(Pii.class, it.place(), "runink.pii"));
        }
        boolean classified = PERSONAL.contains(lower(property.text("classification")));
        boolean tagged =
                property.texts("tags").stream().anyMatch(it -> PERSONAL.contains(lower(it)));
        String key = classified ? "classification" : "tags";
        return classified || tagged
                ? Optional.of(JavaAnnotation.of(Pii.class, LogicalTypes.place(property, key), key))
                : Optional.empty();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static Optional<JavaAnnotation> mask(YamlNode value, OdcsDiagnostics diagnostics) {
        boolean known =
                !(value instanceof Mapping keys)
                        || keys.entries().stream().allMatch(it -> KEYS.contains(it.key()));
        String masking = value instanceof Mapping keys ? keys.text("masking") : value.text();
        Optional<Masking> parsed = Masking.parse(masking);
        if (parsed.isEmpty() || !known) {
            ExtensionProperties.wrong(
                    value,
                    "mask",
                    Arrays.stream(Masking.values())
                                    .map(Masking::text)
                                    .collect(Collectors.joining(", "))
                            + ", or a mapping with one of these as 'masking' plus key, to and"
                            + " reveal",
                    diagnostics);
            return Optional.empty();
        }
        List<JavaAnnotation.Element> elements = new ArrayList<>();
        elements.add(JavaAnnotation.constant("value", parsed.get()));
        if (value instanceof Mapping keys) {
            for (String key : List.of("key", "to")) {
                if (!keys.text(key).isEmpty()) {
                    elements.add(JavaAnnotation.text(key, keys.text(key)));
                }
            }
            if (!keys.texts("reveal").isEmpty()) {
                elements.add(JavaAnnotation.texts("reveal", keys.texts("reveal")));
            }
        }
        return Optional.of(
                new JavaAnnotation(Mask.class.getName(), elements, value.place(), "runink.mask"));
    }
}
