package io.runink.barn.replica;

import io.runink.api.barn.BarnCommand.PutFacts;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.barn.replica.Publisher.Owner;
import io.runink.barn.state.decision.BarnError;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replica's background work. One thread copies files to this node. Another enables replication,
 * publishes imported files and failed publications, and compacts the index. A third reconciles the
 * object store.
 */
final class ReplicaLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLoop.class);

    /** The interval for checking the local state. Readers do not wait for it. */
    private static final Duration POLL = Duration.ofMillis(250);

    private static final Duration SWEEP = Duration.ofMinutes(5);

    /** The interval for asking older nodes whether they have been upgraded. */
    private static final Duration ENABLING = Duration.ofSeconds(5);

    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final BarnAccess barn;
    private final NodeLink link;
    private final Mirror mirror;
    private final Publisher publisher;
    private final IndexCompactor compactor;
    private final HomeScan scan;
    private final Set<String> unpublished = new ConcurrentSkipListSet<>();
    private final StoreReconciler reconciler;
    private final CountDownLatch attempted = new CountDownLatch(1);
    private final List<Thread> threads;

    private volatile boolean scanned;
    private Instant swept = Instant.MIN;
    private long sweptEpoch;

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    ReplicaLoop(
            NodeLink link,
            Mirror mirror,
            Publisher publisher,
            IndexCompactor compactor,
            StoreReconciler reconciler) {
        this.reconciler = reconciler;
        this.barn = compactor.barn();
        this.link = link;
        this.mirror = mirror;
        this.publisher = publisher;
        this.compactor = compactor;
        this.scan =
                new HomeScan(
                        compactor.home(),
                        mirror,
                        new ImportMerge(compactor.home(), compactor.blobs(), compactor.transfer()));
        this.threads =
                List.of(
                        start("replica-copy", this::copy),
                        start("replica", this::maintain),
                        start("replica-store", this::reconcile));
    }

    private static Thread start(String name, Step step) {
        return Thread.ofPlatform().name(name).daemon().start(() -> repeat(step));
    }

    private static void repeat(Step step) {
        try {
            String last = "";
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    step.run();
                    last = "";
                } catch (IOException | RuntimeException e) {
                    if (!e.toString().equals(last)) {
                        LOG.info("file replication is waiting: {}", e.getMessage());
                    }
                    last = e.toString();
                    Thread.sleep(POLL);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Compares the home with the index, once, before anything is copied or published. */
    synchronized void scan() throws IOException {
        if (!scanned) {
            FileIndex index = mirror.refresh(barn.get().image());
            scan.compare(index, compactor.transfer().soleVoter(), Instant.now());
            scanned = true;
        }
    }

    /** Waits for the first attempt to enable facts, so that a new cluster's first files count. */
    void awaitEnabling() throws InterruptedException {
        var _ = attempted.await(ENABLING.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the names of all nodes, sorted. */
    List<String> members() {
        Set<String> members = new TreeSet<>(link.others());
        members.add(barn.get().node());
        return List.copyOf(members);
    }

    /** Returns the nodes that may have files that the index does not list yet. */
    Set<String> importing() {
        Set<String> nodes =
                new TreeSet<>(Facts.under(ReplicatedPaths.IMPORTING, barn.local()).keySet());
        if (!nodes.isEmpty()) {
            nodes.retainAll(members());
        }
        return nodes;
    }

    /** Schedules files to be published in the background. */
    void retry(Collection<String> files) {
        unpublished.addAll(files);
    }

    /** Returns those of the files that the index does not list. */
    List<String> unpublished(Collection<String> files) {
        FileIndex index = mirror.index();
        return files.stream().filter(it -> index.get(it) == null).toList();
    }

    private void copy() throws IOException, InterruptedException {
        if (Facts.enabled(barn.local())) {
            scan();
            mirror.refresh(barn.local());
            mirror.apply();
        }
        mirror.awaitWork(POLL);
    }

    private void reconcile() throws IOException, InterruptedException {
        if (scanned && link.leads()) {
            reconciler.reconcile(Instant.now());
        }
        Thread.sleep(POLL);
    }

    private void maintain() throws IOException, InterruptedException {
        if (!Facts.enabled(barn.local()) && !enable()) {
            for (long i = ENABLING.dividedBy(POLL); i > 0 && !Facts.enabled(barn.local()); i--) {
                Thread.sleep(POLL);
            }
            return;
        }
        scan();
        while (!mirror.imports().isEmpty()) {
            publishBatch(mirror.imports(), true);
        }
        String importing = ReplicatedPaths.IMPORTING + barn.get().node();
        if (barn.local().governance().facts().containsKey(importing)) {
            Facts.update(barn.get(), importing, _ -> null);
        }
        while (!unpublished.isEmpty()) {
            publishBatch(unpublished, false);
        }
        Instant now = Instant.now();
        FileIndex index = mirror.refresh(barn.local());
        while (link.leads() && compactor.compact(index, now)) {
            index = mirror.refresh(barn.local());
        }
        if (now.isAfter(swept.plus(SWEEP))) {
            sweep(now);
        } else if (index.epoch() != sweptEpoch) {
            var _ = mirror.sweep(now);
        }
        sweptEpoch = index.epoch();
        Thread.sleep(POLL);
    }

    /** Returns false if the Barn rejects facts, because a node is older or does not respond. */
    private boolean enable() {
        List<Fact> facts = new ArrayList<>(List.of(new Fact(Facts.ENABLED, null, "true")));
        members().forEach(it -> facts.add(new Fact(ReplicatedPaths.IMPORTING + it, null, "true")));
        try {
            barn.get().submit(new PutFacts(facts));
            return true;
        } catch (RuninkException e) {
            LOG.debug("file replication is not enabled yet: {}", e.getMessage());
            return Facts.conflict(e) && Facts.enabled(barn.get().image());
        } finally {
            attempted.countDown();
        }
    }

    private void publishBatch(Collection<String> pending, boolean imports)
            throws IOException, InterruptedException {
        Set<String> batch = pending.stream().limit(Publisher.BATCH).collect(Collectors.toSet());
        mirror.hold(batch);
        try {
            FileIndex index = mirror.refresh(barn.local());
            for (String path : batch) {
                FileVersion listed = index.get(path);
                if (imports
                        && listed != null
                        && mirror.isStale(path)
                        && scan.resolve(path, listed)) {
                    mirror.published(Map.of(path, listed), barn.local());
                }
            }
            // Another node has published the stale ones in the meantime.
            List<String> own = batch.stream().filter(it -> !mirror.isStale(it)).toList();
            publishPermitted(own);
            if (imports) {
                // An import whose entry has just changed is compared again.
                mirror.endImport(
                        batch.stream()
                                .filter(it ->
                                        own.contains(it)
                                                || Objects.equals(
                                                        index.get(it), mirror.index().get(it)))
                                .toList());
            } else {
                unpublished.removeAll(batch);
            }
        } catch (RuninkException e) {
            if (!Facts.conflict(e)) {
                throw e;
            }
        } finally {
            mirror.release(batch);
        }
    }

    /**
     * Discards the changes that a restricted worker may not publish, so that they block nothing.
     */
    private void publishPermitted(List<String> paths) throws IOException, InterruptedException {
        try {
            publisher.publish(paths, Owner.NONE);
        } catch (RuninkException e) {
            if (!e.problems().getFirst().code().equals(BarnError.RESTRICTED_WORKER.code())) {
                throw e;
            }
            if (paths.size() == 1) {
                LOG.warn("the change of '{}' is discarded: {}", paths.getFirst(), e.getMessage());
                mirror.revert(paths);
                return;
            }
            for (String path : paths) {
                publishPermitted(List.of(path));
            }
        }
    }

    private void sweep(Instant now) throws IOException, InterruptedException {
        FileIndex index = mirror.refresh(barn.get().image());
        if (mirror.sweep(now)) {
            FileIndex.nextEpoch(barn.get());
        }
        compactor.sweep(index);
        scan.repair();
        scan.synced();
        swept = now;
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                var _ = thread.join(CLOSING);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
