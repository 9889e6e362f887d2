package io.runink.notify;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for receivers and alert delivery. */
public enum NotifyError implements ErrorCode.Declared {
    UNKNOWN_CHANNEL("001", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNKNOWN_SETTING("002", ErrorType.USER, ExitStatus.BAD_INPUT),
    MISSING_SETTING("003", ErrorType.USER, ExitStatus.BAD_INPUT),
    BAD_SETTING("004", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_SECRET("005", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOT_DELIVERED("006", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    NotifyError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-NOTIFY-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
