package io.runink.slice.deadletter;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.dag.Dag;
import io.runink.api.flow.ColumnMarks;
import io.runink.slice.json.JsonPaths;
import io.runink.slice.json.JsonPaths.Wanted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Looks up values inside the nested columns of a single row, for display. */
final class NestedValues {

    /** The maximum number of values shown per row and path. */
    static final int SHOWN_MAX = 100;

    /** The maximum length of a displayed path, since map keys can have any length. */
    private static final int WHERE_CHARS_MAX = 256;

    private final Dag dag;
    private final Contract contract;
    private final MaskedValue shown;
    private final Map<String, Search> searches = new HashMap<>();

    NestedValues(Dag dag, Contract contract, MaskedValue shown) {
        this.dag = dag;
        this.contract = contract;
        this.shown = shown;
    }

    /**
     * A value found in a row.
     *
     * @param where the concrete path to the value
     * @param text the value, masked if necessary; empty if it is null
     */
    record Found(String where, Optional<String> text) {}

    /** The cached state for finding and masking the values of one path. */
    private record Search(FieldPath path, int column, @Nullable Masking masking, JsonPaths paths) {}

    private Search search(String text) {
        FieldPath path = FieldPath.parse(text);
        Field leaf = path.in(contract.fields()).orElseThrow();
        int column = contract.fields().indexOf(contract.field(path.column()).orElseThrow());
        Wanted wanted = new Wanted(path, leaf.type().nested(), false);
        return new Search(
                path,
                column,
                ColumnMarks.inRejectedRows(leaf, dag.contracts()).orElse(null),
                new JsonPaths(List.of(wanted)));
    }

    /**
     * Finds at most {@link #SHOWN_MAX} values in a row.
     *
     * @param path the path to the values
     * @param places the filter that selects values by their index among the path's matches
     */
    List<Found> find(VectorSchemaRoot batch, int row, String path, IntPredicate places)
            throws IOException {
        Search search = searches.computeIfAbsent(path, this::search);
        VarCharVector column = (VarCharVector) batch.getVector(search.column());
        if (column.isNull(row)) {
            return List.of();
        }
        byte[] json = column.get(row);
        StringBuilder where = new StringBuilder(search.path().column());
        List<Found> found = new ArrayList<>();
        JsonPaths.Visitor visitor =
                new JsonPaths.Visitor() {

                    private int place;

                    @Override
                    public void value(int ofPath, byte[] text, int offset, int length) {
                        if (next()) {
                            shown.load(text, offset, length, search.masking());
                            found.add(new Found(location(), Optional.of(shown.beginning())));
                        }
                    }

                    @Override
                    public void absent(int ofPath) {
                        if (next()) {
                            found.add(new Found(location(), Optional.empty()));
                        }
                    }

                    private boolean next() {
                        return places.test(place++) && found.size() < SHOWN_MAX;
                    }

                    // Map keys are data, so they are hidden if the value is masked.
                    private String location() {
                        if (search.masking() != null && search.path().repeated()) {
                            return path;
                        }
                        return where.length() <= WHERE_CHARS_MAX
                                ? where.toString()
                                : where.substring(0, WHERE_CHARS_MAX) + "...";
                    }
                };
        search.paths().read(json, 0, json.length, visitor, where);
        return List.copyOf(found);
    }
}
