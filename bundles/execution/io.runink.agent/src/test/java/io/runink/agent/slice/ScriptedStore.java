package io.runink.agent.slice;

import io.runink.api.slice.Claim;
import io.runink.api.slice.SinkTask;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** An external system that scripted slices write to, with prepared and visible data. */
public final class ScriptedStore {

    public final SortedSet<String> prepared = new ConcurrentSkipListSet<>();
    public final Set<String> revoked = new ConcurrentSkipListSet<>();
    public final SortedSet<String> visible = new ConcurrentSkipListSet<>();

    /** Whether it is unreachable. */
    public volatile boolean down;

    /** Whether commits from the writing slice fail. */
    public volatile boolean refusesWriters;

    /** The number of slices that requested it to finish a write. */
    public volatile int asked;

    /** The token of the last of those requests. */
    public volatile long token;

    String prepare(String run, String node) {
        prepared.add(run + "-" + node);
        return run + "-" + node;
    }

    boolean commit(String what) {
        if (down || refusesWriters) {
            return false;
        }
        prepared.remove(what);
        visible.add(what);
        return true;
    }

    synchronized boolean finish(Claim claim) {
        asked++;
        token = claim.token();
        if (down) {
            return false;
        }
        for (SinkTask task : claim.tasks()) {
            Optional.ofNullable(task.revoked()).ifPresent(revoked::add);
            String what = task.prepared();
            if (what == null) {
                prepared.remove(claim.staging() + "-" + task.node());
            } else {
                prepared.remove(what);
                visible.add(what);
            }
        }
        return true;
    }
}
