package io.runink.authoring.odcs;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.authoring.text.ProblemOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects errors in ODCS documents, and warnings about valid content that has no effect. Generated
 * documents repeat the same construct hundreds of times, so a warning reports the first location
 * and counts the rest.
 */
public final class OdcsDiagnostics {

    /** A warning, used as the key for grouping its locations. */
    private record Warning(FormatError code, String file, String message, String remedy) {}

    private final List<Problem> errors = new ArrayList<>();
    private final Map<Warning, List<Location>> warnings = new LinkedHashMap<>();

    /** Creates an empty collector. */
    public OdcsDiagnostics() {}

    public void error(FormatError code, Location place, String message, String remedy) {
        errors.add(code.at(place, message, remedy));
    }

    public void warning(FormatError code, Location place, String message, String remedy) {
        warnings.computeIfAbsent(
                        new Warning(code, place.file(), message, remedy), _ -> new ArrayList<>())
                .add(place);
    }

    /** Warns that a declaration is not enforced. */
    public void notEnforced(Location place, String message, String remedy) {
        warning(FormatError.NOT_ENFORCED, place, message, remedy);
    }

    /** Returns the errors in source order. */
    public List<Problem> errors() {
        List<Problem> sorted = new ArrayList<>(errors);
        sorted.sort(ProblemOrder.BY_LOCATION);
        return sorted;
    }

    /** Returns the warnings in source order. */
    public List<Problem> warnings() {
        List<Problem> said = new ArrayList<>();
        warnings.forEach((warning, places) -> {
            int others = places.size() - 1;
            String more =
                    others == 0
                            ? ""
                            : " (here and in "
                                    + others
                                    + (others == 1 ? " place" : " places")
                                    + " below)";
            said.add(
                    warning.code()
                            .at(places.getFirst(), warning.message() + more, warning.remedy()));
        });
        said.sort(ProblemOrder.BY_LOCATION);
        return said;
    }
}
