package io.runink.dataset;

import java.util.Comparator;

/**
 * Identifies the record of a dataset in the herd that uses it.
 *
 * @param name equal for all certain spellings of the dataset, and for all of its partitions
 */
public record DatasetId(String herd, String name) implements Comparable<DatasetId> {

    /** No path or URI begins with it. */
    static final String UNDECLARED = "!";

    private static final Comparator<DatasetId> ORDER =
            Comparator.comparing(DatasetId::herd).thenComparing(DatasetId::name);

    /** Returns the input of a layer that has too many to list. It stands for any dataset. */
    public static DatasetId any(String herd) {
        return new DatasetId(herd, "");
    }

    /** Returns the record of what a task without declared outputs may have written. */
    public static DatasetId undeclared(String herd, String scenario) {
        return new DatasetId(herd, UNDECLARED + scenario);
    }

    /** Returns an input of that record. It stands for all datasets on a host and port. */
    public static DatasetId server(String herd, String endpoint) {
        return new DatasetId(herd, "@" + endpoint);
    }

    @Override
    public int compareTo(DatasetId other) {
        return ORDER.compare(this, other);
    }
}
