package io.runink.connector.sftp;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in accessing an SFTP server. */
enum SftpError implements ErrorCode.Declared {
    /** An option or secret is invalid. */
    OPTION("RNK-SFTP-001", ErrorType.USER),
    /** The server does not respond. */
    UNREACHABLE("RNK-SFTP-002", ErrorType.EXTERNAL),
    /** The server's host key is not approved. */
    KEY_UNKNOWN("RNK-SFTP-003", ErrorType.USER),
    /** The server rejected the login. */
    REFUSED("RNK-SFTP-004", ErrorType.USER),
    /** A directory or file does not exist. */
    MISSING("RNK-SFTP-005", ErrorType.USER),
    /** The user lacks a permission. */
    FORBIDDEN("RNK-SFTP-006", ErrorType.USER),
    /** The server reported another error. */
    FAILED("RNK-SFTP-007", ErrorType.EXTERNAL),
    /** A file was changed or removed while it was read. */
    CHANGED("RNK-SFTP-008", ErrorType.EXTERNAL),
    /** The run is older than the last committed run. */
    COMMIT_OUTDATED("RNK-SFTP-009", ErrorType.USER),
    /** A prepared file no longer exists. */
    STAGED_MISSING("RNK-SFTP-010", ErrorType.USER),
    /** The server offers no acceptable algorithm. */
    UNSUPPORTED("RNK-SFTP-011", ErrorType.USER);

    private final Declaration declaration;

    SftpError(String code, ErrorType type) {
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
