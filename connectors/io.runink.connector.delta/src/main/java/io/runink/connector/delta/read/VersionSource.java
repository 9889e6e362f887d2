package io.runink.connector.delta.read;

import io.delta.kernel.internal.actions.DeletionVectorDescriptor;
import io.runink.connector.delta.table.DeltaTable;
import io.runink.connector.delta.table.TableAccess;
import io.runink.relational.table.FileRows;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/** Reads a version of a table, with one split per data file. */
public final class VersionSource implements SplitSource {

    /** Row positions of file n start at n times this value, as for files in a storage. */
    private static final long POSITIONS = 1_000_000_000_000L;

    private final DeltaTable table;
    private final SourceContext context;
    private final Selection selection;
    private final TableColumns columns;

    /** The range of the selection's files that this source reads. */
    private final int first;

    private final int end;

    private VersionSource(DeltaTable table, SourceContext context) throws IOException {
        this.table = table;
        this.context = context;
        this.selection = Selection.of(table, context);
        this.columns = new TableColumns(table, selection.snapshot(), context);
        List<String> share = context.options().get(SHARE);
        this.first = share == null ? 0 : Integer.parseInt(share.get(0));
        this.end = share == null ? selection.files().size() : Integer.parseInt(share.get(1));
    }

    /** Loads the log and plans the files. */
    public static VersionSource open(SourceContext context) throws IOException {
        DeltaTable table = new DeltaTable(TableAccess.of(context));
        try {
            return table.explained(() -> new VersionSource(table, context));
        } catch (IOException | RuntimeException e) {
            try (table) {
                throw e;
            }
        }
    }

    @Override
    public int splits() {
        return end - first;
    }

    /** Returns false, because the storage retries failures itself. */
    @Override
    public boolean reopens() {
        return false;
    }

    @Override
    public SourceReader open(int split) throws IOException {
        DataFile file = selection.files().get(first + split);
        DeletionVectorDescriptor vector = file.deletions();
        LongPredicate deleted =
                vector == null
                        ? _ -> false
                        : table.explained(() -> table.deleted(vector))::contains;
        List<FileRows.Constant> constants =
                table.explained(() -> columns.constants(file)).entrySet().stream()
                        .map(it -> new FileRows.Constant(it.getKey(), it.getValue()))
                        .toList();
        InputStream input = table.files().open(file.name(), file.size());
        FileName name = FileName.of(table, file);
        SourceReader reader =
                name.concealing(() ->
                        table.parquet()
                                .read(
                                        name.shown(),
                                        input,
                                        context.contract(),
                                        new FileColumns(columns),
                                        columns.options()));
        return new Reader(
                name,
                reader,
                input,
                it -> new FileRows(it, () -> constants, deleted, (first + split) * POSITIONS));
    }

    @Override
    public List<String> share(int from, int to) {
        return List.of(
                Integer.toString(first + from), Integer.toString(first + to), selection.position());
    }

    @Override
    public String bookmark() {
        return context.option("since").isPresent() ? selection.position() : "";
    }

    @Override
    public void close() throws IOException {
        table.close();
    }

    private record Reader(
            FileName name, SourceReader reader, InputStream input, UnaryOperator<RowBatch> rows)
            implements SourceReader {

        @Override
        public int batchRows() {
            return reader.batchRows();
        }

        @Override
        public boolean read(RowBatch batch) throws IOException {
            return name.concealing(() -> reader.read(rows.apply(batch)));
        }

        @Override
        public long bytesRead() {
            return reader.bytesRead();
        }

        @Override
        public void close() throws IOException {
            try (input) {
                reader.close();
            }
        }
    }
}
