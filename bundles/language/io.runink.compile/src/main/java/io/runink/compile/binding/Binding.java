package io.runink.compile.binding;

import io.runink.api.dag.Node;
import io.runink.api.plugin.StepDescriptor;

/** The step that a name resolves to. */
public sealed interface Binding {

    /** Returns a description of the step and where it is defined. */
    String description();

    /** A step from a contract file, with fixed input and output contracts. */
    record ContractStep(Node.Work work, String input, String output, String description)
            implements Binding {}

    /**
     * A plugin step, whose output is derived from its input.
     *
     * @param arguments the tag's arguments, validated against the plugin's parameters
     */
    record PluginStep(StepDescriptor step, StepArguments arguments) implements Binding {
        @Override
        public String description() {
            return "'" + step.name() + "' from plugin " + step.plugin();
        }
    }
}
