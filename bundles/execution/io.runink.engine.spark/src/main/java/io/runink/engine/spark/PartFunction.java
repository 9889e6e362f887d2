package io.runink.engine.spark;

import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.apache.spark.api.java.function.MapPartitionsFunction;
import scala.Tuple2;

/** Executes a task for each part whose number is in a partition. */
final class PartFunction implements MapPartitionsFunction<Long, Tuple2<Integer, byte[]>> {

    private static final long serialVersionUID = 1;

    private final ShippedTask task;

    PartFunction(ShippedTask task) {
        this.task = task;
    }

    @Override
    public Iterator<Tuple2<Integer, byte[]>> call(Iterator<Long> numbers) throws IOException {
        List<Tuple2<Integer, byte[]>> results = new ArrayList<>();
        while (numbers.hasNext()) {
            int part = Math.toIntExact(numbers.next());
            results.add(
                    new Tuple2<>(
                            part,
                            TaskRuntime.run(task.bytes(), part, Collections.emptyIterator())));
        }
        return results.iterator();
    }
}
