package io.runink.compile;

import io.runink.api.contract.ContractFile;
import io.runink.api.dag.Authority;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Placement;
import io.runink.api.dag.QueryAnalyzer;
import io.runink.api.dag.RunPolicy;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Triggers;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.Parameter;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.authority.Authorities;
import io.runink.compile.authority.CommandCheck;
import io.runink.compile.authority.ProgramSources;
import io.runink.compile.authority.PythonCheck;
import io.runink.compile.binding.ConnectorCheck;
import io.runink.compile.binding.ResolvedTags;
import io.runink.compile.binding.StepResolver;
import io.runink.compile.binding.WindowTags;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.graph.FlowGraph;
import io.runink.compile.graph.Vertex;
import io.runink.compile.lowering.ChangeCheck;
import io.runink.compile.lowering.DatasetBinder;
import io.runink.compile.lowering.IncrementalSinkCheck;
import io.runink.compile.lowering.LoweredNode;
import io.runink.compile.lowering.Lowering;
import io.runink.compile.lowering.PartitionNameCheck;
import io.runink.compile.lowering.TableSinkCheck;
import io.runink.compile.masking.LabelFlow;
import io.runink.compile.masking.MaskPlan;
import io.runink.compile.masking.MaskedSources;
import io.runink.compile.masking.MaskingCheck;
import io.runink.compile.masking.PersonalDataReport;
import io.runink.compile.parameter.ParameterTags;
import io.runink.compile.parameter.PlaceholderCheck;
import io.runink.compile.reference.SourceReferences;
import io.runink.compile.scenario.AssertedNodes;
import io.runink.compile.scenario.PlacementTags;
import io.runink.compile.scenario.RunPolicyParser;
import io.runink.compile.scenario.RunSettingTags;
import io.runink.compile.scenario.SupportedTags;
import io.runink.compile.scenario.TriggerTags;
import io.runink.compile.sentence.SentenceBinder;
import io.runink.compile.sql.QueryFiles;
import io.runink.compile.typing.ExpressionChecker;
import io.runink.compile.typing.QueryChecker;
import io.runink.compile.typing.TypeChecker;
import io.runink.compile.typing.TypedVertex;
import io.runink.support.task.TaskCompiler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compiles one scenario's tags and sentences to topologically ordered nodes. */
final class ScenarioCompilation {

    /**
     * A successfully compiled scenario.
     *
     * @param scenario the scenario, including the steps that its sentences are bound to
     * @param authorities the secrets, hosts and role that each node may use
     * @param proposed the trigger and run settings that the scenario proposes
     * @param placement the node requirements; null if unspecified
     * @param programs the SHA-256 digests of the files of commands and queries, by path
     * @param explanations one line per step and sentence that describes its binding
     * @param parameters the declared parameters
     * @param open the personal columns that each node receives unmasked without permission
     */
    record Result(
            Scenario scenario,
            Contracts contracts,
            List<LoweredNode> nodes,
            SortedMap<String, Authority> authorities,
            RunPolicy policy,
            Settings proposed,
            @Nullable Placement placement,
            SortedMap<String, String> programs,
            List<String> explanations,
            List<Parameter> parameters,
            Map<String, List<String>> open) {}

    private final DagCompiler.Request request;
    private final Scenario written;
    private final SourcePositions places;
    private final SourceReferences references;
    private final Plugins plugins;
    private final Triggers triggers;
    private final boolean masked;
    private final Problems problems;
    private final CommandCheck commands;
    private final List<Parameter> parameters;
    private final Map<String, BoundValue> samples = new HashMap<>();

    /**
     * Creates a compilation.
     *
     * @param masked whether the herd requires personal data to be masked
     */
    ScenarioCompilation(
            DagCompiler.Request request,
            Scenario scenario,
            String text,
            SourceReferences references,
            Plugins plugins,
            Triggers triggers,
            boolean masked,
            Problems problems) {
        this.request = request;
        this.written = scenario;
        this.references = references;
        this.places = new SourcePositions(request.scenario(), text);
        this.plugins = plugins;
        this.triggers = triggers;
        this.masked = masked;
        this.problems = problems;
        this.commands = new CommandCheck(request.workspace(), places, problems);
        this.parameters = ParameterTags.of(scenario, problems);
        parameters.forEach(it -> samples.put(it.name(), it.sample()));
    }

    /**
     * Compiles the scenario, or records errors and returns empty.
     *
     * @param file the declarations of the contract files; empty if they have errors
     */
    Optional<Result> compile(
            Optional<ContractFile> file,
            QueryAnalyzer analyzer,
            Function<String, Optional<TaskCompiler>> tools) {
        SupportedTags.check(written, problems);
        PlacementTags.check(written, problems);
        new ConnectorCheck(plugins, problems).check(written);
        RunPolicy policy = RunPolicyParser.of(written, samples, places, problems);
        Settings proposed =
                RunSettingTags.of(written, TriggerTags.of(written, triggers, problems), problems);
        if (file.isEmpty()) {
            FlowGraph.of(written, it -> false, _ -> FlowGraph.Rows.UNKNOWN, problems);
            return Optional.empty();
        }
        Contracts contracts = new Contracts(file.get());
        Optional<Result> result = compile(file.get(), contracts, policy, proposed, analyzer, tools);
        if (result.isEmpty()) {
            written.tags("source")
                    .filter(it -> it.argument(TaskNode.NAME).isPresent())
                    .forEach(new Authorities(contracts, plugins, problems)::check);
        }
        return result;
    }

