package io.runink.compliance.cluster;

import io.runink.api.access.Action;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.run.ContinuousRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops continuous deployments during an erasure, which would otherwise never find them idle. It is
 * a lease, so they resume after a crash. If it lapses early, the erasure detects their runs.
 */
public final class Suspension {

    private static final Logger LOG = LoggerFactory.getLogger(Suspension.class);

    private static final Duration LEASE = Duration.ofMinutes(1);

    /** How long runs may take to stop. The erasure then reports those that remain. */
    private static final Duration STOPPING = Duration.ofSeconds(30);

    private static final Duration POLL = Duration.ofMillis(50);

    private final Barn barn;
    private final Set<String> herds;

    private Suspension(Barn barn, Set<String> herds) {
        this.barn = barn;
        this.herds = herds;
    }

    /** Performs the approval of an erasure. The caller must hold the {@link ErasureLock}. */
    public static <T> T during(ServiceContext context, Erasure erasure, Supplier<T> approval) {
        Set<String> herds = herds(context, erasure.herd(), _ -> true);
        return herds.isEmpty() || erasure.finished() != null
                ? approval.get()
                : during(context.platformBarn(), herds, approval);
    }

    /**
     * Performs a certification, which reports the runs that were not stopped.
     *
     * @param herd empty for all
     */
    public static <T> T certifying(
            ServiceContext context, Supplier<NodeLink> link, String herd, Supplier<T> search) {
        Barn barn = context.platformBarn();
        Set<String> herds =
                herds(
                        context,
                        herd,
                        it ->
                                DagStore.ifStored(context, it.dagDigest())
                                                .map(EarlierRuns::personal)
                                                .orElse(true)
                                        && !hasFirstRun(barn.image(), it.herd()));
        // Without the lock, the first caller to finish would end the suspension of another.
        return herds.isEmpty()
                ? search.get()
                : ErasureLock.holding(
                        context.files(),
                        context.platformBarn(),
                        link,
                        _ -> during(barn, herds, search));
    }

    /** A search knows only the datasets of completed runs, so a first run must remain a gap. */
    private static boolean hasFirstRun(BarnImage image, String herd) {
        Set<String> completed =
                image.runs().values().stream()
                        .filter(it -> it.herd().equals(herd) && it.status() == RunStatus.COMPLETED)
                        .map(RunRecord::dagDigest)
                        .collect(Collectors.toSet());
        return ContinuousRuns.unfinished(image)
                .anyMatch(it -> it.herd().equals(herd) && !completed.contains(it.dagDigest()));
    }

    /** Returns the herds with matching continuous deployments that the caller may suspend. */
    private static Set<String> herds(
            ServiceContext context, String herd, Predicate<Deployment> relevant) {
        // Without a server, a standalone home starts no continuous runs.
        if (!context.kernel().server() && context.platformBarn().alone()) {
            return Set.of();
        }
        return context.platformBarn().image().automation().deployments().values().stream()
                .map(Deployed::deployment)
                .filter(it -> it.trigger().continuous().isPresent())
                .filter(it -> herd.isEmpty() || it.herd().equals(herd))
                .filter(relevant)
                .map(Deployment::herd)
                .filter(it ->
                        context.may(Action.RUN_START, it) && context.may(Action.RUN_RELEASE, it))
                .collect(Collectors.toSet());
    }

    static <T> T during(Barn barn, Set<String> herds, Supplier<T> action) {
        Suspension suspension = new Suspension(barn, herds);
        long period = LEASE.toSeconds() / 3;
        try (ScheduledExecutorService renewal = Executors.newSingleThreadScheduledExecutor()) {
            suspension.renew();
            var _ =
                    renewal.scheduleWithFixedDelay(
                            suspension::renew, period, period, TimeUnit.SECONDS);
            suspension.awaitIdle();
            return action.get();
        } finally {
            suspension.store(null);
        }
    }

    private void renew() {
        store(Instant.now().plus(LEASE).toString());
    }

    private void store(@Nullable String until) {
        try {
            herds.forEach(it -> Facts.update(barn, ContinuousRuns.SUSPENSION + it, _ -> until));
        } catch (RuninkException e) {
            LOG.warn(
                    "the suspension of continuous deployments was not changed: {}", e.getMessage());
        }
    }

    private void awaitIdle() {
        long end = System.nanoTime() + STOPPING.toNanos();
        try {
            while (end - System.nanoTime() > 0
                    && ContinuousRuns.unfinished(barn.image())
                            .anyMatch(it ->
                                    herds.contains(it.herd()) && it.status() != RunStatus.HELD)) {
                Thread.sleep(POLL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
