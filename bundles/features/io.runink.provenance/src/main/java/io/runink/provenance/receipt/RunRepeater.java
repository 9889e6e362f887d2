package io.runink.provenance.receipt;

import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.PluginAdmin;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.table.Tables;
import io.runink.service.provenance.ReceiptError;
import io.runink.service.provenance.ReceiptService.ComparedDataset;
import io.runink.service.provenance.ReceiptService.ComparisonResult;
import io.runink.service.provenance.ReceiptService.RepeatResult;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.support.run.RunAttributes;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Repeats a run into a temporary directory, and compares the two reports. */
public record RunRepeater(ServiceContext context, Supplier<PluginAdmin> pluginAdmin) {

    public RepeatResult of(RunRecord run) {
        RunReport before = Receipts.completed(run);
        RunOrigin origin = run.origin();
        if (origin == null) {
            throw ReceiptError.NOT_REPEATABLE.exception(
                    "run '"
                            + run.run()
                            + "' was started by an earlier version of Runink, which did not"
                            + " record its options",
                    "run its DAG with 'runi run'");
        }
        if (origin.replay() != null) {
            throw ReceiptError.NOT_REPEATABLE.exception(
                    "run '"
                            + run.run()
                            + "' repaired rejected rows that are now resolved; only a run that"
                            + " reads all of its inputs can be repeated",
                    "repeat the run that rejected them");
        }
        List<Plugin> builds = run.lock().stream().map(this::build).toList();
        DagArchive archive = DagStore.open(context, run.dagDigest());
        refuseEffects(archive, origin);
        try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
            RunRequest request =
                    new RunRequest(
                                    archive,
                                    origin.inputs(),
                                    outputs(archive, origin, before, scratch.path()),
                                    origin.isolation(),
                                    false,
                                    false,
                                    null,
                                    Path.of(origin.workspace()),
                                    builds,
                                    null)
                                    .rereading(RunAttributes.of(origin).entries())
                                    .partitioned(origin.partition())
                                    .inZone(origin.zone())
                                    .inPlaceOf("", run.run())
                                    .toBuilder()
                                    .boundAs(run)
                                    .build()
                                    .inNewSlices();
            RunReport after = new InternalRuns(context, InternalPurpose.COMPARISON).run(request);
            // If the repetition is held, so was the original run, which a user then published.
            if (!after.status().equals(RunStatus.HELD.text())
                    && !after.status().equals(RunStatus.COMPLETED.text())) {
                throw failed(after);
            }
            List<ComparedDataset> compared =
                    RunComparison.explained(RunComparison.of(before, after), archive.dag());
            boolean same =
                    compared.stream().noneMatch(it -> it.result() == ComparisonResult.DIFFERS);
            boolean complete =
                    compared.stream()
                            .noneMatch(it ->
                                    it.kind().equals("output")
                                            && it.result() == ComparisonResult.UNKNOWN);
            return new RepeatResult(run.run(), after.run(), same, complete, compared);
        }
    }

    private static void refuseEffects(DagArchive archive, RunOrigin origin) {
        if (Tables.capturesChanges(archive.dag()) && origin.inputs().isEmpty()) {
            throw ReceiptError.NOT_REPEATABLE.exception(
                    "the run read a change log, which its database does not retain",
                    "compare the tables with 'runi verify'");
        }
        Program.unrepeatable(archive.dag(), origin.inputs())
                .ifPresent(cause -> {
                    throw ReceiptError.NOT_REPEATABLE.exception(
                            cause + ", and may change external data again",
                            "start a new run to execute it again");
                });
    }

    /** A repetition that does not complete is a failed run, regardless of the cause. */
    private static RuninkException failed(RunReport after) {
        return new RuninkException(
                problems(after).stream()
                        .map(it ->
                                new Problem(
                                        it.code(),
                                        it.type(),
                                        ExitStatus.RUN_FAILED,
                                        it.place(),
                                        it.message(),
                                        it.remedy()))
                        .toList());
    }

    private static List<Problem> problems(RunReport after) {
        return after.problems().isEmpty()
                ? List.of(
                        ReceiptError.NOT_COMPLETED.problem(
                                "the repeated run '"
                                        + after.run()
                                        + "' did not complete: it is '"
                                        + after.status()
                                        + "'",
                                "try again"))
                : after.problems();
    }

    /** Finds the build of a plugin that a run was locked to. */
    private Plugin build(String line) {
        String[] parts = line.split(" ", 3);
        PluginAdmin plugins = pluginAdmin.get();
        return plugins.installed().stream()
                .filter(it -> it.name().equals(parts[0]) && it.sha256().equals(parts[2]))
                .findFirst()
                .or(() -> plugins.jar(parts[0], parts[2]).map(it -> plugins.beside(it.toString())))
                .or(() -> successor(plugins, parts[0], line))
                .orElseThrow(() ->
                        ReceiptError.BUILD_GONE.exception(
                                "plugin build '" + line + "' is no longer available",
                                "install it again with 'runi plugin install FILE'"));
    }

    /** An upgrade of Runink replaces its built-in plugins, which must not prevent repetitions. */
    private Optional<Plugin> successor(PluginAdmin plugins, String name, String locked) {
        Optional<Plugin> builtIn =
                plugins.installed().stream()
                        .filter(it -> it.builtIn() && it.name().equals(name))
                        .findFirst();
        if (builtIn.isPresent()) {
            Problem replaced =
                    ReceiptError.BUILD_GONE.problem(
                            "plugin '"
                                    + locked
                                    + "' is no longer available, so the run"
                                    + " is repeated with the built-in '"
                                    + builtIn.get().build()
                                    + "'",
                            "if the results differ, install the original build and repeat the run");
            context.caller().listener().warn(List.of(replaced));
        }
        return builtIn;
    }

    /**
     * Redirects each file to its own directory, under the same name, and discards external outputs.
     */
    private static Map<String, String> outputs(
            DagArchive archive, RunOrigin origin, RunReport before, Path scratch) {
        Map<String, String> names =
                before.outputs().stream()
                        .collect(Collectors.toMap(RunReport.Output::name, RunReport.Output::uri));
        RunReport.DlqFigures dlq = before.dlq();
        Map<String, String> outputs = new HashMap<>();
        for (Node node : archive.dag().nodes()) {
            String declared =
                    switch (node) {
                        case Node.Sink sink -> sink.uri();
                        case Node.Dlq queue -> queue.uri();
                        case Node.Source _, Node.Step _ -> null;
                    };
            String wrote =
                    node instanceof Node.Dlq && dlq != null
                            ? dlq.uri()
                            : names.getOrDefault(node.name(), "");
            if (declared == null) {
                continue;
            }
            String requested = origin.outputs().getOrDefault(node.name(), declared);
            String scheme = requested.substring(0, requested.indexOf(':'));
            Path target =
                    wrote.startsWith("file:")
                            ? scratch.resolve(Integer.toString(outputs.size()))
                                    .resolve(Path.of(URI.create(wrote)).getFileName())
                            : DatasetUri.DISCARD;
            outputs.put(node.name(), new DatasetUri(scheme, target).toString());
        }
        return outputs;
    }
}
