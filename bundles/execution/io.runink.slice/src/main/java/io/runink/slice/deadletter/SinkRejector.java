package io.runink.slice.deadletter;

import io.runink.api.contract.Contract;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.sink.UnstorableRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Sends the rows that a sink cannot store to the dead-letter queue. */
public final class SinkRejector implements UnstorableRows {

    /** The suffix that turns a column name into the ID of the violated rule. */
    private static final String RULE = ".storable";

    private static final boolean[] NONE = {};

    private final Contract contract;
    private final Rejector rejector;
    private final Stage rejections;
    private final Map<Integer, List<Violation>> refused = new TreeMap<>();
    private int upstreams;

    /**
     * Creates a rejector for one sink.
     *
     * @param contract the contract of the sink's rows
     * @param rejections the stage that the rejector writes to
     * @param upstreams the number of edges into the sink
     */
    public SinkRejector(Contract contract, Rejector rejector, Stage rejections, int upstreams) {
        this.contract = contract;
        this.rejector = rejector;
        this.rejections = rejections;
        this.upstreams = upstreams;
    }

    @Override
    public void add(int row, int column, String expected) {
        String name = contract.fields().get(column).name();
        refused.computeIfAbsent(row, _ -> new ArrayList<>())
                .add(Violation.of(name + RULE, name, expected));
    }

    @Override
    public boolean[] reject(VectorSchemaRoot batch) throws IOException {
        if (refused.isEmpty()) {
            return NONE;
        }
        boolean[] marked = new boolean[batch.getRowCount()];
        for (Map.Entry<Integer, List<Violation>> row : refused.entrySet()) {
            marked[row.getKey()] = true;
            rejector.reject(batch, row.getKey(), row.getValue());
            if (rejector.full()) {
                rejector.flush();
            }
        }
        refused.clear();
        return marked;
    }

    @Override
    public void end() throws IOException {
        upstreams--;
        if (upstreams == 0) {
            rejector.flush();
            rejections.end();
        }
    }
}
