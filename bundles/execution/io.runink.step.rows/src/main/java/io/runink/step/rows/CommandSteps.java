package io.runink.step.rows;

import io.runink.api.plugin.StepShape;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;

/**
 * Declares the {@code command} step, which the platform itself executes: the agent starts the
 * program in a separate sandbox, and the slice exchanges rows with it.
 */
@StepPlugin(
        name = "command",
        summary = "Pipes rows through a sandboxed program and emits its output.",
        shape = StepShape.DECLARED,
        parameters = {
            "run=texts:required:the program, which the herd must grant, and its arguments",
            "files=texts:optional:workspace files and directories that it may read, in addition to"
                    + " the files in its arguments",
            "hosts=texts:optional:hosts that it may connect to, with ports; the herd must grant"
                    + " them",
            "connections=texts:optional:connections whose addresses and logins it receives",
            "secrets=texts:optional:secrets that it may read from /run/secrets",
            "env=texts:optional:environment variables, each as NAME=value",
            "runtime=text:optional:the runtime that provides the program",
            "wire=text:optional:arrow (the default; an Arrow IPC stream) or jsonl"
        },
        // The output may arrive as a single batch that is larger than memory.
        spills = true)
public final class CommandSteps implements StepFactory {

    @Override
    public String name() {
        return "command";
    }

    @Override
    public RowStep create(StepContext context) {
        throw new IllegalArgumentException("this step is run by a program outside the slice");
    }
}
