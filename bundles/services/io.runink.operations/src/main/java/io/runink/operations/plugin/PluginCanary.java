package io.runink.operations.plugin;

import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Program;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.operations.settings.ClusterSettings;
import io.runink.service.ServiceError;
import io.runink.service.golden.GoldenResult;
import io.runink.service.golden.OutputComparer;
import io.runink.service.plugin.PluginService.CanaryResult;
import io.runink.service.plugin.PluginSummary;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.TemporaryFolder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Updates a plugin only if the new build produces the same output. A past run is repeated with each
 * build, on the current inputs. Neither output is published.
 */
public record PluginCanary(
        ServiceContext context,
        ClusterSettings cluster,
        Supplier<OutputComparer> comparer,
        PluginAdmin plugins) {

    /** Repeats the run with this ID or, if it is null, the last run that used the plugin. */
    public CanaryResult update(String nameOrFile, @Nullable String id) {
        Plugin candidate = plugins.beside(nameOrFile);
        Plugin installed = plugins.plugin(candidate.name());
        RunRecord repeated = findRun(candidate.name(), id);
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            GoldenResult result = compare(repeated, installed, candidate, scratch.path());
            if (result.same()) {
                cluster.deploy(context.caller(), () -> plugins.update(nameOrFile));
            }
            return new CanaryResult(
                    PluginSummary.of(candidate, result.same()), repeated.run(), result, installed);
        }
    }

    private RunRecord findRun(String plugin, @Nullable String id) {
        Optional<RunRecord> found =
                (id == null ? context.runs().list().stream() : context.runs().find(id).stream())
                        .filter(it -> it.status() == RunStatus.COMPLETED)
                        .filter(it -> uses(it, plugin))
                        .findFirst();
        return found.orElseThrow(() ->
                ServiceError.NOTHING_TO_REPLAY.exception(
                        (id == null ? "no run" : "'" + id + "' is not a run that")
                                + " completed with plugin '"
                                + plugin
                                + "', so there is nothing to repeat",
                        "specify a run from 'runi runs list' with --run, or update without"
                                + " --canary"));
    }

    static boolean uses(RunRecord run, String plugin) {
        return run.lock().stream().anyMatch(it -> it.startsWith(plugin + " "));
    }

    private GoldenResult compare(
            RunRecord repeated, Plugin installed, Plugin candidate, Path scratch) {
        Path jar = DagStore.fetched(context.kernel(), context.files(), repeated.dagDigest());
        DagArchive archive = context.value(context.compiler().open(jar.toString(), jar));
        Program.unrepeatable(archive.dag(), Map.of())
                .ifPresent(cause -> {
                    throw ServiceError.NOTHING_TO_REPLAY.exception(
                            "in run '%s', %s, and may change external data again"
                                    .formatted(repeated.run(), cause),
                            "specify another run with --run, or update without --canary");
                });
        RunReport before = run(repeated, archive, scratch.resolve("out"), installed);
        if (!completed(before)) {
            throw new RuninkException(before.problems());
        }
        Path actual = scratch.resolve("actual");
        RunReport after = run(repeated, archive, actual, candidate);
        if (!context.runs().find(after.run()).map(it -> uses(it, candidate.name())).orElse(false)) {
            throw ServiceError.NOTHING_TO_REPLAY.exception(
                    "run '"
                            + repeated.run()
                            + "' uses plugin '"
                            + candidate.name()
                            + "' only to write, expected a run in which it reads, validates or"
                            + " transforms rows",
                    "specify another run with --run, or update without --canary");
        }
        String label = installed.version() + " vs. " + candidate.version();
        if (!completed(after)) {
            return GoldenResult.failed(repeated.scenario(), label, after);
        }
        var outputs =
                new OutputComparer.OutputComparison(
                        archive.dag(), repeated.scenario(), label, scratch, actual);
        return comparer.get().compare(context.caller(), outputs);
    }

    static boolean completed(RunReport report) {
        return report.status().equals(RunStatus.COMPLETED.text());
    }

    private RunReport run(RunRecord repeated, DagArchive archive, Path folder, Plugin build) {
        RunReport original = repeated.report();
        IsolationLevel isolation =
                Arrays.stream(IsolationLevel.values())
                        .filter(it -> original != null && it.text().equals(original.isolation()))
                        .findFirst()
                        .orElse(null);
        var target = new OutputComparer.OutputFolder(archive.dag(), folder);
        return new InternalRuns(context, InternalPurpose.COMPARISON)
                .run(
                        RunRequest.builder(archive, context.workspace().root())
                                .outputs(comparer.get().outputs(context.caller(), target).uris())
                                .isolation(isolation)
                                .boundAs(repeated)
                                .builds(List.of(build))
                                .build()
                                .inNewSlices());
    }
}
