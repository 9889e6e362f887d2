package io.runink.plan;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.Placement;
import io.runink.api.dag.TaskNode;
import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Demands;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Sizing;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Usage;
import io.runink.api.plugin.Plugin;
import io.runink.api.table.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Splits a DAG into slices at its trust boundaries and fuses the nodes within each boundary. Each
 * source or source group gets a separate slice, because it may access only its own input. Steps
 * from one contract file run the same code without any grant, so isolating them from each other
 * protects nothing; they share a slice as far as {@link StepFusion} allows. Sinks with the same
 * authority also share a slice.
 */
final class AuthorityPlanner implements Planner {

    @Override
    public Outcome<Plan> plan(
            Dag dag, String digest, Herd herd, IsolationLevel isolation, List<Plugin> plugins) {
        return plan(dag, digest, herd, isolation, plugins, null);
    }

    @Override
    public Outcome<Plan> plan(
            Dag dag,
            String digest,
            Herd herd,
            IsolationLevel isolation,
            List<Plugin> plugins,
            @Nullable Engine engine) {
        return plan(dag, digest, herd, isolation, plugins, engine, Sizing.UNKNOWN);
    }

    @Override
    public Outcome<Plan> plan(
            Dag dag,
            String digest,
            Herd herd,
            IsolationLevel isolation,
            List<Plugin> plugins,
            @Nullable Engine engine,
            Sizing sizing) {
        List<Problem> broken = DagValidator.problems(dag);
        if (!broken.isEmpty()) {
            return Outcome.refused(broken);
        }
        TaskNode task =
                TaskNode.of(dag)
                        .filter(it -> DatasetUri.file(it.source().uri()).isEmpty())
                        .orElse(null);
        if (task != null && engine != null) {
            return Outcome.refused(
                    TaskError.NOT_EXECUTED.problem(
                            "task '%s' cannot run on engine '%s'"
                                    .formatted(task.node(), engine.name()),
                            "run it without --on"));
        }
        if (task != null && task.builtIn()) {
            return Outcome.done(
                    new Plan(digest, herd.name(), isolation, List.of(), List.of(), demands(dag)));
        }
        PluginResolver needs = new PluginResolver(dag, plugins);
        List<Problem> problems = new ArrayList<>(needs.unmet());
        problems.addAll(new SourceGroups(dag, needs).problems());
        if (isolation.compareTo(herd.isolation()) < 0) {
            problems.add(tooWeak(herd, isolation));
        }
        if (engine != null) {
            problems.addAll(HerdGrants.refused(herd, engine));
        }
        List<SlicePlan> slices =
                task != null
                        ? withTask(task, dag, herd, needs)
                        : engine == null && SharedSlice.protectsNothing(dag, herd, needs)
                                ? List.of(whole(dag, herd, needs))
                                : cut(dag, herd, needs);
        if (engine != null) {
            EngineSplit cut =
                    new EngineSplit(
                            dag, needs, herd.trusts(engine.name()), StagingBucket.usedBy(engine));
            cut.problem(engine).ifPresent(problems::add);
            slices = cut.apply(slices, HerdGrants.bound(herd, engine, problems));
        }
        slices = HerdGrants.shared(herd, new SliceSizes(dag, herd, needs, sizing).apply(slices));
        problems.addAll(HerdGrants.refused(herd, dag, slices));
        beyondQuota(herd, slices).ifPresent(problems::add);
        if (!problems.isEmpty()) {
            return Outcome.refused(problems);
        }
        return Outcome.done(
                new Plan(
                        digest,
                        herd.name(),
                        isolation,
                        slices,
                        crossings(dag, slices),
                        demands(dag)));
    }

    /**
     * Returns whether a DAG has no step and no output, so that a second slice would protect
     * nothing.
     */
    private static boolean discards(Dag dag) {
        return dag.nodes().stream()
                .allMatch(node ->
                        node instanceof Node.Source
                                || (node instanceof Node.Dlq dlq && dlq.uri() == null)
                                || DatasetUri.parse(Placeholders.uri(node))
                                        .filter(DatasetUri::discards)
                                        .isPresent());
    }

    private static List<SlicePlan> withTask(
            TaskNode task, Dag dag, Herd herd, PluginResolver needs) {
        String reason =
                "it executes the task and writes no output" + given(dag.authority(task.node()));
        return discards(dag)
                ? List.of(slice(TaskNode.SLICE, dag.nodes(), needs, reason))
                : cut(dag, herd, needs);
    }

    private static Demands demands(Dag dag) {
        Placement placement = dag.placement();
        return placement == null
                ? Demands.NONE
                : new Demands(placement.labels(), placement.apart());
    }

    private static SlicePlan whole(Dag dag, Herd herd, PluginResolver needs) {
        SlicePlan all =
                slice(
                        "pipeline",
                        dag.nodes(),
                        needs,
                        "it runs only built-in code without secrets or hosts, which herd '"
                                + herd.name()
                                + "' allows in one slice");
        return new SlicePlan(
                all.name(),
                all.nodes(),
                all.resources()
                        .withMemory(
                                Math.max(
                                        all.resources().memoryBytes(),
                                        2 * Resources.STANDARD.memoryBytes())),
                all.plugins(),
                all.reason(),
                null);
    }

