package io.runink.slice.engine;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.slice.Claim;
import io.runink.api.slice.EngineTask.Purpose;
import io.runink.api.slice.KeyAnswers;
import io.runink.api.slice.KeyChunk;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.PartWork;
import io.runink.api.slice.SourcePart;
import io.runink.slice.part.PartKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Evaluates the parts of a stage in rounds, until their results are consistent with each other.
 * Each part is first evaluated in isolation. It is evaluated again if it was split inside a row,
 * shows text that an earlier part requires to be masked, or has keys that an earlier part has. If
 * the stage has sinks, these rounds only collect keys, and a last round writes the rows.
 */
final class PartRounds {

    private final EngineTasks tasks;
    private final Claim claim;
    private final List<String> nodes;
    private final RowStarts starts;
    private final int parts;
    private final List<PartAnswer> answers = new ArrayList<>();
    private List<KeyChunk> keys = List.of();
    private List<Integer> masked = List.of();
    private Purpose purpose = Purpose.ROWS;

    /**
     * Creates the rounds for one stage.
     *
     * @param claim the claim for all nodes on the engine
     * @param nodes the nodes of this stage
     */
    PartRounds(EngineTasks tasks, Claim claim, List<String> nodes, List<SourcePart> parts) {
        this.tasks = tasks;
        this.claim = claim;
        this.nodes = nodes;
        this.starts =
                new RowStarts(
                        parts,
                        it -> tasks.files().open(claim.dag(), it, it.from(), Long.MAX_VALUE));
        this.parts = parts.size();
    }

    /** Returns the results of the parts, in row order. */
    List<PartAnswer> run() throws IOException {
        List<Integer> all = IntStream.range(0, parts).boxed().toList();
        all.forEach(it -> answers.add(PartAnswer.failed(List.of(), List.of(), 0, 0)));
        int levels = parts == 1 ? 0 : levels(claim.dag(), nodes);
        if (levels > 0
                && nodes.stream().map(claim.dag()::node).anyMatch(Node.Sink.class::isInstance)) {
            purpose = Purpose.KEYS;
        }
        List<Integer> open = all;
        for (int round = 0; !open.isEmpty(); round++) {
            if (round > parts) {
                throw new IOException("the sources changed while they were being read");
            }
            judge(open);
            open = starts.move(answers);
        }
        EngineTasks.refuse(answers);
        masked = behindUndeclared();
        judge(masked.stream().filter(it -> answers.get(it).raw().shown()).toList());
        EngineTasks.refuse(answers);

        Map<Integer, Long> known = new HashMap<>();
        for (int level = 0; level < levels; level++) {
            SortedMap<Integer, Long> digests = exchange();
            if (purpose == Purpose.KEYS && level == levels - 1) {
                purpose = Purpose.OUTPUT;
            }
            List<Integer> changed =
                    all.stream()
                            .filter(it ->
                                    purpose == Purpose.OUTPUT
                                            || !digests.getOrDefault(it, 0L)
                                                    .equals(known.getOrDefault(it, 0L)))
                            .toList();
            List<PartAnswer> before = List.copyOf(answers);
            judge(changed);
            EngineTasks.refuse(answers);
            if (levels == 1) {
                changed.forEach(it -> steady(it, before.get(it)));
            }
            known.clear();
            known.putAll(digests);
        }
        return answers;
    }

    /** Returns the parts that follow a part of the same source with an undeclared column. */
    private List<Integer> behindUndeclared() {
        List<SourcePart> all = starts.parts();
        Set<String> met = new HashSet<>();
        List<Integer> behind = new ArrayList<>();
        for (int i = 0; i < parts; i++) {
            String source = all.get(i).source();
            if (met.contains(source)) {
                behind.add(i);
            } else if (answers.get(i).raw().masked()) {
                met.add(source);
            }
        }
        return behind;
    }

    /** Evaluates the given parts and replaces their previous results. */
    private void judge(List<Integer> some) throws IOException {
        if (some.isEmpty()) {
            return;
        }
        PartWork work =
                new PartWork(
                        claim,
                        purpose == Purpose.KEYS ? upToKeys() : nodes,
                        tasks.folder(),
                        tasks.code(),
                        some,
                        starts.parts(),
                        keys,
                        masked);
        List<PartAnswer> answered = tasks.each(purpose, work, some.size(), PartAnswer.class);
        for (int i = 0; i < some.size(); i++) {
            answers.set(some.get(i), answered.get(i));
        }
    }

    /** Returns the nodes that have key rules, or whose rows reach one that has. */
    private List<String> upToKeys() {
        List<String> needed = new ArrayList<>();
        for (String node : nodes.reversed()) {
            if (keyed(claim.dag(), node)
                    || claim.dag().edges().stream()
                            .anyMatch(it -> it.from().equals(node) && needed.contains(it.to()))) {
                needed.addFirst(node);
            }
        }
        return needed;
    }

    /** Finds the keys that earlier parts contain, and returns a digest of them for each part. */
    private SortedMap<Integer, Long> exchange() throws IOException {
        List<String> files =
                answers.stream().map(PartAnswer::keys).filter(it -> !it.isEmpty()).toList();
        PartWork work =
                new PartWork(
                        null,
                        List.of(),
                        tasks.folder(),
                        "",
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
        List<KeyChunk> chunks = new ArrayList<>();
        SortedMap<Integer, Long> digests = new TreeMap<>();
        for (KeyAnswers answered :
                tasks.route(files, work, PartKeys.buckets(parts), KeyAnswers.class)) {
            chunks.addAll(answered.chunks());
            answered.digests().forEach((part, digest) -> digests.merge(part, digest, Long::sum));
        }
        keys = chunks;
        return digests;
    }

    private void steady(int part, PartAnswer before) {
        if (before.digest() != answers.get(part).digest()) {
            throw EngineError.UNSTEADY.exception(
                    "part "
                            + part
                            + " of '"
                            + Path.of(starts.parts().get(part).uri()).getFileName()
                            + "' had different keys when it was evaluated again",
                    "make the functions in the contract file deterministic, or run without --on");
        }
    }

    /** Returns the largest number of nodes with key rules on any path through the given nodes. */
    static int levels(Dag dag, List<String> nodes) {
        Map<String, Integer> levels = new HashMap<>();
        for (String name : nodes) {
            int before =
                    dag.edges().stream()
                            .filter(it -> it.to().equals(name))
                            .map(Edge::from)
                            .mapToInt(it -> levels.getOrDefault(it, 0))
                            .max()
                            .orElse(0);
            levels.put(name, before + (keyed(dag, name) ? 1 : 0));
        }
        return levels.values().stream().mapToInt(it -> it).max().orElse(0);
    }

    private static boolean keyed(Dag dag, String node) {
        return rules(dag, node).stream()
                .anyMatch(it ->
                        it.category() == RuleClass.KEYED_SET && !it.kind().equals("references"));
    }

    /** Returns the rules that a node enforces. */
    static List<Rule> rules(Dag dag, String name) {
        return enforced(dag, name).map(Contract::rules).orElse(List.of());
    }

    /** Returns the contract that a node enforces. */
    static Optional<Contract> enforced(Dag dag, String name) {
        return switch (dag.node(name)) {
            case Node.Source it when it.enforced() -> Optional.of(dag.contract(it.contract()));
            case Node.Step it when it.enforced() -> Optional.of(dag.contract(it.output()));
            default -> Optional.empty();
        };
    }
}
