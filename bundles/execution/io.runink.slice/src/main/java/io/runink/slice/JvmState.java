package io.runink.slice;

import io.runink.api.dag.Node;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.slice.host.GrantedSpill;
import io.runink.slice.host.SliceHostResolver;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Restores the global state of the JVM between claims. This protects against careless code. The
 * agent's release check, which code in the slice cannot influence, protects against hostile code.
 */
final class JvmState {

    /** The runtime's own threads are already ending, but may not be scheduled on a busy machine. */
    private static final Duration OWN_THREAD_TIMEOUT = Duration.ofSeconds(1);

    /** A plugin's thread may never end, in which case every run is delayed by this time. */
    private static final Duration OTHER_THREAD_TIMEOUT = Duration.ofMillis(50);

    /**
     * A full collection takes about 20 ms. It unloads the classes of earlier claims, and keeps
     * their garbage from making the whole heap resident.
     */
    private static final int CLAIMS_PER_COLLECTION = 25;

    /** After a claim of this duration, a collection costs at most 2%. */
    private static final Duration LONG_CLAIM = Duration.ofSeconds(1);

    private final List<Thread> threads;
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private int claims;

    private JvmState(List<Thread> threads) {
        this.threads = threads;
    }

    /** Records the state of a JVM that has run no plugin or user code. */
    static JvmState capture() {
        return new JvmState(platformThreads());
    }

    /** Prepares the restoration that follows a claim. */
    Restoration before(Claim claim) {
        return new Restoration(claim);
    }

    /** The state before one claim. */
    final class Restoration {

        private final Claim claim;
        private final long began = System.nanoTime();
        private final Locale locale = Locale.getDefault();

        /** Null without contract functions: a library may rely on a property that it set once. */
        private final @Nullable Properties properties;

        private Restoration(Claim claim) {
            this.claim = claim;
            boolean functions =
                    claim.slice().nodes().stream()
                            .map(claim.dag()::node)
                            .anyMatch(it ->
                                    it instanceof Node.Step step
                                            && step.work() instanceof Node.Work.Call);
            this.properties = functions ? (Properties) System.getProperties().clone() : null;
        }

        /** Restores the state, and returns false if the claim has left something running. */
        boolean restore() {
            SliceHostResolver.reset();
            claim.endpoints().stream()
                    .filter(it -> it.role() == Endpoint.Role.SPILL && !it.uri().isEmpty())
                    .forEach(it -> GrantedSpill.removeDirectories(Path.of(it.uri())));
            if (properties != null) {
                System.setProperties(properties);
            }
            Locale.setDefault(locale);
            TimeZone.setDefault(null);
            boolean quiescent =
                    threadsEnded() && usable(System.out, out) && usable(System.err, err);
            claims++;
            // The first claim is long because it loads and compiles the code.
            boolean lengthy = claims > 1 && System.nanoTime() - began > LONG_CLAIM.toNanos();
            if (quiescent && (lengthy || claims % CLAIMS_PER_COLLECTION == 0)) {
                System.gc();
            }
            return quiescent;
        }
    }

    /** Returns whether a standard stream has been neither replaced nor closed. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean usable(PrintStream current, PrintStream original) {
        original.flush();
        return current == original && !original.checkError();
    }

    private boolean threadsEnded() {
        long start = System.nanoTime();
        try {
            for (Thread thread : platformThreads()) {
                Duration timeout =
                        thread.getName().startsWith("runink-")
                                ? OWN_THREAD_TIMEOUT
                                : OTHER_THREAD_TIMEOUT;
                if (!threads.contains(thread)
                        && !pooled(thread)
                        && !thread.join(timeout.minusNanos(System.nanoTime() - start))) {
                    return false;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        ForkJoinPool pool = ForkJoinPool.commonPool();
        // Not awaitQuiescence, which would run a retained task in this thread.
        long deadline = System.nanoTime() + OTHER_THREAD_TIMEOUT.toNanos();
        while (!pool.isQuiescent() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return pool.isQuiescent() && pool.getDelayedTaskCount() == 0;
    }

    /** Returns whether a thread belongs to one of the JDK's own pools. */
    private static boolean pooled(Thread thread) {
        return thread.getClass().getPackageName().equals("jdk.internal.misc")
                || thread.getClass().getName().equals("java.util.concurrent.DelayScheduler")
                || (thread instanceof ForkJoinWorkerThread worker
                        && worker.getPool().equals(ForkJoinPool.commonPool()));
    }

    private static List<Thread> platformThreads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        // Threads that do not fit are omitted silently, so the array must be larger than needed.
        for (int size = 64; ; size *= 2) {
            Thread[] found = new Thread[size];
            int count = root.enumerate(found);
            if (count < size) {
                return Arrays.asList(found).subList(0, count);
            }
        }
    }
}
