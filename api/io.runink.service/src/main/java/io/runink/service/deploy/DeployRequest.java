package io.runink.service.deploy;

import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.run.Priority;
import io.runink.service.InputFile;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates or changes a deployment. A setting that is null keeps the value that a user specified
 * earlier, or else has the value that the scenario proposes.
 *
 * @param dag the digest of a stored DAG; ignored if there is a jar
 * @param jar a compiled DAG, or a digest in place of a file name
 * @param proposed whether to reset all settings that were specified earlier
 * @param inputs overrides of sources, each as {@code NAME=URI}; {@code outputs} likewise
 * @param engine empty to remove the engine
 * @param parameters values of parameters, each as {@code NAME=VALUE}
 * @param herd the herd of a DAG that specifies none; empty for that of the caller's environment
 * @param revision the expected revision of {@code BarnImage.basis(herd)}; null for any state
 */
public record DeployRequest(
        String name,
        String dag,
        @Nullable InputFile jar,
        TriggerSettings trigger,
        RuleSettings rules,
        boolean proposed,
        List<String> inputs,
        List<String> outputs,
        @Nullable IsolationLevel isolation,
        @Nullable String engine,
        List<String> parameters,
        String herd,
        @Nullable String revision) {

    /**
     * The schedule and events that start runs.
     *
     * @param spread the maximum delay, which prevents deployments from starting at once
     * @param settled how long the files must remain unchanged
     * @param onStale a duration, or {@code contract} for the freshness that the contracts specify
     */
    public record TriggerSettings(
            @Nullable String every,
            @Nullable String at,
            @Nullable String cron,
            @Nullable String zone,
            @Nullable Duration spread,
            List<String> onDataset,
            List<String> onFile,
            @Nullable Duration settled,
            String onHook,
            @Nullable String onStale) {}

    /**
     * The handling of late, overlapping and partitioned runs.
     *
     * @param by a time of day, a duration after the scheduled time, or {@code none}
     */
    public record RuleSettings(
            Rules.@Nullable Late late,
            Rules.@Nullable Overlap overlap,
            @Nullable Duration expires,
            @Nullable Priority priority,
            @Nullable Partition partition,
            @Nullable String by) {}
}
