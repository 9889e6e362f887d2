package io.runink.trigger;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partitions;
import io.runink.api.run.QueuedRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which partition of a backfill starts next: in order, up to the requested concurrency. The
 * remaining partitions wait in the backfill's record rather than in the queue, so that they do not
 * delay other runs.
 */
final class BackfillRules implements Partitions {

    @Override
    public Optional<PartitionKey> of(Deployment deployment, Instant moment) {
        return PartitionCalendar.of(deployment).map(it -> it.at(moment));
    }

    @Override
    public List<PartitionKey> between(
            Deployment deployment, PartitionKey first, PartitionKey last, Instant until) {
        List<PartitionKey> found = new ArrayList<>();
        PartitionCalendar calendar = PartitionCalendar.of(deployment).orElse(null);
        if (calendar == null) {
            return found;
        }
        Optional<PartitionKey> next = calendar.atOrAfter(first, until);
        while (next.isPresent() && next.get().text().compareTo(last.text()) <= 0) {
            found.add(next.get());
            next = calendar.atOrAfter(next.get().plus(1), until);
        }
        return found;
    }

    @Override
    public Step next(Backfill backfill, @Nullable Deployed deployed, Collection<QueuedRun> queue) {
        if (backfill.decided()) {
            return new Step("", null, "");
        }
        List<String> open =
                queue.stream()
                        .filter(it -> it.backfill().equals(backfill.id()))
                        .map(it -> it.assignment().partition())
                        .toList();
        String obstacle = obstacle(backfill, deployed, open.size());
        if (deployed == null || !obstacle.isEmpty()) {
            return new Step(backfill.next(), null, obstacle);
        }
        PartitionCalendar calendar = PartitionCalendar.of(deployed.deployment()).orElseThrow();
        PartitionKey from = new PartitionKey(backfill.next());
        while (true) {
            PartitionKey partition = calendar.atOrAfter(from, backfill.asked()).orElse(null);
            if (partition == null || partition.text().compareTo(backfill.last()) > 0) {
                return new Step("", null, "");
            }
            PartitionKey after = partition.plus(1);
            boolean complete = !backfill.again() && deployed.complete().contains(partition);
            // The backfill may have gone back to a partition whose agent stopped.
            boolean decided =
                    backfill.failed().contains(partition) || open.contains(partition.text());
            if (!complete && !decided) {
                for (QueuedRun other : queue) {
                    if (other.assignment().partition().equals(partition.text())) {
                        return new Step(
                                backfill.next(),
                                null,
                                "partition '%s' has an unfinished run; see 'runi why %s'"
                                        .formatted(partition, other.run()));
                    }
                }
                boolean last = after.text().compareTo(backfill.last()) > 0;
                return new Step(last ? "" : after.text(), partition, "");
            }
            from = after;
        }
    }

    private static String obstacle(Backfill backfill, @Nullable Deployed deployed, long open) {
        if (backfill.stopped()) {
            return "it is stopped; resume it with 'runi backfill resume " + backfill.id() + "'";
        }
        if (deployed == null) {
            return "deployment '" + backfill.deployment() + "' was removed";
        }
        if (deployed.paused()) {
            return "deployment '"
                    + backfill.deployment()
                    + "' is paused; resume it and the backfill with 'runi deployments resume "
                    + backfill.deployment()
                    + " --herd "
                    + backfill.herd()
                    + "'";
        }
        if (!deployed.deployment().rules().partition().has(new PartitionKey(backfill.next()))) {
            return "the partitioning of deployment '"
                    + backfill.deployment()
                    + "' has changed; stop this backfill and create a new one";
        }
        return open < backfill.together()
                ? ""
                : "it has reached its concurrency limit, with " + open + " of its runs unfinished";
    }
}
