package io.runink.authoring.scenario.parser;

import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Sentence;
import io.runink.api.scenario.Tag;
import io.runink.authoring.scenario.grammar.ScenarioGrammar;
import io.runink.authoring.text.Confusables;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.text.UnsafeCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A recursive-descent parser for scenario files. There is no separate lexer, because the meaning of
 * a character depends on the kind of line. The parser recovers after each error so that it can
 * report all errors at once.
 */
public final class ScenarioParser {

    /**
     * Maximum file length in characters. Scenarios are handwritten, so a larger file is a mistake
     * or an attack.
     */
    public static final int SIZE_MAX = 1024 * 1024;

    /** Maximum number of lines per file, for the same reason. */
    public static final int LINES_MAX = 50_000;

    /** Maximum number of tags per file. */
    public static final int TAGS_MAX = 5_000;

    private static final Pattern SENTENCE =
            Pattern.compile("(?s)(Given|When|Then|And|But|Do)(?:[ \\t]+(.*))?");

    /** Unsupported Gherkin headers, which must not be mistaken for description text. */
    private static final Pattern FOREIGN =
            Pattern.compile("(Scenario Outline|Background|Examples|Rule|Example)[ \\t]*:.*");

    private final SourceCursor source;
    private final String file;
    private final ScenarioDiagnostics diagnostics = new ScenarioDiagnostics();
    private final ScenarioBuilder builder = new ScenarioBuilder(diagnostics);
    private final List<SyntaxElement> elements = new ArrayList<>();
    private final TagParser tagParser;

    /**
     * The element index of the first pending tag, used to dedent tags that move to the next
     * scenario.
     */
    private int pendingStart;

    private boolean inDescription;
    private int tagCount;

    private ScenarioParser(String file, String text) {
        this.file = file;
        this.source = new SourceCursor(file, text);
        this.tagParser = new TagParser(source, diagnostics);
    }

    /**
     * The result of parsing a file.
     *
     * @param outcome the scenarios or the errors
     * @param elements the syntax elements in order; incomplete if there are errors
     */
    public record Parsed(Outcome<List<Scenario>> outcome, List<SyntaxElement> elements) {
        public Parsed {
            elements = List.copyOf(elements);
        }
    }

    public static Outcome<List<Scenario>> parse(String file, String text) {
        return parseSyntax(file, text).outcome();
    }

    /** Parses a file and retains its concrete syntax for the formatter and linter. */
    public static Parsed parseSyntax(String file, String text) {
        if (text.length() > SIZE_MAX) {
            return new Parsed(
                    Outcome.refused(
                            ScenarioError.TOO_LARGE.at(
                                    Location.of(file),
                                    "the file has "
                                            + text.length()
                                            + " characters, but the limit is "
                                            + SIZE_MAX,
                                    "split it into several scenario files")),
                    List.of());
        }
        ScenarioParser parser = new ScenarioParser(file, text);
        CharacterCheck.check(file, text, parser.diagnostics);
        parser.lines();
        return new Parsed(parser.outcome(), parser.elements);
    }

    private Outcome<List<Scenario>> outcome() {
        List<Scenario> scenarios = builder.scenarios();
        if (scenarios.isEmpty() && diagnostics.none()) {
            diagnostics.error(
                    ScenarioError.NO_SCENARIO,
                    Location.of(file),
                    "the file does not contain a scenario",
                    "write 'Scenario:' and a name, then @source, @step and @sink lines");
        }
        return diagnostics.none()
                ? new Outcome.Done<>(scenarios, builder.warnings())
                : Outcome.refused(diagnostics.errors(file));
    }

    private void lines() {
        boolean lineStart = true;
        while (!source.end() && diagnostics.count() <= ScenarioDiagnostics.REPORTED_MAX) {
            source.skipBlanks();
            int start = source.offset();
            if (source.lineNumber() > LINES_MAX) {
                tooMany("lines", LINES_MAX);
                break;
            }
            if (source.end()) {
                break;
            }
            if (source.newline()) {
                if (lineStart) {
                    builder.blank();
                    addElement(SyntaxElement.Kind.BLANK_LINE, start, 0);
                }
                source.advance();
                lineStart = true;
                continue;
            }
            if (source.peek() == '#') {
                comment(lineStart);
            } else if (source.peek() == '@') {
                tag();
            } else if (lineStart) {
                line();
            } else {
                Location place = source.here();
                unexpected(
                        source.restOfLine(), place, "expected the end of the line or another tag");
            }
            lineStart = false;
        }
        builder.end();
    }

    private void comment(boolean lineStart) {
        int start = source.offset();
        source.restOfLine();
        addElement(
                lineStart ? SyntaxElement.Kind.COMMENT : SyntaxElement.Kind.TRAILING_COMMENT,
                start,
                0);
    }

    private void addElement(SyntaxElement.Kind kind, int start, int level) {
        elements.add(new SyntaxElement(kind, start, source.offset(), source.lineNumber(), level));
    }

    private int level() {
        return builder.inScenario() ? 1 : 0;
    }

    private void tag() {
        inDescription = false;
        countTag();
        beginTag();
        int start = source.offset();
        int line = source.lineNumber();
        Tag tag = tagParser.tag(0);
        elements.add(
                new SyntaxElement(SyntaxElement.Kind.TAG, start, source.offset(), line, level()));
        if (tag != null && tagCount <= TAGS_MAX) {
            builder.tag(tag);
        }
    }

