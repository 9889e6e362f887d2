package io.runink.acceptance;

import java.nio.file.Path;

/**
 * A server with a home of its own, for the tests of one class: they may install plug-ins and add
 * engines, which those of the {@link SharedServer} may not.
 */
final class OwnServer implements AutoCloseable {

    private final Runi runi;

    /** Starts it in the folder of that {@code runi}, with its variables. */
    OwnServer(Runi runi) {
        this.runi = runi;
        runi.run("server", "start").exits(0);
    }

    /** {@code runi} in a folder of a test's own; this server answers its commands. */
    Runi in(Path folder) {
        return new Runi(folder).with("RUNINK_HOME", runi.home().toString());
    }

    @Override
    public void close() {
        runi.run("server", "stop");
    }
}
