package io.runink.agent.commit;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.Problem;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SinkTask;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the staged data of attempts whose runs have ended or restarted without them. The Barn
 * never commits such an attempt, so this is safe even if its node is still running.
 */
public final class AttemptSweeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AttemptSweeper.class);

    private static final Duration INTERVAL = Duration.ofSeconds(15);

    /** The longest pause between two tries, in sweeps. Each try starts a slice. */
    private static final int SWEEPS_MAX = 64;

    private static final int HEAD_START_SWEEPS = 3;

    private final Barn barn;
    private final UndoLog undo;
    private final SinkFinisher sinks;
    private final Predicate<String> active;
    private final Supplier<@Nullable NodeLink> link;
    private final Thread thread =
            Thread.ofPlatform().name("attempt-sweeper").daemon().unstarted(this::repeat);

    /** The number of sweeps that have found each leftover. */
    private final Map<String, Integer> sweeps = new HashMap<>();

    /**
     * Creates the sweeper of a node.
     *
     * @param active tests whether this node is still working on a run
     */
    public AttemptSweeper(
            Barn barn,
            UndoLog undo,
            SinkFinisher sinks,
            Predicate<String> active,
            Supplier<@Nullable NodeLink> link) {
        this.link = link;
        this.barn = barn;
        this.undo = undo;
        this.sinks = sinks;
        this.active = active;
    }

    /** Starts sweeping, unless the home is standalone. */
    public void start() {
        if (!barn.alone()) {
            thread.start();
        }
    }

    private void repeat() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(INTERVAL);
                try {
                    sweep();
                } catch (IOException | RuntimeException e) {
                    LOG.info("earlier attempts cannot be cleaned up now: {}", e.getMessage());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the staging names that open runs use, or will use when they are placed again. */
    static Set<String> live(BarnImage image) {
        Set<String> names = new HashSet<>();
        for (RunRecord run : image.runs().values()) {
            if (!run.status().ended()) {
                Assignment assignment = image.assignments().get(run.run());
                names.add(assignment == null ? run.run() : assignment.stagingName());
            }
        }
        return names;
    }

    void sweep() throws IOException, InterruptedException {
        if (!undo.shared()) {
            return;
        }
        Map<String, Assignment> entries = new HashMap<>();
        // A worker cannot open the vault's secrets for an ended run. It tries each of its own
        // attempts once, and then leaves it to the voters.
        Stream.concat(
                        undo.runs().stream(),
                        worker() ? Stream.empty() : undo.replicatedRuns().stream())
                .forEach(it -> entries.put(it.stagingName(), it));
        Set<String> names = new HashSet<>(entries.keySet());
        names.addAll(undo.rows().runs());
        if (!worker()) {
            names.addAll(undo.rows().replicated().runs());
        }
        sweeps.keySet().retainAll(names);
        if (names.isEmpty()) {
            return;
        }
        // Read after the files, so that it contains the assignment of each of them.
        BarnImage image = barn.image();
        names.removeAll(live(image));
        names.forEach(undo::removeRows);
        for (String name : names) {
            Assignment entry = entries.get(name);
            if (entry == null || active.test(entry.run()) || !due(entry, image)) {
                continue;
            }
            List<Problem> problems = undo.undo(entry, sinks, tasks(entry, image));
            if (!problems.isEmpty()) {
                LOG.warn("attempt '{}' cannot be undone yet: {}", name, problems);
                undo.handOver(entry);
            }
        }
    }

    /** A run that has failed with publications was committed, and then discarded. */
    private static List<SinkTask> tasks(Assignment entry, BarnImage image) {
        RunRecord run = image.runs().get(entry.run());
        return run != null && run.status() == RunStatus.FAILED
                ? SinkFinisher.discards(entry, run.publications())
                : SinkFinisher.aborts(entry);
    }

    private boolean worker() {
        NodeLink nodes = link.get();
        return nodes != null && !nodes.voters().contains(barn.node());
    }

    /**
     * Counts a sweep, and backs off exponentially. The first is skipped, because a run removes its
     * entry just after it has ended. The attempt's node gets a head start unless it is lost.
     */
    private boolean due(Assignment entry, BarnImage image) {
        int count = sweeps.merge(entry.stagingName(), 1, Integer::sum);
        NodeState node = image.nodes().get(entry.agent());
        boolean first =
                entry.agent().equals(barn.node())
                        || node == null
                        || node.status() == NodeState.Status.LOST;
        return count > (first ? 1 : HEAD_START_SWEEPS)
                && (Integer.bitCount(count) == 1 || count % SWEEPS_MAX == 0);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
