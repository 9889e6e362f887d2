package io.runink.support.regex;

import java.util.BitSet;
import java.util.List;

/** The syntax tree of a regular expression. */
public sealed interface Regex {

    /** Matches one character of a set. */
    record CharacterClass(BitSet characters) implements Regex {}

    /** Matches the parts in order; without parts, the empty string. */
    record Concatenation(List<Regex> parts) implements Regex {}

    /** Matches any one of the parts. */
    record Alternation(List<Regex> parts) implements Regex {}

    /** Matches a part {@code min} to {@code max} times. */
    record Repetition(Regex part, int min, int max) implements Regex {

        /** The value of {@code max} if there is no upper limit. */
        public static final int UNBOUNDED = -1;
    }
}
