package io.runink.agent.slice;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.RunCause;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The permission of a slice to stay connected to change logs between the runs of one continuous
 * deployment. It is part of the {@link ReuseKey}.
 *
 * @param deployment the whole definition
 * @param node the node of the slice
 * @param dag the digest of the DAG
 * @param uris the URIs of the slice's sources
 * @param consumers the consumers of the logs, each of which can have only one reader
 */
record Retention(
        Deployment deployment,
        String node,
        String dag,
        Map<String, String> uris,
        Set<String> consumers) {

    /**
     * A frozen slice answers no keepalives. By default, PostgreSQL's {@code wal_sender_timeout} and
     * MySQL's {@code net_write_timeout} are one minute.
     */
    static final Duration IDLE_MAX = Duration.ofSeconds(55);

    /** With a longer interval, the slice would often be retired before the next run. */
    static final Duration EVERY_MAX = Duration.ofSeconds(45);

    /** Returns the deployment of a run, if its slices may retain connections. */
    static Optional<Deployment> deployment(RunRecord record, BarnImage image) {
        return Optional.ofNullable(record.origin())
                .filter(it -> RunCause.of(it).trigger() == RunCause.Kind.CONTINUOUS)
                .map(it -> Deployment.key(record.herd(), it.deployment()))
                .map(it -> image.automation().deployments().get(it))
                .filter(it -> !it.paused())
                .map(Deployed::deployment)
                .filter(it -> it.dagDigest().equals(record.dagDigest()) && frequent(it));
    }

    private static boolean frequent(Deployment deployment) {
        Optional<Duration> every = deployment.trigger().continuous();
        return every.isPresent() && every.get().compareTo(EVERY_MAX) <= 0;
    }

    /** Returns the permission of a slice; empty unless it reads logs in a sandbox. */
    static Optional<Retention> of(
            Deployment deployment,
            Assignment run,
            SlicePlan slice,
            ReuseKey key,
            Set<String> consumers) {
        // Without a sandbox, drivers bypass the relays. A sink's connection could alter an output.
        if (consumers.isEmpty()
                || key.shape().isolation().compareTo(IsolationLevel.SANDBOX) < 0
                || !key.roles().equals(Set.of(ReuseKey.Role.SOURCE))) {
            return Optional.empty();
        }
        Map<String, String> uris = new HashMap<>(run.uris());
        uris.keySet().retainAll(slice.nodes());
        return Optional.of(
                new Retention(deployment, run.agent(), run.plan().dagDigest(), uris, consumers));
    }

    /** Returns whether a change in the Barn ends the permission. */
    boolean endedBy(BarnRecord change) {
        return switch (change) {
            case BarnRecord.DeploymentPut(Deployed now) ->
                    now.deployment().key().equals(deployment.key())
                            && (now.paused() || !now.deployment().equals(deployment));
            case BarnRecord.DeploymentRemoved it ->
                    Deployment.key(it.herd(), it.name()).equals(deployment.key());
            // Another node is about to read the same logs.
            case BarnRecord.Assigned(Assignment run) ->
                    !run.agent().equals(node)
                            && run.plan().herd().equals(deployment.herd())
                            && run.plan().dagDigest().equals(dag)
                            && run.uris().entrySet().containsAll(uris.entrySet());
            default -> false;
        };
    }

    /** Returns whether the slice would block another reader of any of these consumers. */
    boolean blocks(Set<String> others) {
        return !Collections.disjoint(consumers, others);
    }
}
