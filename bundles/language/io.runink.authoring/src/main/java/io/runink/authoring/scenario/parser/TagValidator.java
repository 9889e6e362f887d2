package io.runink.authoring.scenario.parser;

import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;
import io.runink.authoring.scenario.grammar.KnownTags;
import io.runink.authoring.scenario.grammar.TagSignature;
import io.runink.authoring.text.Confusables;
import io.runink.authoring.text.Excerpt;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates a tag's arguments against its signature and reports errors. */
final class TagValidator {

    private final ScenarioDiagnostics diagnostics;

    TagValidator(ScenarioDiagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    /** Validates a known tag and returns true on success. */
    boolean validate(Tag tag) {
        int before = diagnostics.count();
        TagSignature signature = KnownTags.signature(tag.name());
        Set<String> seen = new HashSet<>();
        int positional = 0;
        for (Tag.Argument argument : tag.arguments()) {
            String key = argument.key();
            if (!key.isEmpty() && !seen.add(key)) {
                diagnostics.error(
                        ScenarioError.DUPLICATE_ARGUMENT,
                        argument.place(),
                        "'@" + tag.name() + "' specifies '" + Excerpt.of(key) + "' twice",
                        "remove the duplicate");
            }
            if (key.isEmpty() && argument.value() instanceof Tag.Value.Nested nested) {
                validateNested(signature, nested.tag());
            } else if (!key.isEmpty() && !unit(signature, argument, positional)) {
                validateKeyed(signature, argument);
            } else {
                validatePositional(signature, argument, positional++);
            }
        }
        Optional<Tag.Argument> reference =
                tag.argument("ref").filter(_ -> signature.keys().containsKey("ref"));
        if (reference.isPresent() && positional > 0) {
            diagnostics.error(
                    ScenarioError.ARGUMENT_TYPE,
                    reference.get().place(),
                    "'@" + tag.name() + "' has both a URI and 'ref'",
                    "remove one of them");
        } else if (reference.isEmpty() && positional < signature.requiredPositional()) {
            diagnostics.error(
                    ScenarioError.ARGUMENT_TYPE,
                    tag.place(),
                    "'@"
                            + tag.name()
                            + "' is missing an argument, expected "
                            + signature.positional().get(positional).words(),
                    "write " + signature.example());
        }
        return diagnostics.count() == before;
    }

    /**
     * Returns whether a bare word is a positional unit instead of a key, as in {@code @every(day)}.
     */
    private static boolean unit(TagSignature signature, Tag.Argument argument, int at) {
        return argument.value() instanceof Tag.Value.Flag
                && at < signature.positional().size()
                && signature.positional().get(at) == TagSignature.Kind.UNIT;
    }

    private void validateNested(TagSignature signature, Tag inner) {
        if (!signature.nestedTags().contains(inner.name())) {
            diagnostics.error(
                    ScenarioError.ARGUMENT_TYPE,
                    inner.place(),
                    "'@" + inner.name() + "' is not allowed inside '@" + signature.name() + "'",
                    "move it to a separate line"
                            + (signature.nestedTags().isEmpty()
                                    ? ""
                                    : "; the tags allowed inside are "
                                            + String.join(", ", signature.nestedTags())));
        }
    }

    private void validatePositional(TagSignature signature, Tag.Argument argument, int at) {
        if (signature.takesAnything()) {
            if (argument.value() instanceof Tag.Value.Items) {
                validateValue(signature, argument, TagSignature.Kind.ANY);
            }
        } else if (at < signature.positional().size()) {
            validateValue(signature, argument, signature.positional().get(at));
        } else {
            diagnostics.error(
                    ScenarioError.ARGUMENT_TYPE,
                    argument.place(),
                    "'@" + signature.name() + "' has too many positional arguments",
                    "write " + signature.example() + keys(signature));
        }
    }

    private static String keys(TagSignature signature) {
        return signature.keys().isEmpty()
                ? ""
                : "; the named arguments are " + String.join(", ", signature.keys().keySet());
    }

    private void validateKeyed(TagSignature signature, Tag.Argument argument) {
        String key = argument.key();
        TagSignature.Key known = signature.keys().get(key);
        if (known != null) {
            validateValue(signature, argument, known.kind());
        } else if (signature.takesOtherKeys()) {
            validateName(key, "key '", argument.place());
            validateValue(signature, argument, TagSignature.Kind.ANY);
        } else {
            diagnostics.error(
                    ScenarioError.UNKNOWN_ARGUMENT,
                    argument.place(),
                    "'@" + signature.name() + "' has no argument '" + Excerpt.of(key) + "'",
                    EditDistance.nearest(key, signature.keys().keySet())
                            .map(near -> "did you mean '" + near + "'?")
                            .orElseGet(() -> "write " + signature.example() + keys(signature)));
        }
    }

    private void validateValue(
            TagSignature signature, Tag.Argument argument, TagSignature.Kind kind) {
        String key = argument.key();
        if (!kind.accepts(argument.value())) {
            diagnostics.error(
                    ScenarioError.ARGUMENT_TYPE,
                    argument.place(),
                    key.isEmpty()
                            ? "'@" + signature.name() + "' requires " + kind.words() + " here"
                            : "'"
                                    + Excerpt.of(key)
                                    + "' of '@"
                                    + signature.name()
                                    + "' must be "
                                    + kind.words(),
                    key.isEmpty()
                            ? "write " + signature.example()
                            : "write " + key + example(kind));
        } else if (kind == TagSignature.Kind.UNIT && !key.isEmpty()) {
            validateName(key, "unit '", argument.place());
        } else if (kind.names()) {
            texts(argument.value()).forEach(it -> validateName(it, "name '", argument.place()));
        }
    }

    private static String example(TagSignature.Kind kind) {
        return switch (kind) {
            case NUMBER, AMOUNT -> "=2";
            case SPAN -> "=5m";
            case TIME -> "=\"07:00\"";
            case STRICT -> "=\"strict\"";
            default -> "=\"…\"";
        };
    }

    private static List<String> texts(Tag.Value value) {
        return switch (value) {
            case Tag.Value.Text text -> List.of(text.text());
            case Tag.Value.Items items ->
                    items.values().stream().flatMap(it -> texts(it).stream()).toList();
            default -> List.of();
        };
    }

    /**
     * Checks a name for excessive length and lookalike characters, and returns true on success.
     *
     * @param what the message prefix before the name, such as {@code "key '"}
     */
    boolean validateName(String name, String what, Location place) {
        if (name.length() > Confusables.NAME_MAX) {
            diagnostics.error(
                    ScenarioError.TOO_LONG,
                    place,
                    what
                            + Excerpt.of(name)
                            + "' has "
                            + name.length()
                            + " characters, but the limit is "
                            + Confusables.NAME_MAX,
                    "shorten it");
            return false;
        }
        var reason = Confusables.reason(name);
        reason.ifPresent(it ->
                diagnostics.error(
                        ScenarioError.LOOKALIKE,
                        place,
                        what + Excerpt.of(name) + "' " + it,
                        "retype it without lookalike characters"));
        return reason.isEmpty();
    }
}
