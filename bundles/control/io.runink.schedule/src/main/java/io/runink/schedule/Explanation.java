package io.runink.schedule;

import io.runink.api.herd.Herd;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueueScheduler.Decision;
import io.runink.api.run.QueueScheduler.Reservation;
import io.runink.api.run.QueueScheduler.View;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Standing;
import io.runink.api.run.WaitReason;
import io.runink.api.run.WaitReason.Cause;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Explains why a run is waiting. Each suggested change is verified: it is applied to the index, the
 * decision is repeated, and the change is undone.
 */
final class Explanation {

    /** The maximum number of changes tried of each kind, because a user is waiting. */
    static final int TRIED_MAX = 64;

    /** The maximum number of nodes or runs that a message names. */
    static final int NAMED_MAX = 4;

    private final ClusterIndex index;
    private final NodeTable nodes;
    private final Instant now;
    private final ClusterIndex.Waiting waiting;
    private final QueuedRun run;
    private final Usage need;
    private final HerdQueue herd;

    private Explanation(ClusterIndex index, Instant now, ClusterIndex.Waiting waiting) {
        this.index = index;
        this.nodes = index.nodes();
        this.now = now;
        this.waiting = waiting;
        this.run = waiting.run();
        this.need = Usage.of(run.assignment().plan());
        this.herd = index.herd(run.assignment().plan().herd());
    }

    static WaitReason of(View view, Instant now, QueuedRun run) {
        return of(ClusterIndex.of(view), now, run);
    }

    /**
     * Explains why a run is waiting.
     *
     * @param run a run that is queued in the index
     */
    static WaitReason of(ClusterIndex index, Instant now, QueuedRun run) {
        return new Explanation(index, now, Objects.requireNonNull(index.waiting(run.run())))
                .reason();
    }

    private WaitReason reason() {
        Decision decision = SchedulingRound.decide(index, now);
        if (places(decision)) {
            return new WaitReason(Cause.NONE, "it is about to start", "");
        }
        RunClass those = waiting.those();
        if (those == null || run.notBefore().isAfter(now)) {
            return early();
        }
        Herd known = herd.herd();
        if (known == null) {
            return new WaitReason(Cause.QUOTA, "its herd is not registered here", "");
        }
        if (!GangSearch.everFits(nodes, those)) {
            return noNode();
        }
        if (!herd.fits(need, Usage.NONE)) {
            return quota(known);
        }
        if (GangSearch.fits(nodes, those)) {
            return othersFirst(decision);
        }
        GangSearch gang = GangSearch.of(nodes, those);
        return gang == null ? noRoom(those) : noRoom(gang);
    }

    private boolean places(Decision decision) {
        return decision.placements().stream().anyMatch(it -> it.run().equals(run.run()));
    }

    private boolean starts() {
        return places(SchedulingRound.decide(index, now));
    }

    private WaitReason early() {
        String time = run.notBefore().truncatedTo(ChronoUnit.SECONDS).toString();
        return new WaitReason(
                Cause.TOO_EARLY,
                run.attempt() > 1
                        ? "attempt %d (a retry of run '%s') can start at %s"
                                .formatted(run.attempt(), run.previous(), time)
                        : "it cannot start before " + time,
                places(SchedulingRound.decide(index, run.notBefore()))
                        ? "it would start then if nothing else changes"
                        : "");
    }

    /** Explains that no node is eligible. The closest come first, as one may be about to return. */
    private WaitReason noNode() {
        List<NodeChange> changes =
                IntStream.range(0, nodes.size())
                        .mapToObj(nodes::state)
                        .flatMap(it -> NodeChange.all(run, waiting.lock(), it))
                        .sorted(NodeChange.ORDER)
                        .toList();
        String change =
                changes.stream()
                        .limit(TRIED_MAX)
                        .filter(this::startsWith)
                        .findFirst()
                        .map(it -> "it would start now if " + it.words())
                        .orElse("");
        IntStream order =
                changes.stream().mapToInt(it -> nodes.number(it.node().name())).distinct();
        return new WaitReason(
                Cause.NO_NODE,
                "no node is eligible for this run, which needs %s: %s"
                        .formatted(need.text(false), named(order, this::lacks)),
                change);
    }

    private boolean startsWith(NodeChange change) {
        int node = nodes.number(change.node().name());
        NodeState before = nodes.state(node);
        nodes.put(node, change.node());
        boolean starts = starts();
        nodes.put(node, before);
        return starts;
    }

    private String lacks(int node) {
        NodeState state = nodes.state(node);
        return NodeFit.lacks(run, waiting.lock(), state)
                .orElseGet(() ->
                        "has "
                                + Usage.capacity(NodeFit.capacity(state.offer())).text(false)
                                + " in total");
    }

    /** Describes the first few nodes and counts the rest. */
    private String named(IntStream which, IntFunction<String> what) {
        int[] all = which.toArray();
        List<String> words = new ArrayList<>();
        for (int i = 0; i < all.length && i < NAMED_MAX; i++) {
            words.add("node '" + nodes.state(all[i]).name() + "' " + what.apply(all[i]));
        }
        if (all.length > NAMED_MAX) {
            words.add("and " + (all.length - NAMED_MAX) + " more");
        }
        return all.length == 0 ? "there are no nodes" : String.join("; ", words);
    }

