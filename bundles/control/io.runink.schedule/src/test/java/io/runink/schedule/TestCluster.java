package io.runink.schedule;

import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.Stop;
import io.runink.api.run.QueueScheduler.View;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster that applies decisions as the Barn would. */
final class TestCluster {

    static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");
    static final long SLICE = Resources.STANDARD.memoryBytes();

    /** The reach of a run whose files are accessible on every node. */
    static final Reach ANYWHERE = new Reach(new TreeSet<>(), false);

    final SortedMap<String, NodeState> nodes = new TreeMap<>();
    final Map<String, Herd> herds = new HashMap<>();
    final Map<String, Assignment> running = new TreeMap<>();
    final Map<String, QueuedRun> queue = new HashMap<>();
    final Map<String, QueuedRun> waiting = new TreeMap<>();
    final Map<String, List<String>> locks = new HashMap<>();
    final Set<String> stopping = new HashSet<>();
    Instant now = NOW;
    private long token;

    static NodeState node(String name, int slices, String... labels) {
        SortedMap<String, String> all = new TreeMap<>();
        for (String label : labels) {
            String[] parts = label.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return new NodeState(
                new NodeOffer(
                        name,
                        slices * SLICE,
                        slices * Resources.STANDARD.cpuMillis(),
                        all,
                        new TreeSet<>(List.of(IsolationLevel.values())),
                        new TreeSet<>(),
                        new TreeSet<>()),
                1,
                NodeState.Status.READY,
                NOW);
    }

    void put(NodeState node) {
        nodes.put(node.name(), node);
    }

    void status(String node, NodeState.Status status) {
        NodeState before = Objects.requireNonNull(nodes.get(node));
        put(new NodeState(before.offer(), before.life(), status, NOW));
    }

    static Herd herd(String name, int slices, int weight, int guaranteed) {
        return new Herd(
                name,
                new TreeMap<>(),
                new Herd.Quota(slices, slices * 2000, slices * SLICE),
                IsolationLevel.FULL,
                false,
                List.of(),
                List.of(),
                null,
                weight,
                guaranteed == 0 ? null : new Herd.Guarantee(guaranteed, 0, 0));
    }

    void put(Herd herd) {
        herds.put(herd.name(), herd);
    }

    static QueuedRun run(String id, String herd, int slices) {
        return run(id, herd, slices, Demands.NONE, Priority.LIVE, NOW.minusSeconds(60), null);
    }

    static QueuedRun run(
            String id,
            String herd,
            int slices,
            Demands demands,
            Priority priority,
            Instant notBefore,
            @Nullable Standing standing) {
        List<SlicePlan> cut =
                IntStream.range(0, slices).mapToObj(i -> slice(i, Resources.STANDARD)).toList();
        return run(id, plan(herd, cut, demands), priority, notBefore, standing);
    }

    static SlicePlan slice(int number, Resources resources) {
        return new SlicePlan("s" + number, List.of("n" + number), resources, List.of(), "a test");
    }

    static Plan plan(String herd, List<SlicePlan> slices, Demands demands) {
        return new Plan("sha256:00", herd, IsolationLevel.FULL, slices, List.of(), demands);
    }

    static QueuedRun run(
            String id,
            Plan plan,
            Priority priority,
            Instant notBefore,
            @Nullable Standing standing) {
        return new QueuedRun(
                new Assignment(id, "", plan, 0),
                priority,
                notBefore,
                null,
                1,
                "",
                "",
                "",
                "",
                ANYWHERE,
                standing);
    }

    static QueuedRun with(QueuedRun run, Standing standing) {
        return run.standing(standing);
    }

    void await(QueuedRun run) {
        waiting.put(run.run(), run);
    }

    /** Starts a run on a node. */
    void start(QueuedRun run, String node) {
        waiting.remove(run.run());
        token++;
        running.put(run.run(), run.assignment().placedOn(node).committedAt(token));
        queue.put(run.run(), with(run, Standing.of(run).placedAt(now)));
    }

    void end(String run) {
        running.remove(run);
        queue.remove(run);
        stopping.remove(run);
    }

    View view() {
        return new View(
                List.copyOf(nodes.values()),
                herds,
                List.copyOf(running.values()),
                List.copyOf(waiting.values()),
                List.of(),
                queue,
                locks,
                stopping);
    }

    Decision decide() {
        return FairShare.decide(view(), now);
    }

    /** Applies a decision. Stopped runs continue until {@link #stopped} is called. */
    void apply(Decision decision) {
        decision.placements().forEach(it -> start(it, it.assignment().agent()));
        for (Stop stop : decision.stops()) {
            stopping.add(stop.run());
            QueuedRun favoured = Objects.requireNonNull(waiting.get(stop.beneficiary()));
            await(with(favoured, Standing.of(favoured).roomOn(stop.node())));
        }
    }

    /** Ends the slices of the stopped runs and requeues the runs. */
    void stopped() {
        for (String run : new ArrayList<>(stopping)) {
            QueuedRun queued = Objects.requireNonNull(queue.get(run));
            end(run);
            await(with(queued, Standing.of(queued).stopped()));
        }
    }
}
