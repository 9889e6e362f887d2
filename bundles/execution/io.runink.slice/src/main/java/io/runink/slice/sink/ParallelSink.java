package io.runink.slice.sink;

import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.group.ParallelWriter;
import java.io.IOException;
import java.util.List;

/** A sink that an engine's tasks can write; see {@link ParallelWriter}. */
public abstract class ParallelSink extends Sink {
    ParallelSink(String node, String uri) {
        super(node, uri);
    }

    /** Describes the node's load for tasks. */
    public abstract String share() throws IOException;

    /** Makes this the sink of a task, whose prepared state goes to the node and not to the Barn. */
    public abstract void join(String load, String attempt);

    /** Adds the files of tasks, given their {@link Written#prepared} states in row order. */
    public abstract void adopt(List<String> parts) throws IOException;

    @Override
    public abstract void commit(long token);

    final ParallelWriter parallel(TwoPhaseWriter writer) {
        if (writer instanceof ParallelWriter parallel) {
            return parallel;
        }
        throw Failures.connector(uri(), "has a single writer", "one that tasks can share");
    }
}
