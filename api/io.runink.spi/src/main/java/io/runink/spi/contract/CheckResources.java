package io.runink.spi.contract;

import io.runink.spi.spill.Spill;
import java.util.Map;
import java.util.Objects;

/**
 * The resources available to a check.
 *
 * @param memoryBytes the memory limit, fixed for the run
 * @param spill disk space for data that exceeds the limit; not available to {@code RECORD} rules
 * @param configuration the plugin's settings, fixed for the run; {@code SettingsRecord} converts
 *     them
 */
public record CheckResources(long memoryBytes, Spill spill, Map<String, String> configuration) {
    public CheckResources {
        Objects.requireNonNull(spill, "spill is null");
        configuration = Map.copyOf(configuration);
    }

    /** Creates resources with the default settings. */
    public CheckResources(long memoryBytes, Spill spill) {
        this(memoryBytes, spill, Map.of());
    }
}
