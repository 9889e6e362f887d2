package io.runink.delivery.plan;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameters;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunRequestBuilder;
import io.runink.api.run.RunStatus;
import io.runink.service.ServiceError;
import io.runink.service.golden.OutputComparer;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.DataDifference;
import io.runink.service.plan.DataDifference.DataVerdict;
import io.runink.service.plan.DataDifference.SinkDifference;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.BoundPipeline;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.support.run.RunAttributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the old and new DAGs of a deployment on all current input rows, and compares their outputs.
 * Both are test runs: their outputs are temporary files, and they move no bookmark.
 *
 * <p>The runs read their sources one after the other. If their outputs differ, the old DAG is run
 * again: unless it repeats its output, the difference may not be due to the change.
 */
record DataComparison(ProjectState state, Target target, Findings findings) {

    /** The output of one run. */
    record Output(Dag dag, Path folder, RunReport report) {

        boolean completed() {
            return report.status().equals(RunStatus.COMPLETED.text());
        }
    }

    /** Compares the outputs; {@code runnable} is whether the plan permits the new DAG to run. */
    DataDifference compare(boolean runnable) {
        BoundPipeline before = target.before();
        Deployment deployed = target.deployed();
        if (before == null || deployed == null) {
            return result(DataVerdict.SKIPPED, "no reachable node stores the old DAG", List.of());
        }
        Optional<String> obstacle =
                runnable
                        ? obstacle(before, deployed)
                        : Optional.of("the errors of the plan prevent a run");
        if (obstacle.isPresent()) {
            return result(DataVerdict.SKIPPED, obstacle.get(), List.of());
        }
        try (TemporaryFolder scratch = InternalRuns.scratch(state.context().kernel())) {
            return compare(before, deployed, scratch.path());
        } catch (RuninkException e) {
            return result(DataVerdict.SKIPPED, e.problems().getFirst().text(), List.of());
        } catch (IOException e) {
            return result(DataVerdict.SKIPPED, "the outputs cannot be read", List.of());
        }
    }

    private Optional<String> obstacle(BoundPipeline before, Deployment deployed) {
        if (!deployed.engine().isEmpty()) {
            return Optional.of("it runs on engine '" + deployed.engine() + "'");
        }
        Dag dag = target.after().archive().dag();
        // Using a connection before it is stored would bypass the 'herd.write' permission.
        List<Node.Source> stored = sources(dag, state.registered());
        if (!stored.equals(sources(dag, state.herd()))) {
            return Optional.of("it reads from a connection that this plan changes");
        }
        return Stream.of(before.bound(), target.after().bound())
                .flatMap(it ->
                        it.nodes(Node.Step.class)
                                .filter(step -> !it.authority(step.name()).hosts().isEmpty()))
                .map(it -> "step '" + it.name() + "' connects to a host, and may change data there")
                .findFirst()
                .or(() -> Program.unrepeatable(before.bound(), Map.of()))
                .or(() -> Program.unrepeatable(target.after().bound(), Map.of()));
    }

    private static List<Node.Source> sources(Dag dag, Herd herd) {
        return Bindings.connect(dag, herd.connections()).nodes(Node.Source.class).toList();
    }