    private void countTag() {
        tagCount++;
        if (tagCount == TAGS_MAX + 1) {
            tooMany("tags", TAGS_MAX);
        }
    }

    private void tooMany(String what, int most) {
        diagnostics.error(
                ScenarioError.TOO_MANY,
                source.here(),
                "the file has more than " + most + " " + what,
                "split it into several scenario files");
    }

    /**
     * Starts a tag. If it is the first pending tag, records the index of its element or of the
     * comments above it.
     */
    private void beginTag() {
        if (builder.beginTag()) {
            pendingStart = elements.size();
            while (pendingStart > 0
                    && elements.get(pendingStart - 1).kind() == SyntaxElement.Kind.COMMENT) {
                pendingStart--;
            }
        }
    }

    private void line() {
        Location place = source.here();
        int start = source.offset();
        SourceCursor.Mark mark = source.mark();
        String line = source.restOfLine();
        Optional<String> header =
                ScenarioGrammar.header(line)
                        .filter(it -> !inDescription || it.equals(ScenarioGrammar.METADATA));
        if (line.startsWith("Feature:")) {
            builder.feature(line.substring("Feature:".length()).strip(), place);
            inDescription = true;
            addElement(SyntaxElement.Kind.FEATURE, start, 0);
        } else if (line.startsWith("Scenario:")) {
            if (builder.scenario(line.substring("Scenario:".length()).strip(), place)) {
                elements.subList(pendingStart, elements.size()).replaceAll(SyntaxElement::dedented);
            }
            inDescription = false;
            addElement(SyntaxElement.Kind.SCENARIO, start, 0);
        } else if (FOREIGN.matcher(line).matches()) {
            unexpected(line, place, "which the scenario language does not support");
        } else if (header.isPresent()) {
            source.reset(mark);
            block(header.get());
        } else if (inDescription) {
            addElement(SyntaxElement.Kind.DESCRIPTION, start, 1);
        } else {
            sentence(line, place, start);
        }
    }

    private void block(String header) {
        inDescription = false;
        boolean labels = header.equals(ScenarioGrammar.METADATA);
        if (labels) {
            beginTag();
        } else if (!builder.inScenario()) {
            diagnostics.error(
                    ScenarioError.UNEXPECTED_LINE,
                    source.here(),
                    "found '" + header + "', expected 'Scenario:' before it",
                    "move it below 'Scenario:'");
        }
        BlockParser.Handler handler =
                new BlockParser.Handler() {
                    @Override
                    public void tag(Tag tag) {
                        countTag();
                        if (tagCount <= TAGS_MAX && labels) {
                            builder.tag(tag);
                        } else if (tagCount <= TAGS_MAX) {
                            builder.bound(tag);
                        }
                    }

                    @Override
                    public void sentence(Sentence sentence) {
                        builder.sentence(sentence);
                    }
                };
        new BlockParser(source, diagnostics, elements, level()).block(header, handler);
    }

    private void sentence(String line, Location place, int start) {
        Matcher matcher = SENTENCE.matcher(line);
        if (!matcher.matches()) {
            notASentence(line, place);
            return;
        }
        if (!builder.inScenario()) {
            unexpected(line, place, "expected 'Scenario:' before it");
            return;
        }
        String text = matcher.group(2) == null ? "" : matcher.group(2).strip();
        if (text.isEmpty()) {
            diagnostics.error(
                    ScenarioError.NAME_MISSING,
                    place,
                    "'" + matcher.group(1) + "' is not followed by a sentence",
                    "add a sentence after it, or remove it");
            return;
        }
        addElement(SyntaxElement.Kind.SENTENCE, start, level());
        builder.sentence(new Sentence(matcher.group(1), text, place));
    }

    private void notASentence(String line, Location place) {
        if (line.startsWith("-") || line.startsWith("(")) {
            unexpected(line, place, "expected a block such as 'Then:' above it");
            return;
        }
        String word = line.split("[ \\t:]", 2)[0];
        if (word.codePoints().anyMatch(UnsafeCharacters::invisible)) {
            // The invisible character has already been reported, and the intended word is unknown.
            return;
        }
        Optional<String> lookalike = Confusables.reason(word);
        if (lookalike.isPresent()) {
            diagnostics.error(
                    ScenarioError.LOOKALIKE,
                    place,
                    "the word '" + Excerpt.of(word) + "' " + lookalike.get(),
                    "retype it without lookalike characters");
            return;
        }
        unexpected(
                line,
                place,
                "expected a tag, 'Scenario:' or a sentence that starts with "
                        + String.join(", ", ScenarioGrammar.KEYWORDS)
                        + EditDistance.nearest(word, keywords())
                                .map(near -> " (perhaps '" + near + "')")
                                .orElse(""));
    }

    private static List<String> keywords() {
        List<String> all = new ArrayList<>(ScenarioGrammar.KEYWORDS);
        all.add("Scenario");
        all.add("Feature");
        all.addAll(ScenarioGrammar.HEADERS);
        return all;
    }

    private void unexpected(String line, Location place, String expected) {
        diagnostics.error(
                ScenarioError.UNEXPECTED_LINE,
                place,
                "found '" + Excerpt.of(line) + "', " + expected,
                "correct the line, or comment it out with '#'");
    }
}
