package io.runink.operations.deploy;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Triggers;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.ServiceError;
import io.runink.service.deploy.BackfillDetail;
import io.runink.servicekit.context.ServiceContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds and describes the backfills that the caller may see. */
public record BackfillCatalog(ServiceContext context, Supplier<Triggers> triggers) {

    /** Returns all backfills, newest first. */
    public List<Backfill> all() {
        return context.barn().image().automation().backfills().values().stream()
                .sorted(Comparator.comparing(Backfill::asked).reversed())
                .toList();
    }

    /** Returns the backfill whose ID has this prefix, if there is exactly one. */
    public Optional<Backfill> match(String id) {
        List<Backfill> found = all().stream().filter(it -> it.id().startsWith(id)).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Returns the backfill that {@link #match} finds, or rejects the ID. */
    public Backfill find(String id) {
        return match(id)
                .orElseThrow(() ->
                        ServiceError.BACKFILL_UNKNOWN.exception(
                                "backfill '"
                                        + id
                                        + "' was not found, or the ID prefix is ambiguous",
                                "list the backfills with 'runi backfill list'"));
    }

    /** Describes the backfills of a deployment that have partitions left to start. */
    public List<BackfillDetail> unfinished(Deployment deployment) {
        return all().stream()
                .filter(it -> it.key().equals(deployment.key()) && !it.decided())
                .map(this::describe)
                .toList();
    }

    /** Describes a backfill, whose deployment may have been removed. */
    public BackfillDetail describe(Backfill backfill) {
        BarnImage image = context.barn().image();
        Automation automation = image.automation();
        Deployed deployed = automation.deployments().get(backfill.key());
        Partitions partitions = triggers.get().partitions();
        List<String> open = automation.open(backfill).stream().map(QueuedRun::run).toList();
        String obstacle =
                partitions.next(backfill, deployed, image.unfinished(backfill)).obstacle();
        long total = backfill.done() + backfill.failed().size();
        long left = 0;
        Instant end = null;
        if (deployed != null) {
            List<PartitionKey> all =
                    partitions.between(
                            deployed.deployment(),
                            new PartitionKey(backfill.first()),
                            new PartitionKey(backfill.last()),
                            backfill.asked());
            total = all.size();
            left = all.stream().filter(it -> pending(backfill, deployed, it)).count();
            end = end(backfill, left + open.size(), deployed.deployment().members().size());
        }
        return new BackfillDetail(
                backfill.id(),
                backfill.herd(),
                backfill.deployment(),
                backfill.first(),
                backfill.last(),
                backfill.together(),
                backfill.again(),
                backfill.stopped(),
                total,
                backfill.done(),
                left,
                open,
                backfill.failed().ranges(),
                backfill.reasons(),
                obstacle.isEmpty() ? null : obstacle,
                end,
                backfill);
    }

    private static boolean pending(Backfill backfill, Deployed deployed, PartitionKey partition) {
        return !backfill.decided()
                && partition.text().compareTo(backfill.next()) >= 0
                && (backfill.again() || !deployed.complete().contains(partition));
    }

    /** Estimates the time of completion from the median of the deployment's recent runs. */
    private @Nullable Instant end(Backfill backfill, long left, int scenarios) {
        List<Long> millis =
                context.runs().list().stream()
                        .filter(it -> it.status() == RunStatus.COMPLETED && belongsTo(backfill, it))
                        .map(RunRecord::report)
                        .filter(it -> it != null)
                        .map(RunReport::millis)
                        .sorted()
                        .toList();
        if (millis.isEmpty() || left == 0 || backfill.stopped()) {
            return null;
        }
        long rounds = (left + backfill.together() - 1) / backfill.together();
        return Instant.now()
                .plus(
                        Duration.ofMillis(millis.get(millis.size() / 2))
                                .multipliedBy(rounds * scenarios))
                .truncatedTo(ChronoUnit.SECONDS);
    }

    private static boolean belongsTo(Backfill backfill, RunRecord run) {
        RunOrigin origin = run.origin();
        return origin != null
                && run.herd().equals(backfill.herd())
                && origin.deployment().equals(backfill.deployment());
    }
}
