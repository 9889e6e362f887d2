package io.runink.engine.spark;

import io.runink.spi.engine.RoutedRecord;
import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.api.java.function.FlatMapFunction;
import scala.Tuple3;

/** Reads the records of one file. The last number yields a placeholder for each part instead. */
final class FileFunction implements FlatMapFunction<Long, Tuple3<Integer, byte[], byte[]>> {

    private static final long serialVersionUID = 1;

    /** The placeholder's key, which sorts before all others. */
    private static final byte[] NOTHING = {};

    private final String[] files;
    private final int parts;
    private final ShippedTask task;

    FileFunction(List<String> files, ShippedTask task, int parts) {
        this.task = task;
        this.files = files.toArray(String[]::new);
        this.parts = parts;
    }

    @Override
    public Iterator<Tuple3<Integer, byte[], byte[]>> call(Long number) throws IOException {
        int file = Math.toIntExact(number);
        if (file == files.length) {
            return IntStream.range(0, parts)
                    .mapToObj(it -> new Tuple3<>(it, NOTHING, NOTHING))
                    .iterator();
        }
        Iterator<RoutedRecord> records = TaskRuntime.records(task.bytes(), files[file]);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return records.hasNext();
            }

            @Override
            public Tuple3<Integer, byte[], byte[]> next() {
                RoutedRecord it = records.next();
                return new Tuple3<>(it.part(), it.key(), it.value());
            }
        };
    }
}
