package io.runink.connector.jdbc.dialect;

/** A behavior that only some databases have. */
public enum DialectFeature {
    /** A database has schemas. */
    SCHEMAS,
    /** Unquoted names are folded to uppercase. */
    CAPITALS,
    /** Strings are assumed to be compared without case, which is the default collation. */
    CASELESS,
    /** An empty string is NULL. */
    EMPTY_IS_NULL,
    /** A replica reports its delay as MySQL does. */
    REPLICA_STATUS,
    /**
     * A copy of a table lacks its checks and indexes, so rows are validated by moving them to the
     * target and rolling back.
     */
    BARE_COPIES
}
