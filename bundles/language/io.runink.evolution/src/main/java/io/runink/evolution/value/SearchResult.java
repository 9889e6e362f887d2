package io.runink.evolution.value;

import java.util.Optional;

/** The result of searching for a value that one version accepts and the other rejects. */
public sealed interface SearchResult {

    /**
     * Such a value exists.
     *
     * @param text the value as written in files; empty for an absent value
     */
    record Refused(Optional<String> text) implements SearchResult {}

    /** No such value exists. */
    record Never() implements SearchResult {}

    /**
     * The search was inconclusive.
     *
     * @param reason a human-readable explanation
     */
    record Unknown(String reason) implements SearchResult {}

    static SearchResult refused(String text) {
        return new Refused(Optional.of(text));
    }

    static SearchResult absent() {
        return new Refused(Optional.empty());
    }

    static SearchResult never() {
        return new Never();
    }

    static SearchResult unknown(String reason) {
        return new Unknown(reason);
    }
}
