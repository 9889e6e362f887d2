package io.runink.authoring.scenario.style;

import io.runink.authoring.scenario.grammar.ScenarioGrammar;
import io.runink.authoring.scenario.parser.SyntaxElement;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A deprecated spelling. The parser accepts it, the linter reports it, and {@code --fix} replaces
 * it.
 *
 * @param old the deprecated text
 * @param now the replacement
 * @param at the offset in the file
 */
public record DeprecatedSpelling(String old, String now, int at) {

    private static final Pattern HEADER = Pattern.compile("^(Golden Test)[ \\t]*:");
    private static final Pattern SOURCE =
            Pattern.compile("^(?:-[ \\t]*|(?:Given|And)[ \\t]+)(source)[ \\t]+\"");

    /** Finds a deprecated spelling in an element of a valid file. */
    static Optional<DeprecatedSpelling> of(SyntaxElement element, String text) {
        if (element.kind() != SyntaxElement.Kind.BLOCK
                && element.kind() != SyntaxElement.Kind.ITEM) {
            return Optional.empty();
        }
        String written = element.of(text);
        Matcher header = HEADER.matcher(written);
        if (header.find()) {
            return Optional.of(
                    new DeprecatedSpelling("Golden Test", ScenarioGrammar.GOLDEN, element.start()));
        }
        Matcher source = SOURCE.matcher(written);
        return source.find()
                ? Optional.of(
                        new DeprecatedSpelling(
                                "source", "source stream", element.start() + source.start(1)))
                : Optional.empty();
    }

    /** Returns the text with deprecated spellings replaced. */
    public static String corrected(String text, List<SyntaxElement> elements) {
        StringBuilder corrected = new StringBuilder(text);
        for (SyntaxElement element : elements.reversed()) {
            of(element, text)
                    .ifPresent(it ->
                            corrected.replace(it.at(), it.at() + it.old().length(), it.now()));
        }
        return corrected.toString();
    }
}
