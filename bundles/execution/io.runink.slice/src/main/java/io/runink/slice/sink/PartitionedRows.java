package io.runink.slice.sink;

import io.runink.slice.error.SliceError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Distributes rows to the files of their partitions. Each open file has buffers, so only a few are
 * open at a time. The least recently used one is closed to open another, and later rows of its
 * partition start a new file.
 */
final class PartitionedRows {

    /** A file that is being written. */
    interface Part {

        /** Writes rows, which the caller still owns afterward. */
        void write(VectorSchemaRoot rows) throws IOException;

        /** Completes the file. */
        void end() throws IOException;

        /** Abandons the file. */
        void drop() throws IOException;
    }

    /** Opens files. */
    interface Parts {

        /**
         * Opens a file.
         *
         * @param number the file's number in its directory, starting at 1
         */
        Part open(String folder, int number) throws IOException;
    }

    /**
     * Limits on the number of files.
     *
     * @param open the limit on simultaneously open files
     * @param all the limit per run
     */
    record Limits(int open, int all) {}

    /**
     * An open file.
     *
     * @param file its number, starting at 1
     */
    private record Open(Part part, int file) {}

    private final String node;
    private final PartitionDirectories folders;
    private final Limits limits;
    private final Parts parts;
    private final Map<String, Open> open = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private int all;
    private int[] files = {};

    PartitionedRows(String node, List<String> columns, Limits limits, Parts parts) {
        this.node = node;
        this.folders = new PartitionDirectories(node, columns);
        this.limits = limits;
        this.parts = parts;
    }

    void write(VectorSchemaRoot rows) throws IOException {
        Map<String, List<Integer>> places = new LinkedHashMap<>();
        for (int row = 0; row < rows.getRowCount(); row++) {
            places.computeIfAbsent(folders.of(rows, row), _ -> new ArrayList<>()).add(row);
        }
        files = new int[rows.getRowCount()];
        for (Map.Entry<String, List<Integer>> each : places.entrySet()) {
            Open to = part(each.getKey());
            each.getValue().forEach(row -> files[row] = to.file());
            if (places.size() == 1) {
                to.part().write(rows);
                return;
            }
            try (VectorSchemaRoot some = copy(rows, each.getValue())) {
                to.part().write(some);
            }
        }
    }

    /** Returns the file number of each row in the last batch. */
    int[] parts() {
        return files;
    }

    private static VectorSchemaRoot copy(VectorSchemaRoot rows, List<Integer> places) {
        List<FieldVector> columns = new ArrayList<>();
        VectorSchemaRoot some = null;
        try {
            for (FieldVector from : rows.getFieldVectors()) {
                FieldVector to = from.getField().createVector(from.getAllocator());
                columns.add(to);
                to.setInitialCapacity(places.size());
                for (int i = 0; i < places.size(); i++) {
                    to.copyFromSafe(places.get(i), i, from);
                }
                to.setValueCount(places.size());
            }
            some = new VectorSchemaRoot(columns);
            some.setRowCount(places.size());
            return some;
        } finally {
            if (some == null) {
                columns.forEach(FieldVector::close);
            }
        }
    }

    private Open part(String folder) throws IOException {
        Open known = open.get(folder);
        if (known != null) {
            return known;
        }
        if (all == limits.all()) {
            throw SliceError.PARTITIONS_TOO_MANY.exception(
                    "sink '" + node + "' would write more than " + limits.all() + " files",
                    "sort the rows by the 'partition' columns first, or partition by a column"
                            + " with fewer values");
        }
        if (open.size() == limits.open()) {
            Iterator<Open> oldest = open.values().iterator();
            Open ended = oldest.next();
            oldest.remove();
            ended.part().end();
        }
        all++;
        Open begun = new Open(parts.open(folder, numbers.merge(folder, 1, Integer::sum)), all);
        open.put(folder, begun);
        return begun;
    }

    /** Completes all files. */
    void end() throws IOException {
        while (!open.isEmpty()) {
            Iterator<Open> next = open.values().iterator();
            Open ended = next.next();
            next.remove();
            ended.part().end();
        }
    }

    /** Abandons all files. */
    void drop() throws IOException {
        for (Open each : open.values()) {
            each.part().drop();
        }
        open.clear();
    }
}
