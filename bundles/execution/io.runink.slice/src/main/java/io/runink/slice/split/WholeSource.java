package io.runink.slice.split;

import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.util.function.Function;

/** Adapts a source that its connector cannot split to a single split without retries. */
public final class WholeSource implements SplitSource {

    private final Function<SourceContext, SourceReader> opener;
    private final SourceContext context;
    private volatile String bookmark = "";

    public WholeSource(Function<SourceContext, SourceReader> opener, SourceContext context) {
        this.opener = opener;
        this.context = context;
    }

    @Override
    public int splits() {
        return 1;
    }

    @Override
    public boolean reopens() {
        return false;
    }

    @Override
    public SourceReader open(int split) {
        SourceReader reader = opener.apply(context);
        return new SourceReader() {
            @Override
            public int batchRows() {
                return reader.batchRows();
            }

            @Override
            public boolean read(RowBatch batch) throws IOException {
                boolean more = reader.read(batch);
                if (!more) {
                    bookmark = reader.bookmark();
                }
                return more;
            }

            @Override
            public long bytesRead() {
                return reader.bytesRead();
            }

            @Override
            public void close() throws IOException {
                reader.close();
            }
        };
    }

    @Override
    public String bookmark() {
        return bookmark;
    }

    @Override
    public void close() {}
}