    private WaitReason quota(Herd known) {
        Usage quota = Usage.quota(known);
        Usage wanted = herd.used().plus(need);
        Usage raised =
                new Usage(
                        Math.max(quota.slices(), wanted.slices()),
                        Math.max(quota.cpuMillis(), wanted.cpuMillis()),
                        Math.max(quota.memoryBytes(), wanted.memoryBytes()),
                        Math.max(quota.storageBytes(), wanted.storageBytes()));
        herd.put(
                known.within(
                        new Herd.Quota(
                                Math.toIntExact(raised.slices()),
                                Math.toIntExact(raised.cpuMillis()),
                                raised.memoryBytes(),
                                raised.storageBytes())));
        boolean starts = starts();
        herd.put(known);
        return new WaitReason(
                Cause.QUOTA,
                "herd '%s' is using %s of its quota of %s, and this run needs %s"
                        .formatted(
                                known.name(),
                                herd.used().text(true),
                                quota.text(true),
                                need.text(true)),
                starts ? "it would start now with a quota of " + raised.text(true) : "");
    }

    /** Explains that capacity is available but goes to another run. */
    private WaitReason othersFirst(Decision decision) {
        Optional<String> ahead =
                without(decision.placements().stream().map(QueuedRun::run).toList());
        if (ahead.isPresent()) {
            QueuedRun other = Objects.requireNonNull(index.waiting(ahead.get())).run();
            return new WaitReason(
                    Cause.ORDER,
                    "run '" + ahead.get() + "' is ahead in the queue: " + advantage(other),
                    "it would start now without run '" + ahead.get() + "'");
        }
        Optional<String> patient =
                without(decision.reservations().stream().map(Reservation::run).toList());
        if (patient.isPresent()) {
            return new WaitReason(
                    Cause.RESERVED,
                    kept(patient.get(), decision),
                    "it would start now without that run");
        }
        return new WaitReason(
                Cause.ORDER,
                those().backfill() && index.backfilling()
                        ? "backfill runs leave capacity for one more run, so that live runs do"
                                + " not have to wait"
                        : "several other runs are ahead in the queue",
                ending());
    }

    /** Returns why another run goes first, checking the criteria in scheduling order. */
    private String advantage(QueuedRun other) {
        HerdQueue its = index.herd(other.assignment().plan().herd());
        if (!Standing.of(other).room().isEmpty()) {
            return "other runs were preempted for it";
        }
        if (!its.equals(herd)) {
            boolean counts = its.counts(Usage.of(other.assignment().plan()));
            return counts && !herd.counts(need)
                    ? "herd '" + its.name() + "' is within its guaranteed capacity"
                    : ("herd '%s' has lower current and recent usage than herd '%s', relative to"
                                    + " its weight")
                            .formatted(its.name(), herd.name());
        }
        if (other.priority() != run.priority()) {
            return "it has a higher priority";
        }
        Instant latest = Standing.of(other).latest();
        if (latest != null && !latest.equals(Standing.of(run).latest())) {
            return "it must start sooner to meet its deadline";
        }
        return other.notBefore().isBefore(run.notBefore())
                ? "it has waited longer"
                : "it was submitted first";
    }

    /** Describes what is reserved for another run: node capacity, or part of the herd's quota. */
    private String kept(String patient, Decision decision) {
        QueuedRun other = Objects.requireNonNull(index.waiting(patient)).run();
        boolean quota =
                decision.reservations().stream()
                        .anyMatch(it -> it.run().equals(patient) && it.node().isEmpty());
        return "the free "
                + (quota ? "quota of herd '" + herd.name() + "'" : "capacity")
                + " is reserved for run '"
                + patient
                + (Standing.of(other).room().isEmpty()
                        ? "', which has waited longer and needs more"
                        : "', for which other runs were preempted");
    }

    private RunClass those() {
        return Objects.requireNonNull(waiting.those());
    }

    /** Returns the first of the given queued runs whose removal would let this one start. */
    private Optional<String> without(List<String> others) {
        return others.stream().distinct().limit(TRIED_MAX).filter(this::startsWithout).findFirst();
    }

    private boolean startsWithout(String other) {
        ClusterIndex.Waiting it = index.waiting(other);
        if (it == null) {
            return false;
        }
        index.leave(it);
        boolean starts = starts();
        index.await(it);
        return starts;
    }

    /** Names the running runs whose completion would let this one start. */
    private String ending() {
        GangSearch gang = GangSearch.of(nodes, those());
        BlockingRuns runs = new BlockingRuns(index, this::starts);
        return gang == null ? runs.on(those().nodes()::has) : runs.onSeveral(gang::suits);
    }

    private WaitReason noRoom(GangSearch gang) {
        return new WaitReason(
                Cause.NO_ROOM,
                "this run needs "
                        + need.text(false)
                        + " and does not fit on one node, so its slices must start on several"
                        + " nodes at once: "
                        + named(IntStream.range(0, nodes.size()).filter(gang::suits), this::inUse),
                ending());
    }

    private WaitReason noRoom(RunClass those) {
        boolean apart =
                IntStream.range(0, nodes.size())
                        .filter(it -> nodes.everFits(those, it))
                        .allMatch(it -> nodes.meets(those, it));
        if (apart) {
            return new WaitReason(
                    Cause.APART,
                    "it must not share a node with other runs that specify '"
                            + String.join("', '", those.needs().apart())
                            + "', and every eligible node has such a run",
                    ending());
        }
        return new WaitReason(
                Cause.NO_ROOM,
                named(
                                IntStream.range(0, nodes.size())
                                        .filter(it -> nodes.everFits(those, it)),
                                this::inUse)
                        + ", and this run needs "
                        + need.text(false),
                ending());
    }

    private String inUse(int node) {
        if (nodes.meets(those(), node)) {
            return "has a run that must not share a node with this one";
        }
        Usage capacity = Usage.capacity(NodeFit.capacity(nodes.state(node).offer()));
        Usage used =
                new Usage(
                        0,
                        capacity.cpuMillis() - nodes.cpu(node),
                        capacity.memoryBytes() - nodes.memory(node),
                        0);
        return "has " + capacity.text(false) + ", of which " + used.text(false) + " are in use";
    }
}
