package io.runink.slice.routing;

import io.runink.slice.deadletter.Rejector;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.RowIdentities;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.validation.Enforcement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Receives a node's output, validates it if the node enforces its contract, and routes it. */
public final class NodeOutput {

    private final Counters counters;

    private final @Nullable Enforcement enforcement;
    private final Stage router;
    private final List<Rejector> rejectors;
    private final Stage rejections;
    private final boolean reads;
    private final List<ErasedRowFilter> erased = new ArrayList<>();
    private @Nullable DeletedRows deleted;

    /**
     * Creates the output of a node.
     *
     * @param enforcement the enforcement, or null if the node does not enforce its contract
     * @param rejectors the node's rejectors, which all write to {@code rejections}
     * @param reads whether the node is a source
     */
    public NodeOutput(
            Counters counters,
            @Nullable Enforcement enforcement,
            Stage router,
            List<Rejector> rejectors,
            Stage rejections,
            boolean reads) {
        this.counters = counters;

        this.enforcement = enforcement;
        this.router = router;
        this.rejectors = List.copyOf(rejectors);
        this.rejections = rejections;
        this.reads = reads;
    }

    /** Omits the rows of erased persons. Call before the first row. */
    public void filterWith(ErasedRowFilter filter) {
        erased.add(filter);
    }

    /** Makes the node carry the deletions of a change log. Call before the first row. */
    public void carry(DeletedRows rows) {
        deleted = rows;
        counters.replaceFiltered(rows::replace);
    }

    /** Returns a step's input stage with a bypass for deletions. */
    public Stage bypass(Stage step) {
        DeletedRows deletions = deleted;
        if (deletions == null) {
            return step;
        }
        return new Stage() {
            @Override
            public void accept(VectorSchemaRoot batch) throws IOException {
                int all = batch.getRowCount();
                VectorSchemaRoot rows = deletions.extract(batch, true);
                if (rows.getRowCount() < all) {
                    counters.received(all - rows.getRowCount());
                }
                if (rows.getRowCount() == 0) {
                    rows.close();
                } else {
                    step.accept(rows);
                }
                deletions.flush(router);
            }

            @Override
            public void end() throws IOException {
                step.end();
            }
        };
    }

    public Counters counters() {
        return counters;
    }

    /** Takes ownership of a batch of the node's output. */
    public void emit(VectorSchemaRoot batch) throws IOException {
        if (reads) {
            counters.read(batch.getRowCount(), RowIdentities.sum(batch));
        }
        VectorSchemaRoot rows = deleted == null ? batch : deleted.extract(batch, false);
        for (ErasedRowFilter filter : erased) {
            rows = filter.apply(rows);
        }
        if (enforcement == null) {
            pass(rows);
            return;
        }
        enforcement.add(rows);
        while (enforcement.full()) {
            pass(enforcement.next());
        }
    }

    private void pass(VectorSchemaRoot rows) throws IOException {
        flush();
        if (rows.getRowCount() == 0) {
            rows.close();
        } else {
            router.accept(rows);
        }
    }

    /** Sends the buffered deletions and rejections. */
    private void flush() throws IOException {
        if (deleted != null) {
            deleted.flush(router);
        }
        for (Rejector rejector : rejectors) {
            rejector.flush();
        }
    }

    /** Signals the end of the node's output. */
    public void end() throws IOException {
        erased.forEach(ErasedRowFilter::end);
        if (enforcement != null) {
            while (!enforcement.isEmpty()) {
                pass(enforcement.next());
            }
            enforcement.end();
        }
        flush();
        router.end();
        rejections.end();
    }
}
