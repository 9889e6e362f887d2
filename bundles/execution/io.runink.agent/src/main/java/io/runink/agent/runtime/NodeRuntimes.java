package io.runink.agent.runtime;

import io.runink.agent.command.ProgramLauncher;
import io.runink.agent.error.AgentError;
import io.runink.agent.log.RunOutput;
import io.runink.agent.runtime.store.RuntimeStore;
import io.runink.agent.runtime.store.RuntimeStore.BuildKey;
import io.runink.agent.scratch.ScratchDirectory;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.runtime.RuntimeDefinition;
import io.runink.api.runtime.RuntimeError;
import io.runink.api.runtime.RuntimeLock;
import io.runink.api.runtime.Runtimes;
import io.runink.support.Sha256;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds each runtime once, and retains it while it is used. A home has one kernel, so locks in
 * memory suffice.
 */
public final class NodeRuntimes implements Runtimes {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRuntimes.class);

    /** The key of the directories in which definitions are resolved. */
    private static final BuildKey LOCKING = new BuildKey("lock", "");

    private final RuntimeStore store;
    private final ProgramLauncher programs;
    private final Predicate<IsolationLevel> supported;
    private final InstantSource clock;

    /** One element for each use of a key. Guarded by this, like {@link #building}. */
    private final List<BuildKey> used = new ArrayList<>();

    private final Set<BuildKey> building = new HashSet<>();
    private volatile RuntimeSettings settings;

    /**
     * Creates the runtimes of a home.
     *
     * @param supported tests whether the machine provides an isolation level
     */
    public NodeRuntimes(
            Path home,
            ProgramLauncher programs,
            Predicate<IsolationLevel> supported,
            RuntimeSettings settings,
            InstantSource clock) {
        this.store = new RuntimeStore(home);
        this.programs = programs;
        this.supported = supported;
        this.settings = settings;
        this.clock = clock;
    }

    /** Protects runtimes from retention until it is closed. */
    public final class Lease implements AutoCloseable {
        private final List<BuildKey> keys = new ArrayList<>();

        private void add(BuildKey key) {
            synchronized (NodeRuntimes.this) {
                used.add(key);
                keys.add(key);
            }
        }

        @Override
        public void close() {
            if (keys.isEmpty()) {
                return;
            }
            try {
                keys.forEach(it -> store.touch(it, clock.instant()));
            } catch (RuninkException e) {
                LOG.warn("the use of a runtime was not recorded: {}", e.getMessage());
            }
            synchronized (NodeRuntimes.this) {
                keys.forEach(used::remove);
                keys.clear();
            }
            sweep();
        }
    }

    /** Applies settings to later builds. */
    public void configure(RuntimeSettings changed) {
        settings = changed;
    }

    /** Returns whether this node has a {@linkplain RuntimeLock#tool tool}. */
    public boolean has(String tool) {
        return new NodeTools(settings).find(tool).isPresent();
    }

    /**
     * Builds the runtimes that a run needs, and writes the builds' output to the run's.
     *
     * @param writer the node name of the output's files
     * @param cancelled tests whether the run was cancelled, which stops the build
     */
    public Lease prepare(
            Assignment assignment, DagArchive archive, String writer, BooleanSupplier cancelled)
            throws InterruptedException {
        Runnable check =
                () -> {
                    if (cancelled.getAsBoolean()) {
                        throw AgentError.CANCELLED.exception(
                                "run '" + assignment.run() + "' was cancelled",
                                "nothing was published");
                    }
                };
        Plan plan = assignment.plan();
        Lease lease = new Lease();
        try {
            for (RuntimeLock lock : RuntimeLock.in(archive)) {
                String stated = archive.dag().sources().get(RuntimeLock.file(lock.name()));
                // Programs and receipts rely on the digest that the DAG states.
                if (!Sha256.hex(lock.text()).equals(stated)) {
                    throw RuntimeLock.notCompiled(lock.name());
                }
                try (RunOutput output = new RunOutput(store.home(), assignment.run(), writer)) {
                    Consumer<String> lines = it -> output.line("runtime " + lock.name(), it);
                    build(lease, lock, plan.herd(), plan.isolation(), lines, check);
                }
            }
            return lease;
        } catch (RuntimeException | InterruptedException e) {
            lease.close();
            throw e;
        }
    }

    @Override
    public void build(RuntimeLock lock, Herd herd, Consumer<String> output)
            throws InterruptedException {
        try (Lease lease = new Lease()) {
            build(lease, lock, herd.name(), herd.isolation(), output, () -> {});
        }
    }

    private void build(
            Lease lease,
            RuntimeLock lock,
            String herd,
            IsolationLevel level,
            Consumer<String> output,
            Runnable check)
            throws InterruptedException {
        BuildKey key = BuildKey.of(Sha256.hex(lock.text()), herd, level);
        lease.add(key);
        NodeTools tools = new NodeTools(settings);
        tools.requireChannels(
                lock.name(),
                lock.conda().stream().map(it -> it.id().replaceFirst("(/[^/]+){2}$", "")).toList());
        if (lock.conda().isEmpty()) {
            // A virtual environment links to the system's Python, which an upgrade can remove.
            Path _ = tools.require(lock.name(), lock.tool());
        }
        if (!begin(key, output, check)) {
            return;
        }
        try {
            Path directory = store.create(key);
            try {
                output.accept("building the runtime, because this node does not have it yet");
                new RuntimeBuild(programs, settings, level, directory, output, check).install(lock);
                store.publish(key, lock.name(), directory);
            } finally {
                if (store.find(key).isEmpty()) {
                    new ScratchDirectory(directory).remove();
                }
            }
            if (store.find(key).isEmpty()) {
                throw RuntimeError.FAILED.exception(
                        "the packages of runtime '" + lock.name() + "' removed its directory",
                        "check the packages in its definition");
            }
            output.accept("the runtime is ready");
        } finally {
            synchronized (this) {
                building.remove(key);
                notifyAll();
            }
        }
    }

    /** Waits for another build of a key, and returns whether the caller must build it. */
    private boolean begin(BuildKey key, Consumer<String> output, Runnable check)
            throws InterruptedException {
        for (boolean first = true; store.find(key).isEmpty(); first = false) {
            synchronized (this) {
                if (store.find(key).isEmpty() && building.add(key)) {
                    return true;
                }
            }
            if (first) {
                output.accept("waiting for another build of the runtime");
            }
            check.run();
            await(key);
        }
        return false;
    }

    @SuppressWarnings("WaitNotInLoop") // The caller loops, and checks for cancellation.
    private synchronized void await(BuildKey key) throws InterruptedException {
        if (building.contains(key)) {
            wait(RuntimeBuild.POLL_MILLIS);
        }
    }

    @Override
    public RuntimeLock lock(RuntimeDefinition definition, Consumer<String> output)
            throws InterruptedException {
        IsolationLevel level =
                Stream.of(IsolationLevel.FULL, IsolationLevel.SANDBOX)
                        .filter(supported)
                        .findFirst()
                        .orElse(IsolationLevel.PROCESS);
        new NodeTools(settings).requireChannels(definition.name(), definition.channels());
        // Closing the lease removes the directory, which is never published.
        try (Lease lease = new Lease()) {
            lease.add(LOCKING);
            return new RuntimeBuild(
                            programs, settings, level, store.create(LOCKING), output, () -> {})
                    .resolve(definition);
        }
    }

    @Override
    public List<Built> built() {
        return store.built();
    }

    /** Removes unused runtimes, and what interrupted builds left. */
    public void sweep() {
        int days = settings.unusedDays();
        Instant before = days == 0 ? Instant.MIN : clock.instant().minus(Duration.ofDays(days));
        try {
            List<ScratchDirectory> unused;
            synchronized (this) {
                unused =
                        store.withdraw(
                                before, used.stream().map(BuildKey::text).toList()::contains);
            }
            unused.forEach(ScratchDirectory::remove);
        } catch (RuninkException e) {
            LOG.warn("cleanup of runtimes failed and will be retried: {}", e.getMessage());
        }
    }
}
