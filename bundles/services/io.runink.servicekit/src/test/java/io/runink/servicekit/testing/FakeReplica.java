package io.runink.servicekit.testing;

import io.runink.api.node.HomeReplica;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** An active replica without other nodes. */
public final class FakeReplica implements HomeReplica {

    /** The files that cannot be copied to this node, relative to the home. */
    public final List<String> missing = new ArrayList<>();

    public final List<Path> published = new ArrayList<>();

    /** Runs at each synchronization, to deliver files. */
    public Runnable arrival = () -> {};

    @Override
    public boolean active() {
        return true;
    }

    @Override
    public List<String> sync() {
        arrival.run();
        return List.copyOf(missing);
    }

    @Override
    public void publish(Collection<Path> paths) {
        published.addAll(paths);
    }
}
