package io.runink.connector.jdbc.dialect;

/**
 * The statements whose syntax differs between databases. {@link Statements#fill} replaces the
 * placeholders in braces. A dialect omits the statements that it does not need.
 */
public enum Sql {
    /**
     * Starts a transaction that sees a consistent snapshot of all tables, at the latest from its
     * first read. It does not auto-commit.
     */
    SNAPSHOT,
    /** Selects the isolation level that {@link #SNAPSHOT} requires. */
    ISOLATION,
    /** Returns a row if the server may be a replica. Requires no privilege. */
    REPLICA,
    /** A condition that is true if {@code {column}} contains a placeholder for a missing date. */
    ZERO_DATE,
    /** Converts the string {@code {value}} to a form that is compared without a collation. */
    EXACT,
    /**
     * Returns, for each column of the table given as a parameter, the name, the maximum length in
     * characters and in UTF-8 bytes (or 0), the type, and the default.
     */
    COLUMNS,
    /** Returns the columns of the table given as a parameter whose collation may ignore case. */
    CASELESS,

    /**
     * Returns the columns of the table given as a parameter whose default is an expression, if the
     * driver reports them as computed.
     */
    DEFAULT_EXPRESSIONS,
    /** Returns the columns of the table given as a parameter that {@code SELECT *} omits. */
    INVISIBLE,
    /** Returns the JSON given as a parameter as a JSON column would store it. */
    STORED_JSON,
    /** Returns the partitioning expression of the table given as a parameter. */
    PARTITIONING,
    /** Returns the current time in UTC, as text. */
    NOW,
    /** An expression for the timestamp {@code {time}}. If omitted, a string literal is used. */
    MOMENT,
    /** Acquires the lock {@code {name}} until the connection closes, and returns 1 on success. */
    HOLD,
    /** Makes the server close a connection that is idle for {@code {seconds}}, with its locks. */
    IDLE_BRIEFLY,
    /** Reverts {@link #IDLE_BRIEFLY}. */
    IDLE_LONG,
    /** Releases the lock that {@link Statements#share} acquired. */
    UNSHARE,
    /**
     * Creates {@code {staging}} with the {@code {columns}} of {@code {target}}. It also copies
     * checks and unique indexes, unless the database has {@link DialectFeature#BARE_COPIES}.
     */
    LIKE,
    /**
     * Updates the rows of {@code {target}} from {@code {staging}} where {@code {match}} and {@code
     * {condition}} are true.
     */
    UPDATE,
    /** Drops {@code {staging}} without retaining its rows. If omitted, DROP TABLE does that. */
    DROP,
    /** Checks the deferred constraints of the transaction now. */
    CHECK_DEFERRED,
    /** Allows an INSERT into {@code {target}} to specify values for identity columns. */
    NUMBERED,
    /** Returns a row if the table given as a parameter has an INSTEAD OF trigger. */
    INSTEAD_OF,
    /** Returns a row if a visible policy filters the table with the given schema and name. */
    ROW_SECURITY,
    /** Returns a row if the table given as a parameter supports transactions. */
    TRANSACTIONAL,
    /** Returns the schemas that contain user tables, in databases that have schemas. */
    SCHEMAS,
    /**
     * Returns each table's name and estimated rows and bytes. The parameter, if any, is the schema.
     */
    SIZES,

    /** Returns the expression of the check constraint given as a parameter. */
    CHECK,
    /**
     * Returns the name and Java encoding name of each column of {@code {target}} that silently
     * replaces characters outside its encoding.
     */
    ENCODINGS
}
