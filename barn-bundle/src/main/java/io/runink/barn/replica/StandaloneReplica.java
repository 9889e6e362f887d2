package io.runink.barn.replica;

import io.runink.api.node.HomeReplica;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The replica of a standalone home. As in a cluster, changes of one file do not overlap. */
public final class StandaloneReplica implements HomeReplica {

    private final Map<Path, Thread> holders = new HashMap<>();

    @Override
    public <T> T change(Collection<Path> paths, Supplier<T> change) {
        List<Path> held = hold(paths.stream().map(it -> it.toAbsolutePath().normalize()).toList());
        try {
            return change.get();
        } finally {
            release(held);
        }
    }

    /** Returns the paths that no enclosing change of this thread holds already. */
    private synchronized List<Path> hold(List<Path> paths) {
        Thread self = Thread.currentThread();
        boolean interrupted = false;
        while (paths.stream().anyMatch(it -> !holders.getOrDefault(it, self).equals(self))) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            self.interrupt();
        }
        return paths.stream().filter(it -> holders.putIfAbsent(it, self) == null).toList();
    }

    private synchronized void release(List<Path> paths) {
        paths.forEach(holders::remove);
        notifyAll();
    }
}
