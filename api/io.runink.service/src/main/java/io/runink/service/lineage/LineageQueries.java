package io.runink.service.lineage;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.lineage.DataFlow;
import io.runink.service.Caller;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries the lineage of the pipelines and runs that the caller may read. */
public interface LineageQueries {

    /**
     * Selects a dataset or column. Without {@code up} and {@code down}, both directions are traced.
     *
     * @param dataset a URI, a path or a unique suffix of either, optionally followed by a dot and a
     *     column
     * @param at an instant, or a date for the end of that day in UTC; empty for now
     * @param depth the maximum number of consecutive pipelines; 0 for no limit
     */
    record LineageQuery(String dataset, boolean up, boolean down, String at, int depth) {}

    /** A dataset, or one of its columns. */
    record LineageNode(String dataset, @Nullable String column) {
        public static LineageNode of(Trace.Place place) {
            return new LineageNode(place.dataset().uri(), place.column());
        }
    }

    /**
     * A pipeline between two nodes; see {@link Trace.Link}.
     *
     * @param run null if the pipeline has not run
     */
    record LineageLink(
            int depth,
            LineageNode near,
            LineageNode far,
            String herd,
            String pipeline,
            @Nullable String run,
            @Nullable Instant ended,
            List<String> masked,
            String how,
            int alike) {

        public static LineageLink of(Trace.Link link) {
            DataFlow by = link.by();
            return new LineageLink(
                    link.depth(),
                    LineageNode.of(link.near()),
                    LineageNode.of(link.far()),
                    by.herd(),
                    by.pipeline(),
                    by.run().isEmpty() ? null : by.run(),
                    by.at(),
                    link.masked(),
                    link.how(),
                    link.alike());
        }
    }

    /**
     * The lineage of a dataset or column. The last components are for text output.
     *
     * @param more whether links were omitted
     * @param protection how the pipelines that write the column protect it; empty for a dataset
     * @param upstream null if that direction was not requested, as for {@code downstream}
     */
    record LineageGraph(
            String dataset,
            @Nullable String column,
            @Nullable Instant at,
            List<LineageLink> up,
            List<LineageLink> down,
            boolean more,
            List<ColumnProtection> protection,
            @JsonIgnore Trace.Place start,
            @JsonIgnore Trace.@Nullable Found upstream,
            @JsonIgnore Trace.@Nullable Found downstream) {}

    /** A name, as in {@link LineageQuery#dataset}, to look up in a graph. */
    record PlaceQuery(String name, Trace trace) {}

    /** The inputs of each dataset that a pipeline writes. */
    record Flows(List<DataFlow> flows) {}

    /** Traces a dataset or column. In a cluster, it first fetches lineage from the other nodes. */
    LineageGraph trace(Caller caller, LineageQuery query);

    /** Returns the flows of the runs whose lineage this node has. */
    Flows completed(Caller caller);

    /** Returns the completed flows, and those of recorded pipelines that have not run. */
    Flows all(Caller caller);

    /** Resolves a name, and fails unless it identifies exactly one dataset or column. */
    Trace.Place locate(Caller caller, PlaceQuery query);
}
