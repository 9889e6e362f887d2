package io.runink.spi.erasure;

import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import java.io.IOException;
import java.util.List;

/** A connector whose tables {@code runi compliance} can search, and erase a person from. */
public interface ErasingConnector extends Connector {

    /**
     * Opens the rows of a table that have at least one of the values. This changes nothing.
     *
     * @param context the URI, options and secrets of the sink that wrote the table. A table that a
     *     source reads is only counted, with the options and secrets of that source
     * @param anyOf not empty. A column may occur several times
     */
    MatchingRows matching(SinkContext context, List<KeyValue> anyOf) throws IOException;

    /**
     * Like {@link #matching}, but opens the rows that have all values of at least one list.
     *
     * @param anyOf not empty, and no list in it is empty
     * @throws UnsupportedOperationException by default. A table is then reported as not completely
     *     searched if it may have versions of a row, or values that logs may quote
     */
    default ReadableRows selecting(SinkContext context, List<List<KeyValue>> anyOf)
            throws IOException {
        throw new UnsupportedOperationException("the connector cannot read matching rows");
    }
}
