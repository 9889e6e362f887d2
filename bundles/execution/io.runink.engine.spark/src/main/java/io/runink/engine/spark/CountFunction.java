package io.runink.engine.spark;

import java.util.Iterator;
import java.util.List;
import org.apache.spark.api.java.function.MapPartitionsFunction;

/** Emits one element per partition, so that partitions can be counted. */
final class CountFunction implements MapPartitionsFunction<Long, Integer> {

    private static final long serialVersionUID = 1;

    @Override
    public Iterator<Integer> call(Iterator<Long> numbers) {
        return List.of(1).iterator();
    }
}
