package io.runink.tck.sharing;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts servers once for all test JVMs of a module. The first JVM that needs a fixture starts it,
 * and the last JVM that exits stops all of them. The JVMs coordinate through file locks, which the
 * operating system releases even if a JVM is killed.
 */
public final class SharedFixtures {

    /** Longer than any class takes on a slow machine, also with {@code -Plong}. */
    private static final Duration LEASE_WAIT_MAX = Duration.ofHours(5);

    private static final Duration POLL = Duration.ofMillis(100);

    private static final String STARTING = "fixture-starting";

    private static final String IN_USE = "fixture-in-use";

    /** Has the locks, and a link to the directory of each fixture that is running. */
    private final Path registry;

    /** Each JVM has a shared lock on this file. */
    private final FileChannel users;

    private final FileLock membership;

    /** Closing any channel of a file releases the JVM's lock, so these are not opened again. */
    private final Set<String> leased = new HashSet<>();

    /** Starts the processes of a fixture, and adds each to its directory. */
    public interface Starter {
        void start(FixtureDirectory directory) throws Exception;
    }

    private static final class Module {

        static final SharedFixtures FIXTURES = join();

        private static SharedFixtures join() {
            SharedFixtures fixtures = new SharedFixtures(Path.of("target", "fixtures"));
            Runtime.getRuntime().addShutdownHook(new Thread(fixtures::leave));
            return fixtures;
        }
    }

    /** Returns the fixtures of the module whose tests this JVM runs. */
    public static SharedFixtures ofModule() {
        return Module.FIXTURES;
    }

    SharedFixtures(Path registry) {
        this.registry = registry.toAbsolutePath();
        try {
            Files.createDirectories(registry);
            try (FileChannel _ = locked("membership")) {
                users = open("users");
                // A build that was killed has left its fixtures running.
                stopIfAlone();
                membership = users.lock(0, Long.MAX_VALUE, true);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void leave() {
        try (FileChannel _ = locked("membership");
                users) {
            membership.release();
            stopIfAlone();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void stopIfAlone() throws IOException {
        try (FileLock alone = users.tryLock();
                Stream<Path> files = Files.list(registry)) {
            if (alone != null) {
                stop(files.filter(Files::isSymbolicLink).toList());
            }
        }
    }

    private static void stop(List<Path> links) throws IOException {
        List<FixtureDirectory> directories = new ArrayList<>();
        for (Path link : links) {
            directories.add(new FixtureDirectory(Files.readSymbolicLink(link)));
        }
        FixtureDirectory.delete(directories);
        for (Path link : links) {
            Files.delete(link);
        }
    }

    /** Stops a fixture that has a marker although its lock was free, because a JVM was killed. */
    private static boolean stopIfAbandoned(Path link, String marker) throws IOException {
        boolean abandoned = Files.exists(link.resolve(marker));
        if (abandoned) {
            stop(List.of(link));
        }
        return abandoned;
    }

    /**
     * Returns a fixture that tests use concurrently, after starting it if necessary.
     *
     * @param name lowercase letters, digits and hyphens
     */
    public synchronized FixtureDirectory get(String name, Starter starter) {
        Path link = registry.resolve(name);
        try (FileChannel _ = locked(name + ".start")) {
            if (!Files.isSymbolicLink(link) || stopIfAbandoned(link, STARTING)) {
                FixtureDirectory directory = FixtureDirectory.create(name);
                Path marker = Files.createFile(directory.path().resolve(STARTING));
                Files.createSymbolicLink(link, directory.path());
                try {
                    starter.start(directory);
                    Files.delete(marker);
                } catch (Exception | AssertionError e) {
                    stop(List.of(link));
                    throw new IllegalStateException("fixture '" + name + "' did not start", e);
                }
            }
            return new FixtureDirectory(Files.readSymbolicLink(link));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits until an instance of a fixture is free, and returns it for exclusive use.
     *
     * @param instances the limit. Another instance starts only if all earlier ones are in use
     */
    public Lease lease(String name, int instances, Starter starter) {
        long deadline = System.nanoTime() + LEASE_WAIT_MAX.toNanos();
        try {
            while (System.nanoTime() - deadline < 0) {
                for (int i = 1; i <= instances; i++) {
                    Lease lease = tryLease(name + "-" + i, starter);
                    if (lease != null) {
                        return lease;
                    }
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalStateException("no instance of fixture '" + name + "' became free");
    }

    private synchronized @Nullable Lease tryLease(String name, Starter starter) throws IOException {
        if (leased.contains(name)) {
            throw new IllegalStateException("an earlier test has not returned '" + name + "'");
        }
        FileChannel channel = open(name + ".lease");
        try {
            if (channel.tryLock() == null) {
                return null;
            }
            stopIfAbandoned(registry.resolve(name), IN_USE);
            Lease lease = new Lease(name, channel, get(name, starter));
            Files.createFile(lease.directory.path().resolve(IN_USE));
            leased.add(name);
            return lease;
        } finally {
            if (!leased.contains(name)) {
                channel.close();
            }
        }
    }

    private FileChannel open(String name) throws IOException {
        return FileChannel.open(registry.resolve(name + ".lock"), CREATE, READ, WRITE);
    }

    private FileChannel locked(String name) throws IOException {
        FileChannel channel = open(name);
        channel.lock();
        return channel;
    }

    /** The exclusive use of a fixture. */
    public final class Lease {

        private final String name;
        private final FileChannel lock;
        private final FixtureDirectory directory;

        private Lease(String name, FileChannel lock, FixtureDirectory directory) {
            this.name = name;
            this.lock = lock;
            this.directory = directory;
        }

        public FixtureDirectory directory() {
            return directory;
        }

        /**
         * Returns the fixture.
         *
         * @param restore restores the fixture and verifies the result. If it throws, the fixture is
         *     stopped, so that the next lease gets a new one
         */
        public void end(Runnable restore) {
            boolean restored = false;
            try {
                restore.run();
                restored = true;
            } finally {
                release(restored);
            }
        }

        private void release(boolean restored) {
            synchronized (SharedFixtures.this) {
                leased.remove(name);
                try (lock) {
                    if (restored) {
                        Files.delete(directory.path().resolve(IN_USE));
                    } else {
                        stop(List.of(registry.resolve(name)));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }
}
