package io.runink.agent.slice;

import io.runink.api.dag.Dag;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.SlicePool;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.RehearsalPlan;
import io.runink.api.slice.SliceMonitor;
import io.runink.api.synth.Synthesizer;
import io.runink.spi.isolation.SliceProcess;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The warm pool: slices that were started ahead. Each is used once; none is returned to the pool,
 * and none that was kept for one herd serves another. In a server, a thread keeps as many warm as
 * {@link PoolPolicy} says.
 */
public final class WarmPool implements SlicePool, SliceMonitor, AutoCloseable {

    /** A request that has not claimed its slices by now was refused: they are surplus. */
    private static final Duration PREPARED_MAX = Duration.ofMinutes(1);

    private static final long MAINTENANCE_MILLIS = 1_000;

    /**
     * How long slices for the next run wait for this one to end. A small run that shared the
     * processors with them took a quarter longer, even at their low priority.
     */
    private static final long HEAD_START_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How soon its end is seen. */
    private static final long HEAD_START_STEP_MILLIS = 50;

    /** Slices that start or warm up at a time: more would only wait for each other. */
    private static final int STARTING_MAX = Math.max(2, Runtime.getRuntime().availableProcessors());

    /** A warm-up takes seconds; at the low priority of a slice that waits, it may take many. */
    private static final long WARM_SECONDS_MAX = 300;

    /** A start that has begun is completed, so that it can be undone. */
    private static final Duration CLOSING_MAX = Duration.ofSeconds(10);

    private final SliceLauncher starter;
    private final Clock clock;
    private final long budgetBytes;
    private final Supplier<Pressure> pressure;
    private final ExecutorService launches =
            Executors.newThreadPerTaskExecutor(
                    Thread.ofPlatform().daemon().name("slice-start-", 0).factory());
    private final Map<Kind, Deque<PooledSlice>> waiting = new HashMap<>();
    private final Map<Kind, PoolPolicy.Demand> demand = new HashMap<>();
    private final Rehearsals<Kind> rehearsals;
    private final Set<PooledSlice> all = ConcurrentHashMap.newKeySet();
    private final Thread maintenance;
    private long sliceBytes = PoolPolicy.SLICE_BYTES;
    private long warm;
    private long cold;
    private long fallbacks;
    private boolean closed;

    /** Slices with an equal kind are interchangeable. */
    private record Kind(String herd, SliceLauncher.Shape shape) {

        boolean follows(Kind old) {
            return herd.equals(old.herd()) && shape.rebuilds(old.shape());
        }
    }

    /**
     * A pool whose slices rehearse what their herds run.
     *
     * @param budgetBytes memory that warm slices may use together; 0 keeps none
     * @param pressure on the machine now
     * @param synthesizer makes rows of contracts
     */
    public WarmPool(
            SliceLauncher starter,
            Clock clock,
            long budgetBytes,
            Supplier<Pressure> pressure,
            Supplier<Optional<Synthesizer>> synthesizer) {
        this.rehearsals = new Rehearsals<>(synthesizer);
        this.starter = starter;
        this.clock = clock;
        this.budgetBytes = budgetBytes;
        this.pressure = pressure;
        this.maintenance =
                Thread.ofPlatform().daemon().name("slice-pool").unstarted(this::maintain);
        if (budgetBytes > 0) {
            maintenance.start();
        }
    }

    @Override
    public synchronized void prepare(
            List<SlicePlan> slices, IsolationLevel isolation, long inputBytes) {
        // A thread of this JVM starts at once, and an unclaimed one cannot be ended.
        if (closed || isolation == IsolationLevel.NONE) {
            return;
        }
        Map<SliceLauncher.Shape, Integer> there = new HashMap<>();
        waiting.forEach((kind, queue) -> there.merge(kind.shape(), queue.size(), Integer::sum));
        for (SlicePlan slice : slices) {
            SliceLauncher.Shape shape =
                    starter.shape(slice, isolation, SliceJvm.Pace.of(inputBytes), List.of());
            int left = there.merge(shape, -1, Integer::sum);
            if (left < 0) {
                // Its claim will come soon: a warm-up would only delay it.
                queue(new Kind("", shape)).add(launch(shape, "", null).startedAhead());
            }
        }
    }

