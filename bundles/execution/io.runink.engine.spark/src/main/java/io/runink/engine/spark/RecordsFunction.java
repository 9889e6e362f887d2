package io.runink.engine.spark;

import io.runink.spi.engine.RoutedRecord;
import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import org.apache.spark.api.java.function.MapPartitionsFunction;
import scala.Tuple2;
import scala.Tuple3;

/** Passes the sorted records of a partition to one part of a task. */
final class RecordsFunction
        implements MapPartitionsFunction<Tuple3<Integer, byte[], byte[]>, Tuple2<Integer, byte[]>> {

    private static final long serialVersionUID = 1;

    private final ShippedTask task;

    RecordsFunction(ShippedTask task) {
        this.task = task;
    }

    @Override
    public Iterator<Tuple2<Integer, byte[]>> call(Iterator<Tuple3<Integer, byte[], byte[]>> rows)
            throws IOException {
        if (!rows.hasNext()) {
            throw new IOException("a partition lacks its mandatory record");
        }
        // The first record is a placeholder that only identifies the part.
        int part = rows.next()._1();
        Iterator<RoutedRecord> records =
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return rows.hasNext();
                    }

                    @Override
                    public RoutedRecord next() {
                        Tuple3<Integer, byte[], byte[]> row = rows.next();
                        return new RoutedRecord(row._1(), row._2(), row._3());
                    }
                };
        byte[] answer = TaskRuntime.run(task.bytes(), part, records);
        return Collections.singleton(new Tuple2<>(part, answer)).iterator();
    }
}
