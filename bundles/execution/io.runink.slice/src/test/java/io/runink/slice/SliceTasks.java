package io.runink.slice;

import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.exchange.ArrowExchange;
import io.runink.slice.assembly.PipelineBuilder;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.spi.engine.RoutedRecord;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Iterator;

/** Executes slices and engine tasks in the test process. */
public final class SliceTasks {

    private SliceTasks() {}

    /** Passes all rows through the nodes of a claim, without splitting them. */
    public static Prepared whole(SliceContext context) throws IOException {
        SliceRun run = new SliceRun(PipelineBuilder.build(context));
        run.run();
        return run.prepare();
    }

    /** Executes a task as an engine would, but with plugins that are already loaded. */
    public static byte[] task(
            byte[] task, int part, Iterator<RoutedRecord> records, SlicePlugins plugins)
            throws IOException {
        DataInputStream input = new DataInputStream(new ByteArrayInputStream(task));
        input.readUTF();
        Iterator<byte[][]> plain =
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return records.hasNext();
                    }

                    @Override
                    public byte[][] next() {
                        RoutedRecord record = records.next();
                        return new byte[][] {record.key(), record.value()};
                    }
                };
        return TaskMain.run(input.readAllBytes(), part, plain, () -> plugins, new ArrowExchange());
    }
}
