package io.runink.synth.regex;

import java.util.List;

/** The syntax tree of a regular expression. */
public sealed interface Regex {

    /** One character from a set. */
    record CharClass(CharSet set) implements Regex {}

    /** A sequence of parts. */
    record Concatenation(List<Regex> parts) implements Regex {
        public Concatenation {
            parts = List.copyOf(parts);
        }
    }

    /** A choice between branches. */
    record Alternation(List<Regex> branches) implements Regex {
        public Alternation {
            branches = List.copyOf(branches);
        }
    }

    /** A repeated part. */
    record Repetition(Regex part, int min, int max) implements Regex {}
}