    /**
     * Slices for all of a plan at once: those that wait, and new ones where there are none.
     *
     * @param run whose slices these are
     * @param dag of the run; null if they only finish what others did
     * @param inputBytes that it reads, or {@link ExpectedInput#UNKNOWN}
     * @param lock the builds of plug-ins that the run has, as its record names them
     * @return one for each, in order
     */
    public synchronized List<PooledSlice> take(
            List<SlicePlan> slices,
            Assignment run,
            @Nullable Dag dag,
            long inputBytes,
            List<String> lock) {
        String herd = run.plan().herd();
        IsolationLevel isolation = run.plan().isolation();
        boolean kept = budgetBytes > 0 && isolation != IsolationLevel.NONE && inputBytes >= 0;
        ServedPipeline pipeline = kept && dag != null ? rehearsals.pipeline(run, dag) : null;
        Map<Kind, Integer> taken = new HashMap<>();
        Set<Kind> missed = new HashSet<>();
        List<PooledSlice> given = new ArrayList<>();
        for (SlicePlan slice : slices) {
            SliceLauncher.Shape shape =
                    starter.shape(slice, isolation, SliceJvm.Pace.of(inputBytes), lock);
            if (slice.engine() != null) {
                // None is kept for later: there is nothing in it to warm up.
                given.add(launch(shape, herd, null).claimed(herd, run.run(), slice.name()));
                continue;
            }
            Kind kind = new Kind(herd, shape);
            taken.merge(kind, 1, Integer::sum);
            rehearsals.served(kind, slice, pipeline);
            Optional<PooledSlice> ahead = ahead(herd, shape);
            if (ahead.filter(PooledSlice::parked).isPresent()) {
                warm++;
            } else {
                cold++;
                missed.add(kind);
            }
            given.add(
                    ahead.orElseGet(() -> launch(shape, herd, null))
                            .claimed(herd, run.run(), slice.name()));
        }
        if (kept) {
            long now = System.nanoTime();
            // Slices with a build that an update replaced would never be claimed.
            demand.keySet()
                    .removeIf(old -> taken.keySet().stream().anyMatch(it -> it.follows(old)));
            taken.forEach((kind, count) ->
                    demand.merge(
                            kind,
                            new PoolPolicy.Demand(count, now),
                            (old, it) -> old.and(it.wanted(), missed.contains(kind), now)));
            rehearsals.retain(demand.keySet());
        }
        notifyAll();
        return given;
    }

    /** A new slice in place of a parked one that could not take its claim. */
    public synchronized PooledSlice replace(
            PooledSlice broken, SlicePlan slice, String herd, String run) {
        fallbacks++;
        return launch(broken.shape(), herd, null).claimed(herd, run, slice.name());
    }

    private Optional<PooledSlice> ahead(String herd, SliceLauncher.Shape shape) {
        for (Kind kind : List.of(new Kind(herd, shape), new Kind("", shape))) {
            Deque<PooledSlice> queue = queue(kind);
            while (!queue.isEmpty()) {
                PooledSlice slice = queue.poll();
                if (!ended(slice)) {
                    return Optional.of(slice);
                }
                // What is left of it is removed beside the run that looks for another.
                launches.execute(slice::close);
            }
        }
        return Optional.empty();
    }

    private static boolean ended(PooledSlice slice) {
        CompletableFuture<SliceProcess> process = slice.process();
        return process.isCompletedExceptionally()
                || (process.isDone() && process.join().exit().isDone());
    }

    private Deque<PooledSlice> queue(Kind kind) {
        return waiting.computeIfAbsent(kind, key -> new ArrayDeque<>());
    }

    private PooledSlice launch(
            SliceLauncher.Shape shape, String herd, @Nullable RehearsalPlan plan) {
        String name = starter.name();
        CompletableFuture<SliceProcess> process =
                CompletableFuture.supplyAsync(() -> starter.start(name, shape, plan), launches);
        PooledSlice slice =
                new PooledSlice(name, shape, herd, clock.instant(), process, plan != null);
        all.add(slice);
        CompletableFuture<Void> _ =
                process.thenCompose(SliceProcess::exit)
                        .handle((exit, failure) -> {
                            all.remove(slice);
                            if (forget(slice)) {
                                launches.execute(slice::close);
                            }
                            return null;
                        });
        return slice;
    }

    /** Takes a slice that died while it waited out of the pool; nobody else removes its cgroup. */
    private synchronized boolean forget(PooledSlice slice) {
        for (Deque<PooledSlice> queue : waiting.values()) {
            if (queue.remove(slice)) {
                return true;
            }
        }
        return false;
    }

    // The maintenance

