package io.runink.evolution;

import io.runink.api.evolution.Example;
import io.runink.api.evolution.Kept;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether one version accepts the other's rows, with respect to a single change.
 *
 * @param example a rejected row; empty if all are accepted or no single row demonstrates the
 *     problem
 * @param remark additional information; may be empty
 */
record Verdict(Kept kept, Optional<Example> example, String remark) {

    static final Verdict YES = new Verdict(Kept.YES, Optional.empty(), "");

    static Verdict no(Example example) {
        return new Verdict(Kept.NO, Optional.of(example), "");
    }

    static Verdict no(String remark) {
        return new Verdict(Kept.NO, Optional.empty(), remark);
    }

    static Verdict undecided(String remark) {
        return new Verdict(Kept.UNDECIDED, Optional.empty(), remark);
    }

    Verdict saying(String more) {
        return new Verdict(kept, example, more);
    }

    /** Combines the examples of both directions. */
    static List<Example> examples(Verdict backward, Verdict forward) {
        return Stream.of(backward, forward).flatMap(it -> it.example().stream()).toList();
    }

    /** Combines the remarks of both directions. */
    static String remarks(Verdict backward, Verdict forward) {
        return String.join(
                "; ",
                Stream.of(backward, forward)
                        .map(Verdict::remark)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .toList());
    }
}