    private Optional<Result> compile(
            ContractFile file,
            Contracts contracts,
            RunPolicy policy,
            Settings proposed,
            QueryAnalyzer analyzer,
            Function<String, Optional<TaskCompiler>> tools) {
        StepResolver bindings = new StepResolver(file, plugins);
        SentenceBinder.Bound bound =
                new SentenceBinder(written, places, request.strictText(), problems)
                        .bind(file, plugins);
        Scenario scenario = bound.scenario();
        // The flow's remedies need the contracts, but its errors come first.
        Problems unresolved = new Problems();
        ResolvedTags resolved = ResolvedTags.of(scenario, bindings, contracts, unresolved);
        Optional<List<Vertex>> graph =
                FlowGraph.of(
                        scenario, bindings::declares, it -> resolved.rows(it, contracts), problems);
        problems.addAll(unresolved);
        WindowTags.bind(scenario, resolved, problems);
        SortedMap<String, String> programs = commands.check(scenario, resolved);
        PythonCheck python = new PythonCheck(request.workspace(), places, problems, commands);
        python.check(scenario, resolved);
        PlaceholderCheck placeholders =
                new PlaceholderCheck(parameters, request, plugins, places, problems);

        new ProgramSources(python, placeholders, plugins.schemes(), tools).check(scenario);
        if (!placeholders.check(scenario, resolved, commands::describes) || graph.isEmpty()) {
            return Optional.empty();
        }
        AssertedNodes.check(written, graph.get(), places, problems);
        PlacementTags.near(
                written,
                graph.get().stream().flatMap(it -> Stream.of(it.name(), it.text())).toList(),
                problems);
        int before = problems.errors().size();
        QueryFiles files = new QueryFiles(request, samples, places, problems);
        List<TypedVertex> flow =
                new TypeChecker(
                                graph.get(),
                                contracts,
                                resolved,
                                new ExpressionChecker(contracts, samples, places, problems),
                                new QueryChecker(
                                        written,
                                        files,
                                        request.analyzed() ? analyzer : null,
                                        problems),
                                problems)
                        .type();
        programs.putAll(files.digests());
        // The masking analysis relies on contracts and would report noise after type errors.
        if (flow.size() < graph.get().size() || problems.errors().size() > before) {
            return Optional.empty();
        }
        return lower(flow, contracts, bound, policy, proposed, programs);
    }

    private Optional<Result> lower(
            List<TypedVertex> flow,
            Contracts contracts,
            SentenceBinder.Bound bound,
            RunPolicy policy,
            Settings proposed,
            SortedMap<String, String> programs) {
        Scenario scenario = bound.scenario();
        MaskedSources sources = new MaskedSources(flow, contracts, references);
        MaskPlan masks = new MaskingCheck(contracts, sources, problems).check(flow);
        if (!problems.none()) {
            return Optional.empty();
        }
        Map<String, List<String>> open =
                new LabelFlow(contracts, new PersonalDataReport(problems, sources, masked))
                        .check(flow);
        DatasetBinder datasets = new DatasetBinder(plugins, request.workspace(), problems);
        List<LoweredNode> nodes =
                new Lowering(flow, contracts, masks, problems)
                        .nodes().stream()
                                .map(datasets::bind)
                                .map(this::completed)
                                .map(commands::attach)
                                .toList();
        Optional<Tag> dlq = scenario.tags("dlq").findFirst();
        new IncrementalSinkCheck(plugins, problems).check(nodes, dlq);
        TableSinkCheck.check(nodes, contracts, problems);
        ChangeCheck.check(nodes, contracts, problems);
        PartitionNameCheck.check(nodes, contracts, plugins, problems);
        TriggerTags.checkContinuous(
                written,
                nodes.stream().map(LoweredNode::node).toList(),
                proposed,
                plugins,
                problems);
        return Optional.of(
                new Result(
                        scenario,
                        contracts,
                        nodes,
                        new Authorities(contracts, plugins, problems).of(nodes, dlq),
                        policy,
                        proposed,
                        PlacementTags.of(written, tags(nodes)),
                        programs,
                        explanations(flow, bound),
                        parameters,
                        open));
    }

    private LoweredNode completed(LoweredNode it) {
        return new LoweredNode(
                references.complete(it.node(), it.vertex().tag()), it.vertex(), it.inflows());
    }

    private static Map<String, Tag> tags(List<LoweredNode> nodes) {
        Map<String, Tag> tags = new HashMap<>();
        nodes.forEach(it -> tags.put(it.node().name(), it.vertex().tag()));
        return tags;
    }

    private static List<String> explanations(List<TypedVertex> flow, SentenceBinder.Bound bound) {
        List<String> lines = new ArrayList<>();
        for (TypedVertex node : flow) {
            node.binding()
                    .ifPresent(it ->
                            lines.add(
                                    "step '" + node.vertex().name() + "' is " + it.description()));
        }
        lines.addAll(bound.explanations());
        return lines;
    }
}
