package io.runink.authoring.contract.source;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.authoring.text.ProblemOrder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects errors and warnings of one compilation of contract files. */
public final class ContractDiagnostics {

    /**
     * Maximum message length. Messages quote the offending input, which can be arbitrarily long.
     */
    private static final int MESSAGE_MAX = 1000;

    private final Set<Problem> errors = new LinkedHashSet<>();
    private final Set<Problem> warnings = new LinkedHashSet<>();

    public void error(ContractError code, Location place, String message, String remedy) {
        error(code.at(place, message, remedy));
    }

    public void error(Problem problem) {
        errors.add(problem);
    }

    public void warning(ContractError code, Location place, String message, String remedy) {
        warnings.add(code.at(place, message, remedy));
    }

    /** Warns about an annotation that has no effect, unless it is in {@code java.lang}. */
    public void ignored(String annotationType, Location place) {
        if (!annotationType.startsWith("java.lang.")) {
            warning(
                    ContractError.IGNORED_ANNOTATION,
                    place,
                    "'@" + annotationType + "' is not a check of any installed plugin",
                    "the annotation is ignored");
        }
    }

    /** Returns the distinct errors in source order, with long messages truncated. */
    public List<Problem> errors() {
        List<Problem> sorted = new ArrayList<>(errors);
        sorted.replaceAll(ContractDiagnostics::shortened);
        sorted.sort(ProblemOrder.BY_LOCATION);
        return sorted;
    }

    /** Returns the distinct warnings in the order they were reported. */
    public List<Problem> warnings() {
        return List.copyOf(warnings);
    }

    private static Problem shortened(Problem problem) {
        return new Problem(
                problem.code(),
                problem.type(),
                problem.exit(),
                problem.place(),
                shortened(problem.message()),
                problem.remedy());
    }

    /** Truncates a message to the maximum length. */
    public static String shortened(String message) {
        return message.length() <= MESSAGE_MAX ? message : message.substring(0, MESSAGE_MAX) + "…";
    }
}
