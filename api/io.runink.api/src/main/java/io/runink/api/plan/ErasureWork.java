package io.runink.api.plan;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables in which a slice counts or deletes the rows of a person. It is part of a generated
 * DAG, so it contains no personal value.
 *
 * @param secret the name of the secret whose value is the person's key
 */
public record ErasureWork(String secret, List<Table> tables) {

    /** The source option that contains this record, as JSON in Base64. No scenario can set it. */
    public static final String TABLES = "erasure-tables";

    /** The source option that lists the lines to omit from a file. No scenario can set it. */
    public static final String LINES = "erasure-lines";

    /**
     * The source option that copies the files of a dead-letter queue in a bucket. If it has values,
     * it edits them instead: each is the SHA-256 digest of a line, a space, and the line's
     * replacement. No scenario can set it.
     */
    public static final String QUEUE = "queue-edits";

    /** The row by which such a source reports that the bucket may retain earlier versions. */
    public static final String VERSIONS = "versions";

    /**
     * A table.
     *
     * @param options the options of the source or sink
     * @param secrets the names of the secrets that its connector receives
     * @param delete whether the rows are deleted before they are counted
     * @param versions how to find the other versions of matching rows; null if they have none
     * @param values the values to digest instead of counting or deleting; null for none
     */
    public record Table(
            String uri,
            Map<String, List<String>> options,
            List<String> secrets,
            List<Key> keys,
            boolean delete,
            @Nullable Versions versions,
            @Nullable Values values) {

        /** Describes a table in which only the rows with the key are counted or deleted. */
        public Table(
                String uri,
                Map<String, List<String>> options,
                List<String> secrets,
                List<Key> keys,
                boolean delete) {
            this(uri, options, secrets, keys, delete, null, null);
        }
    }

    /**
     * The columns that show which versions of a row belong to the same person.
     *
     * @param key those that are equal in all versions of a row
     * @param subject the subject keys
     * @param stable whether these are identifiers that a person keeps, unlike an email address
     * @param personal the other personal columns, if their values distinguish persons
     * @param period the start and the end of a version; empty unless the table is a history
     * @param change the column with the kind of an appended change; null for none
     */
    public record Versions(
            List<Field> key,
            List<Field> subject,
            boolean stable,
            List<Field> personal,
            List<Field> period,
            @Nullable Field change) {}

    /**
     * A request for the salted digests of the words in some columns.
     *
     * @param among empty for those in the person's rows. Otherwise, the digests to look for in all
     *     other rows
     */
    public record Values(String salt, List<Field> columns, int lengthMin, List<String> among) {}

    /**
     * A column to compare with the person's key.
     *
     * @param masks the masks whose results are compared too
     * @param chains likewise, several masks that were applied one after another
     */
    public record Key(Field column, boolean ignoreCase, List<Mask> masks, List<List<Mask>> chains) {

        /** Describes a column whose values have at most one mask. */
        public Key(Field column, boolean ignoreCase, List<Mask> masks) {
            this(column, ignoreCase, masks, List.of());
        }

        /** Returns the masks and the chains. */
        public List<List<Mask>> forms() {
            return Stream.concat(masks.stream().map(List::of), chains.stream()).toList();
        }

        /** Returns a key that is also compared in other forms. An empty one is the clear key. */
        public Key plus(List<List<Mask>> others) {
            List<List<Mask>> all =
                    Stream.concat(forms().stream(), others.stream()).distinct().toList();
            return new Key(
                    column,
                    ignoreCase,
                    all.stream().filter(it -> it.size() == 1).map(List::getFirst).toList(),
                    all.stream().filter(it -> it.size() > 1).toList());
        }
    }

    /** A pseudonym or token, with the name of its secret. */
    public record Mask(Masking masking, String secret) {}

    /**
     * The result for a table.
     *
     * @param supported false if the connector cannot search tables
     * @param rows the number of rows that remain
     * @param blocked why they could not be deleted; empty if nothing prevented it
     * @param retained where the system stores further copies; empty for nowhere
     * @param failure why the rows could not be counted; empty if they were
     * @param digests the column of each digest that {@link Table#values} has requested; null
     *     without such a request
     */
    public record Result(
            boolean supported,
            long deleted,
            long rows,
            String blocked,
            String retained,
            String failure,
            @Nullable Map<String, String> digests) {

        /** Creates the result of a count or a deletion. */
        public Result(
                boolean supported,
                long deleted,
                long rows,
                String blocked,
                String retained,
                String failure) {
            this(supported, deleted, rows, blocked, retained, failure, null);
        }

        /** The result for a connector that cannot search tables. */
        public static final Result UNSUPPORTED = new Result(false, 0, 0, "", "", "");

        /** Returns the result for a table whose rows could not be counted. */
        public static Result failed(long deleted, String failure) {
            return new Result(true, deleted, 0, "", "", failure);
        }
    }
}
