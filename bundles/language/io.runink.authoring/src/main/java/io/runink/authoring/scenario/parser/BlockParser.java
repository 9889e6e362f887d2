package io.runink.authoring.scenario.parser;

import io.runink.api.error.Location;
import io.runink.api.scenario.Sentence;
import io.runink.api.scenario.Tag;
import io.runink.authoring.scenario.grammar.KnownTags;
import io.runink.authoring.scenario.grammar.ScenarioGrammar;
import io.runink.authoring.text.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a block, which is a header that ends with a colon followed by its lines. Emits the
 * equivalent tags and sentences with the locations of those lines.
 */
final class BlockParser {

    /** Matches a {@code key: value} line that is not a Gherkin header. */
    private static final Pattern KEY =
            Pattern.compile(
                    "(?!(?:Feature|Scenario|Background|Examples?|Rule)[ \\t]*:)"
                            + "[\\p{L}_][\\p{L}\\p{N}_.-]*[ \\t]*:.*");

    /** Matches lines such as {@code On an event, alert "name"}. */
    private static final Pattern ON =
            Pattern.compile("On[ \\t]+([^,\"]+),(?:[^\"]*[ \\t])?[ \\t]*\"([^\"]*)\"");

    /**
     * Data flow tags. They cannot be written as labels, because their position determines their
     * input.
     */
    private static final Set<String> PLACED = Set.of("source", "step", "sink", "window");

    /** Tags introduced after labels. For compatibility, these names remain ordinary labels. */
    private static final Set<String> YOUNGER = Set.of("continuous", "cron", "every", "on", "runs");

    /** Matches a label that has the name of a header introduced after labels. */
    private static final Pattern YOUNGER_HEADER =
            Pattern.compile(ScenarioGrammar.TRIGGERS + "[ \\t]*:[ \\t]*[^ \\t#].*");

    private final SourceCursor source;
    private final ScenarioDiagnostics diagnostics;
    private final List<SyntaxElement> elements;
    private final int level;

    BlockParser(
            SourceCursor source,
            ScenarioDiagnostics diagnostics,
            List<SyntaxElement> elements,
            int level) {
        this.source = source;
        this.diagnostics = diagnostics;
        this.elements = elements;
        this.level = level;
    }

    /** Receives the tags and sentences of a block, in order. */
    interface Handler {
        void tag(Tag tag);

        void sentence(Sentence sentence);
    }

