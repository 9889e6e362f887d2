package io.runink.slice.pipeline;

import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** A point where rows enter a slice: a source, or the consuming end of an edge. */
public interface Inlet {

    /**
     * Returns the source nodes of this inlet's rows, which determine the order in which inlets are
     * read. Empty for inlets that run concurrently with all others: rejections and external
     * commands.
     */
    Set<Integer> sources();

    /** Reads all rows and sends them downstream. */
    void run() throws IOException;

    /** Returns the bookmarks for the next run, by source. Valid after all rows are read. */
    default Map<String, String> bookmarks() {
        return Map.of();
    }

    /** Stops the inlet's background threads when the slice fails or is canceled. */
    default void cancel() {}
}
