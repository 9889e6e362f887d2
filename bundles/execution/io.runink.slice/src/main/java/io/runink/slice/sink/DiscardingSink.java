package io.runink.slice.sink;

import io.runink.api.slice.SliceMessage.Written;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Discards the rows of a dry run without contacting the external system. */
public final class DiscardingSink extends Sink {

    public DiscardingSink(String node, String uri) {
        super(node, uri);
    }

    @Override
    void write(VectorSchemaRoot rows) {}

    @Override
    public Written prepare(long rows) {
        return new Written(node(), rows, 0, "");
    }

    @Override
    public void commit(long token) {}

    @Override
    public void abort() {}

    @Override
    public void leave() {}
}
