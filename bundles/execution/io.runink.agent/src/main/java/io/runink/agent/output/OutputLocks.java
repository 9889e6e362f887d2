package io.runink.agent.output;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Locks outputs, by file path or external URI, while runs commit. Commits to the same output are
 * serialized, so the later one replaces it completely. A run locks all of its outputs at once or
 * waits, which cannot deadlock.
 *
 * <p>A run is outstanding if it is committed but its outputs cannot be published yet, for example
 * because a directory is read-only. It retains its locks, and runs that need one of them fail,
 * since the cause may require manual repair.
 */
public final class OutputLocks {

    private final Map<String, String> owners = new HashMap<>();

    private final Set<String> outstanding = new HashSet<>();

    /**
     * Locks outputs for a commit, waiting until they are free.
     *
     * @return empty on success; otherwise, an outstanding run that has locked one of them
     */
    public synchronized Optional<String> lock(String run, Collection<String> outputs)
            throws InterruptedException {
        while (true) {
            Set<String> others = otherOwners(run, outputs);
            if (others.isEmpty()) {
                outputs.forEach(output -> owners.put(output, run));
                return Optional.empty();
            }
            Optional<String> blocking = others.stream().filter(outstanding::contains).findFirst();
            if (blocking.isPresent()) {
                return blocking;
            }
            wait();
        }
    }

    /** Returns another outstanding run that has locked one of the outputs, if any. */
    public synchronized Optional<String> outstanding(String run, Collection<String> outputs) {
        return otherOwners(run, outputs).stream().filter(outstanding::contains).findFirst();
    }

    private Set<String> otherOwners(String run, Collection<String> outputs) {
        Set<String> others = new HashSet<>();
        for (String output : outputs) {
            String other = owners.getOrDefault(output, run);
            if (!other.equals(run)) {
                others.add(other);
            }
        }
        return others;
    }

    /**
     * Marks a run as outstanding until it is unlocked. Also locks its outputs, which are not locked
     * yet if the run was committed before the agent started, or was held and then published.
     */
    public synchronized void markOutstanding(String run, Collection<String> outputs) {
        outputs.forEach(output -> owners.putIfAbsent(output, run));
        outstanding.add(run);
        notifyAll();
    }

    /** Unlocks the outputs of a finished run, after they were published or discarded. */
    public synchronized void unlock(String run) {
        owners.values().removeIf(run::equals);
        outstanding.remove(run);
        notifyAll();
    }
}
