package io.runink.agent.report;

import io.runink.agent.slice.SliceStatus;
import io.runink.api.dag.Dag;
import io.runink.api.error.Problem;
import io.runink.api.run.RowBalance;
import io.runink.api.slice.SliceMessage;
import java.util.List;

/** Checks the control totals of a run. Has no side effects. */
public final class ControlTotalCheck {

    private ControlTotalCheck() {}

    /** Returns the balance of a run whose slices have prepared. */
    static RowBalance of(Dag dag, List<SliceStatus> slices) {
        return RowBalance.of(
                dag,
                slices.stream()
                        .flatMap(slice -> slice.prepared().stream())
                        .map(SliceMessage.Prepared::totals)
                        .toList());
    }

    /** Returns a problem for each place where rows were lost or duplicated. */
    public static List<Problem> broken(Dag dag, List<SliceStatus> slices) {
        return of(dag, slices).faults(dag).stream().map(ControlTotalCheck::problem).toList();
    }

    private static Problem problem(RowBalance.Fault fault) {
        long came = fault.came().rows();
        long went = fault.went().rows();
        return BalanceError.UNBALANCED.problem(
                fault.where()
                        + " received '"
                        + came
                        + "' rows but accounts for '"
                        + went
                        + (came == went ? "', some of which are different rows" : "'")
                        + ", expected each row exactly once",
                "nothing was published; start the run again, and report this error with the run"
                        + " ID");
    }
}
