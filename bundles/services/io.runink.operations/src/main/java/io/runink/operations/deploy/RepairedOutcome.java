package io.runink.operations.deploy;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partitions;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.workflow.Workflow;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Shows that a failure is no longer a deployment's latest outcome. A refresh or a retry repairs it
 * with a run that no trigger has started, and of which the trigger's state knows nothing.
 */
final class RepairedOutcome {

    private record Attempt(String id, Instant started, RunStatus status, RunOrigin origin) {}

    private RepairedOutcome() {}

    /** Returns the deployment with the repair of its latest outcome as a further one, if any. */
    static Deployed addedTo(Deployed deployed, BarnImage image, Supplier<Partitions> calendar) {
        Moments moments = deployed.moments();
        if (moments.latest().isEmpty() || !failed(moments.latest().getLast(), image)) {
            return deployed;
        }
        Moments.Decided last = moments.latest().getLast();
        String partition =
                recordedPartition(last, image)
                        .or(() ->
                                calendar.get()
                                        .of(deployed.deployment(), last)
                                        .map(PartitionKey::text))
                        .orElse("");
        return attempts(deployed.deployment(), image)
                .filter(it ->
                        it.status() == RunStatus.COMPLETED
                                && it.started().isAfter(last.span().last()))
                .filter(it -> it.origin().partition().equals(partition))
                .max(Comparator.comparing(Attempt::started))
                .map(it ->
                        deployed.with(
                                moments.started(it.started(), it.id(), "a repair")
                                        .news(moments.news())))
                .orElse(deployed);
    }

    private static boolean failed(Moments.Decided outcome, BarnImage image) {
        RunRecord run = image.runs().get(outcome.detail());
        Workflow workflow = image.automation().workflows().get(outcome.detail());
        return outcome.reason() == Moments.Reason.REFUSED
                || (outcome.reason() == Moments.Reason.STARTED
                        && ((run != null && run.status() == RunStatus.FAILED)
                                || (workflow != null && workflow.status() == RunStatus.FAILED)));
    }

    /** Returns the partition of an outcome's run; empty if it has no run. */
    private static Optional<String> recordedPartition(Moments.Decided outcome, BarnImage image) {
        return Optional.ofNullable(image.runs().get(outcome.detail()))
                .map(RunRecord::partition)
                .or(() ->
                        Optional.ofNullable(image.automation().workflows().get(outcome.detail()))
                                .map(it -> it.launch().origin().partition()));
    }

    private static Stream<Attempt> attempts(Deployment deployment, BarnImage image) {
        Stream<Attempt> all =
                deployment.workflow().isEmpty()
                        ? image.runs().values().stream()
                                .filter(it -> it.herd().equals(deployment.herd()))
                                .flatMap(it ->
                                        Stream.ofNullable(it.origin())
                                                .map(origin ->
                                                        new Attempt(
                                                                it.run(),
                                                                it.started(),
                                                                it.status(),
                                                                origin)))
                        : image.automation().workflows().values().stream()
                                .filter(it -> it.herd().equals(deployment.herd()))
                                .map(it ->
                                        new Attempt(
                                                it.id(),
                                                it.launch().started(),
                                                it.status(),
                                                it.launch().origin()));
        return all.filter(it ->
                it.origin().asDeployed()
                        && it.origin().replay() == null
                        && it.origin().deployment().equals(deployment.name()));
    }
}
