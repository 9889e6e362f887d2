package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.barn.ThreeNodes;
import io.runink.schedule.SchedulerComponent;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Queues, places and finishes runs on three real Barn nodes with the real leader loop. The 100
 * workers are only records, and each run finishes as soon as it is placed.
 */
final class PlacementLoad {

    private static final int WORKERS = 100;
    private static final int SLICES = 64;
    private static final int WARM_SECONDS = System.getenv("SMOKE") != null ? 1 : 20;
    private static final long LOST_SECONDS = 60;

    private final Barn barn;
    private final Map<String, CompletableFuture<Long>> placed = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Long>> ended = new ConcurrentHashMap<>();

    private PlacementLoad(Barn barn) {
        this.barn = barn;
    }

    private static Plan plan() {
        List<SlicePlan> slices =
                IntStream.range(0, 3)
                        .mapToObj(i ->
                                new SlicePlan(
                                        "s" + i,
                                        List.of("n" + i),
                                        Resources.STANDARD,
                                        List.of(),
                                        "a load"))
                        .toList();
        return new Plan("sha256:d", "load", IsolationLevel.FULL, slices, List.of());
    }

    private void join() {
        barn.submit(
                new BarnCommand.PutHerd(
                        Herd.named("load")
                                .within(new Herd.Quota(1_000_000, 2_000_000_000, 1L << 50))));
        for (int i = 0; i < WORKERS; i++) {
            NodeOffer offer =
                    new NodeOffer(
                            "w%03d".formatted(i),
                            SLICES * Resources.STANDARD.memoryBytes(),
                            SLICES * Resources.STANDARD.cpuMillis(),
                            new TreeMap<>(),
                            new TreeSet<>(List.of(IsolationLevel.FULL)),
                            new TreeSet<>(),
                            new TreeSet<>());
            barn.submit(new BarnCommand.JoinNode(offer, 1, Instant.now()));
        }
    }

    /** Handles a change as the agents would. */
    private void follow(Barn.Change change) {
        if (change.record() instanceof BarnRecord.Assigned it) {
            String run = it.assignment().run();
            placed.getOrDefault(run, new CompletableFuture<>()).complete(System.nanoTime());
            Thread.ofVirtual().start(() -> end(run, change.revision()));
        } else if (change.record() instanceof BarnRecord.RunEnded it) {
            ended.getOrDefault(it.run(), new CompletableFuture<>()).complete(System.nanoTime());
        }
    }

    private void end(String run, long token) {
        RunReport report =
                new RunReport(
                        run,
                        "load",
                        "completed",
                        "sha256:d",
                        "full",
                        RunReport.Rows.NONE,
                        List.of(),
                        List.of(),
                        null,
                        1,
                        List.of());
        barn.submit(new BarnCommand.EndRun(run, RunStatus.COMPLETED, report, null, token));
    }

    /** Submits runs in sequence and returns each placement delay in nanoseconds. */
    private List<Long> client(int client, long until) throws Exception {
        List<Long> waited = new ArrayList<>();
        Plan plan = plan();
        for (int i = 0; System.nanoTime() < until; i++) {
            String run = client + "-" + until + "-" + i;
            Instant now = Instant.now();
            placed.put(run, new CompletableFuture<>());
            ended.put(run, new CompletableFuture<>());
            long asked = System.nanoTime();
            barn.submit(
                    new BarnCommand.EnqueueRun(
                            new BarnCommand.OpenRun(
                                    run, "load", "Load", "sha256:d", List.of(), now),
                            new QueuedRun(
                                    new Assignment(run, "", plan, 0),
                                    Priority.LIVE,
                                    now,
                                    null,
                                    1,
                                    "",
                                    "",
                                    "",
                                    "",
                                    new Reach(new TreeSet<>(), false))));
            waited.add(placed.get(run).get(LOST_SECONDS, TimeUnit.SECONDS) - asked);
            long _ = ended.get(run).get(LOST_SECONDS, TimeUnit.SECONDS);
            placed.remove(run);
            ended.remove(run);
        }
        return waited;
    }

    private List<Long> clients(int count, int seconds) throws Exception {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        List<Long> all = Collections.synchronizedList(new ArrayList<>());
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < count; i++) {
                int client = i;
                pool.submit(() -> {
                    try {
                        all.addAll(client(client, until));
                    } catch (Exception e) {
                        e.printStackTrace();
                    }
                });
            }
        }
        return all;
    }

    /** {@code FOLDER SECONDS CLIENTS}. */
    public static void main(String[] arguments) throws Exception {
        int seconds = Integer.parseInt(arguments[1]);
        int clients = Integer.parseInt(arguments[2]);
        try (ThreeNodes nodes = new ThreeNodes(Path.of(arguments[0]))) {
            PlacementLoad load = new PlacementLoad(nodes.barn());
            load.join();
            Clock clock = Clock.systemUTC();
            Dispatcher dispatcher =
                    new Dispatcher(
                            nodes.barn(),
                            new SchedulerComponent(),
                            new AgentCapacity("n1", 1, 100),
                            clock,
                            it -> Thread.ofVirtual().start(it));
            try (DispatchLoop loop =
                            new DispatchLoop(
                                    nodes.barn(),
                                    "queue",
                                    () -> dispatcher.look(() -> true, true),
                                    BarnRecord.RunQueued.class::isInstance,
                                    clock);
                    Barn.Watch _ =
                            nodes.barn().watch(nodes.barn().image().revision(), load::follow)) {
                loop.start();
                load.clients(clients, WARM_SECONDS);
                long from = System.nanoTime();
                List<Long> waited = load.clients(clients, seconds);
                double took = (System.nanoTime() - from) / 1e9;
                Collections.sort(waited);
                System.out.printf(
                        "| 3 nodes with mutual TLS, %d clients | runs/s, each queued, placed and"
                                + " ended | %,.0f |%n",
                        clients, waited.size() / took);
                System.out.printf(
                        "| | from the command to the placement, p50 / p99, ms | %,d / %,d |%n",
                        waited.get(waited.size() / 2) / 1_000_000,
                        waited.get((int) (waited.size() * 0.99)) / 1_000_000);
            }
        }
        System.exit(0);
    }
}
