package io.runink.evolution.language;

import java.util.List;

/** The trivial sets of strings. */
public final class TrivialLanguages {

    /** The set of all strings. */
    public static final Language ALL = new LengthLanguage(0, Integer.MAX_VALUE);

    /** The empty set. */
    public static final Language NONE = new FiniteLanguage(List.of());

    private TrivialLanguages() {}
}
