package io.runink.authoring.scenario.parser;

import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;
import io.runink.authoring.scenario.grammar.KnownTags;
import io.runink.authoring.text.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parses a tag and its arguments. After an error, it skips to the next comma or closing parenthesis
 * and continues with the next argument.
 */
public final class TagParser {

    /** Maximum nesting depth of tags and lists, which limits the parser's recursion. */
    public static final int DEPTH_MAX = 8;

    /** Maximum number of arguments per tag and of elements per list. */
    public static final int ARGUMENTS_MAX = 256;

    private final SourceCursor source;
    private final ScenarioDiagnostics diagnostics;
    private final ValueParser values;
    private final TagValidator validator;

    TagParser(SourceCursor source, ScenarioDiagnostics diagnostics) {
        this.source = source;
        this.diagnostics = diagnostics;
        this.values = new ValueParser(source, diagnostics, this);
        this.validator = new TagValidator(diagnostics);
    }

    ValueParser values() {
        return values;
    }

    /** Parses a tag from its at sign, or reports an error and returns null. */
    @Nullable Tag tag(int depth) {
        Location place = source.here();
        source.advance();
        String name = source.word();
        if (name.isEmpty()) {
            diagnostics.error(
                    ScenarioError.NAME_MISSING,
                    place,
                    "'@' is followed by " + source.shown() + ", expected a tag name",
                    "write a tag such as @step(\"Name\")");
            source.skipLine();
            return null;
        }
        List<Tag.Argument> arguments = new ArrayList<>();
        boolean whole = source.peek() != '(' || arguments(name, place, arguments, depth);
        if (!KnownTags.knows(name)) {
            unknown(name, place);
            return null;
        }
        Tag tag = new Tag(name, arguments, place);
        return whole && validator.validate(tag) ? tag : null;
    }

    private void unknown(String name, Location place) {
        if (validator.validateName(name, "tag '@", place)) {
            diagnostics.error(
                    ScenarioError.UNKNOWN_TAG,
                    place,
                    "unknown tag '@" + Excerpt.of(name) + "'",
                    EditDistance.nearest(name, KnownTags.names())
                            .map(near -> "did you mean '@" + near + "'?")
                            .orElseGet(() -> "use one of " + allTags()));
        }
    }

    private static String allTags() {
        return KnownTags.names().stream().map(it -> "@" + it).collect(Collectors.joining(", "));
    }

    /** Parses the arguments from the opening parenthesis and returns true on success. */
    private boolean arguments(String tag, Location open, List<Tag.Argument> into, int depth) {
        source.advance();
        if (depth > DEPTH_MAX) {
            diagnostics.error(
                    ScenarioError.TOO_DEEP,
                    open,
                    "'@" + Excerpt.of(tag) + "' is nested more than " + DEPTH_MAX + " levels deep",
                    "reduce the nesting");
            recover();
            return false;
        }
        int before = diagnostics.count();
        source.skipSpace();
        if (source.peek() == ')') {
            source.advance();
            return true;
        }
        for (int tried = 0; ; tried++) {
            if (tried >= ARGUMENTS_MAX) {
                diagnostics.error(
                        ScenarioError.TOO_MANY,
                        source.here(),
                        "'@" + Excerpt.of(tag) + "' has more than " + ARGUMENTS_MAX + " arguments",
                        "specify fewer arguments");
                source.skipLine();
                break;
            }
            if (!argumentAndComma(tag, open, into, depth)) {
                break;
            }
        }
        return diagnostics.count() == before;
    }

