package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.tck.sharing.FixtureDirectory;
import io.runink.tck.sharing.SharedFixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/**
 * A cluster on loopback, which one class uses exclusively: the voter n1, and the workers n2 and n3.
 * All have the master key, and approvals require a second user. Closing restores it as it does a
 * {@link LeasedServer}. Stopped and drained workers return with the next lease.
 */
final class LeasedCluster implements AutoCloseable {

    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final SharedFixtures.Lease lease;

    private LeasedCluster(SharedFixtures.Lease lease) {
        this.lease = lease;
    }

    /** Waits until the cluster is free. */
    static LeasedCluster acquire() throws IOException {
        LeasedCluster cluster =
                new LeasedCluster(
                        SharedFixtures.ofModule().lease("cluster", 1, LeasedCluster::start));
        try {
            cluster.rejoin();
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    private static Runi owner(FixtureDirectory directory, String node) {
        return new Runi(directory.path().resolve(node))
                .with("XDG_CONFIG_HOME", directory.path().resolve("config").toString());
    }

    private static void start(FixtureDirectory directory) throws IOException {
        Runi first = owner(directory, NODES.getFirst());
        String invitation = first.home().resolve("barn/invitation.json").toString();
        for (String name : NODES) {
            Runi node = owner(directory, name);
            Files.createDirectory(node.folder());
            String[] identity = {"--name", name, "--listen", "127.0.0.1:" + Ports.free()};
            node.run(
                            name.equals(NODES.getFirst())
                                    ? Trade.concat(identity, "server", "init")
                                    : Trade.concat(
                                            identity,
                                            "server",
                                            "join",
                                            invitation,
                                            "--role=worker"))
                    .exits(0);
            ensureRunning(directory, node);
        }
        awaitReady(first);
        // Few slices here could be reused, and warming replacements costs more than it saves.
        CheapSlices.startOnDemand(first);
        ServerConfiguration.govern(first);
        ServerConfiguration.record(directory, first);
    }

    private static void ensureRunning(FixtureDirectory directory, Runi node) throws IOException {
        JsonNode status = node.run("server", "start", "--json").exits(0).json();
        directory.add(status.required("pid").asLong());
    }

    private static void awaitReady(Runi first) {
        Waits.await()
                .until(
                        () -> nodes(first).path("members").findValuesAsText("status"),
                        Collections.nCopies(NODES.size(), "ready")::equals);
    }

    private static JsonNode nodes(Runi first) {
        return first.run("nodes", "list", "--json").json();
    }

    /** Returns a {@code runi} for each node, with a new workspace below a directory. */
    List<Runi> in(Path root) throws IOException {
        for (String name : NODES) {
            Files.createDirectory(root.resolve(name));
        }
        return NODES.stream().map(it -> owner(lease.directory(), it).at(root.resolve(it))).toList();
    }

    private void rejoin() throws IOException {
        Runi first = owner(lease.directory(), NODES.getFirst());
        for (String name : NODES) {
            if (lease.directory().processes().size() < NODES.size()) {
                ensureRunning(lease.directory(), owner(lease.directory(), name));
            }
            first.run("nodes", "resume", name).exits(0);
        }
        awaitReady(first);
    }

    /** Starts a node that the test has stopped or killed, and waits until all nodes take runs. */
    void restart(Runi node) throws IOException {
        ensureRunning(lease.directory(), node);
        awaitReady(owner(lease.directory(), NODES.getFirst()));
    }

    @Override
    public void close() {
        Runi first = owner(lease.directory(), NODES.getFirst());
        lease.end(() -> {
            if (nodes(first).required("restrictedWorkers").asBoolean()) {
                first.run("nodes", "restrict", "--lift").exits(0);
            }
            ServerConfiguration.restore(lease.directory(), first);
        });
    }
}
