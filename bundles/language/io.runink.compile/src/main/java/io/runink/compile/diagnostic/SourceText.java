package io.runink.compile.diagnostic;

import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;

/**
 * A string argument, or part of one, with its position in the scenario.
 *
 * @param text the content
 * @param argument the enclosing argument
 * @param item the index of the string in the argument
 * @param from the start offset in that string, in UTF-16 units
 */
public record SourceText(String text, Tag.Argument argument, int item, int from) {

    /** Wraps the entire first string of an argument. */
    public static SourceText of(Tag.Argument argument, String text) {
        return new SourceText(text, argument, 0, 0);
    }

    /** Returns a substring without surrounding whitespace. */
    public SourceText part(int begin, int end) {
        String part = text.substring(begin, end);
        int blanks = part.length() - part.stripLeading().length();
        return new SourceText(part.strip(), argument, item, from + begin + blanks);
    }

    /** Returns the location of the character at an offset. */
    public Location place(SourcePositions places, int offset) {
        return SourcePositions.texts(argument.value()).isEmpty()
                ? argument.place()
                : places.of(argument, item, from + offset);
    }

    /** Returns the start location. */
    public Location place(SourcePositions places) {
        return place(places, 0);
    }
}
