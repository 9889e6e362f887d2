package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.api.dag.PythonStep;
import io.runink.api.scenario.Tag;
import io.runink.compile.binding.Binding;
import io.runink.compile.graph.Vertex;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A vertex with its contracts.
 *
 * @param binding the step's binding; empty for sources and sinks
 * @param inputs the contract of each input; empty for a source
 * @param made the contract of a plugin step's raw output; the output contract for other vertices
 * @param output the output contract; the input contract for a sink
 * @param enforced whether a plugin step validates its rows against the output contract
 * @param columns a plugin step's output columns with their origins; empty if these are unknown
 */
public record TypedVertex(
        Vertex vertex,
        Optional<Binding> binding,
        List<String> inputs,
        String made,
        String output,
        boolean enforced,
        List<OutputColumn> columns) {

    public TypedVertex {
        inputs = List.copyOf(inputs);
        columns = List.copyOf(columns);
    }

    /** Returns the contract of the first input, or the output contract for a source. */
    public String input() {
        return inputs.isEmpty() ? output : inputs.getFirst();
    }

    public boolean does(Class<? extends Node.Work> work) {
        return binding.orElse(null) instanceof Binding.ContractStep declared
                && work.isInstance(declared.work());
    }

    /** Returns whether a Python function could look up a column's values, even by a masked key. */
    public boolean mayFetch(OutputColumn column) {
        Tag tag = vertex.tag();
        return !column.same()
                && plugged().filter(it -> it.step().name().equals(PythonStep.NAME)).isPresent()
                && (tag.argument("hosts").isPresent() || tag.argument("connections").isPresent());
    }

    /** Returns the plugin step that the vertex runs, if any. */
    public Optional<Binding.PluginStep> plugged() {
        return binding.filter(Binding.PluginStep.class::isInstance)
                .map(Binding.PluginStep.class::cast);
    }

    public StepCall call(Binding.PluginStep step, Function<String, Contract> contracts) {
        return new StepCall(
                step.step(), vertex, step.arguments(), inputs.stream().map(contracts).toList());
    }
}
