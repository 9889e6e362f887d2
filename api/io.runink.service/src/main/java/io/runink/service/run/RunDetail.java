package io.runink.service.run;

import io.runink.api.deploy.RunCause;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunIds;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.OneOf;
import io.runink.support.run.RunAttributes;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A run with its report. It has all properties of {@link RunSummary}.
 *
 * @param parameters the values of its parameters, by name
 * @param connections the addresses of the connections that it uses, by name
 * @param overrides the URIs that replace those of the scenario's sources and sinks, by step
 * @param engine the distributed engine that it uses; empty for none
 * @param lock the name, version and digest of each plugin that the run uses
 * @param settings the settings of those plugins, by {@code PLUGIN/KEY}
 * @param trace the ID of its OpenTelemetry trace
 * @param links the URLs of its trace and dashboard, if the server is configured with them
 * @param publications the outputs that a held run would publish
 * @param progress the rows so far; null unless it is running
 * @param task the state of its task; null if it has none, or none is recorded
 * @param node the cluster node that executes or has executed it; null if that is not recorded
 * @param parts what its task has reported, in the order of the first reports
 */
public record RunDetail(
        String run,
        String herd,
        String scenario,
        String dag,
        @OneOf(RunStatus.class) String status,
        Instant started,
        RunReport.@Nullable Rows rows,
        @Nullable Long millis,
        @Nullable String partition,
        @Nullable String parent,
        @OneOf(RunPurpose.class) String purpose,
        @Nullable String deployment,
        @OneOf(RunCause.Kind.class) String trigger,
        @Nullable String user,
        SortedMap<String, String> parameters,
        SortedMap<String, String> connections,
        SortedMap<String, String> overrides,
        String engine,
        List<String> lock,
        SortedMap<String, String> settings,
        String trace,
        SortedMap<String, String> links,
        List<RunRecord.Publication> publications,
        @Nullable RunResult report,
        @Nullable RunProgress progress,
        @Nullable TaskStatus task,
        @Nullable String node,
        List<RunPart> parts) {

    public RunDetail {
        // An older server does not send the settings or parts.
        settings = settings == null ? new TreeMap<>() : settings;
        parts = parts == null ? List.of() : parts;
    }

    public static RunDetail of(
            RunRecord run,
            SortedMap<String, String> links,
            @Nullable RunProgress progress,
            @Nullable TaskStatus task,
            @Nullable String node,
            List<RunPart> parts) {
        RunSummary summary = RunSummary.of(run);
        RunReport report = run.report();
        RunOrigin origin = run.origin();
        return new RunDetail(
                summary.run(),
                summary.herd(),
                summary.scenario(),
                summary.dag(),
                summary.status(),
                summary.started(),
                summary.rows(),
                summary.millis(),
                summary.partition(),
                summary.parent(),
                summary.purpose(),
                summary.deployment(),
                summary.trigger(),
                summary.user(),
                Bindings.of(run).parameters(),
                addresses(run),
                Bindings.of(run).replacements(),
                origin == null ? "" : origin.engine(),
                run.lock(),
                RunAttributes.of(run.origin()).settings().values(),
                RunIds.trace(run.run()),
                links,
                run.publications(),
                report == null ? null : RunResult.of(report),
                progress,
                task,
                node,
                parts);
    }

    /** Returns the addresses of the connections that a run used, by name. */
    public static SortedMap<String, String> addresses(RunRecord run) {
        SortedMap<String, String> addresses = new TreeMap<>();
        Bindings.of(run).connections().forEach((name, it) -> addresses.put(name, it.address()));
        return addresses;
    }
}
