package io.runink.acceptance;

import io.runink.tck.sharing.FixtureDirectory;
import io.runink.tck.sharing.SharedFixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A {@link SparkCluster} on loopback, which one test uses exclusively. */
final class LeasedSpark implements AutoCloseable {

    private final Path home;
    private final SharedFixtures.Lease lease;

    /**
     * Waits until the cluster is free.
     *
     * @param folder receives the installation with which drivers start
     * @param settings additional lines of its {@code spark-defaults.conf}
     */
    LeasedSpark(Path folder, String settings) throws IOException {
        this.home = SparkCluster.install(folder, SparkCluster.LOOPBACK, settings);
        this.lease = SharedFixtures.ofModule().lease("spark", 1, LeasedSpark::start);
    }

    private static void start(FixtureDirectory directory) throws IOException {
        SparkCluster cluster = new SparkCluster(directory.path().resolve("spark"));
        directory.put("uri", cluster.uri());
        for (Process daemon : cluster.daemons()) {
            directory.add(daemon.pid());
        }
    }

    String uri() {
        return lease.directory().get("uri");
    }

    Path home() {
        return home;
    }

    /** Returns the current executor processes. */
    List<ProcessHandle> executors() {
        return lease.directory().processes().stream().flatMap(ProcessHandle::children).toList();
    }

    /** An application that is still running would occupy the workers' cores. */
    @Override
    public void close() {
        lease.end(() -> Waits.await().until(this::executors, List::isEmpty));
    }
}
