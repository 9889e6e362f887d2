package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.trigger.TriggersComponent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Five simulated nodes, three of them voting, on one thread with a simulated clock and network.
 * Production code maintains the Barn's state, detects lost nodes, places runs and determines which
 * are due. All nodes share one directory, in which runs write files.
 */
final class SimulatedCluster {

    /** Seconds without a leader. */
    static final long ELECTION = 2;

    /** The shared directory, as nodes identify it. */
    static final String SHARED = "4f6a /workspace";

    private static final int NODES = 5;
    private static final int VOTERS = 3;

    final InMemoryBarn barn = new InMemoryBarn();
    final Random random;
    final SortedMap<String, SimulatedNode> nodes = new TreeMap<>();

    /** The files that attempts have staged, and the published files by run. */
    final SortedSet<String> staged = new TreeSet<>();

    private final Map<String, Set<String>> published = new HashMap<>();

    /** The number of attempts of each run. */
    final Map<String, Integer> begun = new HashMap<>();

    /** The number of attempts whose commit was rejected. */
    int fenced;

    /** The number of rejected commands. */
    int refused;

    int elections;
    long seconds;
    @Nullable SimulatedNode leader;

    /** The invariant to check after each change. */
    Consumer<BarnImage> holds = _ -> {};

    /** The minimum duration of attempts and its variation, in seconds. */
    int least = 1;

    int spread = 60;

    private long silent;

    SimulatedCluster(long seed, int slices) {
        random = new Random(seed);
        for (String herd : List.of("a", "b")) {
            submit(new BarnCommand.PutHerd(WhyTest.wide(herd, null)));
        }
        for (int i = 1; i <= NODES; i++) {
            TestNode node = new TestNode("n" + i, slices).sees(SHARED);
            nodes.put("n" + i, new SimulatedNode(this, node.offer()));
        }
        until(10, () -> barn.image().nodes().size() == NODES);
    }

    Instant now() {
        return Samples.START.plusSeconds(seconds);
    }

    int duration() {
        return least + random.nextInt(spread);
    }

    SimulatedNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    SimulatedNode leading() {
        return Objects.requireNonNull(leader);
    }

    SimulatedNode any() {
        return new ArrayList<>(nodes.values()).get(random.nextInt(NODES));
    }

    private List<SimulatedNode> voters() {
        return nodes.values().stream().limit(VOTERS).filter(SimulatedNode::linked).toList();
    }

    /** Returns whether commands reach a leader that a majority of the voting nodes follow. */
    boolean answers() {
        SimulatedNode now = leader;
        return now != null && now.linked() && 2 * voters().size() > VOTERS;
    }

    void second() {
        seconds++;
        silent = answers() ? 0 : silent + 1;
        if (silent == 0) {
            // It may have stepped down or restarted before another leader was elected.
            leading().leads = true;
        }
        List<SimulatedNode> able = voters();
        if (silent >= ELECTION && 2 * able.size() > VOTERS) {
            leader = able.get(random.nextInt(able.size()));
            leading().leads = true;
            elections++;
            silent = 0;
        }
        List<SimulatedNode> order = new ArrayList<>(nodes.values());
        Collections.shuffle(order, random);
        order.forEach(SimulatedNode::second);
    }

    void seconds(long count) {
        for (long i = 0; i < count; i++) {
            second();
        }
    }

    /** Advances time until a condition holds; returns the elapsed seconds. */
    long until(long most, BooleanSupplier condition) {
        long from = seconds;
        while (!condition.getAsBoolean()) {
            assertThat(seconds - from).as(this::open).isLessThan(most);
            second();
        }
        return seconds - from;
    }

    /** Describes the unfinished runs, for failure messages. */
    private String open() {
        BarnImage image = barn.image();
        return "seconds; "
                + image.runs().values().stream()
                        .filter(it -> !it.status().ended())
                        .map(it -> it.run() + " " + it.status() + " " + placed(it.run()))
                        .toList()
                + image.nodes().values().stream().map(it -> it.name() + " " + it.status()).toList();
    }

    /** Clears all faults. */
    void mend() {
        for (SimulatedNode it : nodes.values()) {
            it.frozen = false;
            it.hears = true;
            it.heard = true;
            it.full = false;
            if (!it.up) {
                it.start();
            }
        }
    }

    long submit(BarnCommand command) {
        SortedMap<String, NodeState> before = barn.image().nodes();
        long revision;
        try {
            revision = barn.submit(command);
        } catch (RuninkException e) {
            refused++;
            throw e;
        }
        BarnImage after = barn.image();
        for (NodeState it : after.nodes().values()) {
            if (!it.equals(before.get(it.name()))) {
                Barn.Change change = new Barn.Change(revision, new BarnRecord.NodePut(it));
                nodes.values().forEach(node -> node.tell(change));
            }
        }
        roomIsThereForAll(after);
        holds.accept(after);
        return revision;
    }

    /** Checks that each run fits on one node, and that none is placed partially or twice. */
    private static void roomIsThereForAll(BarnImage image) {
        Occupancy used = Occupancy.of(image.running());
        for (NodeState it : image.nodes().values()) {
            assertThat(used.fits(Usage.NONE, NodeFit.capacity(it.offer())))
                    .as("room on %s", it.name())
                    .isTrue();
        }
    }

    /** Submits a run to a node as a user would; the other nodes can access its files. */
    void run(TestRun run) {
        submit(run.in(SHARED).queued());
    }

    RunStatus status(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run)).status();
    }

    /** Returns the node of a run, or an empty string if it is not placed. */
    String placed(String run) {
        Assignment now = barn.image().assignments().get(run);
        return now == null ? "" : now.agent();
    }

    boolean ended() {
        return barn.image().runs().values().stream().allMatch(it -> it.status().ended());
    }

    void published(String run, String file) {
        published.computeIfAbsent(run, _ -> new TreeSet<>()).add(file);
    }

    /** The attempts of a run whose files became visible. */
    Set<String> published(String run) {
        return published.getOrDefault(run, Set.of());
    }

    /** Returns the scheduler of the deployments that a node manages. */
    DueRuns due(Barn store, InstantSource clock) {
        return new DueRuns(
                store,
                new TriggersComponent(),
                _ -> Map.of(),
                (_, _) -> Optional.empty(),
                (deployment, start, run, _) ->
                        new TestRun(run)
                                .deployed(deployment.name())
                                .since(start.moment())
                                .in(SHARED)
                                .queued(),
                clock,
                random);
    }

    Herd herd(String name) {
        return Objects.requireNonNull(barn.image().herds().get(name));
    }
}
