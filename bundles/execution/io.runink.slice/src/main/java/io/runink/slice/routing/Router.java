package io.runink.slice.routing;

import io.runink.slice.deadletter.Rejector;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.RowIdentities;
import io.runink.slice.pipeline.RowTotal;
import io.runink.slice.pipeline.Stage;
import io.runink.spi.step.KeptRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Routes a node's rows to its downstream nodes. A row that matches no route counts as filtered. A
 * row on which a condition fails to evaluate is rejected and follows no route.
 */
public final class Router implements Stage {

    private final List<Route> routes;
    private final boolean conditional;
    private final Counters counters;
    private final @Nullable Rejector rejector;
    private final KeptRows kept;

    /**
     * A route to one downstream node.
     *
     * @param condition the condition for its rows, or null for all rows
     * @param left the total of the rows sent along it
     */
    public record Route(Stage target, @Nullable RouteCondition condition, RowTotal left) {}

    /**
     * Creates a router.
     *
     * @param rejector the rejector for rows on which a condition fails to evaluate, or null if
     *     there are no conditions
     */
    public Router(
            List<Route> routes,
            Counters counters,
            @Nullable Rejector rejector,
            BufferAllocator allocator) {
        this.routes = List.copyOf(routes);
        this.conditional = routes.stream().anyMatch(route -> route.condition() != null);
        this.counters = counters;
        this.rejector = rejector;
        this.kept = new KeptRows(allocator);
    }

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        if (conditional) {
            try (batch) {
                choose(batch);
            }
            return;
        }
        int rows = batch.getRowCount();
        long identities = RowIdentities.sum(batch);
        counters.emitted(rows, identities);
        if (routes.isEmpty()) {
            batch.close();
            return;
        }
        routes.forEach(route -> route.left().add(rows, identities));
        for (Route route : routes.subList(0, routes.size() - 1)) {
            // The slice shares the reference-counted buffers.
            route.target().accept(batch.slice(0, rows));
        }
        routes.getLast().target().accept(batch);
    }

    private void choose(VectorSchemaRoot batch) throws IOException {
        int rows = batch.getRowCount();
        List<boolean[]> left = new ArrayList<>();
        @Nullable Violation[] unanswered = new @Nullable Violation[rows];
        for (Route route : routes) {
            boolean[] leaves = new boolean[rows];
            if (route.condition() != null) {
                route.condition().choose(batch, leaves, unanswered);
            }
            left.add(leaves);
        }
        int taken = 0;
        boolean[] stays = new boolean[rows];
        Arrays.fill(stays, true);
        for (boolean[] leaves : left) {
            for (int row = 0; row < rows; row++) {
                stays[row] &= leaves[row];
            }
        }
        boolean[] filtered = stays.clone();
        for (int row = 0; row < rows; row++) {
            Violation violation = unanswered[row];
            if (violation != null) {
                for (boolean[] leaves : left) {
                    leaves[row] = true;
                }
                stays[row] = true;
                filtered[row] = false;
                reject(batch, row, violation);
            }
            taken += stays[row] ? 0 : 1;
        }
        counters.filtered(batch, filtered);

        counters.emitted(taken, RowIdentities.sum(batch, stays));
        for (int i = 0; i < routes.size(); i++) {
            pass(batch, left.get(i), routes.get(i));
        }
    }

    private void reject(VectorSchemaRoot batch, int row, Violation violation) throws IOException {
        Rejector into = Objects.requireNonNull(rejector, "rejector is null");
        into.reject(batch, row, List.of(violation));
        if (into.full()) {
            into.flush();
        }
    }

    private void pass(VectorSchemaRoot batch, boolean[] left, Route route) throws IOException {
        int count = 0;
        for (boolean leaves : left) {
            count += leaves ? 0 : 1;
        }
        route.left().add(count, RowIdentities.sum(batch, left));
        if (count == left.length) {
            route.target().accept(batch.slice(0, count));
        } else if (count > 0) {
            route.target().accept(kept.keep(batch.getSchema(), batch.getFieldVectors(), left));
        }
    }

    @Override
    public void end() throws IOException {
        for (Route route : routes) {
            route.target().end();
        }
    }
}
