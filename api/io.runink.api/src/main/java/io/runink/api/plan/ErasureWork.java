package io.runink.api.plan;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import java.util.List;
import java.util.Map;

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
     */
    public record Table(
            String uri,
            Map<String, List<String>> options,
            List<String> secrets,
            List<Key> keys,
            boolean delete) {}

    /**
     * A column to compare with the person's key.
     *
     * @param masks the masks whose results are compared too
     */
    public record Key(Field column, boolean ignoreCase, List<Mask> masks) {}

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
     */
    public record Result(
            boolean supported,
            long deleted,
            long rows,
            String blocked,
            String retained,
            String failure) {

        /** The result for a connector that cannot search tables. */
        public static final Result UNSUPPORTED = new Result(false, 0, 0, "", "", "");

        /** Returns the result for a table whose rows could not be counted. */
        public static Result failed(long deleted, String failure) {
            return new Result(true, deleted, 0, "", "", failure);
        }
    }
}
