package io.runink.agent.slice;

import io.runink.api.plan.SlicePlan;
import java.util.Map;

/**
 * A planned slice, with the values that its claim will contain.
 *
 * @param secrets a digest of the values of its secrets
 * @param settings the settings of each of its plugins
 */
public record SliceRequest(
        SlicePlan plan, String secrets, Map<String, Map<String, String>> settings) {}
