package io.runink.retention;

import io.runink.api.node.HomeReplica;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** An active replica that records which paths were changed. */
final class ChangedFiles implements HomeReplica {

    final List<Path> paths = new CopyOnWriteArrayList<>();

    @Override
    public boolean active() {
        return true;
    }

    @Override
    public <T> T change(Collection<Path> changed, Supplier<T> change) {
        paths.addAll(changed);
        return change.get();
    }
}
