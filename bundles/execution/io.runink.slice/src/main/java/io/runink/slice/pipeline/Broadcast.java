package io.runink.slice.pipeline;

import java.io.IOException;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Sends every batch to all target stages, or releases it if there are none. */
public final class Broadcast implements Stage {

    private final List<Stage> targets;

    public Broadcast(List<Stage> targets) {
        this.targets = List.copyOf(targets);
    }

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        if (targets.isEmpty()) {
            batch.close();
            return;
        }
        for (int i = 0; i < targets.size() - 1; i++) {
            // The slice shares the reference-counted buffers.
            targets.get(i).accept(batch.slice(0, batch.getRowCount()));
        }
        targets.getLast().accept(batch);
    }

    @Override
    public void end() throws IOException {
        for (Stage target : targets) {
            target.end();
        }
    }
}
