package io.runink.schedule;

import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A hypothetical change that makes a node eligible for a run.
 *
 * @param words the description of the change, which follows "it would start now if"
 * @param effort the relative effort for an operator
 */
record NodeChange(NodeState node, String words, int effort) {

    /** Least effort first. */
    static final Comparator<NodeChange> ORDER =
            Comparator.comparingInt(NodeChange::effort).thenComparing(it -> it.node().name());

    /** The base effort of a change, large enough that two changes always cost more than one. */
    private static final int EACH = 10;

    /** Returns the changes that would let a node execute the run or its guests, if it needs any. */
    static Stream<NodeChange> all(QueuedRun run, List<String> lock, NodeState node) {
        Stream<NodeChange> whole =
                of(node, it -> next(run, lock, it).or(() -> larger(run, it))).stream();
        return run.portable().isEmpty()
                ? whole
                : Stream.concat(
                        whole,
                        Stream.of(run.asGuest(), run)
                                .flatMap(part -> of(node, it -> next(part, lock, it)).stream()));
    }

    /**
     * Applies changes to a node until none is left.
     *
     * @param lacking the function that returns the next change, or empty when done
     */
    private static Optional<NodeChange> of(
            NodeState node, Function<NodeState, Optional<NodeChange>> lacking) {
        NodeState now = node;
        List<String> words = new ArrayList<>();
        int effort = 0;
        Optional<NodeChange> next = lacking.apply(now);
        while (next.isPresent()) {
            now = next.get().node();
            words.add(next.get().words());
            effort += EACH + next.get().effort();
            next = lacking.apply(now);
        }
        return words.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new NodeChange(
                                now,
                                "node '" + node.name() + "' " + String.join(" and ", words),
                                effort));
    }

    /** Returns the change for the first unmet requirement of the run, other than capacity. */
    private static Optional<NodeChange> next(QueuedRun run, List<String> lock, NodeState node) {
        NodeOffer offer = node.offer();
        Plan plan = run.assignment().plan();
        if (node.status() != NodeState.Status.READY) {
            return Optional.of(returned(node));
        }
        if (!offer.isolation().contains(plan.isolation())) {
            SortedSet<IsolationLevel> levels = new TreeSet<>(offer.isolation());
            levels.add(plan.isolation());
            return changed(
                    node,
                    offer.labels(),
                    levels,
                    offer.plugins(),
                    offer.storages(),
                    "supported isolation level '" + plan.isolation().text() + "'",
                    5);
        }
        Optional<String> label = plan.demanded().lacking(offer.labels());
        if (label.isPresent()) {
            SortedMap<String, String> labels = new TreeMap<>(offer.labels());
            String[] parts = label.get().split("=", 2);
            labels.put(parts[0], parts.length == 1 ? "" : parts[1]);
            return changed(
                    node,
                    labels,
                    offer.isolation(),
                    offer.plugins(),
                    offer.storages(),
                    "had the label '" + label.get() + "'",
                    3);
        }
        if (!offer.plugins().containsAll(lock)) {
            SortedSet<String> plugins = new TreeSet<>(offer.plugins());
            plugins.addAll(lock);
            return changed(
                    node,
                    offer.labels(),
                    offer.isolation(),
                    plugins,
                    offer.storages(),
                    "had the plugins that the run was planned with",
                    2);
        }
        if (!offer.storages().containsAll(run.storages())) {
            SortedSet<String> storages = new TreeSet<>(offer.storages());
            storages.addAll(run.storages());
            return changed(
                    node,
                    offer.labels(),
                    offer.isolation(),
                    offer.plugins(),
                    storages,
                    storageChange(run, offer),
                    4);
        }
        return Optional.empty();
    }

    /** Describes the missing tool or file access, both of which nodes offer as storages. */
    private static String storageChange(QueuedRun run, NodeOffer offer) {
        return run.storages().stream()
                .filter(it -> it.startsWith(NodeOffer.tool("")))
                .filter(it -> !offer.storages().contains(it))
                .findFirst()
                .map(it -> "had the " + it)
                .orElse("had access to the run's files");
    }

    /** Returns the change in which an operator resumes the node or starts its server. */
    private static NodeChange returned(NodeState node) {
        boolean lost = node.status() == NodeState.Status.LOST;
        return new NodeChange(
                new NodeState(node.offer(), node.life(), NodeState.Status.READY, node.since()),
                lost
                        ? "rejoined the cluster"
                        : "accepted runs again ('runi nodes resume " + node.name() + "')",
                lost ? 1 : 0);
    }

    private static Optional<NodeChange> larger(QueuedRun run, NodeState node) {
        NodeOffer offer = node.offer();
        Usage need = Usage.of(run.assignment().plan());
        if (need.fitsIn(Usage.capacity(NodeFit.capacity(offer)))) {
            return Optional.empty();
        }
        return Optional.of(
                new NodeChange(
                        with(
                                node,
                                new NodeOffer(
                                        offer.name(),
                                        Math.max(offer.memoryBytes(), need.memoryBytes()),
                                        Math.max(
                                                offer.cpuMillis(),
                                                Math.clamp(need.cpuMillis(), 0, Integer.MAX_VALUE)),
                                        offer.labels(),
                                        offer.isolation(),
                                        offer.plugins(),
                                        offer.storages())),
                        "had " + need.text(false),
                        6));
    }

    private static Optional<NodeChange> changed(
            NodeState node,
            SortedMap<String, String> labels,
            SortedSet<IsolationLevel> isolation,
            SortedSet<String> plugins,
            SortedSet<String> storages,
            String words,
            int effort) {
        NodeOffer offer = node.offer();
        return Optional.of(
                new NodeChange(
                        with(
                                node,
                                new NodeOffer(
                                        offer.name(),
                                        offer.memoryBytes(),
                                        offer.cpuMillis(),
                                        labels,
                                        isolation,
                                        plugins,
                                        storages)),
                        words,
                        effort));
    }

    private static NodeState with(NodeState node, NodeOffer offer) {
        return new NodeState(offer, node.life(), node.status(), node.since());
    }
}
