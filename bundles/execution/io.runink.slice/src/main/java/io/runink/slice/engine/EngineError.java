package io.runink.slice.engine;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for engines, documented in {@code docs/errors/engine.md}. */
public enum EngineError implements ErrorCode.Declared {
    /** The engine is unreachable or not installed. */
    AWAY("001", ErrorType.EXTERNAL),
    /** The engine failed, or a part failed on every attempt. */
    FAILED("002", ErrorType.EXTERNAL),
    /** The staging directory cannot be used. */
    STAGING("003", ErrorType.RESOURCES),
    /** A part produced different keys when it was evaluated again. */
    UNSTEADY("004", ErrorType.USER),
    /** Tasks need secrets, but the engine does not encrypt them. */
    UNENCRYPTED("005", ErrorType.USER);

    private final Declaration declaration;

    EngineError(String number, ErrorType type) {
        declaration = new Declaration("RNK-ENGINE-" + number, type, ExitStatus.RUN_FAILED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
