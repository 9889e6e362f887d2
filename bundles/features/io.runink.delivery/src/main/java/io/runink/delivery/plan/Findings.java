package io.runink.delivery.plan;

import io.runink.api.error.Problem;
import io.runink.service.plan.PlanFinding;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the findings of a plan. */
final class Findings {

    private final List<String> accepted;
    private final Set<PlanFinding> all = new LinkedHashSet<>();

    Findings(List<String> accepted) {
        this.accepted = accepted;
    }

    /** Adds a problem that blocks the plan. */
    void error(String file, Problem problem) {
        add(PlanFinding.PlanSeverity.ERROR, "", file, problem);
    }

    /**
     * Adds a problem that blocks the plan unless the user accepts its ID.
     *
     * @return whether it is accepted
     */
    boolean risk(String id, String file, Problem problem) {
        boolean known = accepted.contains(id);
        add(
                known ? PlanFinding.PlanSeverity.ACCEPTED : PlanFinding.PlanSeverity.ERROR,
                id,
                file,
                problem);
        return known;
    }

    void warning(String file, Problem problem) {
        add(PlanFinding.PlanSeverity.WARNING, "", file, problem);
    }

    private void add(PlanFinding.PlanSeverity severity, String id, String file, Problem problem) {
        all.add(
                new PlanFinding(
                        severity, id, problem.code(), file, problem.message(), problem.remedy()));
    }

    /** Returns the findings, errors first. */
    List<PlanFinding> list() {
        return all.stream().sorted(Comparator.comparing(PlanFinding::severity)).toList();
    }
}
