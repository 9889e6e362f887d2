package io.runink.evolution.language;

import java.util.Set;
import java.util.TreeSet;

/**
 * The strings that the {@code required} rule accepts: all except those that consist only of
 * whitespace. The empty string is included; formats that use it for null never pass it to the rule.
 */
public enum NotBlank implements Language {
    /** The singleton instance. */
    TEXTS;

    private static final String BLANKS = " \t\n\r\u00a0\u2007\u202f";

    private static final int EMPTY = 0;
    private static final int BLANK = 1;
    private static final int VALUE = 2;

    @Override
    public int start() {
        return EMPTY;
    }

    @Override
    public int next(int state, int character) {
        return state == VALUE || BLANKS.indexOf(character) < 0 ? VALUE : BLANK;
    }

    @Override
    public boolean accepts(int state) {
        return state != BLANK;
    }

    @Override
    public Set<Integer> borders() {
        Set<Integer> borders = new TreeSet<>();
        BLANKS.chars()
                .forEach(it -> {
                    borders.add(it);
                    borders.add(it + 1);
                });
        return borders;
    }
}
