package io.runink.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The server of several {@link GeneratedHistory histories}, and what can happen to its home. */
final class HistoryServer implements AutoCloseable {

    /** Happens in the middle of a {@link DatasetHistory}, and must change none of its results. */
    enum Disruption {
        NONE,
        /** The server is killed right after an event, while its triggered runs begin. */
        KILL,
        /** The home is replaced with its backup. */
        RESTORE,
        /** The lineage and the unused DAGs expire. */
        EXPIRY,
        /** Release 1.1.0 has played the first half. */
        UPGRADE;

        /** Each starts a server or waits for one, so most histories have none. */
        static Disruption of(int seed) {
            return switch (seed % 40) {
                case 7, 27 -> KILL;
                case 17 -> RESTORE;
                case 11, 31 -> EXPIRY;
                case 15 -> hasEarlierRelease() ? UPGRADE : NONE;
                default -> NONE;
            };
        }

        private static boolean hasEarlierRelease() {
            return Sample.LONG || System.getProperty(EARLIER_RELEASE) != null;
        }
    }

    /** The property that names a distribution of 1.1.0. */
    static final String EARLIER_RELEASE = "runink.eleventh";

    /** More than a new home retains lineage and DAGs. */
    private static final Duration EXPIRED = Duration.ofDays(100);

    private final Runi runi;
    private long pid;
    private int lineageDays = 90;

    HistoryServer(Runi runi) {
        this.runi = runi;
        pid = DedicatedServer.start(runi);
    }

    void installDrivers() throws Exception {
        runi.run("plugin", "install", JdbcIT.driver()).exits(0);
        runi.run("plugin", "install", JdbcIT.driver("com.mysql.cj.jdbc.Driver")).exits(0);
    }

    /** Returns the client of a workspace. */
    Runi at(Path folder) {
        return runi.at(folder).from(runi.installation()).overSocket();
    }

    /** Applies a disruption, and returns when the server accepts the commands of a client. */
    void apply(Disruption disruption, Runi client) throws IOException {
        switch (disruption) {
            case NONE -> {}
            case KILL -> kill();
            case RESTORE -> restore();
            case EXPIRY -> expire();
            case UPGRADE -> {
                runi.run("server", "stop").exits(0);
                client.from(Runi.distribution());
                pid = DedicatedServer.start(runi.from(Runi.distribution()));
            }
        }
    }

    private void kill() {
        ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
        server.destroyForcibly();
        Waits.await().until(() -> !server.isAlive());
        pid = DedicatedServer.start(runi);
    }

    private void restore() throws IOException {
        runi.run("barn", "backup", "home.backup").exits(0);
        runi.run("server", "stop").exits(0);
        runi.run("barn", "restore", "home.backup").exits(0);
        // As the manual says, erasures reach neither of these.
        Files.delete(runi.folder().resolve("home.backup"));
        for (Path file : filesIn("barn").reversed()) {
            if (runi.home().relativize(file).toString().startsWith("barn/former-")) {
                Files.delete(file);
            }
        }
        pid = DedicatedServer.start(runi);
    }

    private void expire() throws IOException {
        List<Path> lineage =
                filesIn("lineage").stream()
                        .filter(it -> it.endsWith("lineage/" + it.getFileName()))
                        .filter(Files::isRegularFile)
                        .toList();
        FileTime old = FileTime.from(Instant.now().minus(EXPIRED));
        for (Path file : Stream.concat(lineage.stream(), filesIn("dags").stream()).toList()) {
            Files.setLastModifiedTime(file, old);
        }
        // A changed limit is applied immediately.
        runi.run("config", "set", "retention", "lineage-days", "" + --lineageDays).exits(0);
        Waits.await().until(() -> lineage.stream().anyMatch(Files::notExists));
    }

    /** Returns the entries below a directory of the home, each after its parent. */
    private List<Path> filesIn(String directory) throws IOException {
        try (Stream<Path> all = Files.walk(runi.home().resolve(directory))) {
            return all.sorted(Comparator.naturalOrder()).toList();
        }
    }

    @Override
    public void close() {
        runi.run("server", "stop");
    }
}
