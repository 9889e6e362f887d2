package io.runink.agent.bookmark;

import java.util.Collections;
import java.util.List;

/**
 * The dataset and the consumer that a bookmark belongs to. Stored as JSON next to the bookmark.
 *
 * @param source the name of the node
 * @param variant the partition or deployment that selects a different dataset for the source, which
 *     does not count as a change to the source; otherwise empty
 * @param uri the absolute URI of the dataset
 * @param options a digest of the options that select rows of the dataset
 * @param sinks the sorted URIs of the sinks that have received the rows
 */
record BookmarkOwner(
        String source, String variant, String uri, String options, List<String> sinks) {

    BookmarkOwner {
        sinks = List.copyOf(sinks);
    }

    boolean sameDataset(BookmarkOwner other) {
        return uri.equals(other.uri) && options.equals(other.options);
    }

    /** Returns this owner without the sinks of another. */
    BookmarkOwner without(BookmarkOwner other) {
        List<String> rest = sinks.stream().filter(it -> !other.sinks.contains(it)).toList();
        return new BookmarkOwner(source, variant, uri, options, rest);
    }

    boolean sharesSink(BookmarkOwner other) {
        return sinks.equals(other.sinks) || !Collections.disjoint(sinks, other.sinks);
    }
}
