package io.runink.authoring.odcs;

import io.runink.api.error.EditDistance;
import io.runink.authoring.odcs.Shape.Choice;
import io.runink.authoring.odcs.Shape.Either;
import io.runink.authoring.odcs.Shape.Keys;
import io.runink.authoring.odcs.Shape.ListOf;
import io.runink.authoring.odcs.Shape.Single;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Kind;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Scalar;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates a document against the ODCS structure. An unknown key that resembles a known key is
 * rejected, because a misspelled rule would not be enforced. Any other unknown key is retained,
 * with a warning that it has no effect.
 */
final class OdcsValidator {

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]+");
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");

    private final OdcsDiagnostics diagnostics;

    OdcsValidator(OdcsDiagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    /**
     * Validates a value.
     *
     * @param key the key that the value belongs to
     */
    void check(String key, YamlNode node, Shape shape) {
        if (node.missing()) {
            return;
        }
        switch (shape) {
            case Single single -> single(key, node, single);
            case Choice choice -> {
                if (!choice.values().contains(node.text())) {
                    wrong(key, node, "one of " + String.join(", ", choice.values()));
                }
            }
            case ListOf list -> {
                if (node instanceof Sequence items) {
                    items.items().forEach(it -> item(key, it, list.item()));
                } else {
                    wrong(key, node, "a list");
                }
            }
            case Either either ->
                    check(key, node, node instanceof Sequence ? either.list() : either.other());
            case Keys keys -> {
                if (node instanceof Mapping mapping) {
                    keys(mapping, keys);
                } else {
                    wrong(key, node, "a mapping for " + keys.what());
                }
            }
        }
    }

    private void item(String key, YamlNode item, Shape shape) {
        if (item.missing() && shape != Single.ANY && shape != Single.SCALAR) {
            diagnostics.error(
                    FormatError.VALUE,
                    item.place(),
                    "an item of '" + key + "' is empty",
                    "add a value, or remove the dash");
            return;
        }
        check(key, item, shape);
    }

    private void keys(Mapping mapping, Keys keys) {
        Map<String, Shape> members = keys.members(mapping);
        for (YamlNode.Entry entry : mapping.entries()) {
            Shape shape = members.get(entry.key());
            if (shape == null) {
                unknown(entry, keys, members);
            } else {
                check(entry.key(), entry.value(), shape);
            }
        }
        for (String required : keys.required(mapping)) {
            // An unconstrained value may be null.
            Shape shape = members.get(required);
            boolean any = shape == Single.ANY || shape == Single.SCALAR;
            boolean there = any ? mapping.has(required) : mapping.entry(required).isPresent();
            if (!there) {
                diagnostics.error(
                        FormatError.MISSING_KEY,
                        mapping.place(),
                        keys.what() + " is missing '" + required + "'",
                        "add '" + required + "'");
            }
        }
        keys.check(mapping, diagnostics);
    }

    private void unknown(YamlNode.Entry entry, Keys keys, Map<String, Shape> members) {
        Optional<String> near =
                EditDistance.nearest(entry.key(), members.keySet())
                        .filter(it -> EditDistance.of(it, entry.key()) <= 2);
        String message = keys.what() + " has no key '" + Excerpt.of(entry.key()) + "'";
        if (near.isPresent()) {
            diagnostics.error(
                    FormatError.UNKNOWN_KEY,
                    entry.place(),
                    message + " in the standard",
                    "write '" + near.get() + "'");
            return;
        }
        diagnostics.warning(
                FormatError.WITHOUT_EFFECT,
                entry.place(),
                message + " in the standard, so the key is retained but has no effect",
                "check its position and indentation, or move it to 'customProperties'");
    }

    private void single(String key, YamlNode node, Single shape) {
        if (shape == Single.ANY) {
            return;
        }
        if (!(node instanceof Scalar scalar) || !fits(scalar, shape)) {
            wrong(key, node, shape.words());
        }
    }

    private static boolean fits(Scalar scalar, Single shape) {
        String text = scalar.text();
        return switch (shape) {
            case ANY, SCALAR, BOUND -> true;
            case TEXT -> scalar.kind() == Kind.TEXT;
            case FLAG -> scalar.kind() == Kind.FLAG;
            case NUMBER -> scalar.kind() == Kind.NUMBER;
            case WHOLE -> scalar.kind() == Kind.NUMBER && WHOLE.matcher(text).matches();
            case COUNT ->
                    scalar.kind() == Kind.NUMBER
                            && WHOLE.matcher(text).matches()
                            && !text.startsWith("-");
            case ID -> ID.matcher(text).matches();
            case DAY -> parses(() -> LocalDate.parse(text));
            case MOMENT -> parses(() -> OffsetDateTime.parse(text));
        };
    }

    private static boolean parses(Runnable parser) {
        try {
            parser.run();
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private void wrong(String key, YamlNode node, String expected) {
        String found =
                switch (node) {
                    case Scalar scalar -> "'" + Excerpt.of(scalar.text()) + "'";
                    case Sequence _ -> "a list";
                    case Mapping _ -> "a mapping";
                };
        boolean quotes = expected.equals(Single.TEXT.words()) && node instanceof Scalar;
        diagnostics.error(
                FormatError.VALUE,
                node.place(),
                "'" + key + "' is " + found + ", expected " + expected,
                quotes ? "enclose it in quotes" : "correct the value");
    }
}
