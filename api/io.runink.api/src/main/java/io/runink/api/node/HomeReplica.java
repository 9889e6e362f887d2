package io.runink.api.node;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Replicates governance files, such as contracts, lineage and rejected rows, to the home of every
 * node. Components read and write their own home as usual: they publish after writing, and
 * synchronize before reading. If the replica is not {@link #active}, the methods do nothing.
 *
 * <p>A path in a replicated directory of the home may be a file, a directory, which stands for all
 * files below it, or absent, which deletes it on every node. Other paths are ignored.
 */
public interface HomeReplica {

    /** The replica of a standalone home. */
    HomeReplica NONE = new HomeReplica() {};

    /** Returns whether files are replicated: false if standalone, or while any node is older. */
    default boolean active() {
        return false;
    }

    /**
     * Applies all published changes to this home. Waits a few seconds at most.
     *
     * @return the files that are not current here, relative to the home; results that depend on
     *     them are incomplete
     */
    default List<String> sync() {
        return List.of();
    }

    /**
     * Returns whether the files of a directory are current. Unlike {@link #sync}, it does not wait
     * for other files.
     *
     * @param directory relative to the home
     */
    default boolean isCurrent(String directory) {
        return sync().stream().noneMatch(it -> it.startsWith(directory + "/"));
    }

    /**
     * Publishes files that are written once or by one node. Returns when a majority of the voting
     * nodes has synced them and the Barn lists them. If they cannot be copied, this method throws,
     * and the node retries in the background.
     */
    default void publish(Collection<Path> paths) {}

    /**
     * Publishes the files of one attempt of a run, replacing those of earlier attempts. If another
     * attempt owns the run, this method throws and the local files are reverted.
     */
    default void publish(Collection<Path> paths, String run, long token) {}

    /**
     * Reads, changes and publishes files that several nodes may change. If the change throws or is
     * not published, the local files are reverted.
     *
     * @param change the action that rewrites or deletes the files in this home
     * @throws io.runink.api.error.RuninkException if a file is not current here, or another node
     *     changed it concurrently
     */
    default <T> T change(Collection<Path> paths, Supplier<T> change) {
        return change.get();
    }

    /**
     * Makes every node apply all published changes.
     *
     * @return the nodes that did not confirm, and may still have replaced or deleted files
     */
    default List<String> confirm() {
        return List.of();
    }
}
