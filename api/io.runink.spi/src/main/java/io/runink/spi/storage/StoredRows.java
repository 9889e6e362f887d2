package io.runink.spi.storage;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetFiles;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the rows of one stored file, and adds the partition columns from its path. */
public final class StoredRows implements SourceReader {

    private final InputStream input;
    private final PartitionColumns columns;
    private final SourceReader reader;
    private final long before;

    /**
     * Creates a reader that uses the source's format.
     *
     * @param uri the file's URI
     * @param name the file's path in the storage system
     * @param input the file's content, which this reader closes
     * @param before the offset added to line numbers
     */
    public StoredRows(
            SourceContext context, String uri, String name, InputStream input, long before) {
        this(
                columns(context, name),
                input,
                before,
                columns -> context.format().source(uri, input, context.contract(), columns));
    }

    private StoredRows(
            PartitionColumns columns,
            InputStream input,
            long before,
            Function<SourceColumns, SourceReader> open) {
        this.input = input;
        this.columns = columns;
        this.reader = open.apply(columns);
        this.before = before;
    }

    /** Returns the columns of a remote file. */
    static PartitionColumns columns(SourceContext context, String name) {
        Optional<String> below = context.option(DatasetFiles.COLUMNS_BELOW);
        return new PartitionColumns(
                context.columns(),
                context.contract(),
                below.map(it -> Partitions.below(it, name)).orElse(name),
                context.format() instanceof Values it ? it : (_, one, other) -> one.equals(other),
                // A path that excludes nothing is a mistake, which must not end the warnings.
                below.filter(it -> !it.contains("=") || !Partitions.below(it, name).equals(name))
                        .isPresent(),
                false);
    }

    /** The formats of a source's values. The platform's file formats implement it. */
    public interface Values {

        /**
         * Returns whether two strings are the same value. Null is an empty string.
         *
         * @param column null in a preview, which knows no types
         */
        boolean same(@Nullable Field column, String one, String other);

        /** Returns a value in the source's formats if it is canonical, and otherwise unchanged. */
        default String spelled(Field column, String value) {
            return value;
        }
    }

    /**
     * Opens a local file, which the caller closes.
     *
     * @param name the part of the file's path whose directories can supply columns
     * @param chosen whether the directories override the file's values without a warning
     * @param open creates the format's reader, given the columns that it must use
     */
    public static SourceReader of(
            SourceColumns columns,
            Contract contract,
            String name,
            Values values,
            boolean chosen,
            Function<SourceColumns, SourceReader> open) {
        return Partitions.of(name).isEmpty()
                ? open.apply(columns)
                : new StoredRows(
                        new PartitionColumns(columns, contract, name, values, chosen, true),
                        InputStream.nullInputStream(),
                        0,
                        open);
    }

    @Override
    public int batchRows() {
        return reader.batchRows();
    }

    @Override
    public boolean read(RowBatch batch) throws IOException {
        return reader.read(new PartitionRows(batch, columns, before));
    }

    @Override
    public long bytesRead() {
        return reader.bytesRead();
    }

    @Override
    public String bookmark() {
        return reader.bookmark();
    }

    @Override
    public void close() throws IOException {
        try (input) {
            reader.close();
        }
    }
}
