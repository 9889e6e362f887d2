package io.runink.observe;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for metrics and logs. None of these errors fails a run. */
public enum ObserveError implements ErrorCode.Declared {
    PORT_TAKEN("001", ErrorType.RESOURCES),
    BAD_PORT("002", ErrorType.USER),
    NO_ENDPOINT("003", ErrorType.RESOURCES),
    BAD_LEVEL("004", ErrorType.USER),
    LOG_NOT_WRITTEN("005", ErrorType.RESOURCES);

    private final Declaration declaration;

    ObserveError(String number, ErrorType type) {
        declaration =
                new Declaration(
                        "RNK-OBSERVE-" + number,
                        type,
                        type == ErrorType.USER ? ExitStatus.BAD_INPUT : ExitStatus.RUN_FAILED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
