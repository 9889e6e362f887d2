package io.runink.api.plan;

import io.runink.api.dag.Edge;
import io.runink.api.herd.IsolationLevel;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** How rows travel from slice to slice. */
public enum Wire {
    /** A ring of slots in memory that both slices share. */
    MEMORY("shared memory"),
    /** An Arrow IPC stream over a socket. */
    STREAM("stream"),
    /** The same stream between slices of a {@link Gang} on two nodes, whose agents pass it on. */
    NETWORK("mutual TLS");

    private final String text;

    Wire(String text) {
        this.text = text;
    }

    /** As people are told. */
    public String text() {
        return text;
    }

    /**
     * Whose line the rows of an edge between slices take. What the nodes of one slice reject goes
     * to a queue by one, or a hundred steps would need a hundred; every other edge has its own.
     *
     * @param edges in the order of the DAG
     * @param place of the edge in them
     * @param sliceOf the slice of a node, in any form that tells one from another
     * @return the place of the edge that has the line
     */
    public static int lineOf(List<Edge> edges, int place, Function<String, ?> sliceOf) {
        Edge edge = edges.get(place);
        if (edge.kind() != Edge.Kind.REJECTIONS) {
            return place;
        }
        Object slice = sliceOf.apply(edge.from());
        return IntStream.range(0, place)
                .filter(it -> edges.get(it).kind() == Edge.Kind.REJECTIONS)
                .filter(it -> edges.get(it).to().equals(edge.to()))
                .filter(it -> Objects.equals(sliceOf.apply(edges.get(it).from()), slice))
                .findFirst()
                .orElse(place);
    }

    /** What an edge between two slices of a run uses. */
    public static Wire of(Assignment run, Edge edge) {
        Plan plan = run.plan();
        return run.nodeOf(plan.sliceOf(edge.from())).equals(run.nodeOf(plan.sliceOf(edge.to())))
                ? at(plan.isolation())
                : NETWORK;
    }

    /** What slices use at a level: threads of one JVM share their memory as it is. */
    public static Wire at(IsolationLevel level) {
        return level == IsolationLevel.NONE ? STREAM : MEMORY;
    }
}
