package io.runink.authoring.scenario.parser;

import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.scenario.Sentence;
import io.runink.api.scenario.Tag;
import io.runink.authoring.scenario.grammar.ScenarioGrammar;
import io.runink.authoring.text.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses one line of a block. A line with an error is discarded entirely. */
final class BlockLineParser {

    /** The tags that an item can be bound to in parentheses. */
    static final Set<String> BINDINGS = Set.of("step", "sink", "dlq");

    /** Matches the parenthesis that binds an item to a tag. A URI scheme is not a key. */
    private static final Pattern BINDING =
            Pattern.compile(
                    "(?:^|(?<=[ \\t]))\\([ \\t]*([\\p{L}_][\\p{L}\\p{N}_.-]*)[ \\t]*:(?!//)");

    /** Matches words that describe rejected rows, which a sink never receives. */
    private static final Pattern REJECTED =
            Pattern.compile("(?i)\\b(invalid|rejected|dead[- ]letters?|dlq)\\b");

    private final SourceCursor line;
    private final ScenarioDiagnostics diagnostics;
    private final ValueParser values;

    BlockLineParser(SourceCursor line, ScenarioDiagnostics diagnostics) {
        this.line = line;
        this.diagnostics = diagnostics;
        this.values = new TagParser(line, diagnostics).values();
    }

    Location here() {
        return line.here();
    }

    /** Passes a tag to the handler if it is valid. */
    void take(Tag tag, BlockParser.Handler handler) {
        if (new TagValidator(diagnostics).validate(tag)) {
            handler.tag(tag);
        }
    }

    /** Skips the hyphen of an item. */
    void dash() {
        line.advance();
        line.skipBlanks();
    }

    /** Parses {@code key: value}, or returns null if the line is malformed. */
    Tag.@Nullable Argument keyAndValue() {
        Location place = line.here();
        Tag.Argument argument = pair(place, "");
        return argument != null && ended() ? argument : null;
    }

    /** Parses {@code - words} as a tag with a single string argument. */
    void words(String tag, BlockParser.Handler handler) {
        dash();
        Location place = line.here();
        String said = quotedOrRest();
        if (said != null) {
            Tag.Argument text = new Tag.Argument("", new Tag.Value.Text(said), place);
            take(new Tag(tag, List.of(text), place), handler);
        }
    }

    /** Reads the rest of the line as either one quoted string or unquoted words. */
    @Nullable String quotedOrRest() {
        SourceCursor.Mark mark = line.mark();
        if (line.peek() == '"') {
            values.skipText();
            boolean all = blank(line.line());
            line.reset(mark);
            if (all) {
                Tag.Value value = values.value(0);
                return value instanceof Tag.Value.Text text ? notBlank(text.text(), mark) : null;
            }
        }
        return notBlank(line.restOfLine(), mark);
    }

    private @Nullable String notBlank(String words, SourceCursor.Mark mark) {
        if (words.isBlank()) {
            line.reset(mark);
            diagnostics.error(
                    ScenarioError.NAME_MISSING,
                    line.here(),
                    "the item is empty",
                    "add text after '-', or remove the line");
            return null;
        }
        return words;
    }