    private void maintain() {
        long wantedSince = 0;
        try {
            while (true) {
                List<PooledSlice> surplus;
                Optional<Kind> next;
                synchronized (this) {
                    if (closed) {
                        return;
                    }
                    Pressure now = pressure.get();
                    surplus = surplus(now);
                    next =
                            count(PooledSlice::starting) < STARTING_MAX
                                    ? PoolPolicy.next(state(now), System.nanoTime())
                                    : Optional.empty();
                    if (next.isEmpty()) {
                        wait(MAINTENANCE_MILLIS);
                        wantedSince = System.nanoTime();
                    } else if (count(PooledSlice::working) > 0
                            && System.nanoTime() - wantedSince < HEAD_START_NANOS) {
                        wait(HEAD_START_STEP_MILLIS);
                        next = Optional.empty();
                    }
                }
                surplus.forEach(PooledSlice::close);
                next.ifPresent(this::park);
            }
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    private long count(Predicate<PooledSlice> which) {
        return all.stream().filter(which).count();
    }

    private PoolPolicy.State<Kind> state(Pressure now) {
        Map<Kind, Integer> parked = new HashMap<>();
        waiting.forEach((kind, queue) -> {
            if (!queue.isEmpty()) {
                parked.put(kind, queue.size());
            }
        });
        return new PoolPolicy.State<>(demand, parked, sliceBytes, budgetBytes, now);
    }

    /** Takes those out of the pool that are too many, but for those just prepared. */
    private List<PooledSlice> surplus(Pressure now) {
        Instant prepared = clock.instant().minus(PREPARED_MAX);
        List<PooledSlice> surplus = new ArrayList<>();
        for (Kind kind : PoolPolicy.surplus(state(now), System.nanoTime())) {
            Iterator<PooledSlice> queue = queue(kind).iterator();
            while (queue.hasNext()) {
                PooledSlice slice = queue.next();
                if (!kind.herd().isEmpty() || slice.since().isBefore(prepared)) {
                    queue.remove();
                    surplus.add(slice);
                    break;
                }
            }
        }
        return surplus;
    }

    /** Starts one that may be claimed from here on, though it is not warm yet. */
    private void park(Kind kind) {
        SliceLauncher.Shape shape = kind.shape();
        RehearsalPlan plan =
                rehearsals.plan(kind, starter.plugins(shape), shape.pace(), starter.scratch());
        synchronized (this) {
            if (closed) {
                return;
            }
            PooledSlice slice = launch(shape, kind.herd(), plan);
            queue(kind).add(slice.startedAhead());
            CompletableFuture<Void> _ =
                    slice.awaitWarm()
                            .completeOnTimeout(false, WARM_SECONDS_MAX, TimeUnit.SECONDS)
                            .exceptionally(failure -> false)
                            .thenAcceptAsync(warm -> warmed(slice, warm), launches);
        }
    }

    private void warmed(PooledSlice slice, boolean warm) {
        OptionalLong used =
                warm
                        ? SystemMemory.proportionalSetSize(slice.process().join().pid())
                        : OptionalLong.empty();
        synchronized (this) {
            used.ifPresent(bytes -> sliceBytes = bytes);
            if (warm && !slice.working()) {
                slice.park();
            }
            notifyAll();
        }
        if (!warm && forget(slice)) {
            // Too late, or it ended: the next claim is served by a cold start.
            slice.close();
        }
    }

    @Override
    public List<LiveSlice> slices() {
        return all.stream()
                .flatMap(slice -> slice.live().stream())
                .sorted(Comparator.comparing(LiveSlice::since).thenComparing(LiveSlice::name))
                .toList();
    }

    @Override
    public synchronized PoolFigures pool() {
        long parked = waiting.values().stream().mapToLong(Deque::size).sum();
        return new PoolFigures(warm, cold, fallbacks, budgetBytes, parked * sliceBytes);
    }

    /** Ends every parked slice, and the one that is being started. */
    @Override
    public void close() {
        List<PooledSlice> left = new ArrayList<>();
        synchronized (this) {
            closed = true;
            waiting.values().forEach(left::addAll);
            waiting.clear();
        }
        maintenance.interrupt();
        left.forEach(PooledSlice::close);
        launches.shutdown();
        try {
            if (maintenance.isAlive()) {
                boolean _ = maintenance.join(CLOSING_MAX);
            }
            // Slices that were being started are ended by the thread that started them.
            boolean _ = launches.awaitTermination(CLOSING_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
