package io.runink.spi.storage;

import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Delivers the datasets of a system, or the columns of one, as rows of a {@link Catalogue}. */
public final class CatalogueRows implements SourceReader {

    /** Loads all entries. An entry maps column names to values, and omits absent values. */
    public interface Loader {
        List<Map<String, String>> load() throws IOException;
    }

    private static final List<String> NAMES =
            List.of(
                    Catalogue.NAME,
                    Catalogue.COMMENT,
                    Catalogue.KIND,
                    Catalogue.ROWS,
                    Catalogue.BYTES,
                    Catalogue.KEY,
                    Catalogue.SINCE,
                    Catalogue.TYPE,
                    Catalogue.NATIVE_TYPE,
                    Catalogue.LOCAL,
                    Catalogue.REQUIRED,
                    Catalogue.KEY_POSITION,
                    Catalogue.UNIQUE,
                    Catalogue.LENGTH,
                    Catalogue.VALUES,
                    Catalogue.HIDDEN,
                    Catalogue.REFERENCES);

    private final SourceContext context;
    private final Loader loader;
    private final int batchRows;
    private @Nullable List<Map<String, String>> rows;
    private int[] positions = new int[0];
    private int next;

    /** Creates a reader that calls the loader for its first batch. */
    public CatalogueRows(SourceContext context, int batchRows, Loader loader) {
        this.context = context;
        this.batchRows = batchRows;
        this.loader = loader;
    }

    @Override
    public int batchRows() {
        return batchRows;
    }

    @Override
    public boolean read(RowBatch batch) throws IOException {
        List<Map<String, String>> all = rows;
        if (all == null) {
            positions = context.columns().header(NAMES);
            all = loader.load();
            rows = all;
        }
        while (next < all.size() && !batch.full()) {
            Map<String, String> row = all.get(next++);
            batch.begin(next);
            for (int i = 0; i < positions.length; i++) {
                String value = row.get(NAMES.get(i));
                if (value != null && positions[i] != SourceColumns.NONE) {
                    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
                    batch.setText(positions[i], utf8, 0, utf8.length);
                }
            }
            batch.end();
        }
        return next < all.size();
    }

    @Override
    public long bytesRead() {
        return 0;
    }

    @Override
    public void close() {}
}
