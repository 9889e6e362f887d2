package io.runink.duckdb;

import io.runink.api.contract.DataType;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The type of a result column.
 *
 * @param id the DuckDB type
 * @param width the precision of a decimal
 * @param scale the scale of a decimal
 */
record ResultType(Id id, int width, int scale) {

    /** DuckDB's types by SQL name, with their numbers in the C API. */
    enum Id {
        BOOLEAN(1),
        TINYINT(2),
        SMALLINT(3),
        INTEGER(4),
        BIGINT(5),
        UTINYINT(6),
        USMALLINT(7),
        UINTEGER(8),
        UBIGINT(9),
        FLOAT(10),
        DOUBLE(11),
        TIMESTAMP(12),
        DATE(13),
        TIME(14),
        HUGEINT(16),
        VARCHAR(17),
        BLOB(18),
        DECIMAL(19),
        TIMESTAMP_S(20),
        TIMESTAMP_MS(21),
        TIMESTAMPTZ(31),
        UHUGEINT(32),
        // A query cannot return the remaining types. They are listed so that errors can name them.
        INTERVAL(15),
        TIMESTAMP_NS(22),
        ENUM(23),
        LIST(24),
        STRUCT(25),
        MAP(26),
        UUID(27),
        TIMETZ(30),
        ARRAY(33),
        OTHER(0);

        private final int number;

        Id(int number) {
            this.number = number;
        }

        /** Returns whether this is an integer type. */
        boolean whole() {
            return (number >= 2 && number <= 9) || this == HUGEINT || this == UHUGEINT;
        }

        static Id of(int number) {
            return Arrays.stream(values())
                    .filter(it -> it.number == number)
                    .findFirst()
                    .orElse(OTHER);
        }
    }

    /** Reads a logical type, and frees it. */
    static ResultType take(Arena arena, MemorySegment type) {
        Id id = Id.of(NativeLibrary.constant("get_type_id", type));
        int width = id == Id.DECIMAL ? digits("decimal_width", type) : 0;
        int scale = id == Id.DECIMAL ? digits("decimal_scale", type) : 0;
        MemorySegment pointer = arena.allocate(NativeLibrary.POINTER);
        pointer.set(NativeLibrary.POINTER, 0, type);
        NativeLibrary.run("destroy_logical_type", pointer);
        return new ResultType(id, width, scale);
    }

    private static int digits(String function, MemorySegment type) {
        try {
            return (byte)
                    NativeLibrary.function(
                                    function,
                                    FunctionDescriptor.of(
                                            ValueLayout.JAVA_BYTE, NativeLibrary.POINTER))
                            .invoke(type);
        } catch (Throwable e) {
            throw NativeLibrary.broken(function, e);
        }
    }

    /**
     * Returns whether in-range values of this type convert to a contract type without rounding,
     * truncation or guessing.
     */
    boolean becomes(DataType type) {
        return switch (type.kind()) {
            case BOOLEAN -> id == Id.BOOLEAN;
            case INT8, INT16, INT32, INT64 -> id.whole();
            case FLOAT32 -> id == Id.FLOAT;
            case FLOAT64 -> id == Id.DOUBLE || id == Id.FLOAT;
            case DECIMAL -> id.whole() || (id == Id.DECIMAL && scale <= type.scale());
            case DATE -> id == Id.DATE;
            case TIME -> id == Id.TIME;
            case TIMESTAMP ->
                    switch (id) {
                        case TIMESTAMPTZ, TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS -> true;
                        default -> false;
                    };
            case STRING, STRUCT, LIST, MAP -> id == Id.VARCHAR;
            case BYTES -> id == Id.BLOB;
        };
    }

    /** Returns the size of a value in a vector. */
    int bytes() {
        return switch (id) {
            case SMALLINT, USMALLINT -> 2;
            case INTEGER, UINTEGER, FLOAT, DATE -> 4;
            case BIGINT, UBIGINT, DOUBLE, TIME, TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS, TIMESTAMPTZ ->
                    8;
            case HUGEINT, UHUGEINT, VARCHAR, BLOB -> 16;
            case DECIMAL -> decimalBytes(width);
            default -> 1;
        };
    }

    /** Returns the size of a decimal, which is that of the narrowest integer that holds it. */
    static int decimalBytes(int precision) {
        return precision <= 4 ? 2 : precision <= 9 ? 4 : precision <= 18 ? 8 : 16;
    }

    boolean nested() {
        return id == Id.LIST || id == Id.STRUCT || id == Id.MAP || id == Id.ARRAY;
    }

    boolean unsigned() {
        return switch (id) {
            case UTINYINT, USMALLINT, UINTEGER, UBIGINT, UHUGEINT -> true;
            default -> false;
        };
    }

    /** Returns the microseconds in one unit of a timestamp. */
    long micros() {
        return switch (id) {
            case TIMESTAMP_S -> 1_000_000;
            case TIMESTAMP_MS -> 1000;
            default -> 1;
        };
    }

    /**
     * Returns the contract type that is inferred for this type, or null if there is none. Sums of
     * integers are HUGEINT; their values are checked against the range of int64 when they are read.
     */
    @Nullable DataType contractType() {
        return switch (id) {
            case BOOLEAN -> DataType.of(DataType.Kind.BOOLEAN);
            case TINYINT -> DataType.of(DataType.Kind.INT8);
            case SMALLINT, UTINYINT -> DataType.of(DataType.Kind.INT16);
            case INTEGER, USMALLINT -> DataType.of(DataType.Kind.INT32);
            case BIGINT, UINTEGER, HUGEINT, UHUGEINT -> DataType.of(DataType.Kind.INT64);
            case UBIGINT -> DataType.decimal(20, 0);
            case FLOAT -> DataType.of(DataType.Kind.FLOAT32);
            case DOUBLE -> DataType.of(DataType.Kind.FLOAT64);
            case DECIMAL -> DataType.decimal(width, scale);
            case DATE -> DataType.of(DataType.Kind.DATE);
            case TIME -> DataType.of(DataType.Kind.TIME);
            case TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS, TIMESTAMPTZ ->
                    DataType.of(DataType.Kind.TIMESTAMP);
            case VARCHAR -> DataType.of(DataType.Kind.STRING);
            case BLOB -> DataType.of(DataType.Kind.BYTES);
            default -> null;
        };
    }

    @Override
    public String toString() {
        return switch (id) {
            case DECIMAL -> "DECIMAL(" + width + "," + scale + ")";
            case OTHER -> "of an unsupported type";
            default -> id.name();
        };
    }
}
