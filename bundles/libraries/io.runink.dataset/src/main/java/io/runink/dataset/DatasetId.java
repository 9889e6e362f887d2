package io.runink.dataset;

import java.util.Comparator;

/**
 * Identifies the record of a dataset in the herd that uses it.
 *
 * @param name equal for all certain spellings of the dataset, and for all of its partitions
 */
public record DatasetId(String herd, String name) implements Comparable<DatasetId> {

    private static final Comparator<DatasetId> ORDER =
            Comparator.comparing(DatasetId::herd).thenComparing(DatasetId::name);

    /** Returns the input of a layer that has too many to list. It stands for any dataset. */
    public static DatasetId any(String herd) {
        return new DatasetId(herd, "");
    }

    @Override
    public int compareTo(DatasetId other) {
        return ORDER.compare(this, other);
    }
}