    /** Parses an argument and the separator after it; returns whether another argument follows. */
    private boolean argumentAndComma(
            String tag, Location open, List<Tag.Argument> into, int depth) {
        int known = diagnostics.count();
        argument(into, depth);
        Location end = source.here();
        int line = source.lineNumber();
        source.skipSpace();
        if (source.peek() == ',') {
            source.advance();
            source.skipSpace();
            return true;
        }
        if (source.peek() == ')') {
            source.advance();
            return false;
        }
        boolean elsewhere = source.lineNumber() != line || source.end();
        if (elsewhere && diagnostics.count() > known) {
            // A malformed argument consumed the rest of its line and has already been reported.
            return false;
        }
        unclosed(tag, open, elsewhere ? end : null);
        return !elsewhere && recover();
    }

    /**
     * Reports an argument that is not followed by a comma or closing parenthesis.
     *
     * @param end the end of the argument if the next token is not on the same line; otherwise null
     */
    private void unclosed(String tag, Location open, @Nullable Location end) {
        String shown = "'@" + Excerpt.of(tag);
        diagnostics.error(
                ScenarioError.ARGUMENT_SYNTAX,
                end == null ? source.here() : end,
                (end == null
                                ? "an argument of " + shown + "' is followed by " + source.shown()
                                : shown + "(' at " + open + " is not closed")
                        + ", expected ',' or ')'",
                "close the tag with ')', or separate its arguments with ','");
    }

    /** Parses one argument; after an error, stops at the next comma or parenthesis. */
    private void argument(List<Tag.Argument> into, int depth) {
        Location place = source.here();
        if (!source.wordBegins()) {
            Tag.Value value = values.value(depth);
            if (value == null) {
                skipArgument();
                return;
            }
            into.add(new Tag.Argument("", value, place));
            conditions(into, depth);
            return;
        }
        String word = source.key();
        source.skipBlanks();
        if (source.peek() != '=') {
            into.add(
                    word.equals("true") || word.equals("false")
                            ? new Tag.Argument("", new Tag.Value.Bool(word.equals("true")), place)
                            : new Tag.Argument(word, new Tag.Value.Flag(), place));
            return;
        }
        source.advance();
        source.skipSpace();
        Tag.Value value = values.value(depth);
        if (value == null) {
            skipArgument();
            return;
        }
        into.add(new Tag.Argument(word, value, place));
    }

    /**
     * Parses {@code "…" when "…" with "…"}, where named arguments omit the comma and equals sign.
     */
    private void conditions(List<Tag.Argument> into, int depth) {
        while (true) {
            SourceCursor.Mark mark = source.mark();
            source.skipSpace();
            boolean elsewhere = source.lineNumber() != mark.line();
            Location place = source.here();
            String word = source.word();
            boolean condition = word.equals("when") || word.equals("with");
            if (word.isEmpty() || (elsewhere && !condition)) {
                source.reset(mark);
                return;
            }
            source.skipBlanks();
            if (!condition) {
                diagnostics.error(
                        ScenarioError.ARGUMENT_SYNTAX,
                        place,
                        "an argument is followed by '"
                                + Excerpt.of(word)
                                + "', expected ',' or ')'",
                        "add a comma before '" + Excerpt.of(word) + "'");
                skipArgument();
                return;
            }
            Tag.Value value = values.value(depth);
            if (value == null) {
                skipArgument();
                return;
            }
            into.add(new Tag.Argument(word, value, place));
        }
    }

    /**
     * Recovers from an error by skipping to the next comma or closing parenthesis at this level, or
     * to the end of the line.
     */
    void skipArgument() {
        int open = 0;
        while (!source.end() && !source.newline()) {
            char c = source.peek();
            if (open == 0 && (c == ',' || c == ')')) {
                return;
            }
            if (c == '"') {
                values.skipText();
                continue;
            }
            if (c == '(' || c == '[') {
                open++;
            } else if ((c == ')' || c == ']') && open > 0) {
                open--;
            }
            source.advance();
        }
    }

    /** Recovers after an error; returns whether another argument follows. */
    private boolean recover() {
        skipArgument();
        if (source.peek() == ',') {
            source.advance();
            source.skipSpace();
            return true;
        }
        if (source.peek() == ')') {
            source.advance();
        }
        return false;
    }
}
