package io.runink.agent.depot;

import io.runink.agent.log.AttemptLog;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.support.home.FileKind;
import io.runink.support.home.HomeStore;
import io.runink.support.home.PartFile;
import io.runink.support.run.KeyTracking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the files of this node's runs to the cluster in two batches: rejected rows and the row
 * index before the commit, and lineage and logs before the end. Does nothing unless the replica is
 * active.
 */
public final class RunReplica implements HomeStore {

    private static final Logger LOG = LoggerFactory.getLogger(RunReplica.class);

    /** Attempts while the Barn has a leader. Without one, the run could not commit either. */
    private static final int ATTEMPTS = 5;

    /** The Barn's error code for the token of an attempt that no longer owns its run. */
    private static final String SUPERSEDED = "RNK-BARN-008";

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A shorter run publishes its start event with its end event, which saves a publication. */
    private static final long START_SECONDS = 2;

    private final Path home;
    private final Barn barn;
    private final HomeReplica replica;

    /** The logs of the attempts that are executing here, by run. */
    private final Map<String, AttemptLog> executing = new ConcurrentHashMap<>();

    /** The executing runs whose rows are published. */
    private final Set<String> prepared = ConcurrentHashMap.newKeySet();

    public RunReplica(Path home, Barn barn, HomeReplica replica) {
        this.home = home;
        this.barn = barn;
        this.replica = replica;
    }

    @Override
    public HomeReplica replica() {
        return replica;
    }

    /** Returns the node name that this node's output files have; empty if they have none. */
    public String writer() {
        return writer(barn.node());
    }

    /**
     * Begins an attempt, or this node's part of it.
     *
     * @param continued whether an earlier attempt may have published files, which this one extends
     */
    public void begin(Assignment attempt, boolean continued) {
        if (!replica.active()) {
            return;
        }
        AttemptLog log = AttemptLog.fromNow(home, attempt, barn.node());
        executing.put(attempt.run(), log);
        if (continued) {
            sync();
        }
        if (attempt.agent().equals(barn.node())) {
            CompletableFuture.delayedExecutor(
                            START_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread)
                    .execute(() -> publishStart(attempt, log));
        }
    }

    private void publishStart(Assignment attempt, AttemptLog log) {
        if (log.equals(executing.get(attempt.run())) && hasLineage(attempt)) {
            publishEarly(lineage(attempt), attempt);
        }
    }

    /** Tries once to publish a file that {@link #finish} publishes in any case. */
    public void publishEarly(Path file, Assignment attempt) {
        try {
            replica.publish(List.of(file), attempt.run(), attempt.token());
        } catch (RuninkException e) {
            LOG.debug("'{}' will be published at the end of its run", file, e);
        }
    }

    /**
     * Stores an attempt's row index, and publishes it with the rejected rows, so that they survive
     * this node once the run is committed or held. Those of an earlier attempt are deleted.
     *
     * @param index the action that stores the row index in the home
     * @param rejected the action that stores the rejected rows before the commit does
     * @throws RuninkException if they are not published, in which case the run must not commit
     */
    public void prepare(Assignment attempt, Runnable index, Runnable rejected)
            throws InterruptedException {
        if (!replica.active()) {
            index.run();
            return;
        }
        List<Path> files = rows(attempt.run());
        delete(files);
        index.run();
        rejected.run();
        publish(files, attempt);
        prepared.add(attempt.run());
    }

