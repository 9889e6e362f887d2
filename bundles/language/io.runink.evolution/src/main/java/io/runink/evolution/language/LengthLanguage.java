package io.runink.evolution.language;

import java.util.Set;

/**
 * The strings whose length in code points is within a range.
 *
 * @param min the minimum length
 * @param max the maximum length; {@link Integer#MAX_VALUE} if unlimited
 */
public record LengthLanguage(int min, int max) implements Language {

    @Override
    public int start() {
        return 0;
    }

    @Override
    public int next(int state, int character) {
        if (max == Integer.MAX_VALUE) {
            // All lengths from the minimum on are equivalent.
            return Math.min(state + 1, min);
        }
        return state == max ? DEAD : state + 1;
    }

    @Override
    public boolean accepts(int state) {
        return state >= min;
    }

    @Override
    public Set<Integer> borders() {
        return Set.of();
    }
}
