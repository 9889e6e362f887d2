package io.runink.kernel.error;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Configuration errors. Explained in {@code docs/errors/config.md}. */
public enum ConfigError implements ErrorCode.Declared {
    KEY("RNK-CONFIG-001", ErrorType.USER, ExitStatus.BAD_INPUT),
    NUMBER("RNK-CONFIG-002", ErrorType.USER, ExitStatus.BAD_INPUT),
    BOUNDS("RNK-CONFIG-003", ErrorType.USER, ExitStatus.BAD_INPUT),
    STORE("RNK-CONFIG-004", ErrorType.RESOURCES, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    ConfigError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
