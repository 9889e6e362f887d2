package io.runink.agent.report;

import io.runink.agent.error.AgentError;
import io.runink.api.contract.DataType;
import io.runink.api.dag.Dag;
import io.runink.api.dag.RunPolicy.Assertion;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelExpression;
import io.runink.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Evaluates the assertions of a scenario against the statistics of its run. */
public final class Assertions {

    private static final DataType NUMBER = DataType.of(DataType.Kind.INT64);

    private static final Map<String, DataType> VARIABLES =
            Map.of(
                    "records", NUMBER,
                    "written", NUMBER,
                    "quarantined", NUMBER,
                    "filtered", NUMBER,
                    "rows", DataType.map(NUMBER));

    private Assertions() {}

    /**
     * Returns the failed assertions, including any that cannot be evaluated, such as a division by
     * zero rows.
     *
     * @param passed the number of output rows, by node name
     */
    public static List<Problem> broken(
            Dag dag, RunReport.Rows rows, SortedMap<String, Long> passed) {
        List<Problem> broken = new ArrayList<>();
        for (Assertion assertion : dag.policy().assertions()) {
            if (!holds(assertion, rows, passed)) {
                broken.add(
                        AgentError.ASSERTION.at(
                                assertion.place(),
                                "assertion '"
                                        + assertion.text()
                                        + "' failed: the run had "
                                        + rows.read()
                                        + " records, "
                                        + rows.written()
                                        + " written, "
                                        + rows.quarantined()
                                        + " quarantined, "
                                        + rows.filtered()
                                        + " filtered",
                                "check the data, or correct the assertion; nothing was published"));
            }
        }
        return broken;
    }

    private static boolean holds(
            Assertion assertion, RunReport.Rows rows, SortedMap<String, Long> passed) {
        CelExpression condition = CelExpression.compile(assertion.condition(), VARIABLES);
        try {
            Object value =
                    condition.value(
                            Map.of(
                                    "records", rows.read(),
                                    "written", rows.written(),
                                    "quarantined", rows.quarantined(),
                                    "filtered", rows.filtered(),
                                    "rows", Json.text(passed)));
            return Boolean.TRUE.equals(value);
        } catch (CelEvaluationException e) {
            return false;
        }
    }
}