    private DataDifference compare(BoundPipeline before, Deployment deployed, Path scratch)
            throws IOException {
        DagArchive archive = target.after().archive();
        Map<String, String> values =
                Parameters.resolve(archive.dag().parameters(), Map.of(), state.herd().parameters());
        ServiceContext context = state.context();
        Output old = runOld(before, deployed, scratch.resolve("old"));
        if (!old.completed()) {
            return result(DataVerdict.SKIPPED, "the old DAG failed: " + cause(old), List.of());
        }
        context.dags().putScripts(archive.dag(), state.bundle().files());
        Path folder = scratch.resolve("new");
        // An apply discards the deployment's --input and --set.
        RunRequest request =
                request(
                        RunRequest.builder(archive, context.workspace().root()).parameters(values),
                        archive.dag(),
                        deployed,
                        folder);
        Output now;
        try {
            now = new Output(archive.dag(), folder, runs().run(request));
        } catch (RuninkException e) {
            Problem problem = e.problems().getFirst();
            return failed(problem.text(), problem.remedy());
        }
        if (!now.completed()) {
            return failed(cause(now), "see 'runi runs show " + now.report().run() + "'");
        }
        List<SinkDifference> sinks =
                new OutputRows(
                                state.context().caller(),
                                state.context().kernel(),
                                state.services().outputs(),
                                old,
                                now)
                        .compare();
        if (sinks.stream().allMatch(SinkDifference::same)) {
            return result(DataVerdict.SAME, "", sinks);
        }
        Output again = runOld(before, deployed, scratch.resolve("again"));
        boolean stable =
                again.completed()
                        && new OutputRows(
                                        state.context().caller(),
                                        state.context().kernel(),
                                        state.services().outputs(),
                                        old,
                                        again)
                                .compare().stream().allMatch(SinkDifference::same);
        return stable
                ? result(DataVerdict.DIFFERENT, "", sinks)
                : result(
                        DataVerdict.UNCERTAIN,
                        "two runs of the old DAG differ too: a source changed, or a step is not"
                                + " deterministic",
                        sinks);
    }

    private DataDifference failed(String cause, String remedy) {
        findings.risk(
                "try:" + target.name(),
                target.member().file(),
                ChangeError.TRY_FAILED.problem(
                        "the new DAG of '%s' fails on the current inputs".formatted(target.name()),
                        remedy));
        return result(DataVerdict.FAILED, cause, List.of());
    }

    private Output runOld(BoundPipeline before, Deployment deployed, Path folder)
            throws IOException {
        Dag dag = before.archive().dag();
        RunRequestBuilder builder =
                RunRequest.builder(before.archive(), Path.of(deployed.workspace()))
                        .inputs(deployed.inputs())
                        .parameters(deployed.parameters());
        return new Output(dag, folder, runs().run(request(builder, dag, deployed, folder)));
    }

    private RunRequest request(RunRequestBuilder builder, Dag dag, Deployment deployed, Path folder)
            throws IOException {
        ServiceContext context = state.context();
        Files.createDirectories(folder);
        Map<String, String> outputs =
                state.services()
                        .outputs()
                        .get()
                        .outputs(context.caller(), new OutputComparer.OutputFolder(dag, folder))
                        .uris();
        RunRequest request =
                builder.outputs(outputs)
                        .isolation(deployed.isolation())
                        // From their bookmarks, incremental sources would usually return no rows.
                        .again(RunAttributes.RESTART.entries())
                        .build();
        return request.openPlaceholder().isPresent()
                ? request.partitioned(lastPartition(deployed))
                        .inZone(ZoneId.of(deployed.trigger().zone()))
                : request;
    }

    private String lastPartition(Deployment deployed) {
        return new PastRuns(state.context())
                .latest(
                        RunFilter.COMPLETED.ofPipeline(deployed.herd(), deployed.scenario()),
                        it -> !it.partition().isEmpty())
                .map(RunRecord::partition)
                .orElseThrow(() ->
                        ServiceError.NOTHING_TO_REPLAY.exception(
                                "no partition of '" + deployed.name() + "' has a completed run",
                                "try again after its next run"));
    }

    private static String cause(Output output) {
        return output.report().problems().stream()
                .map(Problem::text)
                .findFirst()
                .orElse("the run is " + output.report().status());
    }

    private DataDifference result(DataVerdict verdict, String reason, List<SinkDifference> sinks) {
        return new DataDifference(target.name(), verdict, reason, sinks);
    }

    private InternalRuns runs() {
        return new InternalRuns(state.context(), InternalPurpose.COMPARISON);
    }
}
