package io.runink.lineage.delivery;

import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.support.AtomicFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares each node's {@link DeliveryProgress} for one catalog as a replicated file, so that a new
 * leader continues where others stopped.
 */
final class SharedProgress {

    private static final Logger LOG = LoggerFactory.getLogger(SharedProgress.class);

    /** The file has a line per run. If the leader is lost, the events of this time are repeated. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final String ENDING = ".offsets";

    private final Path own;
    private final Path directory;
    private final Path copy;
    private final HomeReplica replica;
    private final InstantSource clock;
    private final Map<String, Long> places = new HashMap<>();

    /** The modification time at which each file was last read or copied. */
    private final Map<File, Long> seen = new HashMap<>();

    private Instant next = Instant.MIN;

    /**
     * Creates the instance of one node.
     *
     * @param own this node's progress file, which is not replicated
     * @param directory the replicated directory for the copies of all nodes
     */
    SharedProgress(
            Path own, Path directory, String node, HomeReplica replica, InstantSource clock) {
        this.own = own;
        this.directory = directory;
        this.copy = directory.resolve(node + ENDING);
        this.replica = replica;
        this.clock = clock;
    }

    long place(String run) {
        return places.getOrDefault(run, 0L);
    }

    /** Waits for the published offsets. Missing ones only cause repeated events. */
    void await() {
        try {
            var _ = replica.sync();
        } catch (RuninkException e) {
            LOG.debug("the offsets of other nodes may be outdated", e);
        }
    }

    /** Reads the copies that have changed. */
    void refresh() throws IOException {
        for (File file :
                Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of).toList()) {
            if (file.getName().endsWith(ENDING) && changed(file)) {
                DeliveryProgress.read(file.toPath(), (run, at) -> places.merge(run, at, Math::max));
            }
        }
    }

    /** Publishes this node's progress if it has changed, at most once per interval. */
    void publish() throws IOException {
        if (clock.instant().isBefore(next) || !changed(own.toFile())) {
            return;
        }
        next = clock.instant().plus(INTERVAL);
        Files.createDirectories(directory);
        AtomicFiles.writeUnsynced(copy, Files.readAllBytes(own));
        try {
            replica.publish(List.of(copy));
        } catch (RuninkException e) {
            LOG.debug("the offsets will be published later", e);
        }
    }

    private boolean changed(File file) {
        long modified = file.lastModified();
        return modified != 0 && !Long.valueOf(modified).equals(seen.put(file, modified));
    }
}
