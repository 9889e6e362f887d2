package io.runink.connector.iceberg.table;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in accessing an Iceberg table. */
public enum IcebergError implements ErrorCode.Declared {
    /** The URI does not name a table. */
    ADDRESS("RNK-ICEBERG-001", ErrorType.USER),
    /** An option is missing or conflicts with another. */
    OPTION("RNK-ICEBERG-002", ErrorType.USER),
    /** The catalog does not respond. */
    UNREACHABLE("RNK-ICEBERG-003", ErrorType.EXTERNAL),
    /** The certificate is untrusted or was issued for another host. */
    TLS_UNTRUSTED("RNK-ICEBERG-004", ErrorType.USER),
    /** The catalog rejected the credentials or denied the operation. */
    REFUSED("RNK-ICEBERG-005", ErrorType.USER),
    /** The table does not exist. */
    TABLE_MISSING("RNK-ICEBERG-006", ErrorType.USER),
    /** The columns of the contract and the table do not match. */
    COLUMNS("RNK-ICEBERG-007", ErrorType.USER),
    /** A column cannot store every value exactly. */
    TYPE_UNFIT("RNK-ICEBERG-008", ErrorType.USER),
    /** The table uses an unsupported feature. */
    UNSUPPORTED("RNK-ICEBERG-009", ErrorType.USER),
    /** A snapshot does not exist, or a run cannot resume from it. */
    SNAPSHOT("RNK-ICEBERG-010", ErrorType.USER),
    /** The table has changed since the run was prepared. */
    COMMIT_OUTDATED("RNK-ICEBERG-011", ErrorType.USER),
    /** Prepared files no longer exist. */
    STAGING_MISSING("RNK-ICEBERG-012", ErrorType.USER),
    /** The catalog returned another unexpected response. */
    FAILED("RNK-ICEBERG-013", ErrorType.EXTERNAL),
    /** Rows of a run have missing or duplicate keys. */
    KEYS("RNK-ICEBERG-014", ErrorType.USER),
    /** The table requires a change that the sink may not make. */
    SCHEMA("RNK-ICEBERG-015", ErrorType.USER),
    /** A warning: the name mapping could not follow a schema change. */
    NAME_MAPPING("RNK-ICEBERG-016", ErrorType.USER);

    private final Declaration declaration;

    IcebergError(String code, ErrorType type) {
        declaration =
                new Declaration(
                        code,
                        type,
                        type == ErrorType.USER ? ExitStatus.BAD_INPUT : ExitStatus.RUN_FAILED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
