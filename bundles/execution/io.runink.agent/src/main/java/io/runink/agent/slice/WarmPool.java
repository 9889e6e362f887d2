package io.runink.agent.slice;

import io.runink.api.barn.BarnRecord;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.ExpectedInput;
import io.runink.api.run.SlicePool;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.SliceMonitor;
import io.runink.spi.isolation.ReleaseCheck;
import io.runink.spi.isolation.SliceProcess;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the slices of all runs on this node: an idle one with the same {@link ReuseKey}, a spare
 * one that was started in advance, or a new one. A slice that was bound to one herd never serves
 * another. In a server, a thread starts spare slices and terminates those that are not needed.
 */
public final class WarmPool implements SlicePool, SliceMonitor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WarmPool.class);

    private static final long MAINTENANCE_MILLIS = 1_000;

    /** The polling interval while replacements wait for active runs. */
    private static final long WAITING_MILLIS = 50;

    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    /** The limit on slices that warm up concurrently; more would only compete for CPU. */
    private static final int WARMING_MAX = Math.max(2, PROCESSORS);

    /** A warm-up takes seconds, but much longer at the low priority of an idle slice. */
    private static final long WARM_SECONDS_MAX = 300;

    /** How often idle slices are checked for having woken themselves up. */
    private static final Duration INSPECTION = Duration.ofMinutes(1);

    /** How long closing and retiring wait for slices that are starting or working. */
    private static final Duration CLOSING_MAX = Duration.ofSeconds(10);

    private final SliceLauncher starter;
    private final Clock clock;
    private final PoolMemory memory;
    private final LiveProcesses processes;
    private final SpareSlices spares = new SpareSlices();
    private final IdleSlices<PooledSlice> idle = new IdleSlices<>();

    private final Thread maintenance =
            Thread.ofPlatform().daemon().name("slice-pool").unstarted(this::maintain);
    private final PoolCounters counters = new PoolCounters();
    private Set<String> installed = Set.of();
    private Instant inspected = Instant.EPOCH;
    private boolean closed;

    /** Creates a pool. Until it is {@linkplain #start started}, it terminates no unused slice. */
    public WarmPool(SliceLauncher starter, Clock clock, PoolMemory memory) {
        this.starter = starter;
        this.clock = clock;
        this.memory = memory;
        this.processes = new LiveProcesses(starter, clock, this::discard);
    }

    /** Starts the maintenance, for a kernel that serves more than one command. */
    public void start() {
        maintenance.start();
    }

    @Override
    public synchronized void prepare(
            List<SlicePlan> slices, IsolationLevel isolation, long inputBytes) {
        // An in-process slice starts instantly, and cannot be stopped while unclaimed.
        if (closed
                || isolation == IsolationLevel.NONE
                || processes.stream().findAny().isPresent()) {
            return;
        }
        for (SlicePlan slice : slices) {
            SliceLauncher.Shape shape =
                    starter.shape(slice, isolation, SliceJvm.Pace.of(slice, inputBytes), List.of());
            spares.add(new Kind("", shape), processes.launch(shape, ""));
        }
    }

    /**
     * Returns one slice for each request, in the same order.
     *
     * @param inputBytes the input size, or {@link ExpectedInput#UNKNOWN}
     * @param lock the run's plugin builds, as listed in its record
     */
    public synchronized List<PooledSlice> take(
            List<SliceRequest> requests, SliceDemand demand, long inputBytes, List<String> lock) {
        Assignment run = demand.assignment();
        String herd = run.plan().herd();
        IsolationLevel isolation = run.plan().isolation();
        boolean keeps = memory.budgetBytes().getAsLong() > 0 && isolation != IsolationLevel.NONE;
        Map<Kind, Integer> taken = new HashMap<>();
        Set<Kind> missed = new HashSet<>();
        List<PooledSlice> given = new ArrayList<>();
        for (SliceRequest request : requests) {
            SlicePlan plan = request.plan();
            SliceLauncher.Shape shape =
                    starter.shape(plan, isolation, SliceJvm.Pace.of(plan, inputBytes), lock);
            Kind kind = new Kind(herd, shape);
            Optional<ReuseKey> key = keeps ? demand.key(request, shape) : Optional.empty();
            Optional<PooledSlice> found = key.flatMap(this::resumed).or(() -> spares.take(kind));
            Set<String> logs = demand.consumers(plan);
            processes.terminate(idle.remove(it -> it.slice().retains(held -> held.blocks(logs))));
            // Engine slices are not pooled, because they have nothing to warm up.
            if (plan.engine() == null) {
                counters.claim(found);
            }
            if (plan.engine() == null && key.isEmpty()) {
                taken.merge(kind, 1, Integer::sum);
            }
            if (found.filter(PooledSlice::parked).isEmpty()) {
                missed.add(kind);
            }
            PooledSlice slice = found.orElseGet(() -> processes.launch(shape, herd));
            // A slice for large inputs retains its own key when it serves a small one. An
            // interrupted warm-up leaves threads behind.
            ReuseKey next = slice.warming() ? null : slice.key().or(() -> key).orElse(null);
            given.add(slice.claimed(herd, run.run(), plan.name(), next));
        }
        if (keeps && demand.spares() && inputBytes >= 0 && !taken.isEmpty()) {
            spares.used(taken, missed, System.nanoTime());
            notifyAll();
        }
        processes.terminate(evicted());
        return given;
    }

    /** Takes an idle slice and lets it continue. One that cannot is skipped. */
    private Optional<PooledSlice> resumed(ReuseKey key) {
        processes.terminate(idle.remove(it -> key.supersedes(it.key())));
        Optional<PooledSlice> found = idle.take(key, clock.instant());
        while (found.isPresent() && !found.get().resume()) {
            processes.terminate(List.of(found.get()));
            found = idle.take(key, clock.instant());
        }
        return found;
    }

    /** Starts a new slice to replace one that could not accept its claim. */
    public synchronized PooledSlice replace(
            PooledSlice broken, SlicePlan slice, String herd, String run) {
        counters.fallback();
        return processes
                .launch(broken.shape(), herd)
                .claimed(herd, run, slice.name(), broken.key().orElse(null));
    }

    /** Takes back a slice of a successful run, and terminates it unless it can be reused. */
    void release(PooledSlice slice, ReleaseCheck check) {
        List<PooledSlice> surplus = new ArrayList<>();
        synchronized (this) {
            Optional<ReuseKey> key = slice.key();
            if (!check.passed()) {
                String finding = String.join("; ", check.findings());
                LOG.info("slice '{}' is not reused: {}", slice.name(), finding);
                counters.failedCheck(finding);
                // Its replacement will probably fail too, so start that in advance.
                spares.used(
                        Map.of(new Kind(slice.herd(), slice.shape()), 1),
                        Set.of(),
                        System.nanoTime());
            }
            if (closed || key.isEmpty() || !check.passed() || slice.ended()) {
                surplus.add(slice);
            } else {
                Instant now = clock.instant();
                slice.idle();
                idle.add(
                        new IdleSlices.Entry<>(
                                slice,
                                key.get(),
                                check.retainedBytes(),
                                slice.claims(),
                                slice.since(),
                                now));
                surplus.addAll(idle.remove(it -> it.expired(now)));
                surplus.addAll(evicted());
            }
        }
        surplus.forEach(PooledSlice::close);
    }

    /** Removes the idle slices that exceed the budget, or that occupy the memory of runs. */
    private List<PooledSlice> evicted() {
        if (idle.bytes() == 0) {
            return List.of();
        }
        long assigned =
                processes.stream()
                        .filter(PooledSlice::working)
                        .mapToLong(it -> it.shape().resources().memoryBytes())
                        .sum();
        long free = memory.capacityBytes().getAsLong() - assigned;
        return idle.evict(Math.min(memory.budgetBytes().getAsLong(), free) - spares.bytes());
    }

    /** Retires the slices that a change in the Barn has made obsolete. */
    public synchronized void follow(BarnRecord change) {
        switch (change) {
            case BarnRecord.HerdPut it -> {
                processes.terminate(retired(it.herd().name()));
                if (it.herd().reusesSlices()) {
                    processes.terminate(spares.forget(it.herd().name()));
                }
            }
            // A check replaces its substitute keys between runs, which changes only the reuse key
            // of the slices that have them. The command's end terminates those.
            case BarnRecord.SecretPut _ when starter.inTemporaryHome() -> {}
            case BarnRecord.SecretPut it -> processes.terminate(retired(it.herd()));
            case BarnRecord.SecretRemoved it -> processes.terminate(retired(it.herd()));
            case BarnRecord.PolicyPut _, BarnRecord.Compacted _ ->
                    processes.terminate(retired(_ -> true));
            case BarnRecord.DeploymentPut _,
                    BarnRecord.DeploymentRemoved _,
                    BarnRecord.Assigned _ ->
                    processes.terminate(retired(it -> it.retains(held -> held.endedBy(change))));
            default -> {}
        }
    }

    private List<PooledSlice> retired(String herd) {
        return retired(it -> it.herd().equals(herd));
    }

    /** Prevents the reuse of slices, and removes the idle ones. */
    private List<PooledSlice> retired(Predicate<PooledSlice> which) {
        processes.stream().filter(it -> it.claims() > 0).filter(which).forEach(PooledSlice::retire);
        return idle.remove(it -> which.test(it.slice()));
    }

    @Override
    public boolean retire(String herd) {
        CompletableFuture<?>[] exits;
        synchronized (this) {
            processes.terminate(retired(herd));
            // This includes slices that are already being terminated. One that works on its first
            // claim contains nothing from an earlier run.
            exits =
                    processes.stream()
                            .filter(it ->
                                    it.herd().equals(herd) && it.claims() > (it.working() ? 1 : 0))
                            .map(it -> it.process().thenCompose(SliceProcess::exit))
                            .toArray(CompletableFuture<?>[]::new);
        }
        return CompletableFuture.allOf(exits)
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, CLOSING_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Terminates a slice, or removes the cgroup of a dead one, unless a run has claimed it. */
    private synchronized void discard(PooledSlice slice) {
        processes.terminate(spares.failed(slice));
        processes.terminate(idle.remove(it -> it.slice().equals(slice)));
    }

    private synchronized void maintain() {
        RefillTiming timing = new RefillTiming(PROCESSORS, System.nanoTime());
        try {
            while (!closed) {
                boolean soon = false;
                try {
                    PressureStall pressure = memory.pressure().get();
                    maintainIdle(pressure);
                    soon = maintainSpares(timing, pressure);
                } catch (RuntimeException e) {
                    // The loop enforces the time limits of idle slices, so it must continue.
                    LOG.warn("the maintenance of idle slices failed, and is repeated", e);
                }
                wait(soon ? WAITING_MILLIS : MAINTENANCE_MILLIS);
            }
        } catch (InterruptedException e) {
            // The pool was closed.
        }
    }

    private void maintainIdle(PressureStall pressure) {
        Instant now = clock.instant();
        processes.terminate(
                idle.remove(it -> it.expired(now) || pressure.memory() >= PoolPolicy.PRESSURE_MAX));
        processes.terminate(evicted());
        processes.terminate(idle.remove(it -> !it.slice().relays().intact()));
        if (now.isAfter(inspected.plus(INSPECTION))) {
            inspected = now;
            processes.terminate(idle.remove(it -> !it.slice().process().join().frozen()));
        }
        Set<String> removed = new HashSet<>(installed);
        installed = starter.installed();
        removed.removeAll(installed);
        processes.terminate(
                retired(it ->
                        it.shape().jars().stream()
                                .anyMatch(jar -> removed.contains(jar.sha256()))));
    }

    /** Starts, warms up and terminates spare slices. Returns whether more may be due shortly. */
    private boolean maintainSpares(RefillTiming timing, PressureStall pressure) {
        long now = System.nanoTime();
        long budget = memory.budgetBytes().getAsLong();
        timing.observe(
                processes.count(it -> it.workingSince(now - RefillTiming.RECENT.toNanos())), now);
        processes.terminate(spares.surplus(spares.state(budget, pressure), clock.instant()));
        Predicate<Kind> permitted = it -> timing.mayLaunch(it.shape().pace(), now);
        Optional<Kind> next = PoolPolicy.next(spares.state(budget, pressure), now, permitted);
        while (next.isPresent()) {
            park(next.get());
            next = PoolPolicy.next(spares.state(budget, pressure), now, permitted);
        }
        if (timing.mayWarmUp(now)
                && !PoolPolicy.pressed(spares.state(budget, pressure))
                && processes.count(PooledSlice::warming) < WARMING_MAX) {
            spares.nextWarmUp().ifPresent(PooledSlice::warmUp);
        }
        return spares.nextWarmUp().isPresent()
                || processes.count(PooledSlice::launching) > 0
                || PoolPolicy.next(spares.state(budget, pressure), now, _ -> true).isPresent();
    }

    /** Starts a slice that can be claimed immediately, even before it is warm. */
    private void park(Kind kind) {
        PooledSlice slice = processes.launch(kind.shape(), kind.herd());
        spares.add(kind, slice);
        CompletableFuture<Void> _ =
                slice.warm()
                        .completeOnTimeout(false, WARM_SECONDS_MAX, TimeUnit.SECONDS)
                        .thenAcceptAsync(warm -> warmed(slice, warm), processes.background());
    }

    private void warmed(PooledSlice slice, boolean warm) {
        OptionalLong used =
                warm
                        ? SystemMemory.proportionalSetSize(slice.process().join().pid())
                        : OptionalLong.empty();
        synchronized (this) {
            used.ifPresent(spares::measured);
            if (!warm) {
                // It exited, hung, or found no idle CPU for its warm-up.
                processes.terminate(spares.failed(slice));
            } else if (slice.claims() == 0) {
                slice.park();
            }
        }
    }

    @Override
    public List<LiveSlice> slices() {
        return processes.stream()
                .flatMap(slice -> slice.live().stream())
                .sorted(Comparator.comparing(LiveSlice::since).thenComparing(LiveSlice::name))
                .toList();
    }

    @Override
    public synchronized PoolFigures pool() {
        return counters.figures(memory.budgetBytes().getAsLong(), spares.bytes() + idle.bytes());
    }

    /** Terminates all slices that no run has claimed. */
    @Override
    public void close() {
        synchronized (this) {
            processes.terminate(spares.remove(_ -> true));
            processes.terminate(idle.remove(_ -> true));
            closed = true;
        }
        maintenance.interrupt();
        processes.close(CLOSING_MAX);
    }
}
