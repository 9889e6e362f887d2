package io.runink.step.rows;

import io.runink.api.dag.PythonStep;
import io.runink.api.plugin.StepShape;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;

/** Declares the {@code python} step, which the platform executes like a {@code command} step. */
@StepPlugin(
        name = PythonStep.NAME,
        summary = "Calls a Python function with pandas, Polars or Arrow data, or with each row.",
        shape = StepShape.DECLARED,
        parameters = {
            "function=text:required:a workspace file and a function, as in steps/score.py:score",
            "columns=columns:optional:the only columns that the function receives (default: all)",
            "whole=flag:optional:pass all rows in one call, which may return any number of rows",
            "batch=number:optional:the maximum number of rows per call",
            "errors=number:optional:the number of rows that exceptions may reject (default: 1000)",
            "runtime=text:optional:the runtime that provides Python and its packages",
            "files=texts:optional:workspace files that it may read, in addition to its imports",
            "hosts=texts:optional:hosts that it may connect to, with ports; the herd must grant"
                    + " them",
            "secrets=texts:optional:secrets that it may read",
            "connections=texts:optional:connections that it may use",
            "env=texts:optional:environment variables, as NAME=value"
        },
        positional = "function",
        // With whole=true, the output may be larger than memory.
        spills = true)
public final class PythonSteps implements StepFactory {

    @Override
    public String name() {
        return PythonStep.NAME;
    }

    @Override
    public RowStep create(StepContext context) {
        throw new IllegalArgumentException("this step is run by a program outside the slice");
    }
}
