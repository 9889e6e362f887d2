package io.runink.acceptance;

/**
 * A server with its own home, for a test that kills or restarts it, or that needs a special
 * environment. Each start counts against {@code .ci/server-budget.txt}.
 */
final class DedicatedServer implements AutoCloseable {

    private final Runi runi;

    /** Starts the server with the directory and environment of {@code runi}. */
    DedicatedServer(Runi runi) {
        this.runi = runi;
        start(runi);
    }

    /**
     * Starts a server, and returns its process ID. The engine processes that it starts inherit the
     * test JVM options.
     */
    static long start(Runi runi, String... options) {
        String java = runi.environment().getOrDefault("JDK_JAVA_OPTIONS", "");
        Runi.Result started =
                runi.with("JDK_JAVA_OPTIONS", java + " " + Runi.JAVA_OPTIONS)
                        .run(Trade.concat(options, "server", "start", "--json"))
                        .exits(0);
        runi.without("JDK_JAVA_OPTIONS");
        keepMoreSlices(runi);
        return started.json().required("pid").asLong();
    }

    /** Lets a server keep about 40 idle slices instead of 10, for tests with many pipelines. */
    static void keepMoreSlices(Runi runi) {
        runi.run("config", "set", "agent", "idle-slices-mib", "4096").exits(0);
    }

    @Override
    public void close() {
        runi.run("server", "stop");
    }
}
