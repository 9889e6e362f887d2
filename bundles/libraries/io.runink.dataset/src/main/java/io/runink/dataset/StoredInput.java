package io.runink.dataset;

import io.runink.api.scheme.Schemes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The recorded contents of the rows that a source or task reads.
 *
 * @param written the content of the rows that Runink has written there
 * @param certain whether those are known to be the same dataset, so that their masks apply
 * @param declared the content that its readers declare, if Runink has written no rows
 * @param datasets the dataset itself, and those that it may overlap
 */
public record StoredInput(
        Content written, boolean certain, Content declared, List<DatasetId> datasets) {

    private static final Content NOTHING = new Content(Content.Kind.LISTED, List.of(), List.of());

    static final StoredInput NONE = new StoredInput(NOTHING, false, NOTHING, List.of());

    /** Looks up some periods of a dataset. */
    public static StoredInput of(
            Dataset dataset, Periods periods, DatasetRecords records, Schemes schemes) {
        return of(dataset, periods, records, records.overlapping(dataset, schemes));
    }

    static StoredInput of(
            Dataset dataset, Periods periods, DatasetRecords records, List<DatasetRecord> found) {
        Content written = NOTHING;
        Content declared = NOTHING;
        boolean certain = false;
        Set<DatasetId> ids = new LinkedHashSet<>(List.of(dataset.id()));
        for (DatasetRecord record : found) {
            boolean same = record.id().name().equals(dataset.id().name());
            // The periods in the names of other files need not be those of the reader.
            Periods read = same ? periods : Periods.ALL;
            if (!record.layers(read).isEmpty()) {
                written = written.plus(records.content(record, read));
                certain |= same;
                ids.add(record.id());
            } else if (record.layers().isEmpty()) {
                declared = declared.plus(records.content(record, read));
                ids.add(record.id());
            }
        }
        return new StoredInput(written, certain, declared, List.copyOf(ids));
    }

    /** Returns a column as Runink has written it. */
    public Optional<Content.Column> column(String name) {
        return written.asRead().column(name);
    }

    /**
     * Returns what a reader may have read that began after one lookup, and ended before another.
     */
    StoredInput plus(StoredInput later) {
        return new StoredInput(
                written.plus(later.written),
                later.certain && (certain || written.equals(NOTHING)),
                declared.plus(later.declared),
                Stream.concat(datasets.stream(), later.datasets.stream()).distinct().toList());
    }

    /** Returns everything that is known about its columns. */
    Content content() {
        return written.asRead().plus(declared);
    }
}
