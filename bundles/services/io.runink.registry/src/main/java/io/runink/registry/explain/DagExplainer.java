package io.runink.registry.explain;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.Placeholders;
import io.runink.api.engine.Engine;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.ContractProver;
import io.runink.api.evolution.EdgeProof;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameters;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Sizing;
import io.runink.api.plan.Wire;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.registry.dag.Pipelines;
import io.runink.service.DataValue;
import io.runink.service.ServiceError;
import io.runink.service.cluster.EngineLookup;
import io.runink.service.registry.CompilationRequest;
import io.runink.service.registry.DagDescription;
import io.runink.service.registry.DagDescription.EdgeGuarantees;
import io.runink.service.registry.DagDescription.RuleGuarantee;
import io.runink.service.registry.DagDescription.ScenarioSource;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.TableSources;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Plans a DAG, and collects everything that is known about it before it runs. */
public record DagExplainer(
        ServiceContext context,
        Supplier<ContractProver> prover,
        Supplier<EngineLookup> engines,
        Supplier<Planner> planner,
        DagRegistry.DagQuery query) {

    /**
     * A description must not depend on the files, which a remote caller may not be allowed to see.
     */
    private static final Sizing SMALL = Sizing.of(0);

    public DagDescription describe() {
        Pipelines pipelines = new Pipelines(context);
        CompilationRequest scenario = Pipelines.scenario(query.source());
        if (scenario == null) {
            DagArchive archive = pipelines.open(query.source());
            Dag dag = archive.dag();
            return describe(
                    dag,
                    archive.digest(),
                    List.of(),
                    EmbeddedSources.of(archive.jar(), dag.scenario()));
        }
        DagCompiler.Compiled compiled = pipelines.compile(scenario).compiled();
        Dag dag = compiled.dag();
        return describe(
                dag,
                compiled.digest(),
                compiled.explanations(),
                EmbeddedSources.of(compiled.jar(), dag.scenario()));
    }

    private DagDescription describe(
            Dag compiled, String digest, List<String> bindings, @Nullable ScenarioSource source) {
        Herd herd = herd(compiled.herd(), digest);
        Dag dag = withValues(connected(compiled, herd), herd);
        Plugins plugins = context.plugins();
        List<Plugin> installed = plugins.installed();
        Plan plan =
                context.value(
                        planner.get()
                                .plan(
                                        dag,
                                        digest,
                                        herd,
                                        herd.isolation(),
                                        installed,
                                        engine(),
                                        SMALL));
        List<EdgeProof> proofs =
                prover.get()
                        .prove(dag, installed.stream().flatMap(it -> it.steps().stream()).toList());
        return new DagDescription(
                digest,
                dag.scenario(),
                dag.herd(),
                dag.labels(),
                Placeholders.of(dag),
                dag.parameters(),
                dag.policy(),
                dag.proposal(),
                plan.isolation().text(),
                Wire.at(plan.isolation()).text(),
                dag.nodes().stream().map(DataValue::new).toList(),
                dag.edges(),
                dag.contracts(),
                dag.requirements(),
                plan.slices(),
                bindings,
                PerRunRules.of(dag, IncrementalFlow.of(dag.nodes(), dag.edges(), plugins)),
                proofs.stream().map(DagExplainer::guarantees).toList(),
                source,
                TableSources.of(dag, plugins.schemes()),
                query.picture() ? DagSvg.draw(dag, plan) : null,
                dag,
                plan);
    }

    private Dag withValues(Dag dag, Herd herd) {
        return query.parameters().isEmpty()
                ? dag
                : ParameterBinding.bind(
                        dag,
                        Parameters.resolve(
                                dag.parameters(), query.parameters(), herd.parameters()));
    }

    /** Returns a DAG in its herd, with the addresses of its connections. */
    private Dag connected(Dag dag, Herd herd) {
        List<Problem> problems = Bindings.problems(dag, herd.connections());
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        boolean known = herd.name().equals(context.herd("")) || herd.environment() != null;
        return Bindings.connect(known ? dag.inHerd(herd.name()) : dag, herd.connections());
    }

    /** Returns the herd to plan for, or one with default settings if it is not registered. */
    private Herd herd(String specified, String digest) {
        BarnImage image = context.barn().image();
        String name = context.herd(specified);
        // Without a selected environment, a stored DAG is shown in an environment that has it.
        Herd herd =
                image.herds().values().stream()
                        .filter(it ->
                                specified.isEmpty()
                                        && it.environment() != null
                                        && image.dags().containsKey(it.name() + "/" + digest))
                        .findFirst()
                        .or(() ->
                                image.unnamed().stream()
                                        .filter(it -> it.name().equals(name))
                                        .findFirst())
                        .orElse(image.herds().get(name));
        if (herd != null) {
            return herd;
        }
        Problem warning =
                ServiceError.HERD_UNKNOWN.problem(
                        "herd '"
                                + name
                                + "' is not registered in this home, so the plan uses the default"
                                + " herd settings",
                        "register it with 'runi herd apply FILE'");
        context.caller().listener().warn(List.of(warning));
        return Herd.named(Herd.validName(name) ? name : "unnamed");
    }

    private @Nullable Engine engine() {
        return query.engine().isEmpty()
                ? null
                : engines.get().resolve(context.caller(), query.engine());
    }

    private static EdgeGuarantees guarantees(EdgeProof proof) {
        return new EdgeGuarantees(
                proof.from(),
                proof.to(),
                proof.contract(),
                proof.rules().stream().map(DagExplainer::guarantee).toList());
    }

    private static RuleGuarantee guarantee(EdgeProof.RuleProof proof) {
        DataValue row = proof.row().isEmpty() ? null : DataValue.ofRow(proof.row());
        return new RuleGuarantee(proof.rule(), proof.standing().text(), proof.node(), row, proof);
    }
}
