package io.runink.duckdb;

import io.runink.api.contract.DataType;

/** Maps contract types to SQL types. */
final class SqlTypes {

    private SqlTypes() {}

    /** Returns the SQL type. Nested columns are stored as JSON strings. */
    static String of(DataType type) {
        return switch (type.kind()) {
            case STRING, STRUCT, LIST, MAP -> "VARCHAR";
            case BOOLEAN -> "BOOLEAN";
            case INT8 -> "TINYINT";
            case INT16 -> "SMALLINT";
            case INT32 -> "INTEGER";
            case INT64 -> "BIGINT";
            case FLOAT32 -> "FLOAT";
            case FLOAT64 -> "DOUBLE";
            case DECIMAL -> "DECIMAL(" + type.precision() + "," + type.scale() + ")";
            case DATE -> "DATE";
            case TIME -> "TIME";
            case TIMESTAMP -> "TIMESTAMPTZ";
            case BYTES -> "BLOB";
        };
    }
}
