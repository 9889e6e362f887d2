package io.runink.secrets;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for the vault, explained in {@code docs/errors/secret.md}. */
public enum SecretError implements ErrorCode.Declared {
    /** The master key file does not exist or cannot be created. */
    NO_MASTER_KEY("001", ErrorType.RESOURCES, ExitStatus.REFUSED),
    /** The master key file is accessible to users other than its owner. */
    OPEN_TO_OTHERS("002", ErrorType.RESOURCES, ExitStatus.REFUSED),
    /** The master key file contains no valid keys. */
    MALFORMED_KEY("003", ErrorType.RESOURCES, ExitStatus.REFUSED),
    /** A herd's secrets are encrypted with another master key. */
    WRONG_MASTER_KEY("004", ErrorType.RESOURCES, ExitStatus.REFUSED),
    /** Encrypted data was modified. */
    DAMAGED("005", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** The secret name is invalid. */
    BAD_NAME("006", ErrorType.USER, ExitStatus.USAGE),
    /** The value is empty or too long. */
    BAD_VALUE("007", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A value that Runink encrypted for its own use cannot be decrypted. */
    UNSEALABLE("008", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** The vault has no secret with that name. */
    UNKNOWN("009", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The operation requires the master key, which this worker does not have. */
    ON_WORKER("010", ErrorType.USER, ExitStatus.REFUSED);

    private final Declaration declaration;

    SecretError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-SECRET-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
