package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.tck.sharing.FixtureDirectory;
import io.runink.tck.sharing.SharedFixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A running server with HTTP, which one class uses exclusively. The class may change plugins and
 * settings, and may leave deployments behind. Closing restores the server, and fails if it then
 * differs from a new one.
 *
 * <p>Herds cannot be removed, so each class must use herd names that no other class uses.
 */
final class LeasedServer implements AutoCloseable {

    /** With three test JVMs, a class seldom waits for one of two. */
    private static final int INSTANCES = 2;

    /** Only these servers resolve the names in example.org. */
    private static final String HOSTS = "127.0.0.1 localhost db.example.org other.example.org\n";

    private static final String[] HTTP = {"--http", "127.0.0.1:0", "--http-base", "/x"};

    private final SharedFixtures.Lease lease;
    private final Runi owner;

    private LeasedServer(SharedFixtures.Lease lease) {
        this.lease = lease;
        this.owner = SharedServer.owner(lease.directory());
    }

    /** Waits until a server is free. */
    static LeasedServer acquire() {
        return new LeasedServer(
                SharedFixtures.ofModule().lease("leased", INSTANCES, it -> start(it, false)));
    }

    /**
     * Waits for the server on which a class may apply policies. The first policy of a home, even
     * one without rules, makes all approvals require a second user. It cannot be removed.
     */
    static LeasedServer governed() {
        return new LeasedServer(
                SharedFixtures.ofModule().lease("governed", 1, it -> start(it, true)));
    }

    private static void start(FixtureDirectory directory, boolean governed) throws IOException {
        // A Spark driver inherits the file, and must resolve the name of its machine.
        String machine = Files.readString(Path.of("/proc/sys/kernel/hostname"));
        Files.writeString(directory.path().resolve("hosts"), HOSTS + "127.0.0.1 " + machine);
        Runi owner = starter(directory);
        SharedServer.start(directory, owner, HTTP);
        if (governed) {
            ServerConfiguration.govern(owner);
        }
        ServerConfiguration.record(directory, owner);
    }

    private static Runi starter(FixtureDirectory directory) {
        return SharedServer.owner(directory)
                .with(
                        "JDK_JAVA_OPTIONS",
                        "-Djdk.net.hosts.file=" + directory.path().resolve("hosts"));
    }

    /** Stops and starts the server, which counts against the budget of starts. */
    void restart() throws IOException, InterruptedException {
        List<Long> below = Footprint.below(pid());
        owner.run("server", "stop").exits(0);
        assertThat(ReusedSlices.surviving(below)).as("slices after the server's stop").isEmpty();
        lease.directory().add(DedicatedServer.start(starter(lease.directory()), HTTP));
    }

    /** Returns a {@code runi} in the test's directory that uses this server. */
    Runi in(Path folder) {
        return owner.at(folder);
    }

    /**
     * Returns a {@code runi} in the server's own workspace, which has the files of remote users.
     */
    Runi workspace() {
        return in(owner.folder());
    }

    /** Returns the address of the console. It has a base path, as behind a proxy. */
    String url() {
        return owner.run("server", "status", "--json").exits(0).json().required("http").asText();
    }

    long pid() {
        return lease.directory().processes().getFirst().pid();
    }

    @Override
    public void close() {
        lease.end(() -> {
            assertThat(lease.directory().processes()).as("the leased server").hasSize(1);
            ServerConfiguration.restore(lease.directory(), owner);
        });
    }
}