    /** Parses from the header's line to the end of the block's last line. */
    void block(String header, Handler handler) {
        Location place = source.here();
        SourceCursor line = source.line();
        if (header.equals(ScenarioGrammar.SOURCE)) {
            addElement(
                    SyntaxElement.Kind.BLOCK,
                    level,
                    () -> new BlockLineParser(line, diagnostics).stream(handler));
            return;
        }
        addElement(SyntaxElement.Kind.BLOCK, level, () -> headerLine(header, line));
        int before = diagnostics.count();
        int lines =
                switch (header) {
                    case ScenarioGrammar.METADATA -> metadata(handler);
                    case ScenarioGrammar.GOLDEN -> golden(place, handler);
                    case ScenarioGrammar.ASSERTIONS ->
                            items("-", it -> it.words("assert", handler));
                    case ScenarioGrammar.NOTIFICATIONS ->
                            items("-", it -> notification(it, handler));
                    case ScenarioGrammar.TRIGGERS ->
                            items(
                                    "-",
                                    it ->
                                            new TriggerLineParser(it, diagnostics)
                                                    .parse(source.line().restOfLine(), handler));
                    default -> items("-(", it -> it.item(header, handler));
                };
        if (lines == 0 && diagnostics.count() == before) {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    place,
                    "block '" + header + ":' is empty, expected " + expected(header),
                    "add a line below it, or remove it");
        }
    }

    private static String expected(String header) {
        return header.equals(ScenarioGrammar.METADATA) || header.equals(ScenarioGrammar.GOLDEN)
                ? "lines of the form 'key: value'"
                : "lines that start with '-'";
    }

    private void headerLine(String header, SourceCursor line) {
        while (line.peek() != ':') {
            line.advance();
        }
        line.advance();
        Location behind = line.here();
        line.skipBlanks();
        if (!line.end() && line.peek() != '#') {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    behind,
                    "'"
                            + header
                            + ":' is followed by '"
                            + Excerpt.of(line.restOfLine())
                            + "', expected the end of the line",
                    "move it to the next line");
        }
    }

    /**
     * Adds the current line as an element. Anything after the parsed part is a separate trailing
     * comment.
     */
    private void addElement(SyntaxElement.Kind kind, int depth, Runnable parser) {
        int start = source.offset();
        int number = source.lineNumber();
        parser.run();
        source.skipLine();
        elements.add(
                new SyntaxElement(
                        kind,
                        start,
                        start + source.since(start).stripTrailing().length(),
                        number,
                        depth));
    }

    /**
     * Parses the following lines that start with one of the characters, and returns their count.
     */
    private int items(String first, Consumer<BlockLineParser> parser) {
        int lines = 0;
        while (next(line -> first.indexOf(line.charAt(0)) >= 0)) {
            lines++;
            item(parser);
        }
        return lines;
    }

    private int keys(String header, Consumer<BlockLineParser> parser) {
        int lines = 0;
        while (next(it -> it.startsWith("-") || key(it))) {
            lines++;
            if (source.peek() == '-') {
                diagnostics.error(
                        ScenarioError.BLOCK,
                        source.here(),
                        "found a list item in '" + header + ":', expected 'key: value'",
                        "write a list as key: [\"a\", \"b\"]");
                source.skipLine();
            } else {
                item(parser);
            }
        }
        return lines;
    }

    private static boolean key(String line) {
        return KEY.matcher(line).matches()
                && (ScenarioGrammar.header(line).isEmpty()
                        || YOUNGER_HEADER.matcher(line).matches());
    }

    private void item(Consumer<BlockLineParser> parser) {
        SourceCursor line = source.line();
        addElement(
                SyntaxElement.Kind.ITEM,
                level + 1,
                () -> parser.accept(new BlockLineParser(line, diagnostics)));
    }

    /**
     * Advances to the block's next line, skipping blank lines and comments. Does not move if there
     * is none.
     */
    private boolean next(Predicate<String> belongs) {
        SourceCursor.Mark mark = source.mark();
        List<SyntaxElement> between = new ArrayList<>();
        boolean lineStart = false;
        while (!source.end()) {
            int start = source.offset();
            if (source.newline()) {
                if (lineStart) {
                    between.add(
                            new SyntaxElement(
                                    SyntaxElement.Kind.BLANK_LINE,
                                    start,
                                    start,
                                    source.lineNumber(),
                                    0));
                }
                source.advance();
                lineStart = true;
                source.skipBlanks();
                continue;
            }
            SourceCursor.Mark begin = source.mark();
            String line = source.restOfLine();
            if (line.startsWith("#")) {
                between.add(
                        new SyntaxElement(
                                SyntaxElement.Kind.COMMENT,
                                start,
                                start + line.length(),
                                source.lineNumber(),
                                0));
                lineStart = false;
                continue;
            }
            if (!line.isEmpty() && belongs.test(line)) {
                source.reset(begin);
                elements.addAll(between);
                return true;
            }
            break;
        }
        source.reset(mark);
        return false;
    }

    private int metadata(Handler handler) {
        Map<String, Location> seen = new HashMap<>();
        return keys(
                ScenarioGrammar.METADATA,
                line -> {
                    Location place = line.here();
                    Tag.Argument label = line.keyAndValue();
                    Location first = label == null ? null : seen.putIfAbsent(label.key(), place);
                    if (first != null) {
                        diagnostics.error(
                                ScenarioError.DUPLICATE_ARGUMENT,
                                place,
                                "duplicate entry in 'Metadata:', first at " + first,
                                "remove the duplicate");
                    } else if (label != null) {
                        label(line, label, place, handler);
                    }
                });
    }

    /** Emits the tag that the key names, or a label for any other key. */
    private void label(BlockLineParser line, Tag.Argument label, Location place, Handler handler) {
        String key = label.key();
        if (PLACED.contains(key)) {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    place,
                    "'" + key + "' cannot be a label, because its position determines its input",
                    "write @" + key + "(…) at its position in the pipeline");
        } else if (KnownTags.knows(key) && !YOUNGER.contains(key)) {
            for (Tag.Value value : each(label.value(), key)) {
                line.take(
                        new Tag(key, List.of(new Tag.Argument("", value, label.place())), place),
                        handler);
            }
        } else {
            line.take(new Tag("module", List.of(label), place), handler);
        }
    }

    /** Expands a list of contract files to one tag per file. */
    private static List<Tag.Value> each(Tag.Value value, String key) {
        return key.equals("contract") && value instanceof Tag.Value.Items items
                ? items.values()
                : List.of(value);
    }

    private int golden(Location place, Handler handler) {
        List<Tag.Argument> arguments = new ArrayList<>();
        int before = diagnostics.count();
        int lines =
                keys(
                        ScenarioGrammar.GOLDEN,
                        line -> {
                            Tag.Argument argument = line.keyAndValue();
                            if (argument != null) {
                                boolean folder = argument.key().equals("folder");
                                arguments.add(
                                        new Tag.Argument(
                                                folder ? "" : argument.key(),
                                                argument.value(),
                                                argument.place()));
                            }
                        });
        Tag tag = new Tag("golden", arguments, place);
        if (lines > 0
                && diagnostics.count() == before
                && new TagValidator(diagnostics).validate(tag)) {
            handler.tag(tag);
        }
        return lines;
    }

    private void notification(BlockLineParser line, Handler handler) {
        line.dash();
        Location place = line.here();
        String words = line.quotedOrRest();
        if (words == null) {
            return;
        }
        Matcher on = ON.matcher(words);
        List<Tag.Argument> arguments = new ArrayList<>();
        if (on.matches()) {
            arguments.add(new Tag.Argument("", new Tag.Value.Text(on.group(2)), place));
            arguments.add(new Tag.Argument("on", new Tag.Value.Text(on.group(1).strip()), place));
        } else {
            arguments.add(new Tag.Argument("", new Tag.Value.Text(words), place));
        }
        line.take(new Tag("emits", arguments, place), handler);
    }
}
