package io.runink.relational;

import org.apache.arrow.vector.types.Types.MinorType;
import org.apache.arrow.vector.types.pojo.ArrowType;

/** The kind of values in a column, independent of vendor type names. */
public enum ValueKind {
    /** Text that is stored unchanged. */
    TEXT,
    /** Text that loses its trailing spaces. */
    PADDED,
    /** Text whose syntax the database validates, such as an enum or a UUID. */
    SPECIAL,
    WHOLE,
    DECIMAL,
    FLOAT,
    DOUBLE,
    /** {@code 0} or {@code 1}. */
    BOOLEAN,
    DATE,
    TIME,
    /** A date and time without a time zone. */
    LOCAL,
    /** A date and time in UTC. */
    INSTANT,
    BYTES,
    /** Bytes that are padded to the column's length. */
    PADDED_BYTES,
    JSON;

    /** The number of fractional digits of a second in contracts. */
    public static final int MICROS = 6;

    /**
     * Returns whether a column stores every value of a type unchanged. Databases silently round
     * excess digits, and drop the time from a date.
     *
     * @param scale the column's digits after the decimal point, or those of a second
     */
    public boolean stores(ArrowType type, int scale) {
        // Floats represent integers of 24 bits exactly, and doubles those of 53 bits.
        int bits = type instanceof ArrowType.Int it ? it.getBitWidth() : Integer.MAX_VALUE;
        return switch (this) {
            case TEXT, PADDED -> !(type instanceof ArrowType.Binary);
            case SPECIAL, JSON -> type instanceof ArrowType.Utf8;
            case BOOLEAN -> type instanceof ArrowType.Bool;
            case WHOLE -> DECIMAL.stores(type, 0);
            case DECIMAL ->
                    (type instanceof ArrowType.Int && scale >= 0)
                            || (type instanceof ArrowType.Decimal it && it.getScale() <= scale);
            case FLOAT -> bits <= 16 || type.equals(MinorType.FLOAT4.getType());
            case DOUBLE -> bits <= 32 || type instanceof ArrowType.FloatingPoint;
            case DATE -> type instanceof ArrowType.Date;
            case TIME -> type instanceof ArrowType.Time && scale >= MICROS;
            case LOCAL, INSTANT ->
                    type instanceof ArrowType.Date
                            || (type instanceof ArrowType.Timestamp && scale >= MICROS);
            case BYTES, PADDED_BYTES -> type instanceof ArrowType.Binary;
        };
    }
}
