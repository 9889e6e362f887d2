package io.runink.barn.replica;

import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.ClusterStorage.FileCopies;
import io.runink.api.node.ClusterStorage.ObjectStore;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.barn.replica.Publisher.Owner;
import io.runink.barn.state.decision.BarnError;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The replica of a cluster node. */
public final class ClusterReplica implements HomeReplica, NodeResponder, AutoCloseable {

    /** How long a reader waits for files before its result is reported as incomplete. */
    private static final Duration SYNC = Duration.ofSeconds(5);

    /** A node needs a read of the Barn and then up to {@link #SYNC} to confirm. */
    private static final long CONFIRM_SECONDS = 10;

    /** Listing a large store takes longer. */
    private static final long CONFIRM_STORE_SECONDS = 120;

    /** Readers wait for the imports of other nodes only at first, because one may be down. */
    private static final Duration IMPORTS = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(25);

    private static final String TOPIC = "replica";

    /** The request to sweep the object store, and its name in the result of a confirmation. */
    private static final String STORE = "object store";

    private final Path home;
    private final BarnAccess barn;
    private final NodeLink link;
    private final BlobTransfer transfer;
    private final Mirror mirror;
    private final Publisher publisher;
    private final Blobs blobs;
    private final BlobStore store;
    private final StoreReconciler reconciler;
    private final ReplicaLoop loop;
    private final CopyCensus census;
    private final AtomicReference<Instant> importsSeen = new AtomicReference<>(Instant.MIN);

    private interface Action<T> {
        T run() throws IOException, InterruptedException;
    }

    private interface Exclusive<T> {
        T run(Set<String> names) throws IOException, InterruptedException;
    }

    /** Starts replicating in the background, as soon as the Barn and all nodes are ready. */
    public ClusterReplica(
            Path home, BarnAccess barn, NodeLink link, BlobStore.Connector connector) {
        this(home, barn, link, connector, IndexCompactor.ENTRIES);
    }

    ClusterReplica(
            Path home,
            BarnAccess barn,
            NodeLink link,
            BlobStore.Connector connector,
            int entriesMax) {
        this.home = home;
        this.barn = barn;
        this.link = link;
        this.blobs = new Blobs(home);
        this.store = new BlobStore(blobs, connector);
        this.transfer = new BlobTransfer(blobs, link, () -> barn.get().node(), store);
        this.mirror = new Mirror(home, blobs, transfer);
        this.publisher = new Publisher(home, barn, blobs, transfer, mirror);
        IndexCompactor compactor = new IndexCompactor(home, barn, blobs, transfer, entriesMax);
        this.reconciler = new StoreReconciler(barn, mirror, store);
        this.loop = new ReplicaLoop(link, mirror, publisher, compactor, reconciler);
        this.census = new CopyCensus(barn, link, mirror, loop, store);
    }

    /** Returns the handlers for the requests of other replicas. */
    public List<NodeResponder> responders() {
        return List.of(this, transfer, census);
    }

    @Override
    public boolean active() {
        return Facts.enabled(barn.local())
                || attempt(() -> {
                    loop.awaitEnabling();
                    return Facts.enabled(barn.local());
                });
    }

    @Override
    public List<String> sync() {
        return !active() ? List.of() : attempt(this::synchronize);
    }

    @Override
    public boolean isCurrent(String directory) {
        return !active()
                || attempt(() -> {
                    mirror.refresh(barn.get().image());
                    return mirror.isCurrent(directory);
                })
                || HomeReplica.super.isCurrent(directory);
    }

    private List<String> synchronize() throws IOException, InterruptedException {
        loop.scan();
        Set<String> importing = awaitImports();
        mirror.refresh(barn.get().image());
        List<String> missing = new ArrayList<>(mirror.await(SYNC));
        for (String node : importing) {
            ReplicatedPaths.DIRECTORIES.forEach(it -> missing.add(it + "/(node " + node + ")"));
        }
        return missing;
    }

    private Set<String> awaitImports() throws InterruptedException {
        Set<String> importing = loop.importing();
        if (!importing.isEmpty()) {
            Instant seen =
                    importsSeen.updateAndGet(it -> it.equals(Instant.MIN) ? Instant.now() : it);
            while (!importing.isEmpty() && Instant.now().isBefore(seen.plus(IMPORTS))) {
                Thread.sleep(POLL);
                importing = loop.importing();
            }
        }
        return importing;
    }

    @Override
    public void publish(Collection<Path> paths) {
        publish(paths, Owner.NONE);
    }

    @Override
    public void publish(Collection<Path> paths, String run, long token) {
        publish(paths, new Owner(run, token));
    }

    private void publish(Collection<Path> paths, Owner owner) {
        if (!active()) {
            return;
        }
        holding(
                names(paths),
                names -> {
                    loop.scan();
                    Set<String> files = publisher.files(names);
                    if (!owner.equals(Owner.NONE)) {
                        // Unless its absence is listed, a crashed attempt's file would be imported.
                        names.stream()
                                .filter(it -> Files.notExists(home.resolve(it)))
                                .forEach(files::add);
                    }
                    try {
                        publisher.publish(files, owner);
                    } catch (IOException | RuninkException e) {
                        if (owner.equals(Owner.NONE)) {
                            loop.retry(files);
                        } else if (fenced(e)) {
                            mirror.revert(files);
                        }
                        throw e;
                    }
                    return files;
                });
    }

    private static boolean fenced(Exception error) {
        return error instanceof RuninkException coded
                && coded.problems().getFirst().code().equals(BarnError.STALE_TOKEN.code());
    }

