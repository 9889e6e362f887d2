package io.runink.authoring.scenario.parser;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.authoring.text.ProblemOrder;
import java.util.ArrayList;
import java.util.List;

/** Collects the errors of a scenario file in bounded memory. */
final class ScenarioDiagnostics {

    /** Maximum number of errors reported per file. */
    static final int REPORTED_MAX = 100;

    /**
     * Maximum number of errors stored. More are stored than reported because characters and syntax
     * are checked in separate passes, so errors arrive out of order.
     */
    private static final int KEPT_MAX = 1_000;

    private final List<Problem> kept = new ArrayList<>();
    private int count;

    void error(ErrorCode code, Location place, String message, String remedy) {
        count++;
        if (kept.size() < KEPT_MAX) {
            kept.add(code.at(place, message, remedy));
        }
    }

    /** Returns the total number of errors, including those not stored. */
    int count() {
        return count;
    }

    boolean none() {
        return count == 0;
    }

    /**
     * Returns the errors in source order. A truncated list ends with an error that reports the
     * truncation.
     */
    List<Problem> errors(String file) {
        List<Problem> sorted = new ArrayList<>(kept);
        sorted.sort(ProblemOrder.BY_LOCATION);
        if (count > REPORTED_MAX) {
            sorted.subList(REPORTED_MAX, sorted.size()).clear();
            sorted.add(
                    ScenarioError.TOO_MANY.at(
                            Location.of(file),
                            "more than " + REPORTED_MAX + " problems",
                            "correct these first"));
        }
        return sorted;
    }
}
