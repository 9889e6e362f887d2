package io.runink.slice.pipeline;

import io.runink.api.run.RowBalance;
import io.runink.api.run.RowBalance.Total;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.arrow.vector.VectorSchemaRoot;

/** The control totals of the edges of a slice, by their index in the DAG. */
public final class ControlTotals {

    private final EdgeIndex edges;
    private final SortedMap<Integer, RowTotal> left = new TreeMap<>();
    private final SortedMap<Integer, RowTotal> arrived = new TreeMap<>();

    public ControlTotals(EdgeIndex edges) {
        this.edges = edges;
    }

    /** Returns the total of the rows that a node of this slice sends on an edge. */
    public RowTotal left(int edge) {
        return left.computeIfAbsent(edge, _ -> new RowTotal());
    }

    /** Returns the total of the rows that a node of this slice receives on an edge. */
    public RowTotal arrived(int edge) {
        return arrived.computeIfAbsent(edge, _ -> new RowTotal());
    }

    /** Wraps a stage of this slice to count the rows that arrive on an edge. */
    public Stage counted(int edge, Stage stage) {
        return counted(arrived(edge), stage);
    }

    /** Wraps a stage that leads to another slice to count the rows that leave on an edge. */
    public Stage leaving(int edge, Stage stage) {
        return counted(left(edge), stage);
    }

    private static Stage counted(RowTotal total, Stage stage) {
        return new Stage() {
            @Override
            public void accept(VectorSchemaRoot batch) throws IOException {
                total.add(batch.getRowCount(), RowIdentities.sum(batch));
                stage.accept(batch);
            }

            @Override
            public void end() throws IOException {
                stage.end();
            }
        };
    }

    /** Returns all totals, after all rows are processed. */
    public RowBalance.Part of(Collection<Counters> nodes) {
        return new RowBalance.Part(
                nodes.stream().map(it -> it.totals(arrivedAt(it.node()))).toList(),
                totals(left),
                totals(arrived));
    }

    private List<Total> arrivedAt(String node) {
        return edges.indexes(it -> it.to().equals(node)).stream()
                .flatMap(edge -> Stream.ofNullable(arrived.get(edge)))
                .map(RowTotal::total)
                .toList();
    }

    private static SortedMap<Integer, Total> totals(SortedMap<Integer, RowTotal> edges) {
        SortedMap<Integer, Total> totals = new TreeMap<>();
        edges.forEach((edge, total) -> totals.put(edge, total.total()));
        return totals;
    }
}
