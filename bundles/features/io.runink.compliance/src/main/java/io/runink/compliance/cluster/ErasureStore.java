package io.runink.compliance.cluster;

import io.runink.api.node.HomeReplica;
import io.runink.service.provenance.Erasure;
import io.runink.support.home.HomeStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** Erases from files of the home, so that every node's copy is replaced. */
public record ErasureStore(HomeReplica replica) implements HomeStore {

    /** A change to files. */
    public interface Edit<T> {
        T apply() throws IOException;
    }

    /** An inspection of files. */
    public interface Check {
        void run() throws IOException;
    }

    /** Overwrites the matching words of a file, and returns a count. */
    public interface Redactor {
        int mask(Path file, Predicate<String> personal) throws IOException;
    }

    /** In a cluster, a newer request without a key may be one that another node is storing. */
    private static final Duration STORING = Duration.ofMinutes(10);

    /** The text that only another node can erase, and the topic on which it does. */
    public record PeerText(String directory, String topic) {}

    /** See {@link HomeReplica#change}. */
    public <T> T change(Path file, Edit<T> edit) throws IOException {
        try {
            return replica.change(
                    List.of(file),
                    () -> {
                        try {
                            return edit.apply();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Masks a file. In a cluster it is searched first: most have no match, and a change is costly.
     */
    public int mask(Path file, Predicate<String> personal, Redactor redactor) throws IOException {
        boolean[] found = {!replica.active()};
        if (replica.active()) {
            redactor.mask(
                    file,
                    word -> {
                        found[0] |= personal.test(word);
                        return false;
                    });
        }
        return found[0] ? change(file, () -> redactor.mask(file, personal)) : 0;
    }

    public PeerText peerText() {
        return replica.active()
                ? new PeerText("logs", TextErasure.TOPIC)
                : new PeerText("logs/runs", OutputErasure.TOPIC);
    }

    /** Returns the unreached places that leave an erasure unfinished. Older nodes cannot resume. */
    public List<Erasure.Left> awaited(List<Erasure.Left> unreached) {
        return replica.active() ? unreached : List.of();
    }

    /** Returns the time after which another node may still be storing the key of a request. */
    public Instant settled() {
        return replica.active() ? Instant.now().minus(STORING) : Instant.MAX;
    }

    /**
     * Makes sure that this home has the rejected rows of all nodes.
     *
     * @param copies reports the replicated files that are missing
     */
    public void gather(ClusterSearch nodes, ClusterSearch.LocalRuns runs, Check copies)
            throws IOException {
        if (replica.active()) {
            copies.run();
            nodes.confirm(replica, runs);
        } else {
            nodes.synchronize(runs);
        }
    }
}
