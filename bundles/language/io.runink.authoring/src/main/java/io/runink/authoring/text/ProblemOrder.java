package io.runink.authoring.text;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import java.util.Comparator;

/** Sorts problems in source order. */
public final class ProblemOrder {

    /** Compares by file, line and column. Problems without a location come first. */
    public static final Comparator<Problem> BY_LOCATION =
            Comparator.comparing(
                    problem -> {
                        Location place = problem.place();
                        return place == null ? Location.of("") : place;
                    },
                    Comparator.comparing(Location::file)
                            .thenComparingInt(Location::line)
                            .thenComparingInt(Location::column));

    private ProblemOrder() {}
}
