package io.runink.compile.masking;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The adjustments that the compiler makes to the scenario's masking steps.
 *
 * @param forRoles the columns to mask for each sink's role
 * @param left the remaining columns of each masking step whose other columns are already masked
 */
public record MaskPlan(Map<String, List<String>> forRoles, Map<String, List<String>> left) {

    public MaskPlan {
        forRoles = Collections.unmodifiableMap(new TreeMap<>(forRoles));
        left = Collections.unmodifiableMap(new TreeMap<>(left));
    }
}
