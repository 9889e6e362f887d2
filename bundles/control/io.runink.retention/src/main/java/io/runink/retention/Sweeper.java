package io.runink.retention;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.SharedSettings;
import io.runink.api.command.Retention;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.retention.RetentionLimits.Stored;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.history.RunGroup;
import io.runink.support.home.HomeStore;
import io.runink.support.run.QueueExpiry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the retention limits when the Barn becomes available, when they change, and periodically.
 */
final class Sweeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);

    /** The pause between the sweeps of commands, and the longest between those of a server. */
    private static final Duration PAUSE = Duration.ofHours(1);

    private static final Duration SERVER_PAUSE = Duration.ofMinutes(5);

    /** A server that has many files spends at most this fraction of its time on sweeps. */
    private static final int PAUSE_PER_SWEEP = 100;

    /** Time allowed for a deletion in progress to finish. */
    private static final long CLOSING_SECONDS = 5;

    /** The files that are deleted in one change of the replica. */
    private static final int BATCH = 256;

    private final HomeFiles files;
    private final IndexedCatalog catalog;
    private final HomeReplica replica;
    private final BooleanSupplier leads;
    private final @Nullable Path mark;
    private final InstantSource clock;
    private final ScheduledExecutorService worker =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("retention").factory());
    private volatile Map<RetainedDirectory, RetentionLimits> bounds = Map.of();
    private volatile @Nullable Barn barn;
    private volatile QueueExpiry expiry = _ -> {};
    private long due = System.nanoTime();

    /** Whether the current sweep has deleted files. */
    private boolean changed;

    /**
     * Creates a sweeper that is idle until it has limits and a Barn.
     *
     * @param mark the file that records the time of the last sweep, for single-command kernels;
     *     null in a server
     */
    Sweeper(
            HomeFiles files,
            IndexedCatalog catalog,
            HomeReplica replica,
            BooleanSupplier leads,
            @Nullable Path mark,
            InstantSource clock) {
        this.files = files;
        this.catalog = catalog;
        this.replica = replica;
        this.leads = leads;
        this.mark = mark;
        this.clock = clock;
        ScheduledFuture<?> _ =
                worker.scheduleWithFixedDelay(
                        this::sweepIfDue,
                        SERVER_PAUSE.toMillis(),
                        SERVER_PAUSE.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    void bounds(Map<RetainedDirectory, RetentionLimits> wanted) {
        boolean changed = !bounds.isEmpty();
        bounds = wanted;
        if (changed) {
            worker.execute(this::sweep);
        }
    }

    /** Sets the service that must learn of expired rejected rows before they are deleted. */
    void expiry(QueueExpiry listener) {
        expiry = listener;
    }

    void barn(Barn store) {
        barn = store;
        worker.execute(this::sweepIfDue);
    }

    void withoutBarn(Barn store) {
        if (store.equals(barn)) {
            barn = null;
        }
    }

    private void sweepIfDue() {
        Instant last = Instant.MIN;
        if (mark != null) {
            try {
                last = Files.getLastModifiedTime(mark).toInstant();
            } catch (IOException e) {
                // No sweep has run in this home yet.
            }
        }
        long start = System.nanoTime();
        if (start - due >= 0 && last.isBefore(clock.instant().minus(PAUSE))) {
            sweep();
            due = start + Math.min(PAUSE.toNanos(), PAUSE_PER_SWEEP * (System.nanoTime() - start));
        }
    }

    private void sweep() {
        Barn store = barn;
        Map<RetainedDirectory, RetentionLimits> now = bounds;
        if (store == null) {
            return;
        }
        try {
            HomeStore home = HomeStore.of(replica);
            boolean own = home.duty(leads) == HomeStore.Duty.OWN;
            if (own && now.values().stream().allMatch(RetentionLimits::none)) {
                return;
            }
            BarnImage image = store.image();
            now.forEach((kind, bound) -> {
                sweep(kind, bound, image, it -> own || !kind.replicates(it));
            });
            if (!own && home.duty(leads) == HomeStore.Duty.ALL) {
                sweepCluster(store);
            }
            // The index must not outlast deleted runs. A command updates it only if there are any.
            if (mark == null || changed) {
                catalog.refresh();
            }
            if (mark != null && !Thread.currentThread().isInterrupted()) {
                Files.write(mark, new byte[0]);
            }
        } catch (RuninkException | IOException | UncheckedIOException e) {
            LOG.warn("cleanup of the home failed and will be retried: {}", e.getMessage());
        }
    }

    /** Deletes replicated files on all nodes, by the cluster's limits instead of this node's. */
    private void sweepCluster(Barn store) {
        var _ = replica.sync();
        BarnImage image = store.image();
        Map<String, String> settings = SharedSettings.of(image).retention().orElse(Map.of());
        changed = false;
        try {
            for (RetainedDirectory kind : RetainedDirectory.values()) {
                sweep(kind, kind.limits(settings), image, kind::replicates);
            }
        } finally {
            List<String> pending = changed ? replica.confirm() : List.of();
            if (!pending.isEmpty()) {
                LOG.info("{} will delete these files later", pending);
            }
        }
    }

    /** Applies limits to a directory, but changes only the files whose names pass a test. */
    private void sweep(
            RetainedDirectory kind,
            RetentionLimits limits,
            BarnImage image,
            Predicate<String> own) {
        if (limits.none()) {
            return;
        }
        Instant now = clock.instant();
        Predicate<String> neededName = needed(kind, image);
        Predicate<Stored> needed = it -> neededName.test(it.name());
        Predicate<Stored> free = it -> !it.isRecent(now) && own.test(it.name()) && !needed.test(it);
        List<Stored> expired = new ArrayList<>();
        LongSummaryStatistics rest = new LongSummaryStatistics();
        files.visit(
                kind,
                it -> {
                    if (limits.expired(it, now) && free.test(it)) {
                        expired.add(it);
                    } else {
                        rest.accept(it.bytes());
                    }
                });
        delete(kind, expired);
        List<Stored> all = rest.getSum() > limits.bytes() ? files.list(kind) : List.of();
        if (kind == RetainedDirectory.HISTORY && thinContinuous(limits, image, all, own)) {
            return;
        }
        if (all.stream().noneMatch(free)) {
            return;
        }
        Collection<List<Stored>> owned;
        try {
            if (kind == RetainedDirectory.HISTORY) {
                shrinkHistory(limits, all, free, now);
                return;
            }
            owned = new Owners(catalog).of(kind, all);
        } catch (UncheckedIOException e) {
            // Thinning needs free space, but a limit must also work on a full disk.
            LOG.warn(
                    "the history cannot be thinned, so its oldest days are deleted: {}",
                    e.getMessage());
            owned = List.of(files.list(kind));
        } catch (RuninkException e) {
            LOG.warn(
                    "the size limit of '{}' will be applied later: {}",
                    kind.folder(),
                    e.getMessage());
            return;
        }
        delete(kind, limits.exceeding(owned, needed, now).stream().filter(free).toList());
    }

    /**
     * A cluster splits a day of history into parts. Those whose runs have all left the Barn are not
     * needed, so that a busy day cannot exceed the limit.
     */
    private Predicate<String> needed(RetainedDirectory kind, BarnImage image) {
        Predicate<String> needed = kind.needed(image);
        if (kind != RetainedDirectory.HISTORY) {
            return needed.or(new LatestParts(this::groups)::contains);
        }
        Map<String, Set<String>> released = new HashMap<>();
        return needed.and(name ->
                SharedHistory.isOwn(name)
                        || !released.computeIfAbsent(
                                        HistoryFiles.day(name), day -> released(day, image))
                                .contains(name));
    }

    private Set<String> released(String day, BarnImage image) {
        try {
            IndexedCatalog.Day indexed = catalog.days().get(day);
            return indexed == null ? Set.of() : indexed.filesWithout(image.runs().keySet());
        } catch (RuninkException | UncheckedIOException e) {
            // The other files must expire even if the history cannot be read.
            return Set.of();
        }
    }

    private Collection<RunGroup> groups() {
        return catalog.summarize(LatestParts.TASKS, List.of()).values().values();
    }

    /** Returns whether runs were removed. The next sweep then finds out if that was enough. */
    private boolean thinContinuous(
            RetentionLimits limits, BarnImage image, List<Stored> all, Predicate<String> own) {
        Instant now = clock.instant();
        Set<String> names =
                all.stream()
                        .filter(it -> !it.isRecent(now))
                        .map(Stored::name)
                        .filter(own)
                        .collect(Collectors.toSet());
        try {
            boolean thinned =
                    !names.isEmpty()
                            && new ContinuousThinning(
                                            catalog,
                                            new HistoryThinning(files, catalog, replica),
                                            image)
                                    .apply(limits, names, now);
            changed |= thinned;
            return thinned;
        } catch (UncheckedIOException | RuninkException e) {
            LOG.warn("continuous runs cannot be removed from the history: {}", e.getMessage());
            return false;
        }
    }

    private void shrinkHistory(
            RetentionLimits limits, List<Stored> all, Predicate<Stored> free, Instant now) {
        RetainedDirectory kind = RetainedDirectory.HISTORY;
        changed = true;
        HistoryThinning thinning = new HistoryThinning(files, catalog, replica);
        thinning.apply(
                limits, all.stream().filter(free).map(Stored::name).collect(Collectors.toSet()));
        new HistoryEviction(catalog, thinning, it -> delete(kind, List.of(it)))
                .apply(limits, files.list(kind), free, now);
    }

    private void delete(RetainedDirectory kind, List<Stored> old) {
        if (kind == RetainedDirectory.QUARANTINE && !old.isEmpty()) {
            try {
                expiry.expiring(old.stream().map(Stored::name).toList());
            } catch (RuninkException | IllegalStateException e) {
                LOG.warn("expired rejected rows will be deleted later: {}", e.getMessage());
                return;
            }
        }
        int deleted = 0;
        for (List<Stored> batch :
                old.stream()
                        .sorted(Comparator.comparing(Stored::changed))
                        .gather(Gatherers.windowFixed(BATCH))
                        .toList()) {
            changed = true;
            // Files that only this node has must be deleted even if the cluster has no leader.
            deleted +=
                    batch.stream().anyMatch(it -> kind.replicates(it.name()))
                            ? replica.change(
                                    batch.stream().map(it -> files.path(kind, it)).toList(),
                                    () -> files.delete(kind, batch))
                            : files.delete(kind, batch);
        }
        if (deleted > 0) {
            LOG.info("deleted {} files of '{}'", deleted, files.folder(kind));
        }
    }

    /** Returns the current usage and limits for each kind of file. */
    List<Retention.Kept> kept() {
        List<Retention.Kept> kept = new ArrayList<>();
        for (RetainedDirectory kind : RetainedDirectory.values()) {
            RetentionLimits bound = bounds.getOrDefault(kind, new RetentionLimits(0, 0));
            LongSummaryStatistics all = new LongSummaryStatistics();
            files.visit(kind, it -> all.accept(it.bytes()));
            kept.add(
                    new Retention.Kept(
                            kind.folder(),
                            files.folder(kind),
                            Math.toIntExact(all.getCount()),
                            all.getSum(),
                            bound.days(),
                            bound.mebibytes()));
        }
        return kept;
    }

    @Override
    public void close() {
        worker.shutdownNow();
        try {
            boolean _ = worker.awaitTermination(CLOSING_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
