package io.runink.service.registry;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Proposal;
import io.runink.api.dag.Requirement;
import io.runink.api.dag.RunPolicy;
import io.runink.api.evolution.EdgeProof;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.parameter.Parameter;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Wire;
import io.runink.service.DataValue;
import io.runink.service.OneOf;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A DAG, and how it would run.
 *
 * @param dag its digest
 * @param nodes the members of each {@link io.runink.api.dag.Node}; declaring that sealed type would
 *     add a discriminator, which the released format does not have
 * @param bindings what each sentence and step is bound to; empty for a DAG that is read from a jar
 * @param source null if the jar does not contain it
 * @param tableSources the sources that read tables, where a key identifies a row, not a line
 * @param picture an SVG document, if it was requested
 * @param graph for text output, like {@code plan}
 */
public record DagDescription(
        String dag,
        String scenario,
        String herd,
        SortedMap<String, String> labels,
        List<String> placeholders,
        List<Parameter> parameters,
        RunPolicy policy,
        @Nullable Proposal proposal,
        @OneOf(IsolationLevel.class) String isolation,
        @OneOf(Wire.class) String wire,
        List<DataValue> nodes,
        List<Edge> edges,
        List<Contract> contracts,
        List<Requirement> requirements,
        List<SlicePlan> slices,
        List<String> bindings,
        List<PerRunRule> rulesOfOneRun,
        List<EdgeGuarantees> proofs,
        @Nullable ScenarioSource source,
        List<String> tableSources,
        @JsonIgnore @Nullable String picture,
        @JsonIgnore Dag graph,
        @JsonIgnore Plan plan) {

    /** Creates a description without table sources. */
    public DagDescription(
            String dag,
            String scenario,
            String herd,
            SortedMap<String, String> labels,
            List<String> placeholders,
            List<Parameter> parameters,
            RunPolicy policy,
            @Nullable Proposal proposal,
            String isolation,
            String wire,
            List<DataValue> nodes,
            List<Edge> edges,
            List<Contract> contracts,
            List<Requirement> requirements,
            List<SlicePlan> slices,
            List<String> bindings,
            List<PerRunRule> rulesOfOneRun,
            List<EdgeGuarantees> proofs,
            @Nullable ScenarioSource source,
            @Nullable String picture,
            Dag graph,
            Plan plan) {
        this(
                dag,
                scenario,
                herd,
                labels,
                placeholders,
                parameters,
                policy,
                proposal,
                isolation,
                wire,
                nodes,
                edges,
                contracts,
                requirements,
                slices,
                bindings,
                rulesOfOneRun,
                proofs,
                source,
                List.of(),
                picture,
                graph,
                plan);
    }

    /** The name and full text of the file that a DAG was compiled from. */
    public record ScenarioSource(String file, String text) {}

    /** A multi-row rule that sees only the rows of one run, because its source is incremental. */
    public record PerRunRule(String rule, String contract, String node, String source) {}

    /** See {@link EdgeProof}. */
    public record EdgeGuarantees(
            String from, String to, String contract, List<RuleGuarantee> rules) {}

    /** See {@link EdgeProof.RuleProof}. */
    public record RuleGuarantee(
            String rule,
            @OneOf(EdgeProof.Standing.class) String standing,
            String node,
            @Nullable DataValue row,
            @JsonIgnore EdgeProof.RuleProof proof) {}
}
