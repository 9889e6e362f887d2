package io.runink.slice.split;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.slice.Fixture;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.SelfTime;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.source.AllColumns;
import io.runink.slice.source.PreviewRows;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SplitReaderTest {

    private static final String URI = "table://db.example.org:5432/items";
    private static final int BATCHES = 8;

    private final BufferAllocator allocator = new RootAllocator();
    private final Counters counters = new Counters("items", new SelfTime());
    private final ReadAhead ahead = new ReadAhead(batches());
    private final AtomicInteger opened = new AtomicInteger();

    @AfterEach
    void everyBufferIsGivenBack() {
        allocator.close();
    }

    /** Adds one row; row numbers start at 0 in each split. */
    private interface Rows {
        boolean add(RowBatch batch, int row) throws IOException;
    }

    private List<SplitBatch> batches() {
        Dag dag = Fixture.dag("json://in.json", "json://out.json", null);
        Stage nowhere =
                new Stage() {
                    @Override
                    public void accept(VectorSchemaRoot batch) {
                        batch.close();
                    }

                    @Override
                    public void end() {}
                };
        List<SplitBatch> batches = new ArrayList<>();
        for (int i = 0; i < BATCHES; i++) {
            Rejector malformed =
                    new Rejector(dag, Fixture.raw(), counters, allocator, nowhere, null);
            AllColumns columns = new AllColumns();
            columns.find("text");
            TextRows rows = new TextRows(RowSchema.text(List.of("text")));
            batches.add(
                    new SplitBatch(
                            new PreviewRows(columns, rows, malformed, 0, Map.of()), malformed));
        }
        return batches;
    }

    private SplitReader reader(Rows rows) {
        SplitSource source =
                new SplitSource() {
                    @Override
                    public int splits() {
                        return 2;
                    }

                    @Override
                    public SourceReader open(int split) {
                        opened.incrementAndGet();
                        return reading(rows);
                    }

                    @Override
                    public void close() {}
                };
        ahead.begin(source.splits());
        return new SplitReader(URI, source, ahead, counters, new LongAdder(), 1);
    }

    private static SourceReader reading(Rows rows) {
        return new SourceReader() {
            private int row;

            @Override
            public int batchRows() {
                return 1000;
            }

            @Override
            public boolean read(RowBatch batch) throws IOException {
                while (!batch.full()) {
                    if (!rows.add(batch, row++)) {
                        return false;
                    }
                }
                return true;
            }

            @Override
            public long bytesRead() {
                return 0;
            }

            @Override
            public void close() {}
        };
    }

    private static void add(RowBatch batch, long position, byte[] text) {
        batch.begin(position);
        batch.set(0, text, 0, text.length);
        batch.end();
    }

    /** Reads and counts all remaining rows. */
    private int drain() throws Exception {
        int rows = 0;
        Optional<SplitBatch> next = ahead.next();
        while (next.isPresent()) {
            rows += next.get().rows().takeCount();
            next.get().rows().take(allocator).close();
            ahead.reuse(next.get());
            next = ahead.next();
        }
        return rows;
    }

    @Test
    void aSplitIsOpenedFourTimesAndNoMore() {
        reader(
                        (batch, row) -> {
                            throw new IOException("Connection reset");
                        })
                .run();
        assertThat(opened).hasValue(4);
        assertThatThrownBy(this::drain)
                .hasMessageStartingWith("RNK-SLICE-028")
                .hasMessageContaining(URI);
    }

    @Test
    void positionsMustGrow() {
        byte[] text = "x".getBytes(UTF_8);
        reader(
                        (batch, row) -> {
                            add(batch, 10 - row, text);
                            return true;
                        })
                .run();
        assertThat(opened).as("a defect is not tried again").hasValue(1);
        assertThatThrownBy(this::drain)
                .hasMessageStartingWith("RNK-SLICE-029")
                .hasMessageContaining("position 9", "position 10");
    }

    @Test
    void aReaderThatIsAheadWaitsBeforeMemoryIsFull() throws Exception {
        int rows = 400;
        byte[] text = new byte[100_000];
        AtomicInteger produced = new AtomicInteger();
        SplitReader reader =
                reader((batch, row) -> {
                    if (row == rows) {
                        return false;
                    }
                    produced.incrementAndGet();
                    add(batch, row, text);
                    return true;
                });
        int current = ahead.split();
        Thread thread = Thread.ofPlatform().daemon().start(reader);
        long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (thread.getState() != Thread.State.WAITING && System.nanoTime() < until) {
            Thread.onSpinWait();
        }
        assertThat(produced.get() * (long) text.length)
                .as("text that waits, of 40 MB")
                .isBetween(1L << 20, 9L << 20);

        ahead.add(current, ahead.empty(current));
        ahead.end(current, null);
        assertThat(drain()).isEqualTo(rows);
        thread.join();
    }
}
