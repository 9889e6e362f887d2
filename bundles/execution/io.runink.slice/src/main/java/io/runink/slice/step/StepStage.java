package io.runink.slice.step;

import io.runink.slice.pipeline.Stage;
import io.runink.slice.routing.NodeOutput;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;

/** The stage that runs a built-in step or a user function. */
public final class StepStage implements Stage {

    private final Work work;
    private final NodeOutput output;
    private int upstreams;

    public StepStage(Work work, NodeOutput output, int upstreams) {
        this.work = work;
        this.output = output;
        this.upstreams = upstreams;
    }

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        output.counters().received(batch.getRowCount());
        output.counters().enter();
        try {
            work.apply(batch, output);
        } finally {
            output.counters().leave();
        }
    }

    @Override
    public void end() throws IOException {
        upstreams--;
        if (upstreams == 0) {
            output.end();
        }
    }
}
