package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.plugin.StepDescriptor;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.graph.Vertex;
import java.util.List;

/**
 * A plugin step together with everything that determines its output.
 *
 * @param step the plugin's descriptor
 * @param vertex the step's vertex in the flow
 * @param arguments the arguments from the scenario
 * @param inputs the input contracts in order; at least one
 */
public record StepCall(
        StepDescriptor step, Vertex vertex, StepArguments arguments, List<Contract> inputs) {

    public StepCall {
        inputs = List.copyOf(inputs);
    }

    public Contract input() {
        return inputs.getFirst();
    }

    /** Returns the first value of a parameter, which must be present. */
    SourceText value(String parameter) {
        return arguments.values(parameter).getFirst();
    }
}
