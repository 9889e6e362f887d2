package io.runink.slice.step;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.routing.NodeOutput;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Runs a plugin step, with one stage per input and a single output. */
public final class PluginStep {

    private final String node;
    private final RowStep step;
    private final PluginOutput output;
    private final NodeOutput nodeOutput;
    private int open;
    private boolean closed;

    private PluginStep(String node, RowStep step, PluginOutput output, NodeOutput nodeOutput) {
        this.node = node;
        this.step = step;
        this.output = output;
        this.nodeOutput = nodeOutput;
    }

    /** A call into the plugin. */
    private interface Action {
        void run() throws IOException;
    }

    /**
     * Creates the step.
     *
     * @param rejectors the rejectors of its inputs, in order
     */
    public static PluginStep create(
            StepFactory factory,
            StepContext context,
            List<Rejector> rejectors,
            int sources,
            NodeOutput nodeOutput) {
        RowStep step;
        try {
            step = factory.create(context);
        } catch (RuninkException | OutOfMemoryException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw SliceError.STEP_REFUSED.exception(
                    "step '" + context.node() + "' (" + factory.name() + "): " + e.getMessage(),
                    "correct the step in the scenario");
        } catch (RuntimeException | LinkageError e) {
            throw Failures.plugin("step '" + context.node() + "'", e);
        }
        if (step.keepsRows()) {
            nodeOutput.counters().does(Counters.Rows.KEEPS);
        }
        Contract contract = context.output();
        PluginOutput output =
                new PluginOutput(
                        context.node(), contract, context.inputs(), rejectors, sources, nodeOutput);
        return new PluginStep(context.node(), step, output, nodeOutput);
    }

    /** Returns the input stages, in order. */
    public List<Stage> inputs(int count) {
        open = count;
        return IntStream.range(0, count).<Stage>mapToObj(Input::new).toList();
    }

    /** Releases an unfinished step in a process that outlives a failure, such as an executor. */
    public void abandon() {
        if (!closed) {
            closed = true;
            try {
                guarded(step::close);
            } catch (IOException | RuntimeException e) {
                // The caller reports the failure that left the step unfinished.
            }
        }
    }

    private final class Input implements Stage {

        private final int index;

        Input(int index) {
            this.index = index;
        }

        @Override
        public void accept(VectorSchemaRoot batch) throws IOException {
            nodeOutput.counters().received(batch.getRowCount());
            guarded(() -> step.accept(index, batch, output));
        }

        @Override
        public void end() throws IOException {
            guarded(() -> step.end(index, output));
            open--;
            if (open == 0) {
                closed = true;
                guarded(step::close);
                nodeOutput.end();
            }
        }
    }

    /** Runs plugin code, distinguishing its failures from those of downstream nodes. */
    private void guarded(Action action) throws IOException {
        nodeOutput.counters().enter();
        try {
            action.run();
            output.rethrow();
        } catch (RuninkException | OutOfMemoryException e) {
            output.rethrow();
            throw e;
        } catch (IOException | RuntimeException | LinkageError e) {
            output.rethrow();
            throw Failures.plugin("step '" + node + "'", e);
        } finally {
            nodeOutput.counters().leave();
        }
    }
}
