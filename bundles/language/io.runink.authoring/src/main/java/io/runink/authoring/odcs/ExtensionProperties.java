package io.runink.authoring.odcs;

import io.runink.api.error.EditDistance;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads Runink's ODCS extensions, which are custom properties with the prefix {@code runink.}. */
public final class ExtensionProperties {

    public static final String PREFIX = "runink.";

    /** Metadata for catalogs and audits. In Java contracts, these are labels. */
    public static final Set<String> LABELS =
            Set.of(
                    "access",
                    "compatibility",
                    "eventTime",
                    "lawfulBasis",
                    "purpose",
                    "recordKey",
                    "subjectKey",
                    "transfers");

    private static final Set<String> OF_CONTRACT =
            Set.of("owner", "version", "onViolation", "budget", "additionalFields");

    private static final Set<String> OF_OBJECT =
            Set.of("id", "decodes", "validates", "masks", "name");

    private static final Set<String> OF_PROPERTY =
            Set.of(
                    "blank",
                    "budget",
                    "eventTime",
                    "jsonOf",
                    "mask",
                    "missing",
                    "onViolation",
                    "pii",
                    "range",
                    "recordKey",
                    "subjectKey",
                    "type",
                    "was");

    private static final Set<String> OF_QUALITY =
            Set.of("between", "budget", "onViolation", "rule");

    private ExtensionProperties() {}

    /** Returns the custom property names that are supported at a key path. */
    static Set<String> names(List<String> path) {
        Set<String> names = new TreeSet<>();
        switch (path.isEmpty() ? "" : path.getLast()) {
            case "quality" -> names.addAll(OF_QUALITY);
            case "properties", "items" -> names.addAll(OF_PROPERTY);
            case "schema" -> {
                names.addAll(LABELS);
                names.addAll(OF_CONTRACT);
                names.addAll(OF_OBJECT);
            }
            case "" -> {
                names.addAll(LABELS);
                names.addAll(OF_CONTRACT);
            }
            default -> {
                // Runink reads no custom properties of servers, roles and other elements.
            }
        }
        return names;
    }

    /** Returns the value of a Runink custom property. */
    public static Optional<YamlNode> get(Mapping of, String name) {
        return of.mappings("customProperties").stream()
                .filter(it -> it.text("property").equals(PREFIX + name))
                .findFirst()
                .flatMap(it -> it.get("value"));
    }

    public static String text(Mapping of, String name) {
        return get(of, name).map(YamlNode::text).orElse("");
    }

    /**
     * Rejects unsupported Runink properties anywhere in a contract, because ignoring one could
     * leave data unprotected.
     */
    static void check(Mapping contract, OdcsDiagnostics diagnostics) {
        Set<String> shared = new TreeSet<>(LABELS);
        shared.addAll(OF_CONTRACT);
        known(contract, shared, diagnostics);
        Set<String> ofObject = new TreeSet<>(shared);
        ofObject.addAll(OF_OBJECT);
        for (Mapping object : contract.mappings("schema")) {
            known(object, ofObject, diagnostics);
            object.mappings("quality").forEach(it -> known(it, OF_QUALITY, diagnostics));
            object.mappings("properties").forEach(it -> properties(it, diagnostics));
        }
    }

    private static void properties(Mapping property, OdcsDiagnostics diagnostics) {
        known(property, OF_PROPERTY, diagnostics);
        property.mappings("quality").forEach(it -> known(it, OF_QUALITY, diagnostics));
        property.mappings("properties").forEach(it -> properties(it, diagnostics));
        if (property.get("items").orElse(null) instanceof Mapping items) {
            properties(items, diagnostics);
        }
    }

    private static void known(Mapping of, Set<String> names, OdcsDiagnostics diagnostics) {
        for (Mapping custom : of.mappings("customProperties")) {
            String name = custom.text("property");
            if (!name.startsWith(PREFIX) || names.contains(name.substring(PREFIX.length()))) {
                continue;
            }
            String plain = name.substring(PREFIX.length());
            diagnostics.error(
                    FormatError.OWN_PROPERTY,
                    custom.place(),
                    "custom property '" + Excerpt.of(name) + "' is not supported here",
                    EditDistance.nearest(plain, names)
                            .map(it -> "write '" + PREFIX + it + "'")
                            .orElse("use one of " + String.join(", ", new TreeSet<>(names))));
        }
    }

    /** Reports an invalid value of a Runink custom property. */
    public static void wrong(
            YamlNode value, String name, String expected, OdcsDiagnostics diagnostics) {
        String found =
                value instanceof Mapping || value instanceof Sequence
                        ? "several values"
                        : "'" + Excerpt.of(value.text()) + "'";
        diagnostics.error(
                FormatError.OWN_PROPERTY,
                value.place(),
                "'" + PREFIX + name + "' is " + found + ", expected " + expected,
                "correct the value");
    }
}
