package io.runink.connector.parquet.file;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in accessing a Parquet file. */
public enum ParquetError implements ErrorCode.Declared {
    /** A setting is not a number in the permitted range. */
    SETTING_INVALID("RNK-PARQUET-001"),
    /** The file is corrupt. */
    DAMAGED("RNK-PARQUET-002"),
    /** The file uses an unsupported feature. */
    UNSUPPORTED("RNK-PARQUET-003"),
    /** Pages, a value or a stream exceed their memory limit. */
    TOO_LARGE("RNK-PARQUET-004"),
    /** A nested value cannot be stored in its type. */
    VALUE_UNFIT("RNK-PARQUET-005"),
    /** A warning that geospatial types and metadata are not retained. */
    GEOSPATIAL("RNK-PARQUET-006");

    private final Declaration declaration;

    ParquetError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