    /**
     * Publishes the lineage and logs of a run that is about to be held or to end. If that fails,
     * the run still ends, and the replica retries in the background.
     *
     * @param event the action that adds the event to the lineage
     */
    public void finish(Assignment attempt, Runnable event) {
        if (!replica.active()) {
            event.run();
            return;
        }
        AttemptLog log = executing.remove(attempt.run());
        if (log == null) {
            // This node has restarted, or has taken over the run.
            sync();
            log = AttemptLog.whole(home, attempt, barn.node());
        }
        event.run();
        if (!prepared.remove(attempt.run())) {
            // The run may have committed before files were replicated.
            offer(rows(attempt.run()).stream().filter(Files::exists).toList());
        }
        List<Path> files = new ArrayList<>(log.store());
        Stream.of(lineage(attempt), PartFile.of(FileKind.LINEAGE.in(home), attempt.run()).path())
                .filter(Files::exists)
                .forEach(files::add);
        try {
            publish(files, attempt);
        } catch (RuninkException e) {
            if (!superseded(e)) {
                offer(files);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Publishes the logs of an attempt that stops here without ending the run. Idempotent. */
    public void leave(Assignment attempt) {
        prepared.remove(attempt.run());
        AttemptLog log = executing.remove(attempt.run());
        if (log != null) {
            offer(log.store());
        }
    }

    /** Deletes the rows of runs that end without a commit. Their node may be lost, so all do it. */
    public void follow(BarnRecord record) {
        if (record instanceof BarnRecord.RunEnded ended && ended.status() != RunStatus.COMPLETED) {
            // The Barn's watch thread must not call back into the Barn.
            Thread.startVirtualThread(() -> withdraw(ended.run()));
        }
    }

    private void withdraw(String id) {
        try {
            BarnImage image = replica.active() ? barn.image() : BarnImage.EMPTY;
            RunRecord run = image.runs().get(id);
            if (run != null
                    && !Facts.restricts(barn.node(), image)
                    && (run.status() == RunStatus.CANCELLED || run.publications().isEmpty())) {
                sync();
                if (delete(rows(id))) {
                    replica.publish(rows(id));
                }
            }
        } catch (RuninkException e) {
            LOG.warn("the files of run '{}' are not deleted yet: {}", id, e.getMessage());
        }
    }

    /** Publishes files under an attempt's token, and retries while the Barn has no leader. */
    public void publish(List<Path> files, Assignment attempt) throws InterruptedException {
        for (int failures = 0; ; Thread.sleep(PAUSE)) {
            try {
                replica.publish(files, attempt.run(), attempt.token());
                return;
            } catch (RuninkException e) {
                if (superseded(e) || (hasLeader() && ++failures == ATTEMPTS)) {
                    throw e;
                }
                LOG.warn("retrying the publication of the run's files: {}", e.getMessage());
            }
        }
    }

    private static boolean superseded(RuninkException error) {
        return error.problems().getFirst().code().equals(SUPERSEDED);
    }

    private boolean hasLeader() {
        try {
            var _ = barn.image();
            return true;
        } catch (RuninkException e) {
            return false;
        }
    }

    /** Publishes files without a token, so that the replica retries after a failure. */
    public void offer(List<Path> files) {
        try {
            replica.publish(files);
        } catch (RuninkException e) {
            LOG.warn("files of the run will be published later: {}", e.getMessage());
        }
    }

    /** Fetches the files that other nodes have published, as far as possible. */
    public void sync() {
        try {
            var _ = replica.sync();
        } catch (RuninkException e) {
            LOG.warn("the files of earlier attempts may be missing: {}", e.getMessage());
        }
    }

    private static boolean delete(List<Path> files) {
        boolean deleted = false;
        for (Path file : files) {
            try {
                deleted |= Files.deleteIfExists(file);
            } catch (IOException e) {
                LOG.warn("'{}' cannot be deleted: {}", file, e.toString());
            }
        }
        return deleted;
    }

    private List<Path> rows(String run) {
        return List.of(
                FileChunkRequest.Kind.REJECTED.in(home, run),
                FileChunkRequest.Kind.ORIGINS.in(home, run),
                FileKind.QUARANTINE.in(home).resolve(run + KeyTracking.EXTENSION));
    }

    /** Returns whether this home has lineage of a run. */
    public boolean hasLineage(Assignment attempt) {
        return Files.exists(lineage(attempt));
    }

    private Path lineage(Assignment attempt) {
        return FileChunkRequest.Kind.LINEAGE.in(home, attempt.run());
    }
}
