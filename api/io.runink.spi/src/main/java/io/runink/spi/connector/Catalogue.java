package io.runink.spi.connector;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Column names of the rows that {@link Connector#catalogue} returns. Each row describes a dataset
 * or a column. All values are strings, and a connector omits those that it cannot determine.
 */
public final class Catalogue {

    /** The name of the dataset or column, as written in a URI or a contract. */
    public static final String NAME = "name";

    /** The owner's comment on the dataset or column. */
    public static final String COMMENT = "comment";

    /** The kind of dataset: {@code table}, {@code view} or another system-specific term. */
    public static final String KIND = "kind";

    /** The approximate number of rows in the dataset. */
    public static final String ROWS = "rows";

    /** The approximate size of the dataset on disk, in bytes. */
    public static final String BYTES = "bytes";

    /** The dataset's primary key columns, separated by commas. */
    public static final String KEY = "key";

    /** The dataset's columns that support incremental reads, separated by commas. */
    public static final String SINCE = "since";

    /** The columns of the dataset's foreign keys, as the {@link Reference#json} of a list. */
    public static final String REFERENCES = "references";

    /**
     * The contract type that can represent every value of the column, such as {@code string},
     * {@code int64}, {@code decimal(12,2)} or {@code list<string>}.
     */
    public static final String TYPE = "type";

    /** The column's type name in the external system. */
    public static final String NATIVE_TYPE = "native-type";

    /** {@code true} if the column's timestamps have no time zone, so a source must specify one. */
    public static final String LOCAL = "local";

    /** {@code true} if the column is never null. */
    public static final String REQUIRED = "required";

    /** The column's position in the primary key, starting at 1. */
    public static final String KEY_POSITION = "key-position";

    /** {@code true} if the column's values are unique. */
    public static final String UNIQUE = "unique";

    /** The maximum length of a string column, in characters. */
    public static final String LENGTH = "length";

    /** The column's allowed values, as a JSON array of strings. */
    public static final String VALUES = "values";

    /**
     * The source option that lists datasets of a database. A connector that supports it returns,
     * for each, a row with only its name, followed by its readable columns. It may examine rows to
     * choose their types. If the URI names a dataset, only its columns are returned.
     */
    public static final String DESCRIBE = "describe";

    /** The {@link #KIND} of a table that the user may not read. */
    public static final String UNREADABLE = "no permission";

    /** Sentences that name the rows or columns of a dataset that the user cannot read. */
    public static final String HIDDEN = "hidden";

    /**
     * One column of a foreign key.
     *
     * @param table the {@link #NAME} of the referenced dataset
     * @param referenced the column of that dataset
     * @param exact whether strings match only if they are equal, and not also if a collation
     *     ignores their differences
     */
    public record Reference(String column, String table, String referenced, boolean exact) {

        /** Returns a JSON array of objects, which have the components as members. */
        public static String json(List<Reference> references) {
            return references.stream()
                    .map(it ->
                            "{\"column\":%s,\"table\":%s,\"referenced\":%s,\"exact\":%b}"
                                    .formatted(
                                            quoted(it.column),
                                            quoted(it.table),
                                            quoted(it.referenced),
                                            it.exact))
                    .collect(Collectors.joining(",", "[", "]"));
        }

        private static String quoted(String name) {
            return name.chars()
                    .mapToObj(it ->
                            it < ' ' || it == '"' || it == '\\'
                                    ? "\\u%04x".formatted(it)
                                    : String.valueOf((char) it))
                    .collect(Collectors.joining("", "\"", "\""));
        }
    }

    private Catalogue() {}
}
