package io.runink.api.slice;

import io.runink.api.dag.Dag;
import io.runink.api.plan.SlicePlan;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The first message to a slice that is started in advance, which specifies its warm-up. It contains
 * nothing derived from real data.
 *
 * @param slice the plan of a similar slice from the herd's last run; null if none is suitable
 * @param dag that run's pipeline; null if the slice is null
 * @param rows synthetic rows by contract name, one JSON object per line
 * @param processorMillis the CPU time limit of the warm-up
 * @deprecated Slices no longer warm up on a herd's pipeline. See {@link SliceMessage.WarmUp}.
 */
@Deprecated(since = "1.1")
public record RehearsalPlan(
        @Nullable SlicePlan slice,
        @Nullable Dag dag,
        SortedMap<String, String> rows,
        long processorMillis) {

    /** The plan of a generic slice, which any run can claim. */
    public static final RehearsalPlan ANY = new RehearsalPlan(null, null, new TreeMap<>(), 0);

    /** The plan of a slice that is claimed before its warm-up began: do nothing. */
    public static final RehearsalPlan NONE = new RehearsalPlan(null, null, new TreeMap<>(), -1);

    public RehearsalPlan {
        Objects.requireNonNull(rows, "rows is null");
        rows = Collections.unmodifiableSortedMap(new TreeMap<>(rows));
    }
}