    /**
     * Parses {@code source stream "name" from "uri" (key: value, …)}, optionally after a keyword.
     */
    void stream(BlockParser.Handler handler) {
        Location place = line.here();
        while (line.peek() != '"') {
            line.advance();
        }
        Location namePlace = line.here();
        Tag.Value name = text("the name of the source");
        line.skipBlanks();
        Location wordPlace = line.here();
        if (name != null && !line.word().equals("from")) {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    wordPlace,
                    "the source name is not followed by from \"uri\"",
                    "write: source stream \"name\" from \"scheme://path\"");
            return;
        }
        line.skipBlanks();
        Location uriPlace = line.here();
        Tag.Value uri = name == null ? null : text("the URI of the source");
        if (!(name instanceof Tag.Value.Text text) || uri == null) {
            return;
        }
        List<Tag.Argument> arguments = new ArrayList<>();
        arguments.add(new Tag.Argument("", uri, uriPlace));
        nodeName(text.text())
                .ifPresent(it ->
                        arguments.add(new Tag.Argument("name", new Tag.Value.Text(it), namePlace)));
        line.skipBlanks();
        boolean good = line.peek() != '(' || pairs(arguments, false);
        if (good && ended()) {
            take(new Tag("source", arguments, place), handler);
        }
    }

    private Tag.@Nullable Value text(String what) {
        if (line.peek() != '"') {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    line.here(),
                    "found " + line.shown() + ", expected " + what + " in double quotes",
                    "write: source stream \"name\" from \"scheme://path\"");
            return null;
        }
        return values.value(0);
    }

    /** Returns the name if it is a valid DAG node name, and its kebab-case form otherwise. */
    static Optional<String> nodeName(String name) {
        if (name.matches("[A-Za-z][A-Za-z0-9_.-]{0,62}")) {
            return Optional.of(name);
        }
        String kebab =
                name.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^[-0-9]+|-+$", "");
        return Optional.of(kebab.substring(0, Math.min(63, kebab.length())))
                .filter(it -> !it.isEmpty());
    }

    /** Parses an item under a keyword header: a step, a sentence, or text bound to a tag. */
    void item(String keyword, BlockParser.Handler handler) {
        if (line.peek() == '(') {
            binding(handler);
            return;
        }
        dash();
        SourceCursor.Mark begin = line.mark();
        Location place = line.here();
        if (ScenarioGrammar.header("Given " + line.line().restOfLine())
                .filter(ScenarioGrammar.SOURCE::equals)
                .isPresent()) {
            stream(handler);
            return;
        }
        String name = line.key();
        line.skipBlanks();
        if (!name.isEmpty() && blank(line.line())) {
            take(step(name, List.of(), place), handler);
        } else if (!name.isEmpty() && line.peek() == '(') {
            named(name, place, handler);
        } else {
            line.reset(begin);
            sentence(keyword, place, handler);
        }
    }

    private static Tag step(String name, List<Tag.Argument> more, Location place) {
        List<Tag.Argument> arguments = new ArrayList<>();
        arguments.add(new Tag.Argument("", new Tag.Value.Text(name), place));
        arguments.addAll(more);
        return new Tag("step", arguments, place);
    }

    /** Parses a step followed by its arguments or its sink in parentheses. */
    private void named(String name, Location place, BlockParser.Handler handler) {
        Matcher matcher = BINDING.matcher(line.line().restOfLine());
        String key = matcher.lookingAt() ? matcher.group(1) : "";
        if (BINDINGS.contains(key)) {
            if (!key.equals("step")) {
                take(step(name, List.of(), place), handler);
            }
            binding(handler);
            return;
        }
        List<Tag.Argument> arguments = new ArrayList<>();
        if (pairs(arguments, false) && ended()) {
            take(step(name, arguments, place), handler);
        }
    }

    private void sentence(String keyword, Location place, BlockParser.Handler handler) {
        SourceCursor.Mark begin = line.mark();
        String words = line.restOfLine();
        Matcher matcher = BINDING.matcher(words);
        if (!matcher.find()) {
            String said = notBlank(words, begin);
            if (said != null) {
                handler.sentence(new Sentence(keyword, said, place));
            }
            return;
        }
        line.reset(begin);
        for (int i = 0; i < matcher.start(); i++) {
            line.advance();
        }
        Matcher rejected = REJECTED.matcher(words.substring(0, matcher.start()));
        if (matcher.group(1).equals("sink") && rejected.find()) {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    line.here(),
                    "the text mentions '"
                            + rejected.group(1)
                            + "' rows, but a sink receives only rows that satisfy their contract",
                    "use (dlq: …) for rejected rows, or rephrase the text");
            return;
        }
        binding(handler);
    }

    /**
     * Parses {@code (sink: uri, key: value, …)} or the equivalent for a step or dead-letter queue.
     */
    private void binding(BlockParser.Handler handler) {
        Location place = line.here();
        List<Tag.Argument> pairs = new ArrayList<>();
        if (!pairs(pairs, true) || !ended()) {
            return;
        }
        Tag.Argument first = pairs.getFirst();
        if (!BINDINGS.contains(first.key())) {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    first.place(),
                    "'"
                            + Excerpt.of(first.key())
                            + ":' is not a valid binding, expected step, sink or dlq",
                    EditDistance.nearest(first.key(), BINDINGS)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("use one of those, or remove the colon"));
            return;
        }
        List<Tag.Argument> arguments = new ArrayList<>(pairs.subList(1, pairs.size()));
        arguments.addFirst(new Tag.Argument("", first.value(), first.place()));
        take(new Tag(first.key(), arguments, place), handler);
    }

    /**
     * Parses {@code (key: value, …)}.
     *
     * @param keyFirst whether the first value requires a key
     * @return false if an error was reported
     */
    private boolean pairs(List<Tag.Argument> into, boolean keyFirst) {
        Location open = line.here();
        line.advance();
        while (into.size() < TagParser.ARGUMENTS_MAX) {
            line.skipBlanks();
            Location place = line.here();
            boolean unnamed = quoted() && !(keyFirst && into.isEmpty());
            Tag.Argument argument = unnamed ? valueOf("", place) : pair(place, ",)");
            if (argument == null) {
                return false;
            }
            into.add(argument);
            line.skipBlanks();
            if (line.peek() == ')') {
                line.advance();
                return true;
            }
            if (line.peek() != ',') {
                diagnostics.error(
                        ScenarioError.BLOCK,
                        line.here(),
                        "found " + line.shown() + ", expected ',' or ')'",
                        "enclose values that contain such characters in double quotes");
                return false;
            }
            line.advance();
        }
        diagnostics.error(
                ScenarioError.TOO_MANY,
                open,
                "the parentheses contain more than " + TagParser.ARGUMENTS_MAX + " values",
                "specify fewer values");
        return false;
    }

    /** Parses {@code key: value} up to a stop character, or returns null on error. */
    private Tag.@Nullable Argument pair(Location place, String stops) {
        String key = line.key();
        line.skipBlanks();
        if (key.isEmpty() || line.peek() != ':') {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    key.isEmpty() ? place : line.here(),
                    "found " + line.shown() + ", expected 'key: value'",
                    "use the form key: value");
            return null;
        }
        line.advance();
        line.skipBlanks();
        if (quoted()) {
            return valueOf(key, place);
        }
        Location at = line.here();
        String plain = plain(stops);
        if (plain.isEmpty()) {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    at,
                    "'" + Excerpt.of(key) + ":' has no value",
                    "add a value after the colon");
            return null;
        }
        return new Tag.Argument(key, value(plain), place);
    }

    /** Returns whether the value at the cursor uses tag syntax. */
    private boolean quoted() {
        return "\"[@".indexOf(line.peek()) >= 0;
    }

    private Tag.@Nullable Argument valueOf(String key, Location place) {
        Tag.Value value = values.value(0);
        return value == null ? null : new Tag.Argument(key, value, place);
    }

    /** Reads unquoted text up to a stop character, a comment or the end of the line. */
    private String plain(String stops) {
        int start = line.offset();
        while (!line.end() && stops.indexOf(line.peek()) < 0) {
            boolean blank = line.peek() == ' ' || line.peek() == '\t';
            line.advance();
            if (blank && line.peek() == '#' && stops.isEmpty()) {
                break;
            }
        }
        return line.since(start).strip();
    }

    private static Tag.Value value(String plain) {
        if (plain.equals("true") || plain.equals("false")) {
            return new Tag.Value.Bool(plain.equals("true"));
        }
        Tag.Value amount = ValueParser.amount(plain);
        return amount == null ? new Tag.Value.Text(plain) : amount;
    }

    /** Checks that at most a comment remains on the line, and reports an error otherwise. */
    private boolean ended() {
        if (blank(line.line())) {
            return true;
        }
        line.skipBlanks();
        diagnostics.error(
                ScenarioError.BLOCK,
                line.here(),
                "found '" + Excerpt.of(line.restOfLine()) + "', expected the end of the line",
                "move it to a separate line");
        return false;
    }

    private static boolean blank(SourceCursor rest) {
        rest.skipBlanks();
        return rest.end() || rest.peek() == '#';
    }
}