    private static List<SlicePlan> cut(Dag dag, Herd herd, PluginResolver needs) {
        SliceNames names = new SliceNames();
        List<SlicePlan> slices = new ArrayList<>();
        for (List<Node.Source> sources : new SourceGroups(dag, needs).slices()) {
            Node.Source first = sources.getFirst();
            String reason =
                    sources.size() == 1
                            ? "only this slice reads the input of '" + first.name() + "'"
                            : "only this slice reads the %d sources of group '%s', in one snapshot"
                                    .formatted(sources.size(), needs.group(first).orElseThrow());
            slices.add(
                    slice(
                            names.unique("source"),
                            List.copyOf(sources),
                            needs,
                            reason + given(dag.authority(first.name()))));
        }
        for (StepFusion.Group group : new StepFusion(dag, herd, needs).groups()) {
            slices.add(
                    slice(
                            names.unique(group.name()),
                            List.copyOf(group.steps()),
                            needs,
                            group.reason()));
        }
        SequencedMap<Authority, List<Node>> writers = new LinkedHashMap<>();
        dag.nodes().stream()
                .filter(node -> node instanceof Node.Sink || node instanceof Node.Dlq)
                .forEach(node ->
                        writers.computeIfAbsent(dag.authority(node.name()), it -> new ArrayList<>())
                                .add(node));
        writers.forEach((authority, nodes) ->
                slices.add(
                        slice(
                                names.unique("sink"),
                                nodes,
                                needs,
                                "only this slice writes outputs" + given(authority))));
        return slices;
    }

    /**
     * Describes a slice's secrets, hosts and role as a sentence suffix, which is empty if it has
     * none.
     */
    static String given(Authority authority) {
        List<String> words = new ArrayList<>();
        if (!authority.secrets().isEmpty()) {
            words.add("secret " + String.join(", ", authority.secrets()));
        }
        if (!authority.hosts().isEmpty()) {
            words.add("host " + String.join(", ", authority.hosts()));
        }
        if (authority.role() != null) {
            words.add("role " + authority.role());
        }
        return words.isEmpty() ? "" : ", with access to " + String.join(" and ", words);
    }

    static SlicePlan slice(String name, List<Node> nodes, PluginResolver needs, String reason) {
        return new SlicePlan(
                name,
                nodes.stream().map(Node::name).toList(),
                needs.resources(nodes),
                needs.pluginsOf(nodes),
                reason,
                nodes.stream()
                        .flatMap(node -> StepFusion.command(node).stream())
                        .findFirst()
                        .orElse(null));
    }

    private static List<Edge> crossings(Dag dag, List<SlicePlan> slices) {
        Map<String, String> sliceOf = new HashMap<>();
        for (SlicePlan slice : slices) {
            for (String node : slice.nodes()) {
                sliceOf.put(node, slice.name());
            }
        }
        return Stream.concat(dag.edges().stream(), Tables.keyEdges(dag, slices).stream())
                .filter(edge -> !Objects.equals(sliceOf.get(edge.from()), sliceOf.get(edge.to())))
                .toList();
    }

    private static Problem tooWeak(Herd herd, IsolationLevel isolation) {
        return PlanError.ISOLATION_TOO_WEAK.problem(
                "isolation '"
                        + isolation.text()
                        + "' was requested, but herd '"
                        + herd.name()
                        + "' requires '"
                        + herd.isolation().text()
                        + "' or stronger",
                "request '"
                        + herd.isolation().text()
                        + "', or lower 'isolation' "
                        + HerdGrants.inFile(herd));
    }

    private static Optional<Problem> beyondQuota(Herd herd, List<SlicePlan> slices) {
        Usage need = SliceSizes.total(slices);
        Usage quota = Usage.quota(herd);
        List<String> keys = new ArrayList<>();
        if (need.slices() > quota.slices()) {
            keys.add("slices = " + need.slices());
        }
        if (need.cpuMillis() > quota.cpuMillis()) {
            keys.add("cpu = " + Math.ceilDiv(need.cpuMillis(), 1000));
        }
        if (need.memoryBytes() > quota.memoryBytes()) {
            keys.add("memory = \"" + Math.ceilDiv(need.memoryBytes(), 1024 * 1024) + " MiB\"");
        }
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                PlanError.LARGER_THAN_QUOTA.problem(
                        "the plan requires "
                                + figures(need)
                                + ", but the total quota of herd '"
                                + herd.name()
                                + "' is "
                                + figures(quota),
                        "set at least "
                                + String.join(" and ", keys)
                                + " under [quota] "
                                + HerdGrants.inFile(herd)
                                + ", or split the scenario"));
    }

    private static String figures(Usage usage) {
        return usage.slices()
                + (usage.slices() == 1 ? " slice, " : " slices, ")
                + Usage.cores(usage.cpuMillis())
                + ", "
                + usage.memoryBytes() / (1024 * 1024)
                + " MiB";
    }
}
