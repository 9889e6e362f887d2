package io.runink.barn.state.decision;

import io.runink.api.barn.BarnCommand.OpenRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.error.Problem;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.workflow.Workflow;
import io.runink.support.run.RunAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Rejects runs and workflows that would repeat the work of others. Has no side effects. */
public final class DuplicateWork {

    /** The work of a run. The DAG is omitted, because a new version would write the same rows. */
    private record Work(
            String herd,
            String deployment,
            String scenario,
            String partition,
            String workspace,
            Map<String, String> parameters,
            Map<String, String> inputs,
            Map<String, String> outputs) {

        static Work of(
                String herd, String scenario, RunOrigin origin, Map<String, String> parameters) {
            // The workspace resolves the relative paths of a manual run.
            String workspace = origin.deployment().isEmpty() ? origin.workspace() : "";
            return new Work(
                    herd,
                    origin.deployment(),
                    scenario,
                    origin.partition(),
                    workspace,
                    parameters,
                    origin.inputs(),
                    origin.outputs());
        }

        static Stream<Work> of(Workflow workflow) {
            RunOrigin origin = workflow.launch().origin();
            return workflow.members().stream()
                    .map(it -> of(workflow.herd(), it.step().scenario(), origin, it.parameters()));
        }
    }

    private DuplicateWork() {}

    /** Rejects a partition that was started or completed while a backfill planned its run. */
    public static Optional<Problem> refusal(Backfill backfill, String partition, BarnImage image) {
        Deployed deployed = image.automation().deployments().get(backfill.key());
        if (!backfill.again()
                && deployed != null
                && PartitionKey.parse(partition)
                        .filter(deployed.complete()::contains)
                        .isPresent()) {
            return Optional.of(
                    BarnError.DUPLICATE_WORK.problem(
                            "another run has completed partition '" + partition + "'",
                            "no action is required; the backfill skips it"));
        }
        return image.unfinished(backfill).stream()
                .filter(it -> it.assignment().partition().equals(partition))
                .findFirst()
                .map(it -> problem(it.run()));
    }

    /** Rejects an exclusive run whose work is in progress. */
    public static Optional<Problem> refusal(OpenRun run, BarnImage image) {
        RunOrigin origin = run.origin();
        return origin != null && RunAttributes.of(origin).exclusive()
                ? inProgress(
                        List.of(Work.of(run.herd(), run.scenario(), origin, origin.parameters())),
                        image)
                : Optional.empty();
    }

    /** Rejects an exclusive workflow if the work of any of its scenarios is in progress. */
    public static Optional<Problem> refusal(Workflow workflow, BarnImage image) {
        return RunAttributes.of(workflow.launch().origin()).exclusive()
                ? inProgress(Work.of(workflow).toList(), image)
                : Optional.empty();
    }

    private static Optional<Problem> inProgress(List<Work> wanted, BarnImage image) {
        Stream<String> workflows =
                image.automation()
                        .openWorkflows()
                        .filter(it -> Work.of(it).anyMatch(wanted::contains))
                        .map(Workflow::id);
        Stream<String> runs =
                image.runs().values().stream()
                        .filter(it -> performs(it, wanted))
                        .map(RunRecord::run);
        return Stream.concat(workflows, runs).findFirst().map(DuplicateWork::problem);
    }

    private static boolean performs(RunRecord run, List<Work> wanted) {
        RunOrigin origin = run.origin();
        return !run.status().ended()
                && origin != null
                && origin.replay() == null
                && !RunAttributes.of(origin).internal()
                && wanted.contains(
                        Work.of(run.herd(), run.scenario(), origin, origin.parameters()));
    }

    private static Problem problem(String other) {
        return BarnError.DUPLICATE_WORK.problem(
                "run or workflow '" + other + "' does the same work and has not finished",
                "nothing was started; wait for it, or see 'runi why " + other + "'");
    }

    /** Returns a workflow as it is stored, without {@link RunAttributes#exclusive}. */
    public static Workflow unmarked(Workflow workflow) {
        Workflow.Launch launch = workflow.launch();
        return new Workflow(
                workflow.id(),
                workflow.herd(),
                new Workflow.Launch(
                        launch.started(),
                        launch.node(),
                        unmarked(launch.origin()),
                        launch.moment(),
                        launch.priority(),
                        launch.until(),
                        launch.backfill()),
                workflow.members(),
                workflow.parts(),
                workflow.attempt(),
                workflow.cancelledBy(),
                workflow.ended());
    }

    /** Returns an origin as it is stored, without {@link RunAttributes#exclusive}. */
    public static RunOrigin unmarked(RunOrigin origin) {
        return RunAttributes.of(origin).forStorage().applyTo(origin);
    }
}
