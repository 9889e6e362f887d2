package io.runink.relational;

/** The cause of a database error, independent of vendor error codes. */
public enum FailureKind {
    LOGIN,
    DATABASE_MISSING,
    TABLE_MISSING,
    COLUMN_MISSING,
    NO_RIGHT,
    CONNECTION_LOST,
    SERVER_FULL,
    LOCKED,
    SNAPSHOT_OFF,
    SYNTAX,
    /** The server cannot define a table with that many columns. */
    TOO_WIDE,
    TOO_LONG,
    OUT_OF_RANGE,
    NOT_OF_TYPE,
    VALUE_MISSING,
    NO_SUCH_ROW,
    DUPLICATE,
    CHECK,
    /** A trigger or function raised its own error. */
    RAISED,
    NO_PARTITION,
    STATEMENT_LOGGING,
    /** The definition of a table or view forbids a change, whichever rows it has. */
    UNCHANGEABLE,
    OTHER;

    /** Classifies a failure by the standard class of its SQLSTATE. */
    public static FailureKind ofState(String state) {
        return switch (state.substring(0, Math.min(2, state.length()))) {
            case "08", "57" -> CONNECTION_LOST;
            case "22" -> NOT_OF_TYPE;
            case "23", "44" -> CHECK;
            case "28" -> LOGIN;
            case "40" -> LOCKED;
            case "42" -> SYNTAX;
            case "53" -> SERVER_FULL;
            default -> OTHER;
        };
    }

    /** Returns why a value was rejected; empty if the failure has another cause. */
    public String rejection() {
        return switch (this) {
            case TOO_LONG -> "it is too long";
            case OUT_OF_RANGE -> "it is out of range";
            case NOT_OF_TYPE -> "it is not of the column's type";
            case VALUE_MISSING -> "it is missing";
            case NO_SUCH_ROW -> "it violates a foreign key";
            case NO_PARTITION -> "the table has no partition for it";
            case DUPLICATE -> "it duplicates another row's value";
            case CHECK -> "it violates a check constraint";
            default -> "";
        };
    }
}
