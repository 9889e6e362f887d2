package io.runink.acceptance;

import io.runink.tck.sharing.FixtureDirectory;
import io.runink.tck.sharing.SharedFixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The server that all test JVMs use at the same time: booting a kernel per command takes ten times
 * the CPU time. A {@link TestHerd} separates the contracts, secrets and lineage of a test from the
 * others. A class that changes anything outside its herds needs a {@link LeasedServer}.
 */
final class SharedServer {

    private SharedServer() {}

    /** Started on first use. */
    private static final class Started {

        static final Path HOME =
                owner(SharedFixtures.ofModule().get("plain", SharedServer::start)).home();
    }

    /** Returns a {@code runi} in the test's directory that uses this server. */
    static Runi in(Path folder) {
        return new Runi(folder).with("RUNINK_HOME", Started.HOME.toString());
    }

    /** Returns a {@code runi} in the workspace of a fixture's server. */
    static Runi owner(FixtureDirectory directory) {
        return new Runi(directory.path().resolve("workspace"))
                .with("XDG_CONFIG_HOME", directory.path().resolve("config").toString());
    }

    private static void start(FixtureDirectory directory) throws IOException {
        // Its capacity must suffice for the runs of several JVMs.
        int cores = 2 * Runtime.getRuntime().availableProcessors();
        String options = Runi.JAVA_OPTIONS + " -XX:ActiveProcessorCount=" + cores;
        start(directory, owner(directory).with("RUNINK_JAVA_OPTIONS", options));
    }

    /** Starts the server of a fixture. */
    static void start(FixtureDirectory directory, Runi owner, String... options)
            throws IOException {
        Files.createDirectory(owner.folder());
        directory.add(DedicatedServer.start(owner, options));
        // Scenarios that name no herd have this one, whatever others are defined.
        TestHerd.named("default", owner).apply();
    }
}
