package io.runink.slice;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.spi.connector.Connector;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;

/** A table in an external system, with malformed rows, duplicate IDs and missing values. */
final class TestTable implements Connector {

    static final String URI = "table://db.example.org:5432/shop/public.items";

    /** Larger than any line number of a file. */
    static final long FIRST_POSITION = 1L << 50;

    /** Called before a row is read. */
    interface Event {
        void at(int split, int opened, int row) throws IOException;
    }

    private final int rows;
    private final int splits;
    private final Event event;
    private String bookmark = "";
    private boolean typed;

    /** The number of readers and sources that are still open. */
    final AtomicInteger open = new AtomicInteger();

    /**
     * Creates a table.
     *
     * @param splits the number of splits; 0 for an unsplit read
     */
    TestTable(int rows, int splits, Event event) {
        this.rows = rows;
        this.splits = splits;
        this.event = event;
    }

    /** Sets the bookmark that is returned at the end. */
    TestTable bookmark(String answered) {
        bookmark = answered;
        return this;
    }

    /** Makes it add its rows as vectors whenever a batch offers that. */
    TestTable typed() {
        typed = true;
        return this;
    }

    @Override
    public String scheme() {
        return "table";
    }

    @Override
    public SourceReader source(SourceContext context) {
        return new Reader(context, 0, 1, 0, rows);
    }

    @Override
    public Optional<SplitSource> splits(SourceContext context) {
        if (splits == 0) {
            return Optional.empty();
        }
        open.incrementAndGet();
        AtomicInteger[] opened = new AtomicInteger[splits];
        for (int i = 0; i < splits; i++) {
            opened[i] = new AtomicInteger();
        }
        return Optional.of(
                new SplitSource() {
                    @Override
                    public int splits() {
                        return splits;
                    }

                    @Override
                    public SourceReader open(int split) {
                        return new Reader(
                                context,
                                split,
                                opened[split].incrementAndGet(),
                                (int) ((long) rows * split / splits),
                                (int) ((long) rows * (split + 1) / splits));
                    }

                    @Override
                    public String bookmark() {
                        return bookmark;
                    }

                    @Override
                    public void close() {
                        open.decrementAndGet();
                    }
                });
    }

    private final class Reader implements SourceReader {
        private final int[] columns;
        private final int split;
        private final int opened;
        private final int to;
        private int at;

        Reader(SourceContext context, int split, int opened, int from, int to) {
            this.columns = context.columns().header(List.of("id", "a"));
            this.split = split;
            this.opened = opened;
            this.at = from;
            this.to = to;
            open.incrementAndGet();
        }

        @Override
        public int batchRows() {
            return 100;
        }

        @Override
        public boolean read(RowBatch batch) throws IOException {
            while (!batch.full()) {
                if (at == to) {
                    return false;
                }
                Optional<RowBatch.Vectors> offer =
                        typed && !torn(at) ? batch.vectors() : Optional.empty();
                if (offer.isPresent()) {
                    add(offer.get());
                } else {
                    event.at(split, opened, at);
                    add(batch, at++);
                }
            }
            return true;
        }

        private static boolean torn(int row) {
            return row % 97 == 13;
        }

        private void add(RowBatch.Vectors offer) throws IOException {
            int first = at;
            while (at < to && at - first < offer.capacity() && !torn(at)) {
                event.at(split, opened, at++);
            }
            BigIntVector ids = new BigIntVector("", offer.allocator());
            VarCharVector texts = new VarCharVector("", offer.allocator());
            for (int row = first; row < at; row++) {
                ids.setSafe(row - first, row % 50 == 7 ? row / 2 : row);
                if (row % 31 != 5) {
                    texts.setSafe(row - first, ("a" + row).getBytes(UTF_8));
                }
            }
            ids.setValueCount(at - first);
            texts.setValueCount(at - first);
            offer.shifted(FIRST_POSITION).add(first, at - first, new FieldVector[] {ids, texts});
        }

        private void add(RowBatch batch, int row) {
            long position = FIRST_POSITION + row;
            if (torn(row)) {
                byte[] raw = ("row " + row).getBytes(UTF_8);
                batch.malformed(position, Malformation.SYNTAX, "a torn row", raw, raw.length);
                return;
            }
            batch.begin(position);
            set(batch, 0, String.valueOf(row % 50 == 7 ? row / 2 : row));
            if (row % 31 != 5) {
                set(batch, 1, "a" + row);
            }
            batch.end();
        }

        private void set(RowBatch batch, int column, String text) {
            byte[] utf8 = text.getBytes(UTF_8);
            batch.set(columns[column], utf8, 0, utf8.length);
        }

        @Override
        public long bytesRead() {
            return 10L * at;
        }

        @Override
        public String bookmark() {
            return bookmark;
        }

        @Override
        public void close() {
            open.decrementAndGet();
        }
    }
}