    @Override
    public <T> T change(Collection<Path> paths, Supplier<T> change) {
        var _ = sync();
        return holding(
                names(paths),
                names -> active() ? changeAll(names, change) : changeOwn(names, change));
    }

    /** Changes local files. If replication starts meanwhile, the old ones may have been listed. */
    private <T> T changeOwn(Set<String> names, Supplier<T> change)
            throws IOException, InterruptedException {
        T result = change.get();
        if (active()) {
            loop.scan();
            publisher.publish(publisher.files(names), Owner.NONE);
        }
        return result;
    }

    private <T> T changeAll(Set<String> names, Supplier<T> change)
            throws IOException, InterruptedException {
        loop.scan();
        for (String stale : mirror.stale()) {
            if (names.stream().anyMatch(it -> (stale + "/").startsWith(it + "/"))) {
                throw Mirror.notCurrent(stale);
            }
        }
        Set<String> before = publisher.files(names);
        // An unlisted file would be deleted by a revert.
        publisher.publish(loop.unpublished(before), Owner.NONE);
        Map<String, FileVersion> originals = new TreeMap<>();
        for (String path : transfer.soleVoter() ? before : Set.<String>of()) {
            // No other node could supply the original for a revert.
            FileVersion listed = mirror.index().get(path);
            if (listed != null && !listed.deleted() && transfer.recover(path, listed)) {
                originals.put(path, listed);
            }
        }
        T result;
        try {
            result = change.get();
            before.addAll(publisher.files(names));
            publisher.publish(before, Owner.NONE);
        } catch (IOException | InterruptedException | RuntimeException e) {
            mirror.revert(publisher.files(names));
            throw e;
        }
        for (var original : originals.entrySet()) {
            blobs.discard(original.getKey(), original.getValue());
        }
        return result;
    }

    private Set<String> names(Collection<Path> paths) {
        Set<String> names = new TreeSet<>();
        Path root = home.toAbsolutePath().normalize();
        paths.forEach(it -> names.add(root.relativize(it.toAbsolutePath().normalize()).toString()));
        names.removeIf(
                it -> !FileKind.isReplicated(it) && !ReplicatedPaths.DIRECTORIES.contains(it));
        return names;
    }

    /** Runs an action on the paths that an enclosing change of this thread does not cover. */
    private <T> T holding(Set<String> names, Exclusive<T> action) {
        return attempt(() -> {
            Set<String> held = mirror.hold(names);
            try {
                return action.run(held);
            } finally {
                mirror.release(held);
            }
        });
    }

    private <T> T attempt(Action<T> action) {
        try {
            return action.run();
        } catch (IOException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new RuninkException(
                    BarnError.NOT_REPLICATED.problem(
                            "the files in '" + home + "' could not be replicated: " + e,
                            "check the free space and permissions of the home, and try again"),
                    e);
        }
    }

    @Override
    public List<String> confirm() {
        if (!active()) {
            return List.of();
        }
        FileIndex.nextEpoch(barn.get());
        Map<String, CompletableFuture<Boolean>> confirmed = new TreeMap<>();
        loop.members().forEach(it -> confirmed.put(it, ask(it, "", CONFIRM_SECONDS)));
        if (barn.local().governance().facts().containsKey(FileIndex.STORE)) {
            // The leader is the only node that uploads existing files, and has the credentials.
            String leader = link.leader().orElse(barn.get().node());
            confirmed.put(STORE, ask(leader, STORE, CONFIRM_STORE_SECONDS));
        }
        confirmed.values().removeIf(CompletableFuture::join);
        return List.copyOf(confirmed.keySet());
    }

    private CompletableFuture<Boolean> ask(String node, String question, long seconds) {
        return link.ask(node, TOPIC, question.getBytes(StandardCharsets.UTF_8))
                .thenApply(it -> it.length == 0)
                .orTimeout(seconds, TimeUnit.SECONDS)
                .exceptionally(_ -> false);
    }

    @Override
    public String topic() {
        return TOPIC;
    }

    /** Removes replaced and deleted contents from this home or the store, or throws. */
    @Override
    public byte[] answer(byte[] question) throws IOException {
        if (question.length > 0) {
            reconciler.sweep();
            return new byte[0];
        }
        loop.scan();
        mirror.refresh(barn.get().image());
        List<String> stale = attempt(() -> mirror.await(SYNC));
        var _ = mirror.sweep(Instant.now());
        if (!mirror.imports().isEmpty()
                || stale.stream().anyMatch(it -> Files.exists(home.resolve(it)))) {
            throw new IOException("this node still has outdated files");
        }
        return new byte[0];
    }

    /** Returns the paths of the files that existed at the last {@link #sync}, or later. */
    public Set<String> listed() {
        return mirror.index().live().keySet();
    }

    /** See {@link io.runink.api.node.ClusterStorage#copies}. */
    public FileCopies copies() {
        return attempt(census::status);
    }

    /** See {@link io.runink.api.node.ClusterStorage#requireCopiesWithout}. */
    public void requireCopiesWithout(String node) {
        attempt(() -> {
            census.requireCopiesWithout(node);
            return node;
        });
    }

    /** See {@link io.runink.api.node.ClusterStorage#lost}. */
    public List<String> lost(boolean forget) {
        return attempt(() -> census.lost(forget));
    }

    /** See {@link io.runink.api.node.ClusterStorage#useStore}. */
    public String useStore(ObjectStore wanted) {
        return attempt(() -> reconciler.use(wanted));
    }

    /** See {@link io.runink.api.node.ClusterStorage#leaveStore}. */
    public void leaveStore() {
        attempt(() -> {
            reconciler.leave(census);
            return census;
        });
    }

    @Override
    public void close() {
        loop.close();
        store.close();
    }
}
