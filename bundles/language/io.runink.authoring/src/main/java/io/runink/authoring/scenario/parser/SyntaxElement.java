package io.runink.authoring.scenario.parser;

import io.runink.api.error.Location;

/**
 * A concrete syntax element, which is a character range in a scenario file. The elements cover
 * everything except whitespace, so formatting loses nothing.
 *
 * @param kind the element type
 * @param start the start offset, inclusive
 * @param end the end offset, exclusive
 * @param line the one-based number of the first line
 * @param level the indentation level: 0 outside scenarios, 1 inside, and one more in a block
 */
public record SyntaxElement(Kind kind, int start, int end, int line, int level) {

    public enum Kind {
        BLANK_LINE,
        /** A comment on a separate line. */
        COMMENT,
        /** A comment that follows other content on the same line. */
        TRAILING_COMMENT,
        FEATURE,
        DESCRIPTION,
        SCENARIO,
        TAG,
        SENTENCE,
        /** A block header, or a source written as a sentence. */
        BLOCK,
        /** A line of a block. */
        ITEM
    }

    SyntaxElement dedented() {
        return new SyntaxElement(kind, start, end, line, Math.max(0, level - 1));
    }

    /** Returns the element's start location. */
    public Location place(String file, String text) {
        int begin = start;
        while (begin > 0 && "\r\n\uFEFF".indexOf(text.charAt(begin - 1)) < 0) {
            begin--;
        }
        return new Location(file, line, start - begin + 1);
    }

    public String of(String text) {
        return text.substring(start, end);
    }
}
