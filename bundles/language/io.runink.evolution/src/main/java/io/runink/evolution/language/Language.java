package io.runink.evolution.language;

import java.util.Set;

/**
 * A set of strings, represented as a deterministic automaton over code points. States are integers
 * and are created lazily, so a large set costs only as much as is explored.
 */
public interface Language {

    /** The state from which no string is accepted. */
    int DEAD = -1;

    /** Returns the initial state. */
    int start();

    /** Returns the state after consuming a character. */
    int next(int state, int character);

    /** Returns whether a state is accepting. */
    boolean accepts(int state);

    /**
     * Returns the code points whose transitions can differ from those of the preceding code point.
     */
    Set<Integer> borders();

    /** Returns whether the set contains a string. */
    default boolean contains(String text) {
        int state = start();
        for (int at = 0; at < text.length() && state != DEAD; ) {
            int character = text.codePointAt(at);
            state = next(state, character);
            at += Character.charCount(character);
        }
        return state != DEAD && accepts(state);
    }
}
