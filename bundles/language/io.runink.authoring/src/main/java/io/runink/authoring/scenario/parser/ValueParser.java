package io.runink.authoring.scenario.parser;

import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.text.UnsafeCharacters;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses argument values. Methods return null after reporting an error. */
public final class ValueParser {

    private static final Map<String, ChronoUnit> UNITS =
            Map.of(
                    "ms", ChronoUnit.MILLIS,
                    "s", ChronoUnit.SECONDS,
                    "m", ChronoUnit.MINUTES,
                    "h", ChronoUnit.HOURS,
                    "d", ChronoUnit.DAYS);

    /** Matches a JSON number of at most 40 characters, which limits the parsing cost. */
    private static final Pattern NUMBER =
            Pattern.compile("(?=.{1,40}$)-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    /** Maximum string length in characters, enough for a long query. */
    public static final int TEXT_MAX = 64 * 1024;

    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})([a-z]+)");

    private final SourceCursor source;
    private final ScenarioDiagnostics diagnostics;
    private final TagParser tags;

    ValueParser(SourceCursor source, ScenarioDiagnostics diagnostics, TagParser tags) {
        this.source = source;
        this.diagnostics = diagnostics;
        this.tags = tags;
    }

    Tag.@Nullable Value value(int depth) {
        char c = source.peek();
        if (c == '"') {
            return text();
        }
        if (c == '[') {
            return items(depth + 1);
        }
        if (c == '@') {
            Tag tag = tags.tag(depth + 1);
            return tag == null ? null : new Tag.Value.Nested(tag);
        }
        if (c == '-' || SourceCursor.digit(c)) {
            return number();
        }
        Location place = source.here();
        String shown = source.shown();
        String word = source.word();
        String brief = Excerpt.of(word);
        if (word.equals("true") || word.equals("false")) {
            return new Tag.Value.Bool(word.equals("true"));
        }
        diagnostics.error(
                ScenarioError.ARGUMENT_SYNTAX,
                place,
                "found " + (word.isEmpty() ? shown : "'" + brief + "'") + ", expected a value",
                word.isEmpty()
                        ? "write a string in double quotes, a number, true, false, a duration"
                                + " such as 5m, a list or a tag"
                        : "enclose strings in double quotes: \"" + brief + "\"");
        return null;
    }

    private Tag.@Nullable Value number() {
        Location place = source.here();
        int start = source.offset();
        while (SourceCursor.digit(source.peek())
                || SourceCursor.letter(source.peek())
                || ".+-_".indexOf(source.peek()) >= 0) {
            source.advance();
        }
        String written = source.since(start);
        Tag.Value value = amount(written);
        if (value != null) {
            return value;
        }
        diagnostics.error(
                ScenarioError.NUMBER_SYNTAX,
                place,
                "'" + Excerpt.of(written) + "' is neither a number nor a duration",
                "write a number such as 2.5, or a duration in ms, s, m, h or d such as 5m");
        return null;
    }

    /** Parses a number or duration, or returns null if the word is neither. */
    static Tag.@Nullable Value amount(String written) {
        if (NUMBER.matcher(written).matches()) {
            return new Tag.Value.Numeral(written);
        }
        var duration = DURATION.matcher(written);
        ChronoUnit unit = duration.matches() ? UNITS.get(duration.group(2)) : null;
        return unit == null
                ? null
                : new Tag.Value.Span(Duration.of(Long.parseLong(duration.group(1)), unit));
    }

    private Tag.@Nullable Value items(int depth) {
        Location open = source.here();
        source.advance();
        if (depth > TagParser.DEPTH_MAX) {
            diagnostics.error(
                    ScenarioError.TOO_DEEP,
                    open,
                    "a list is nested more than " + TagParser.DEPTH_MAX + " levels deep",
                    "reduce the nesting");
            skipList();
            return null;
        }
        List<Tag.Value> values = new ArrayList<>();
        source.skipSpace();
        if (source.peek() == ']') {
            source.advance();
            return new Tag.Value.Items(List.of());
        }
        while (values.size() < TagParser.ARGUMENTS_MAX) {
            Tag.Value value = value(depth);
            if (value == null) {
                skipList();
                return null;
            }
            values.add(value);
            source.skipSpace();
            if (source.peek() == ']') {
                source.advance();
                return new Tag.Value.Items(List.copyOf(values));
            }
            if (source.peek() != ',') {
                diagnostics.error(
                        ScenarioError.ARGUMENT_SYNTAX,
                        source.here(),
                        "a list element is followed by " + source.shown() + ", expected ',' or ']'",
                        "close the list with ']', or separate its elements with ','");
                skipList();
                return null;
            }
            source.advance();
            source.skipSpace();
        }
        diagnostics.error(
                ScenarioError.TOO_MANY,
                open,
                "the list has more than " + TagParser.ARGUMENTS_MAX + " elements",
                "specify fewer elements");
        skipList();
        return null;
    }

    /** Recovers from an error by skipping to the end of the list or line, whichever comes first. */
    private void skipList() {
        int open = 0;
        while (!source.end() && !source.newline()) {
            char c = source.peek();
            if (c == '"') {
                skipText();
                continue;
            }
            source.advance();
            if (c == '[') {
                open++;
            } else if (c == ']' && open-- == 0) {
                return;
            }
        }
    }

    private Tag.@Nullable Value text() {
        Location open = source.here();
        source.advance();
        StringBuilder text = new StringBuilder();
        boolean good = true;
        while (!source.end() && !source.newline()) {
            char c = source.peek();
            if (c == '"') {
                source.advance();
                return good && whole(text.toString(), open)
                        ? new Tag.Value.Text(text.toString())
                        : null;
            }
            if (c == '\\') {
                good &= escape(text);
            } else {
                text.append(c);
                source.advance();
            }
        }
        diagnostics.error(
                ScenarioError.TEXT_SYNTAX,
                open,
                "unterminated string",
                "close it with '\"' on the same line, and write line breaks as \\n");
        return null;
    }

    /** Checks an unescaped string for excessive length, NUL and unpaired surrogates. */
    private boolean whole(String text, Location open) {
        int before = diagnostics.count();
        if (text.length() > TEXT_MAX) {
            diagnostics.error(
                    ScenarioError.TOO_LONG,
                    open,
                    "the string has " + text.length() + " characters, but the limit is " + TEXT_MAX,
                    "shorten it, or move it to a file");
        }
        if (text.indexOf(0) >= 0) {
            diagnostics.error(
                    ScenarioError.NUL,
                    open,
                    "the string contains U+0000 (NUL), which is not allowed in names or paths",
                    "remove the escape sequence");
        }
        for (int at = 0; at < text.length(); at++) {
            if (UnsafeCharacters.loneSurrogate(text, at)) {
                diagnostics.error(
                        ScenarioError.LONE_SURROGATE,
                        open,
                        String.format(
                                "the string contains U+%04X, an unpaired surrogate",
                                (int) text.charAt(at)),
                        "write both halves of the surrogate pair, or the character itself");
                break;
            }
        }
        return diagnostics.count() == before;
    }

    private boolean escape(StringBuilder text) {
        Location place = source.here();
        source.advance();
        char c = source.peek();
        int simple = "\"\\/bfnrt".indexOf(c);
        if (simple >= 0) {
            text.append("\"\\/\b\f\n\r\t".charAt(simple));
            source.advance();
            return true;
        }
        if (c == 'u') {
            source.advance();
            int start = source.offset();
            while (source.offset() - start < 4 && Character.digit(source.peek(), 16) >= 0) {
                source.advance();
            }
            String digits = source.since(start);
            if (digits.length() == 4) {
                text.append((char) Integer.parseInt(digits, 16));
                return true;
            }
        }
        diagnostics.error(
                ScenarioError.TEXT_SYNTAX,
                place,
                "invalid escape sequence after '\\'",
                "use \\\" \\\\ \\/ \\b \\f \\n \\r \\t or \\u and four hex digits");
        return false;
    }

    /** Skips a string without interpreting its escape sequences. */
    void skipText() {
        source.advance();
        while (!source.end() && !source.newline()) {
            char c = source.peek();
            source.advance();
            if (c == '"') {
                return;
            }
            if (c == '\\' && !source.end() && !source.newline()) {
                source.advance();
            }
        }
    }
}
