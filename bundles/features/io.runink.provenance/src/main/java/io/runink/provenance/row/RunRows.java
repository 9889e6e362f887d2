package io.runink.provenance.row;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.api.origin.RowOrigin;
import io.runink.api.origin.RowPosition;
import io.runink.service.preview.RowSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Matches rows found in a source with the rows that a run read. Files may have been added, removed
 * or changed in between.
 *
 * @param origins of the rows that the run read
 * @param rejected those that it rejected
 */
record RunRows(Map<RowSearch.Found, RowOrigin> origins, Map<RowOrigin, RejectedRow> rejected) {

    /**
     * Looks up the rows.
     *
     * @param queue the dead-letter queue of the run; null for none
     */
    static RunRows of(
            Dag dag,
            Node.Source source,
            List<RowSearch.Found> found,
            String run,
            RowIndex index,
            String barn,
            @Nullable Path queue)
            throws IOException {
        Map<RowSearch.Found, RowOrigin> origins = new HashMap<>();
        List<InputFile> files = index.inputs(source.name());
        Map<String, Integer> places = new HashMap<>();
        for (int i = 0; i < files.size(); i++) {
            places.put(files.get(i).path(), i);
        }
        int node = dag.nodes().indexOf(source);
        for (RowSearch.Found row : found) {
            Integer place = places.get(row.file().path());
            if (place != null && same(files.get(place), row.file())) {
                origins.put(row, new RowOrigin(node, RowPosition.of(place, row.line())));
            }
        }
        return new RunRows(
                origins,
                queue == null || origins.isEmpty()
                        ? Map.of()
                        : RejectedRow.find(
                                dag, run, queue, index, barn, new HashSet<>(origins.values())));
    }

    static boolean same(InputFile one, InputFile other) {
        return one.path().equals(other.path())
                && one.bytes() == other.bytes()
                && one.changed().equals(other.changed());
    }

    /** Returns null if the run did not reject the row. */
    @Nullable RejectedRow rejected(RowSearch.Found row) {
        RowOrigin origin = origins.get(row);
        return origin == null ? null : rejected.get(origin);
    }
}
